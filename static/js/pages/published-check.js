// Stands inline in every page of a published folder, for the cases in which no other script can load. So it must
// share no module with another script.
import { versionAt } from "../connection/published-version.js";

const { root, version } = document.documentElement.dataset;

/** @param {string} tag @param {(Node | string)[]} children */
function element(tag, ...children) {
  const made = document.createElement(tag);
  made.append(...children);
  return made;
}

function askForFileServer() {
  const note = element(
    "main",
    element("h1", "This site needs a file server"),
    element(
      "p",
      "Browsers do not run its scripts from disk. Upload the folder to a web host. Or open a terminal in the folder, run",
    ),
    element("p", element("code", "python3 -m http.server --bind 127.0.0.1")),
    element("p", "and open the address that this command prints."),
  );
  note.className = "site-note";
  document.body.className = "";
  document.body.replaceChildren(note);
}

/** A page from the browser's cache may name files that an update has deleted. A reload asks the host again.
 * @param {string} folder */
async function reloadIfOutdated(folder) {
  const [navigation] = /** @type {PerformanceNavigationTiming[]} */ (performance.getEntriesByType("navigation"));
  if (navigation?.type === "reload") return;
  const current = await versionAt(folder);
  if (current && current !== version) location.reload();
}

/** A host shows 404.html at any address, so that page looks for the folder in each directory above. */
async function linkToFolder() {
  for (const parts = location.pathname.split("/").slice(0, -1); parts.length > 0; parts.pop()) {
    const href = new URL(location.href);
    Object.assign(href, { pathname: `${parts.join("/")}/`, search: "", hash: "" });
    if (!(await versionAt(href.href))) continue;
    Object.assign(document.getElementById("home") ?? {}, { href, hidden: false });
    return;
  }
}

if (location.protocol === "file:") askForFileServer();
else void (root ? reloadIfOutdated(root) : linkToFolder());
