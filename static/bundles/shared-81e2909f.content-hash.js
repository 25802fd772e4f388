//# allFunctionsCalledOnLoad
import{G as n,J as f}from"./shared-72bdcfc6.content-hash.js";var i="finished",a="parley.latest-tour",c=r=>`parley.tour.${r}`;function p(r,e,t){n(c(r),"")!==i&&f(c(r),e===t?i:String(e)),f(a,r)}function s(r,e){let t=n(c(r),"");return{name:r,steps:e,step:Math.max(Math.min(Number.parseInt(t,10)||1,e),1),done:t===i}}function d(r,e=n(a,"")){let t=Math.max(r.findIndex(({name:o})=>o===e),0);return[...r.slice(t),...r].find(({done:o})=>!o)}export{p as a,s as b,d as c};
//# sourceMappingURL=shared-81e2909f.content-hash.js.map
