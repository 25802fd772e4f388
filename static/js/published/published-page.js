// The recordings and the Python of a page in a published folder. playground/features/static_site/site.py writes its data.
import { request } from "../connection/request.js";
import { createPython } from "../standalone/python.js";
import { replaceServer } from "../standalone/replace-server.js";
import { byId } from "../ui/dom.js";
import { gunzipped } from "../ui/packing.js";

/** @typedef {import("../standalone/recording.js").Recording} Recording */
/** @typedef {import("../standalone/python.js").Python} Python */
/**
 * @typedef {object} Published
 * @property {string} scenario the page's first run
 * @property {Record<string, string>} recordings the path of each, by its `recordingKey`
 * @property {import("../sandbox/sandbox.js").Source} [source] of a teacher's own protocol
 */

/** With whatever `add_page` got as `data`. @returns {Published & Record<string, any>} */
export const readPublished = () => JSON.parse(byId("published").textContent ?? "{}");

/** By their paths. @type {Map<string, Promise<Response>>} */
const earlyRequests = new Map();

/** Lets a recording travel while the page is put together. @param {string} path */
export function requestEarly(path) {
  const response = request(path);
  response.catch(() => {}); // `download` hears of it
  earlyRequests.set(path, response);
}

/** @param {string} path @returns {Promise<Recording>} */
async function download(path) {
  const early = earlyRequests.get(path);
  earlyRequests.delete(path);
  const response = await (early ?? request(path));
  return gunzipped(await response.blob()).json();
}

/** If a download fails, Python simulates the run. @param {Published["recordings"]} paths
 * @returns {import("../standalone/recorded-wire.js").FindRecording} */
export const finder = (paths) => async (key) =>
  Object.hasOwn(paths, key) ? download(paths[key]).catch(() => undefined) : undefined;

/** Call it before the page opens a connection.
 * @param {Published} [published] @param {(python: Python) => Python} [adapt] @returns {Python} not yet started */
export function useRecordingsAndPython({ scenario, recordings, source } = readPublished(), adapt = (python) => python) {
  const python = adapt(createPython(document.getElementById("notices") ?? document.body, scenario, source));
  replaceServer(finder(recordings), python);
  return python;
}
