//# allFunctionsCalledOnLoad
import{a as r}from"./shared-7622f4ef.content-hash.js";import{a as l}from"./shared-180e8728.content-hash.js";import{b as n}from"./shared-e4471f3b.content-hash.js";import{X as c}from"./shared-39015114.content-hash.js";var s=async o=>(await n(o)).blob(),i=o=>s(o).then(()=>o);function w(o,a){let t=c()?.call;return t?l(t,o,async()=>a):{load:(e,f)=>s(r(new URL(o),e,f)),preview:e=>i(r(new URL(o),"svg",e))}}export{s as a,i as b,w as c};
//# sourceMappingURL=shared-7c413b54.content-hash.js.map
