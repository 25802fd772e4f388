//# allFunctionsCalledOnLoad
import{a as r,d as i}from"./shared-5be5909a.content-hash.js";import{c as t}from"./shared-3af527b6.content-hash.js";async function s(m,p,e,n){let o=`teach=${await t(m)}`;await i(()=>r({scenario:p,count:0},e,n,`&${o}`),`#${o}`)}export{s as a};
