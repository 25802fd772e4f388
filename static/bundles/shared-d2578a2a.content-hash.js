//# allFunctionsCalledOnLoad
import{F as e}from"./shared-72bdcfc6.content-hash.js";var r=["question","game","lesson"],n="parley:slide";function c(o,t){e("stage").ownerDocument.dispatchEvent(new CustomEvent(n,{detail:{layer:o,slide:t}}))}export{r as a,n as b,c};
