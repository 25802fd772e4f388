//# allFunctionsCalledOnLoad
import{J as o}from"./shared-72bdcfc6.content-hash.js";var r=1e4;function L(t,c,n){let e=URL.createObjectURL(new Blob([c],{type:n}));o("a",{href:e,download:t}).click(),setTimeout(()=>URL.revokeObjectURL(e),r)}export{L as a};
