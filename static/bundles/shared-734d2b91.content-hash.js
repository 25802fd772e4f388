//# allFunctionsCalledOnLoad
import{F as t}from"./shared-72bdcfc6.content-hash.js";var g=40;function r({store:s,diagram:l},o=s.get().count,c=g){let[e]=t("diagram").getElementsByClassName("dg-scroll"),[n]=e.getElementsByClassName("dg-heads"),a=e.clientHeight-n.clientHeight;e.scrollTop=(l.times()[o-1]??0)+c-a}export{r as a};
