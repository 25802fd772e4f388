// Leads from a step of a tour in a published folder to the page that has its stage. A file server cannot redirect.
const address = `${document.getElementById("target")?.getAttribute("href")}${location.hash}`;
location.replace(address);
