// The worker in which Python runs. Its first message starts Python; each later one is a request for
// protocols/frontends/browser/requests.py, which it gets on standard input and answers on standard error.
import { ALIVE, LIBRARY_MEMORY_MAX_MB, MEMORY_MAX_MB, OUTPUT_MAX_CHARS, REPLY_MAX_BYTES } from "../limits.js";
import { restrictImports } from "./restrict-imports.js";
import { startPython } from "./start-python.js";

/** So many prints of a request are sent at once, to be seen even if an endless loop follows. */
const UNBUFFERED_PRINTS = 20;
const SERVE = "protocols.frontends.browser.requests.serve()";
const SAMPLE_MS = 250;
const WATCH = `from protocols.own_file.watchdog_in_browser import watch_signals; watch_signals(${SAMPLE_MS / 1000})`;
const ALIVE_MS = 1_000;
const POLLS_PER_CLOCK_READ = 8;
const SIGINT = 2;
/** Whether this worker has got a source. */
let isLimited = false;

/** Asks the page to end this worker, and waits for that: Python could catch an exception.
 * @param {string} reason @returns {never} */
function stop(reason) {
  postMessage(JSON.stringify({ stopped: reason }));
  for (;;);
}

/** @param {any} pyodide @param {{request: string, quiet: boolean}} message `quiet` discards prints */
function serve(pyodide, { request, quiet }) {
  const decoder = new TextDecoder();
  let input = new TextEncoder().encode(`${request}\n`);
  let [output, reply, prints, printed] = ["", "", 0, 0];

  /** @param {Uint8Array} buffer */
  function read(buffer) {
    const piece = input.subarray(0, buffer.length);
    buffer.set(piece);
    input = input.subarray(piece.length);
    return piece.length;
  }

  function sendOutput() {
    if (output) postMessage(JSON.stringify({ output }));
    output = "";
  }

  /** @param {Uint8Array} bytes */
  function print(bytes) {
    if (quiet || printed > OUTPUT_MAX_CHARS) return bytes.length;
    // One character beyond the limit tells the page that the rest is left out.
    const text = decoder.decode(bytes, { stream: true }).slice(0, OUTPUT_MAX_CHARS + 1 - printed);
    output += text;
    prints += 1;
    printed += text.length;
    if (prints <= UNBUFFERED_PRINTS || printed > OUTPUT_MAX_CHARS) sendOutput();
    return bytes.length;
  }

  /** @param {Uint8Array} bytes */
  function answer(bytes) {
    if (isLimited && reply.length + bytes.length > REPLY_MAX_BYTES) stop("size");
    reply += decoder.decode(bytes);
    if (reply.endsWith("\n")) {
      sendOutput();
      postMessage(reply);
      reply = "";
    }
    return bytes.length;
  }

  pyodide.setStdin({ read });
  pyodide.setStdout({ write: print });
  pyodide.setStderr({ write: answer });
  execute(pyodide, SERVE);
}

/** Not runPython(), which exchanges objects with JavaScript. @param {any} pyodide @param {string} statements */
function execute({ _module: python }, statements) {
  const code = python.stringToNewUTF8(statements);
  python._PyRun_SimpleString(code);
  python._free(code);
}

/** Lets Python sample its own stack, so that it can name the line of an endless loop. Python polls the buffer
 * for signals. No other thread can write to it without shared memory, so a getter reads the clock.
 * The getter also tells the page that Python still executes statements.
 * @param {any} pyodide */
function startWatchdog(pyodide) {
  execute(pyodide, WATCH);
  let [polls, sampledAt, aliveAt] = [0, performance.now(), 0];
  pyodide.setInterruptBuffer({
    get 0() {
      polls = (polls + 1) % POLLS_PER_CLOCK_READ;
      if (polls > 0 || performance.now() - sampledAt < SAMPLE_MS) return 0;
      sampledAt = performance.now();
      if (sampledAt - aliveAt >= ALIVE_MS) {
        aliveAt = sampledAt;
        postMessage(ALIVE);
      }
      return SIGINT;
    },
    set 0(_) {},
  });
}

onmessage = async ({ data: start }) => {
  let started = false;
  const memoryMaxMb = () => (isLimited ? MEMORY_MAX_MB : LIBRARY_MEMORY_MAX_MB);
  try {
    const { pyodide, snapshot } = await startPython(start, ({ env }) => restrictImports(env, () => started, memoryMaxMb, stop));
    started = true;
    onmessage = ({ data }) => {
      if (data.isLimited && !isLimited) startWatchdog(pyodide);
      isLimited ||= data.isLimited;
      serve(pyodide, data);
    };
    postMessage({ ready: true, snapshot });
  } catch (/** @type {any} */ error) {
    postMessage({ failed: String(error), forbidden: error?.cause?.forbidden });
  }
};
