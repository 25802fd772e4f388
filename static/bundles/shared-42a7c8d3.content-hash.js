//# allFunctionsCalledOnLoad
var r=async()=>!1;function n(s){r=s}async function t(s,e){if(await r(s))return;let a=s.startsWith(`${e.pathname}${e.search}#`);e.assign(s),a&&e.reload()}export{n as a,t as b};
//# sourceMappingURL=shared-42a7c8d3.content-hash.js.map
