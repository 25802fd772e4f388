//# allFunctionsCalledOnLoad
import{F as t,I as o}from"./shared-39015114.content-hash.js";var i=()=>o(t("new-tab"),{href:location.href});i();window.addEventListener("hashchange",i);
//# sourceMappingURL=pages-framed.content-hash.js.map
