//# allFunctionsCalledOnLoad
var A="# My tour";var r=t=>_(t).replace(/\\(\[(?=[ xX]?\\])|<(?=!))/g,(e,n)=>`&#${n.charCodeAt(0)};`),_=t=>t.replace(/[\\[\]*_<>\x60#&|~$]|:(?=\/\/)|^[-+=]/g,"\\$&").replace(/^(\d+)([.)])/,"$1\\$2"),M=t=>t.split(/(https?:\/\/[^\s<>[\]\x60]+)/i).map((e,n)=>n%2===1?`\`${e}\``:r(e)).join("");function i(t){let e=[...t.replace(/(^|[^.])\.$/,"$1")];return r(e.length>120?`${e.slice(0,119).join("")}…`:e.join(""))}function S(t,e,n){let s=new Set([...n].sort((o,c)=>+!o.note-+!c.note).slice(0,50)),$=n.filter(o=>s.has(o)).flatMap(({text:o,tick:c,count:a,detail:u,note:l},p)=>[`## ${i(o)||`Tick ${c}`}`,`[Tick ${c}.](${p===0?e:""}#e=${a}) ${r(u)}`.trim(),M(l)]);return`${[`# ${i(t)||"My tour"}`,...$].filter(Boolean).join(`

`)}
`}function d(t,{title:e,sentence:n,link:s}){return`${t.trimEnd()||A}

## ${r(e)}

[${r(n)}](${s})
`}function f(t){return`${/^# .*/m.exec(t)?.[0].toLowerCase().match(/[\p{L}\p{N}]+/gu)?.join("-")??"tour"}.md`}export{S as a,d as b,f as c};
