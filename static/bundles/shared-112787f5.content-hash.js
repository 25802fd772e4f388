//# allFunctionsCalledOnLoad
var _="# My tour";var r=t=>M(t).replace(/\\(\[(?=[ xX]?\\])|<(?=!))/g,(e,n)=>`&#${n.charCodeAt(0)};`),M=t=>t.replace(/[\\[\]*_<>\x60#&|~$]|:(?=\/\/)|^[-+=]/g,"\\$&").replace(/^(\d+)([.)])/,"$1\\$2"),S=t=>t.split(/(https?:\/\/[^\s<>[\]\x60]+)/i).map((e,n)=>n%2===1?`\`${e}\``:r(e)).join("");function $(t){let e=[...t.replace(/(^|[^.])\.$/,"$1")];return r(e.length>120?`${e.slice(0,119).join("")}…`:e.join(""))}function d(t,e,n){let s=new Set([...n].sort((o,c)=>+!o.note-+!c.note).slice(0,50)),a=n.filter(o=>s.has(o)).flatMap(({text:o,tick:c,count:u,detail:l,note:p,keys:i},A)=>[`## ${$(o)||`Tick ${c}`}`,`[Tick ${c}.](${A===0||i?e:""}#${[`e=${u}`,...i??[]].join("&")}) ${r(l)}`.trim(),S(p)]);return`${[`# ${$(t)||"My tour"}`,...a].filter(Boolean).join(`

`)}
`}function f(t,{title:e,sentence:n,link:s}){return`${t.trimEnd()||_}

## ${r(e)}

[${r(n)}](${s})
`}function h(t){return`${/^# .*/m.exec(t)?.[0].toLowerCase().match(/[\p{L}\p{N}]+/gu)?.join("-")??"tour"}.md`}export{d as a,f as b,h as c};
