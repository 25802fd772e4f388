//# allFunctionsCalledOnLoad
var r=[1,.93,.86,.79,.72,.65,.58,.5,.42];function i(t){for(let e of r)if(t.style.setProperty("--fit",String(e)),t.scrollHeight<=t.clientHeight+1&&t.scrollWidth<=t.clientWidth+1)return!0;return!1}export{i as a};
