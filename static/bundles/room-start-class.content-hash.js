//# allFunctionsCalledOnLoad
import{b as a,c as b,d as c}from"./shared-5be5909a.content-hash.js";import"./shared-5f68ee22.content-hash.js";import"./shared-1517f23e.content-hash.js";import"./shared-51eb68b9.content-hash.js";import"./shared-cd632ca6.content-hash.js";import"./shared-72bdcfc6.content-hash.js";export{c as openOrReturn,a as startClass,b as startClassAt};
