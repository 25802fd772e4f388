//# allFunctionsCalledOnLoad
import{Ab as e}from"./shared-cd632ca6.content-hash.js";var i={width:1280,height:720,scale:1.2},n=74;function c(t,h,a){let o=i.scale*Math.min(t.width/i.width,t.height/i.height);return Math.max(Math.min(o,h/(e.wide+a*n)),1)}var m=(t,h,a)=>e.wide+t*n<=h*Math.min(a,i.width);export{c as a,m as b};
