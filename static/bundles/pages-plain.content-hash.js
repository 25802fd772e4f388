//# allFunctionsCalledOnLoad
import{nb as o}from"./shared-72bdcfc6.content-hash.js";o(document);
//# sourceMappingURL=pages-plain.content-hash.js.map
