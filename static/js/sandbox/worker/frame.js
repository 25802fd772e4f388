// The script of the frame with the opaque origin. It starts workers, which inherit that origin and
// its Content Security Policy, and relays their messages within limits.
import { MESSAGES_BURST, MESSAGES_PER_SECOND, REPLY_MAX_BYTES, TOTAL_MAX_BYTES } from "../limits.js";

const { manifest, worker: script } = JSON.parse(document.getElementById("data")?.textContent ?? "");
const scriptAddress = URL.createObjectURL(new Blob([script], { type: "text/javascript" }));
/** @type {Promise<WebAssembly.Module> | undefined} */
let compiled;

/** The page sends requests on `port`, or null to end the worker.
 * @param {Omit<import("./start-python.js").Start, "module">} start @param {MessagePort} port */
async function runWorker(start, port) {
  const worker = new Worker(scriptAddress);
  /** @type {{since: number, messages: number, bytes: number} | undefined} from the first request on */
  let used;

  /** @param {string} [reason] */
  function end(reason) {
    worker.onmessage = null;
    worker.terminate();
    if (reason) port.postMessage(JSON.stringify({ stopped: reason }));
    port.close();
  }

  port.onmessage = ({ data }) => {
    if (data === null) return end();
    used = { since: performance.now(), messages: 0, bytes: 0 };
    worker.postMessage(data);
  };
  worker.onerror = (event) => {
    event.preventDefault();
    end("crash");
  };
  worker.onmessage = ({ data }) => {
    // Only a worker that has seen no source may send something other than text: its snapshot.
    if (!used) return port.postMessage(data);
    if (typeof data !== "string") return end("access");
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
    port.postMessage({ failed: String(error) });
  }
}

addEventListener("message", ({ source, data, ports }) => source === parent && runWorker(data, ports[0]));
parent.postMessage(manifest, "*");
