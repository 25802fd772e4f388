//# allFunctionsCalledOnLoad
import{a as d}from"./shared-6295a7a1.content-hash.js";import{C as e,eb as l,nb as s,s as o,v as p}from"./shared-72bdcfc6.content-hash.js";s(document);d("challenge",window,()=>{let t=o("challenges"),r=l(t),m=t.querySelectorAll("[data-item]");r>0&&e(o("solved-count"),`You have solved ${r} of ${m.length}.`);for(let i of m)p(i,{"data-unsolved":!i.querySelector("[data-solved]")&&"1"})});
//# sourceMappingURL=pages-challenges.content-hash.js.map
