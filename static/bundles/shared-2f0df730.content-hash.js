//# allFunctionsCalledOnLoad
import{A as a,F as d}from"./shared-72bdcfc6.content-hash.js";var i=new WeakMap;function o(e,t,l){let n=a("div",{"data-subject":l},...t);i.get(e)?.isEqualNode(n)||(i.set(e,n.cloneNode(!0)),d(e,...t))}export{o as a};
