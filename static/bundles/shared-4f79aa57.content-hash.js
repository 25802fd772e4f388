//# allFunctionsCalledOnLoad
import{c as n}from"./shared-4f30e335.content-hash.js";import{nb as t,pb as a,u as r,v as i,w as o}from"./shared-72bdcfc6.content-hash.js";function h(l,c,d){r("share").addEventListener("click",async()=>{let e=a(l());if(await t(e))return c(n(e),{hint:d});i("share-link").value=e,o("share-dialog").showModal(),i("share-link").select()})}export{h as a};
