//# allFunctionsCalledOnLoad
import{x as r,z as t}from"./shared-72bdcfc6.content-hash.js";var a=async()=>!1;function f(s){a=s}async function i(s,e){if(await a(s))return;let n=s.startsWith(`${t(e)}${e.search}#`);e.assign(r(s)),n&&e.reload()}export{f as a,i as b};
