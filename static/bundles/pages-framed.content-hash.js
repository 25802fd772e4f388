//# allFunctionsCalledOnLoad
import{B as o,y as t}from"./shared-72bdcfc6.content-hash.js";var i=()=>o(t("new-tab"),{href:location.href});i();window.addEventListener("hashchange",i);
