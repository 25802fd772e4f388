//# allFunctionsCalledOnLoad
import{a}from"./shared-afa4e577.content-hash.js";import"./shared-24e8f70a.content-hash.js";import"./shared-767134e3.content-hash.js";import"./shared-cd632ca6.content-hash.js";import"./shared-72bdcfc6.content-hash.js";export{a as ownStepsOf};
