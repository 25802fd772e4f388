//# allFunctionsCalledOnLoad
import{b as a,c as b}from"./shared-336b67fb.content-hash.js";import"./shared-42a7c8d3.content-hash.js";import"./shared-9be65243.content-hash.js";import"./shared-56c63e6a.content-hash.js";import"./shared-e4471f3b.content-hash.js";import"./shared-3af527b6.content-hash.js";import"./shared-39015114.content-hash.js";export{b as linkedPath,a as openImported};
//# sourceMappingURL=import-open.content-hash.js.map
