//# allFunctionsCalledOnLoad
import{J as l,P as r,R as e,na as i}from"./shared-72bdcfc6.content-hash.js";var a=t=>t.split("`").map((o,m)=>m%2?l("code",{},o):o);function f(t,o){r(t,l("summary",{},i(o.length,"warning")),l("ul",{tabindex:"0"},...o.map(m=>l("li",{},...m)))),e(t,o.length>0)}export{a,f as b};
