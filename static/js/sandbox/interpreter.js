// One Python worker as the page uses it: one request at a time, each with a deadline. A worker that
// passes a limit is ended, and the next request starts another with the last good source.
import {
  ALIVE, LIBRARY_SECONDS, OUTPUT_MAX_CHARS, REQUEST_SECONDS, SILENT_SECONDS, libraryStoppedFor, outOfTime, outputLeftOut, stoppedFor,
} from "./limits.js";
import { readReply } from "./replies.js";

/** @typedef {{main: string, files: Record<string, string>}} Source paths are below protocols/ */
/** @typedef {{port: MessagePort, shapes: Record<string, any>, source?: Source}} PythonWorker */
/**
 * @typedef {object} CallOptions
 * @property {(line: any) => void} [onLine]
 * @property {(result: any, bytes: number) => void} [check] ends the worker if it throws
 * @property {number} [seconds] like `check`, it applies only once the sandbox has got a source
 * @property {AbortSignal} [signal]
 */
/**
 * Rejects with the reason of `signal`, or with an Error whose message is a sentence for the user and
 * whose `cause` is `{refusal}`, `{mistake}` or `{stopped: true}`, which has `mayRetry` if another attempt may succeed.
 * @typedef {(name: string, args: any, options?: CallOptions) => Promise<any>} Call
 */

/**
 * @param {(first?: Source) => Promise<PythonWorker>} launch gets the source that the worker will load first
 * @param {{source?: Source, isLimited: boolean}} current the last source that loaded, which a successful `load`
 *   sets, and whether any source was sent: one that fails to load has run too
 * @param {(text: string) => void} [onOutput] without it, prints are discarded
 * @returns {Call}
 */
export function createInterpreter(launch, current, onOutput) {
  /** @type {PythonWorker | undefined} */
  let worker;
  let queue = Promise.resolve();
  let printed = 0;

  /** @param {string} text */
  function print(text) {
    const room = OUTPUT_MAX_CHARS - printed;
    printed += text.length;
    if (room >= 0) onOutput?.(text.length > room ? text.slice(0, room) + outputLeftOut() : text);
  }

  /** The last reply to one request.
   * @param {PythonWorker} to @param {string} name @param {any} args @param {CallOptions} options */
  function exchange({ port, shapes }, name, args, { onLine, check, seconds = REQUEST_SECONDS, signal }) {
    signal?.throwIfAborted();
    if (name !== "turn") printed = 0;
    const isLimited = (current.isLimited ||= name === "load");
    const { promise, resolve, reject } = deferred();
    const end = (/** @type {unknown} */ error) => {
      port.onmessage = null;
      port.postMessage(null);
      worker = undefined;
      reject(error);
    };
    const abort = () => end(signal?.reason);
    // Seconds are counted and no clock is read, so the time in which a device sleeps is free.
    let [elapsed, silent] = [0, 0];
    const timer = setInterval(() => {
      [elapsed, silent] = [elapsed + 1, silent + 1];
      if (elapsed > (isLimited ? seconds : LIBRARY_SECONDS)) end(isLimited ? outOfTime(seconds) : libraryStoppedFor("time"));
      else if (isLimited && silent > SILENT_SECONDS) end(stoppedFor("silence"));
    }, 1000);
    signal?.addEventListener("abort", abort);
    port.onmessage = ({ data }) => {
      silent = 0;
      if (data === ALIVE) return;
      try {
        const reply = isLimited ? readReply(data, name, shapes) : JSON.parse(data);
        if ("stopped" in reply) end((isLimited ? stoppedFor : libraryStoppedFor)(reply.stopped));
        else if ("output" in reply) print(reply.output);
        else if ("line" in reply) onLine?.(reply.line);
        else {
          if (isLimited && reply.result) check?.(reply.result, data.length);
          port.onmessage = (late) => late.data === ALIVE || end(late); // a worker that was not asked has nothing else to send
          resolve(reply);
        }
      } catch (error) {
        end(error);
      }
    };
    port.postMessage({ request: JSON.stringify({ name, args }), quiet: !onOutput, isLimited });
    return promise.finally(() => {
      clearInterval(timer);
      signal?.removeEventListener("abort", abort);
    });
  }

  /** @type {Call} */
  async function perform(name, args, options = {}) {
    options.signal?.throwIfAborted();
    if (name === "close" && !worker) return null; // its runs have ended with it
    const to = (worker ??= await launch(name === "load" ? args : undefined));
    const { source } = current;
    if (name !== "load" && to.source !== source) {
      resultOf(await exchange(to, "load", source, { signal: options.signal }));
      to.source = source;
    }
    const result = resultOf(await exchange(to, name, args, options));
    if (name === "load") current.source = to.source = args;
    return result;
  }

  return (name, args, options) => {
    const answer = queue.then(() => perform(name, args, options));
    queue = answer.catch(() => {});
    return answer;
  };
}

/** As `Promise.withResolvers`, which older browsers lack although they can run Python. */
function deferred() {
  /** @type {{resolve: (value: any) => void, reject: (error: unknown) => void}} */
  let settle = { resolve() {}, reject() {} };
  const promise = new Promise((resolve, reject) => {
    settle = { resolve, reject };
  });
  return { promise, ...settle };
}

/** @param {any} reply */
function resultOf({ result, refusal, mistake }) {
  if (refusal) throw new Error(`${refusal.sentence} ${refusal.hint}`.trim(), { cause: { refusal } });
  if (!mistake) return result;
  const place = mistake.file ? `${mistake.file}, line ${mistake.line}: ` : "";
  throw new Error(place + mistake.sentence, { cause: { mistake } });
}
