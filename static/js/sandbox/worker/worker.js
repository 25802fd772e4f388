// The worker in which Python runs. Its first message starts Python; each later one is a request for
// protocols/browser/requests.py, which it gets on standard input and answers on standard error.
import { MEMORY_MAX_MB, OUTPUT_MAX_BYTES, REPLY_MAX_BYTES } from "../limits.js";
import { startPython } from "./start-python.js";

/** So many prints of a request are sent at once, to be seen even if an endless loop follows. */
const UNBUFFERED_PRINTS = 20;
const SERVE = "protocols.browser.requests.serve()";

/** Asks the page to end this worker, and waits for that: Python could catch an exception.
 * @param {string} reason @returns {never} */
function stop(reason) {
  postMessage(JSON.stringify({ stopped: reason }));
  for (;;);
}

/** @param {any} imports */
function limitMemory({ env }) {
  const grow = env.emscripten_resize_heap;
  env.emscripten_resize_heap = (/** @type {number} */ bytes) => (bytes >>> 0 > MEMORY_MAX_MB * 2 ** 20 ? stop("memory") : grow(bytes));
}

/** @param {any} pyodide @param {{request: string, quiet: boolean}} message `quiet` discards prints */
function serve(pyodide, { request, quiet }) {
  const decoder = new TextDecoder();
  const input = [request];
  let [output, reply, prints] = ["", "", 0];

  function sendOutput() {
    if (output) postMessage(JSON.stringify({ output }));
    output = "";
  }

  /** @param {Uint8Array} bytes */
  function print(bytes) {
    if (quiet) return bytes.length;
    output += decoder.decode(bytes.subarray(0, OUTPUT_MAX_BYTES + 1), { stream: true });
    prints += 1;
    if (prints <= UNBUFFERED_PRINTS || output.length > OUTPUT_MAX_BYTES) sendOutput();
    return bytes.length;
  }

  /** @param {Uint8Array} bytes */
  function answer(bytes) {
    if (reply.length + bytes.length > REPLY_MAX_BYTES) stop("size");
    reply += decoder.decode(bytes);
    if (reply.endsWith("\n")) {
      sendOutput();
      postMessage(reply);
      reply = "";
    }
    return bytes.length;
  }

  pyodide.setStdin({ stdin: () => input.pop() });
  pyodide.setStdout({ write: print });
  pyodide.setStderr({ write: answer });
  pyodide.runPython(SERVE);
}

onmessage = async ({ data: start }) => {
  try {
    const { pyodide, snapshot } = await startPython(start, limitMemory);
    onmessage = ({ data }) => serve(pyodide, data);
    postMessage({ ready: true, snapshot });
  } catch (error) {
    postMessage({ failed: String(error) });
  }
};
