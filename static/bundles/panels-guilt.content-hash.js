//# allFunctionsCalledOnLoad
import{A as l,D as c,F as d,u as s,y as i}from"./shared-72bdcfc6.content-hash.js";function u(){let r=new CSSStyleSheet;return document.adoptedStyleSheets.push(r),r}function v(r){let p=i("section",{id:"guilt","aria-labelledby":"guilt-title"});s("bug").after(p);let f=u();function h(t,{story:m,trace:a}){let o=m.byName.get(t),e=a.header?.nodes.find(({id:b})=>b===o?.to),n=o?.look&&e?`“${o.look.label}” to ${e.title}`:t;return l({class:"button button-small"},()=>r(t),n)}return(t,m)=>{let a=t?.proofs.flatMap(({messages:o})=>o)??[];f.replaceSync(a.map(S).join(`
`)),d(p,t!==void 0),t&&c(p,i("h2",{class:"over",id:"guilt-title"},"Who is guilty?"),i("p",{},t.text),...t.proofs.map(({text:o,messages:e})=>i("div",{class:"proof"},i("p",{},o),...e.map(n=>h(n,m)))))}}var S=r=>`#diagram .dg-arrow[data-name="${CSS.escape(r)}"]:not([data-chosen], :focus-visible) .dg-hit {
    stroke: var(--proof-mark); stroke-width: 12;
  }`;export{v as createGuiltPanel};
