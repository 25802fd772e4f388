// Stands inline in every page of a published folder, so it must import nothing. It deals with the two cases in which
// the page's other scripts cannot load.

const NEEDS_FILE_SERVER = `<main class="needs-file-server"><h1>This site needs a file server</h1>
<p>Browsers do not run its scripts from a folder. Upload the folder to a web host. Or open a terminal in the folder, run</p>
<p><code>python3 -m http.server --bind 127.0.0.1</code></p>
<p>and open <a href="http://127.0.0.1:8000/">http://127.0.0.1:8000/</a>.</p></main>`;

/** A page from the browser's cache may name files that an update has deleted. A reload asks the host again. */
async function reloadIfOutdated() {
  const [navigation] = /** @type {PerformanceNavigationTiming[]} */ (performance.getEntriesByType("navigation"));
  if (navigation?.type === "reload") return;
  const { root, version } = document.documentElement.dataset;
  const response = await fetch(`${root}parley-version.txt`, { cache: "no-cache" });
  const current = (await response.text()).trim();
  if (/^[0-9a-f]+$/.test(current) && current !== version) location.reload();
}

if (location.protocol === "file:") {
  document.body.className = "";
  document.body.innerHTML = NEEDS_FILE_SERVER;
} else reloadIfOutdated().catch(() => {}); // offline, the page works as far as the cache has it
