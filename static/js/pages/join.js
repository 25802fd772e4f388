// The page on which students join a class.
import { listenForImports } from "../import/drop-and-paste.js";
import { hasKeptResults } from "../room/kept-results.js";
import { byId, inputById } from "../ui/dom.js";

listenForImports(document);

/** Earlier releases started a class at /join/#start. */
function leadToTeach() {
  const address = byId("teach").getAttribute("href") ?? "";
  if (location.hash === "#start") location.replace(address);
}
leadToTeach();
window.addEventListener("hashchange", leadToTeach);

/** The link of a deleted class shows this page. Its teacher has come for the results. */
async function leadToResults() {
  const code = inputById("code").value.replace(/[ -]/g, "").toUpperCase();
  const address = `${byId("teach").getAttribute("href")}#results-${code}`;
  // If the server fails, the page stays as it is, and Teach lists the results later.
  if (await hasKeptResults(code, location.hash).catch(() => false)) location.replace(address);
}
if (document.getElementById("code-error")) void leadToResults();
