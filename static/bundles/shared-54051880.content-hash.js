//# allFunctionsCalledOnLoad
import{_ as o}from"./shared-cd632ca6.content-hash.js";import{Aa as i}from"./shared-72bdcfc6.content-hash.js";var a=({trace:t,scenario:r,description:{presets:e}},c)=>e.find(({query:n})=>n===r)?.title||i(t.header?.text??"",e)||o(t,c).title;export{a};
