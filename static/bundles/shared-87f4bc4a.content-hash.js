//# allFunctionsCalledOnLoad
var o=t=>new Response(new Blob([t]).stream().pipeThrough(new DecompressionStream("gzip"))),s=t=>new Blob([t]).stream().pipeThrough(new CompressionStream("gzip"));function a(t){let n=atob(t),r=new Uint8Array(n.length);for(let e=0;e<n.length;e+=1)r[e]=n.charCodeAt(e);return r}async function p(t){let n=new Uint8Array(await new Response(t).arrayBuffer()),r="";for(let e=0;e<n.length;e+=8192)r+=String.fromCharCode(...n.subarray(e,e+8192));return btoa(r)}export{o as a,s as b,a as c,p as d};
//# sourceMappingURL=shared-87f4bc4a.content-hash.js.map
