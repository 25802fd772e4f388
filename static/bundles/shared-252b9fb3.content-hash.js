//# allFunctionsCalledOnLoad
import{x as e}from"./shared-72bdcfc6.content-hash.js";async function s(r){let t=await fetch(e(`/source/${r}`));if(t.status===404)return null;if(!t.ok)throw new Error(`The server answered ${t.status} for ${r}.`);return t.text()}async function o(){return(await fetch(e("/write/definitions.json"))).json()}export{s as a,o as b};
