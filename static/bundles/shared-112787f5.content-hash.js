//# allFunctionsCalledOnLoad
var A="# My tour";var r=t=>S(t).replace(/\\(\[(?=[ xX]?\\])|<(?=!))/g,(e,n)=>`&#${n.charCodeAt(0)};`),S=t=>t.replace(/[\\[\]*_<>\x60#&|~$]|:(?=\/\/)|^[-+=]|(?<=^\d+)[.)]/g,"\\$&"),_=t=>t.split(/(https?:\/\/[^\s<>[\]\x60]+)/i).map((e,n)=>n%2===1?`\`${e}\``:r(e)).join("");function i(t){let e=[...t.replace(/(?<!\.)\.$/,"")];return r(e.length>120?`${e.slice(0,119).join("")}…`:e.join(""))}function d(t,e,n){let s=new Set(n.toSorted((o,c)=>+!o.note-+!c.note).slice(0,50)),$=n.filter(o=>s.has(o)).flatMap(({text:o,tick:c,count:u,detail:a,note:l},p)=>[`## ${i(o)||`Tick ${c}`}`,`[Tick ${c}.](${p===0?e:""}#e=${u}) ${r(a)}`.trim(),_(l)]);return`${[`# ${i(t)||"My tour"}`,...$].filter(Boolean).join(`

`)}
`}function M(t,{title:e,sentence:n,link:s}){return`${t.trimEnd()||A}

## ${r(e)}

[${r(n)}](${s})
`}function f(t){return`${/^# .*/m.exec(t)?.[0].toLowerCase().match(/[\p{L}\p{N}]+/gu)?.join("-")??"tour"}.md`}export{d as a,M as b,f as c};
