//# allFunctionsCalledOnLoad
import{e as o}from"./shared-c9aec194.content-hash.js";import"./shared-8f97574c.content-hash.js";import"./shared-be476bbf.content-hash.js";import"./shared-72bdcfc6.content-hash.js";o();
