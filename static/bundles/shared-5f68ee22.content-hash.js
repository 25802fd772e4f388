//# allFunctionsCalledOnLoad
import{Ba as o,ka as f}from"./shared-72bdcfc6.content-hash.js";function u(t,n,e){return n<o(t)&&n!==o(t,e)?n:t.findIndex(({kind:r})=>r==="message-sent")+1}function a(t){let n=t.findIndex(({at:i})=>i>0),e=n<0?t:t.slice(0,n),r=e.findLastIndex(({kind:i})=>i==="node-started")+1;for(;e[r]?.kind==="timer-set";)r+=1;return r}var m=(t,n)=>Math.min((f(t,n)?.now??1/0)+1,t.length);export{u as a,a as b,m as c};
//# sourceMappingURL=shared-5f68ee22.content-hash.js.map
