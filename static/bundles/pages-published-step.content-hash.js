//# allFunctionsCalledOnLoad
var t=`${document.getElementById("target")?.getAttribute("href")}${location.hash}`;location.replace(t);
//# sourceMappingURL=pages-published-step.content-hash.js.map
