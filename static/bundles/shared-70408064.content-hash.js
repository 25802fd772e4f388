//# allFunctionsCalledOnLoad
import{F as n,Ha as r,a}from"./shared-72bdcfc6.content-hash.js";var f=2e3,m=()=>JSON.parse(n("file-state").textContent??"");async function l(i,s){let e=m(),o=i;for(;;)if(await new Promise(t=>setTimeout(t,o)),!a())try{let t=await(await r("/watched-file/state")).json();(t.version!==e.version||t.mistake!==e.mistake)&&await s(t),e=t,o=i}catch{o=f}}export{m as a,l as b};
