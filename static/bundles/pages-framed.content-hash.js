//# allFunctionsCalledOnLoad
import{F as t,I as o}from"./shared-72bdcfc6.content-hash.js";var i=()=>o(t("new-tab"),{href:location.href});i();window.addEventListener("hashchange",i);
