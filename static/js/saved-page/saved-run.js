// Reads the run that a saved web page contains, and lets it stand in for the server.
import { createPython } from "../standalone/python.js";
import { replaceServer } from "../standalone/replace-server.js";
import { fragmentOf } from "../text/link-text.js";
import { byId, set, setText } from "../ui/dom.js";
import { fromBase64, gunzipped } from "../ui/packing.js";
import { onlyRecorded } from "./only-recorded.js";

/** @typedef {import("./only-recorded.js").SavedRun} SavedRun */
/** @typedef {import("../standalone/python.js").Python} Python */

const UNREADABLE = "This is only a picture of the run. The file is damaged, or this browser is too old to play it.";

/** If that fails, the page shows the run's picture. @param {(saved: SavedRun, python?: Python) => unknown} start */
export async function openSavedRun(start) {
  const root = document.documentElement;
  try {
    showControls();
    /** @type {SavedRun} */
    const saved = await gunzipped(fromBase64(byId("saved-run").textContent ?? "")).json();
    const python = saved.python ? createPython(byId("notices"), saved.scenario, saved.source) : undefined;
    root.dataset.lacks = python ? "server pages" : "server pages python";
    const recordings = new Map(Object.entries(saved.recordings));
    replaceServer(async (key) => recordings.get(key), python);
    await start(asOpened(saved), python);
  } catch (error) {
    setText(byId("saved-problem"), UNREADABLE);
    set(root, { "data-scripted": false });
    throw error;
  }
}

/** A browser's “Save page as” writes the controls as they were drawn, so these go first. */
function showControls() {
  const template = /** @type {HTMLTemplateElement} */ (byId("saved-controls"));
  while (template.previousElementSibling !== byId("saved-picture")) template.previousSibling?.remove();
  template.before(template.content.cloneNode(true));
}

/** Of two fields with one name the first counts, so the file's own address can choose another moment or theme.
 * @param {SavedRun} saved @returns {SavedRun} */
function asOpened(saved) {
  const fields = [fragmentOf(location), saved.fragment].map((part) => part.replace(/^#/, ""));
  const opened = { ...saved, fragment: `#${fields.filter(Boolean).join("&")}` };
  return saved.python ? opened : onlyRecorded(opened);
}
