//# allFunctionsCalledOnLoad
import{a as o,b as i,d as t}from"./shared-c9aec194.content-hash.js";import"./shared-8f97574c.content-hash.js";import"./shared-be476bbf.content-hash.js";import{Da as r}from"./shared-72bdcfc6.content-hash.js";var m=t(i().recordings),p=()=>new Promise(()=>{});r({connect:()=>o(m,p)});
