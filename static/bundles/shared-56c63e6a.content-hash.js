//# allFunctionsCalledOnLoad
import{w as a,y as n}from"./shared-72bdcfc6.content-hash.js";function d(e,...l){let o=a("dialog",{class:"dialog",...e},...l);return o.addEventListener("close",()=>o.remove()),document.body.append(o),o.showModal(),o}function s(e,...l){let o=d({role:"alertdialog","aria-label":e},a("h2",{},e),...l.map(t=>a("p",{},t)),n({class:"button button-main"},()=>o.close(),"Close"))}export{d as a,s as b};
//# sourceMappingURL=shared-56c63e6a.content-hash.js.map
