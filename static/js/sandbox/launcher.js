// Adds the sandbox's frame to the page, gets Python for it, and starts workers in it.
import { request } from "../connection/request.js";
import { START_SECONDS } from "./limits.js";
import { CUT_OFF, LASTING, pythonFiles } from "./python-files.js";
import { keepSnapshot, readSnapshot } from "./snapshot-store.js";
import { whyUnsupported } from "./supported-browsers.js";

/** @typedef {import("./interpreter.js").Source} Source */
/** @typedef {import("./snapshot-store.js").Download} Download */
/** @typedef {import("./python-files.js").FileList & {version: string, setup?: Download["setup"]}} Manifest without `setup`, a file has it */
/** @typedef {{frame: HTMLIFrameElement, manifest: Manifest, download: Download, snapshot?: Blob}} Prepared */

/** A frame that has loaded and is silent shows an error page, may not run its script, or is on a busy device.
 * After this time, a request for the frame's page tells whether the server can be reached. */
const SILENT_FRAME_MS = 2_000;
const MANIFEST_SECONDS = 30;
const noAnswerIn = (/** @type {number} */ seconds) => `It did not answer in ${seconds} seconds. This device may be busy.`;
const FORBIDDEN = "The site that shows this page does not allow it (Content Security Policy). Download the page and open it from your disk, or ask for a link to another site.";

/** @param {HTMLIFrameElement} frame @returns {Promise<Manifest>} */
function manifestOf(frame) {
  const listening = new AbortController();
  const otherCause = frame.srcdoc ? " Or the site that shows this page does not allow Python: then download the page and open it from your disk." : "";
  const silence = new Error(noAnswerIn(MANIFEST_SECONDS) + otherCause);
  return new Promise((resolve, reject) => {
    window.addEventListener("message", ({ source, data }) => source === frame.contentWindow && resolve(data), { signal: listening.signal });
    frame.onload = () => {
      if (!frame.srcdoc) setTimeout(() => listening.signal.aborted || request(frame.src).catch(reject), SILENT_FRAME_MS);
      setTimeout(reject, MANIFEST_SECONDS * 1000, silence);
    };
  }).finally(() => listening.abort());
}

/** In a saved page, the frame's template and Python come after the script that asks for them. */
async function newFrame() {
  if (document.readyState === "loading") await new Promise((resolve) => document.addEventListener("readystatechange", resolve, { once: true }));
  const template = /** @type {HTMLTemplateElement | null} */ (document.getElementById("sandbox-frame"));
  const frame = template?.content.querySelector("iframe");
  if (!frame) throw new Error(CUT_OFF, LASTING);
  return /** @type {HTMLIFrameElement} */ (frame.cloneNode());
}

/** @param {Manifest} manifest @returns {Promise<Download>} */
async function downloadOf(manifest) {
  const files = await pythonFiles(manifest);
  return { files, setup: manifest.setup ?? JSON.parse(await files.setup.text()) };
}

/** @param {Download} download @param {Manifest} manifest */
const isComplete = ({ files }, { sizes }) => Object.entries(sizes).every(([key, bytes]) => files[key]?.size === bytes);

/** @returns {Promise<Prepared>} */
async function prepare() {
  const unsupported = whyUnsupported(window);
  if (unsupported) throw new Error(unsupported, LASTING);
  const frame = await newFrame();
  document.body.append(frame);
  try {
    const [manifest, kept] = await Promise.all([manifestOf(frame), readSnapshot()]);
    const { snapshot, download } = kept?.version === manifest.version ? kept : {};
    return { frame, manifest, snapshot, download: download && isComplete(download, manifest) ? download : await downloadOf(manifest) };
  } catch (error) {
    frame.remove();
    throw error;
  }
}

/** The name of an unedited protocol of the library, or "". Nothing else of a source may reach a worker before its snapshot.
 * @param {Source} [source] */
function libraryMain(source) {
  const isUnedited = source && Object.keys(source.files).length === 0;
  return (isUnedited && /^library\/\w+\.py$/.exec(source.main)?.[0]) || "";
}

/** The port of a new worker. A snapshot is taken only from its first message, before any request.
 * @param {Prepared} prepared @param {string} main as `libraryMain` gives it @param {Blob} [snapshot] @returns {Promise<MessagePort>} */
async function startWorker(prepared, main, snapshot) {
  const { port1: port, port2 } = new MessageChannel();
  const { frame, manifest, download } = prepared;
  frame.contentWindow?.postMessage({ script: download.setup.worker, files: download.files, main, snapshot }, "*", [port2]);
  const first = await new Promise((resolve) => {
    port.onmessage = ({ data }) => resolve(data);
    setTimeout(resolve, START_SECONDS * 1000, { isLate: true });
  });
  if (!first.ready) {
    port.postMessage(null);
    if (first.forbidden) throw new Error(FORBIDDEN, LASTING);
    if (snapshot) {
      prepared.download = await downloadOf(manifest); // a kept file may be what is damaged
      return startWorker(prepared, main);
    }
    if (first.isLate) throw new Error(noAnswerIn(START_SECONDS));
    throw new Error(`It needs a current browser with WebAssembly (${first.failed ?? "the worker crashed"}).`);
  }
  if (first.snapshot) {
    prepared.snapshot = first.snapshot;
    keepSnapshot({ version: manifest.version, snapshot: first.snapshot, download });
  }
  return port;
}

/** Returns a function that starts a worker. After a failure, the next call tries again.
 * @param {(sentence: string) => void} onProgress hears only of the first worker */
export function createLauncher(onProgress) {
  /** @type {Prepared | undefined} */
  let prepared;
  return async (/** @type {Source | undefined} */ first) => {
    try {
      if (!prepared) {
        onProgress("Loading Python…");
        prepared = await prepare();
        onProgress(prepared.snapshot ? "Starting Python…" : "Starting Python. The first time takes a few seconds…");
      }
      return { port: await startWorker(prepared, libraryMain(first), prepared.snapshot), shapes: prepared.download.setup.shapes };
    } catch (error) {
      const { message, cause } = /** @type {Error} */ (error);
      throw new Error(`Python could not start. ${message}`, { cause: { stopped: true, mayRetry: cause !== LASTING.cause } });
    }
  };
}
