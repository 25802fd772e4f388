//# allFunctionsCalledOnLoad
import{b as t,e as a}from"./shared-9be65243.content-hash.js";import{W as e,X as o}from"./shared-72bdcfc6.content-hash.js";var s=n=>`parley.lesson${n}`;async function p(n,m){let r=await t(m);return o(s(r),n),r}var f=async n=>e(s(n),"")||a(n);export{p as a,f as b};
