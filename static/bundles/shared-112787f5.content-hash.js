//# allFunctionsCalledOnLoad
var S="# My tour";var M=/\[(?!\d+\](?! ?[([:]))|\](?= ?[([:])|&(?=[gl]t;)|[<>#|＜＞＃☐☑☒⬜🔲]|%(?=%|23)|\/(?=[?*])|^[-+:!–—]/u,d=new RegExp(`(${M.source})|${/[\\[\]*_\x60&~$]|:(?=\/\/)|^=/.source}`,"gu"),r=e=>e.replace(d,(t,n)=>n?`&#${t.codePointAt(0)};`:`\\${t}`).replace(/^(\d+)([.)])/,"$1\\$2").replace(/(notes?|teacher):/i,"$1&#58;"),_=e=>e.split(/(https?:\/\/[^\s<>[\]\x60]+)/i).map((t,n)=>n%2===1?`\`${t}\``:r(t)).join("");function u(e){let t=[...e.replace(/(^|[^.])\.$/,"$1")];return r(t.length>120?`${t.slice(0,119).join("")}…`:t.join(""))}function f(e,t,n){let s=new Set([...n].sort((o,c)=>+!o.note-+!c.note).slice(0,50)),l=n.filter(o=>s.has(o)).flatMap(({text:o,tick:c,count:$,detail:p,note:a,keys:i},A)=>[`## ${u(o)||`Tick ${c}`}`,`[Tick ${c}.](${A===0||i?t:""}#${[...$===null?[]:[`e=${$}`],...i??[]].join("&")}) ${r(p)}`.trim(),...a.split(`
`).map(_)]);return`${[`# ${u(e)||"My tour"}`,...l].filter(Boolean).join(`

`)}
`}function m(e,{title:t,sentence:n,link:s}){return`${e.trimEnd()||S}

## ${r(t)}

[${r(n)}](${s})
`}function x(e){return`${/^# .*/m.exec(e)?.[0].toLowerCase().match(/[\p{L}\p{N}]+/gu)?.join("-")??"tour"}.md`}export{f as a,m as b,x as c};
