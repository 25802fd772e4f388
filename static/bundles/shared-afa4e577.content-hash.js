//# allFunctionsCalledOnLoad
import{a as m}from"./shared-24e8f70a.content-hash.js";import{b as i}from"./shared-767134e3.content-hash.js";import{da as p}from"./shared-cd632ca6.content-hash.js";function s(o){let{trace:t,notes:r}=o;return r.size>0?i(o,m(o,p(t,t.events.length,r))):[]}export{s as a};
