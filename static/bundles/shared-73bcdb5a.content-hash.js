//# allFunctionsCalledOnLoad
import{G as o,J as s}from"./shared-72bdcfc6.content-hash.js";var t=(e,r)=>`parley.exercise.${e}.${r}`,n=e=>o(t(e,"solved"),"")!=="",c=e=>s(t(e,"solved"),"1"),d=e=>o(t(e,"answer"),""),i=(e,r)=>s(t(e,"answer"),r);function v(e){return[...e.querySelectorAll("a[data-exercise]")].filter(l=>l.toggleAttribute("data-solved",n(l.getAttribute("data-exercise")??""))).length}export{n as a,c as b,d as c,i as d,v as e};
//# sourceMappingURL=shared-73bcdb5a.content-hash.js.map
