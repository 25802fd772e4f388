//# allFunctionsCalledOnLoad
import{Ea as o,Fa as s}from"./shared-72bdcfc6.content-hash.js";function a(e,r){e.addEventListener("htmx:before:response",t=>{let{status:n}=t.detail.ctx.response;n<400||(t.preventDefault(),r(s(n)))}),e.addEventListener("htmx:error",()=>r(o))}export{a};
