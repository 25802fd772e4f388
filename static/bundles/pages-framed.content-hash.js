//# allFunctionsCalledOnLoad
import{B as t,E as o}from"./shared-72bdcfc6.content-hash.js";var i=()=>o(t("new-tab"),{href:location.href});i();window.addEventListener("hashchange",i);
