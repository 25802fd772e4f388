//# allFunctionsCalledOnLoad
import{ed as i,fd as p,gd as e,t as m}from"./shared-cd632ca6.content-hash.js";import{Ca as o,Ia as t}from"./shared-72bdcfc6.content-hash.js";var r=p(),a=o()?.call;a?(self.watchImport??Object)(import("./own-protocol-parameter-form.content-hash.js")).then(({createDescribedForm:c})=>c(r,f=>a("nearest",{scenario:f}))):m(r,r.openWithParameters);i(r);e(r,t(location));
