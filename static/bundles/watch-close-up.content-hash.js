//# allFunctionsCalledOnLoad
import{a}from"./shared-3a6ad7b9.content-hash.js";import"./shared-cd632ca6.content-hash.js";import"./shared-72bdcfc6.content-hash.js";export{a as closeUpFor};
