//# allFunctionsCalledOnLoad
import{H as o,R as t,ca as r,ha as m}from"./shared-39015114.content-hash.js";m(document);var i=o("challenges"),e=r(i);e>0&&t(o("solved-count"),`${e} of ${i.querySelectorAll(".dares a").length} solved.`);
//# sourceMappingURL=pages-challenges.content-hash.js.map
