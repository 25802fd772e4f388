//# allFunctionsCalledOnLoad
import{a}from"./shared-f554c39f.content-hash.js";import"./shared-5be5909a.content-hash.js";import"./shared-5f68ee22.content-hash.js";import"./shared-1517f23e.content-hash.js";import"./shared-51eb68b9.content-hash.js";import"./shared-cd632ca6.content-hash.js";import"./shared-3af527b6.content-hash.js";import"./shared-72bdcfc6.content-hash.js";export{a as startClass};
