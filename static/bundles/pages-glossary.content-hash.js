//# allFunctionsCalledOnLoad
import{a as r}from"./shared-6295a7a1.content-hash.js";import{Ac as o}from"./shared-72bdcfc6.content-hash.js";o(document);r("term",window);
