// The script of the frame with the opaque origin. It starts workers, which inherit that origin and
// its Content Security Policy, and relays their messages within limits.
import { MESSAGES_BURST, MESSAGES_PER_SECOND, REPLY_MAX_BYTES, TOTAL_MAX_BYTES } from "../limits.js";

/** The header of a WebAssembly module, which is a valid module by itself. */
const EMPTY_MODULE = new Uint8Array([0, 0x61, 0x73, 0x6d, 1, 0, 0, 0]);
/** @type {string | undefined} */
let scriptAddress;
/** @type {Promise<WebAssembly.Module> | undefined} */
let compiled;

/** A `srcdoc` frame inherits the policy of the site that shows the page. Undefined if that policy forbids
 * WebAssembly, or if the browser says at once that it forbids the worker. @param {string} script */
function newWorker(script) {
  scriptAddress ??= URL.createObjectURL(new Blob([script], { type: "text/javascript" }));
  try {
    if ("WebAssembly" in globalThis) new WebAssembly.Module(EMPTY_MODULE);
    return new Worker(scriptAddress);
  } catch {
    return undefined;
  }
}

/** The page sends requests on `port`, or null to end the worker.
 * @param {Worker} worker @param {Omit<import("./start-python.js").Start, "module">} start @param {MessagePort} port */
async function runWorker(worker, start, port) {
  /** @type {{since: number, messages: number, bytes: number} | undefined} from the first request on */
  let used;
  /** Whether the worker has got a source. */
  let isLimited = false;

  /** @param {string} [reason] */
  function end(reason) {
    worker.onmessage = null;
    worker.terminate();
    if (reason) port.postMessage(JSON.stringify({ stopped: reason }));
    port.close();
  }

  port.onmessage = ({ data }) => {
    if (data === null) return end();
    isLimited ||= data.isLimited;
    used = { since: performance.now(), messages: 0, bytes: 0 };
    worker.postMessage(data);
  };
  worker.onerror = (event) => {
    event.preventDefault();
    if (!used && !event.message) port.postMessage({ forbidden: true }); // its script was not loaded
    end("crash");
  };
  worker.onmessage = ({ data }) => {
    // Only a worker that has seen no source may send something other than text: its snapshot.
    if (!used) return port.postMessage(data);
    if (typeof data !== "string") return end("access");
    if (!isLimited) return port.postMessage(data);
    used.messages += 1;
    used.bytes += data.length;
    const seconds = (performance.now() - used.since) / 1000;
    if (used.messages > MESSAGES_BURST + MESSAGES_PER_SECOND * seconds) end("messages");
    else if (data.length > REPLY_MAX_BYTES || used.bytes > TOTAL_MAX_BYTES) end("size");
    else port.postMessage(data);
  };
  try {
    compiled ??= start.files.wasm.arrayBuffer().then((bytes) => WebAssembly.compile(bytes));
    worker.postMessage({ ...start, module: await compiled });
  } catch (error) {
    compiled = undefined; // the next start brings the file anew
    port.postMessage({ failed: String(error) });
  }
}

addEventListener("message", ({ source, data, ports: [port] }) => {
  if (source !== parent || !port) return;
  const worker = newWorker(data.script);
  if (worker) runWorker(worker, data, port);
  else port.postMessage({ forbidden: true });
});
parent.postMessage(JSON.parse(document.getElementById("manifest")?.textContent ?? ""), "*");
