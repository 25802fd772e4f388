//# allFunctionsCalledOnLoad
import{F as t,G as o,P as r,ua as i}from"./shared-39015114.content-hash.js";i(document);var p=document.title;function m(){document.title=location.hash==="#start"?"Start a class · Parley":p}m();window.addEventListener("hashchange",m);t("present").addEventListener("click",async()=>{let{startClassAt:a}=await import("./room-start-class.content-hash.js");await a({scenario:o("start-protocol").value,count:0},location.origin,(e,{hint:n=""}={})=>r(t("start-error"),`${e} ${n}`))});
//# sourceMappingURL=pages-join.content-hash.js.map
