//# allFunctionsCalledOnLoad
import{a,b,c,d,e,f}from"./shared-b4ddca6f.content-hash.js";import"./shared-72bdcfc6.content-hash.js";export{b as isMistake,c as post,a as problemsOf,d as readLesson,e as solveTask,f as tourMarkdown};
