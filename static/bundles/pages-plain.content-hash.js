//# allFunctionsCalledOnLoad
import{Ac as o}from"./shared-72bdcfc6.content-hash.js";o(document);
