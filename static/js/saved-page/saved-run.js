// Reads the run that a saved web page contains, and lets it stand in for the server.
import { createPython } from "../standalone/python.js";
import { replaceServer } from "../standalone/replace-server.js";
import { byId, setText } from "../ui/dom.js";

/**
 * @typedef {object} SavedRun
 * @property {string} link as its author had it
 * @property {string} scenario
 * @property {string} fragment
 * @property {import("../store.js").Description} description
 * @property {Record<string, import("../standalone/recording.js").Recording>} recordings by `recordingKey`
 * @property {import("../sandbox/sandbox.js").Source} [source] of a protocol that is not in the library
 * @property {boolean} python whether the page ends with Python
 */

const UNREADABLE = "This browser cannot play the run, or the file is damaged. This is a picture of the run.";

/** Where that fails, the page shows the run's picture.
 * @param {(saved: SavedRun, python: import("../standalone/python.js").Python | undefined) => unknown} start */
export async function openSavedRun(start) {
  const root = document.documentElement;
  try {
    const saved = await unpacked(byId("saved-run").textContent ?? "");
    const python = saved.python ? createPython(byId("notices"), saved.scenario, saved.source) : undefined;
    if (python) root.dataset.lacks = "server pages";
    const recordings = new Map(Object.entries(saved.recordings));
    replaceServer(async (key) => recordings.get(key), python);
    await start(saved, python);
  } catch (error) {
    setText(byId("saved-problem"), UNREADABLE);
    root.removeAttribute("data-scripted");
    throw error;
  }
}

/** @param {string} text base64 of gzipped JSON @returns {Promise<SavedRun>} */
function unpacked(text) {
  const bytes = Uint8Array.from(atob(text), (character) => character.charCodeAt(0));
  const stream = /** @type {ReadableStream} */ (new Response(bytes).body);
  return new Response(stream.pipeThrough(new DecompressionStream("gzip"))).json();
}
