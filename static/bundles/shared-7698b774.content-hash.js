//# allFunctionsCalledOnLoad
function e(t){return matchMedia("(pointer: coarse)").matches?`Press and hold the ${t} to copy it.`:`Press ${navigator.userAgent.includes("Mac")?"⌘C":"Ctrl+C"} to copy the ${t}.`}export{e as a};
