//# allFunctionsCalledOnLoad
import{Fa as n,Ga as e,Ha as r}from"./shared-72bdcfc6.content-hash.js";async function s(o){let t=await e(`/source/${o}`);if(t.status===404)return null;if(!t.ok)throw new Error(n(t.status));return t.text()}async function u(){return(await r("/write/definitions.json")).json()}export{s as a,u as b};
