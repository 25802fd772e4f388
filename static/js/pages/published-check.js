// Stands inline in every page of a published folder, for the cases in which no other script can load. So it must
// share no module with another script. It is the page's first module, so it sees the others fail.
import { versionAt } from "../connection/published-version.js";

const { root, version } = document.documentElement.dataset;
const [navigation] = /** @type {PerformanceNavigationTiming[]} */ (performance.getEntriesByType("navigation"));

/** @param {string} tag @param {(Node | string)[]} children */
function element(tag, ...children) {
  const made = document.createElement(tag);
  made.append(...children);
  return made;
}

/** Replaces the page. @param {string} heading @param {(Node | string)[]} paragraphs */
function showNote(heading, ...paragraphs) {
  const note = element("main", element("h1", heading), ...paragraphs.map((one) => element("p", one)));
  note.className = "site-note";
  document.body.className = "";
  document.body.replaceChildren(note);
}

function askForFileServer() {
  showNote(
    "This site needs a file server",
    "Browsers do not run its scripts from disk. Upload the folder to a web host. Or open a terminal in the folder, run",
    element("code", "python3 -m http.server --bind 127.0.0.1"),
    "and open the address that this command prints.",
  );
}

/** A host may answer `raft` with `raft/index.html`, whose relative addresses are then wrong. */
function addSlashOrExplain() {
  const address = new URL(location.href);
  // After a redirect the host may have removed the slash, and would do so again.
  if (!/(?:\/|\.html)$/.test(address.pathname) && !navigation?.redirectCount) {
    address.pathname += "/";
    return location.replace(address);
  }
  return showNote(
    "The scripts of this page did not load",
    "Check your connection, and reload the page.",
    "If this site is yours: upload the whole folder. The host must send .js files with the type text/javascript, " +
      "and must not remove the slash at the end of an address.",
  );
}

/** @param {string} folder */
function watchScripts(folder) {
  const reloads = reloadIfOutdated(folder);
  /** @param {Event} event */
  async function onError({ target }) {
    if (!(target instanceof HTMLScriptElement) || target.type !== "module") return;
    document.removeEventListener("error", onError, true);
    if (!(await reloads)) addSlashOrExplain();
  }
  document.addEventListener("error", onError, true);
}

/** A page from the browser's cache may name files that an update has deleted. A reload asks the host again.
 * @param {string} folder @returns {Promise<boolean>} whether it reloads */
async function reloadIfOutdated(folder) {
  if (navigation?.type === "reload") return false;
  const current = await versionAt(folder);
  if (!current || current === version) return false;
  location.reload();
  return true;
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
else if (root) watchScripts(root);
else void linkToFolder();
