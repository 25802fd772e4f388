//# allFunctionsCalledOnLoad
import{A as t}from"./shared-72bdcfc6.content-hash.js";var a=40;function i({store:s,diagram:l},o=s.get().count){let[e]=t("diagram").getElementsByClassName("dg-scroll"),[c]=e.getElementsByClassName("dg-heads"),n=e.clientHeight-c.clientHeight;e.scrollTop=(l.times()[o-1]??0)+a-n}export{i as a};
