//# allFunctionsCalledOnLoad
import{a as e}from"./shared-6295a7a1.content-hash.js";import{a as n}from"./shared-3aa0fe54.content-hash.js";import{e as p}from"./shared-73bcdb5a.content-hash.js";import{C as r,nb as m,s as o,t}from"./shared-72bdcfc6.content-hash.js";m(document);e("coding exercise",window,()=>{let i=o("exercises");r(o("solved-count"),`You have solved ${p(i)} of ${i.children.length}.`)});n(o("open-own"),t("own-file"),location);
//# sourceMappingURL=pages-exercises.content-hash.js.map
