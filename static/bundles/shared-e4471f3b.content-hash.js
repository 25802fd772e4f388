//# allFunctionsCalledOnLoad
import{o as n}from"./shared-72bdcfc6.content-hash.js";var o="The server did not answer. Check your connection, then try again.",a=(t,r)=>fetch(n(t),r).catch(()=>Promise.reject(new Error(o)));async function i(t,r){let e=await a(t,r);if(e.ok)return e;let s=e.headers.get("Content-Type")?.startsWith("text/plain")?await e.text():"";throw new Error(s||`The server answered with error ${e.status}. Try again.`,{cause:e.status})}export{a,i as b};
//# sourceMappingURL=shared-e4471f3b.content-hash.js.map
