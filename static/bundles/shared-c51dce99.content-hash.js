//# allFunctionsCalledOnLoad
var d=e=>e.replace(/\.py$/,"/"),f=e=>e.slice(e.lastIndexOf("/")+1),i=(e,o)=>Object.fromEntries(Object.entries(e).filter(([t])=>o(t))),c=(e,o)=>i(o,t=>e in o?t===e:t.startsWith(d(e)));function O({main:e,files:o},t){return Object.keys(c(e,o)).length>0?o:{...c(e,t),...o}}function p(e,o,t){let s=c(e,o),n=r=>o[r]!==t[r],l=Object.keys({...s,...c(e,t)}).some(n);return{main:e,files:i(o,r=>r in s?l:n(r))}}export{d as a,f as b,c,O as d,p as e};
//# sourceMappingURL=shared-c51dce99.content-hash.js.map
