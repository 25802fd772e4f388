//# allFunctionsCalledOnLoad
import{ka as n}from"./shared-f6168f8d.content-hash.js";var e={width:1280,height:720,scale:2},c=74,o=[1,.93,.86,.79,.72,.65,.58,.5,.42];function s(t,i,r){let h=e.scale*Math.min(t.width/e.width,t.height/e.height);return Math.min(h,i/(n.narrow+r*c))}function a(t){for(let i of o)if(t.style.setProperty("--fit",String(i)),t.scrollHeight<=t.clientHeight+1&&t.scrollWidth<=t.clientWidth+1)return}export{s as a,a as b};
//# sourceMappingURL=shared-d30b11d1.content-hash.js.map
