//# allFunctionsCalledOnLoad
import{b as f}from"./shared-42a7c8d3.content-hash.js";import{W as w,X as s}from"./shared-72bdcfc6.content-hash.js";var o="# The answer begins below this line.",u=/^\s*# Answer to the Parley exercise: (.*)\n# Name: (.*?)( \(without hints\))? *\n/,a=n=>n.replace(/\s+/g," ").trim(),c=n=>`parley.opened-answer.${n}`,l=null;function m({key:n,title:t,hints:e,answer:i},r){return`${`# Answer to the Parley exercise: ${a(t)}
# Name: ${a(n)}${e?"":" (without hints)"}`}

${r.trimEnd()}
    ${o}
${i}
`}function p(n){let[,t,e,i]=u.exec(n)??[];if(!e)return null;let r=n.indexOf(o);if(r<0)throw new Error(`The line “${o}” is missing. Copy your code from the file into the coding exercise.`);let h=n.slice(r).replace(/^.*\n?/,"").replace(/\n$/,"");return{key:e,title:t.trim(),hints:!i,answer:h}}function y(n,t){l={key:a(n),show:t};let e=w(c(n),"");s(c(n),""),e&&t(e)}async function x(n,t){let e=p(n);if(!e)return!1;if(e.key===l?.key)l.show(e.answer);else if(/^[a-z-]+$/.test(e.key))s(c(e.key),e.answer),await f(`/exercises/${e.key}/${e.hints?"":"?hints=0"}`,t);else throw new Error(`This is an answer to “${e.title.slice(0,80)}”, a teacher’s own coding exercise. Open the link to that exercise, and then open this file there.`);return!0}export{m as a,y as b,x as c};
