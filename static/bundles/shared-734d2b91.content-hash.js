//# allFunctionsCalledOnLoad
import{u as t}from"./shared-72bdcfc6.content-hash.js";var n=40;function g({store:s,diagram:l}){let[e]=t("diagram").getElementsByClassName("dg-scroll"),[o]=e.getElementsByClassName("dg-heads"),c=e.clientHeight-o.clientHeight;e.scrollTop=(l.times()[s.get().count-1]??0)+n-c}export{g as a};
