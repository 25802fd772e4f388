// Runs the library's protocols, or a visitor's, in this browser. The page must include _partials/sandbox.html.
import { createInterpreter } from "./interpreter.js";
import { createLauncher } from "./launcher.js";
import { labWire, stageWire } from "./wires.js";

/** @typedef {import("./interpreter.js").Source} Source */
/** @typedef {{sentence: string, file: string, line: number, mayRetry?: boolean}} Mistake without a place: "" and 0.
 *   `mayRetry`: the device may be the cause, so the same code may work at the next attempt */
/**
 * @typedef {object} Listeners
 * @property {(sentence: string, mayRetry?: boolean) => void} [onStopped] a limit was passed, or Python could not start
 * @property {(text: string) => void} [onOutput] what the protocol prints, except in the second worker
 * @property {() => void} [onNewRun] the output from now on belongs to another run
 * @property {(mistake: Mistake) => void} [onMistake] an exception after the source has loaded
 * @property {(sentence: string) => void} [onProgress] while Python starts
 */

/** The other commands continue the run, or only draw it again. */
const NEW_RUN_COMMANDS = ["open", "add", "remove"];

/** @param {any} error with which a call was rejected @returns {Mistake} */
export const mistakeOf = ({ message, cause }) =>
  cause?.mistake ?? { sentence: message, file: "", line: 0, ...(cause?.mayRetry && { mayRetry: true }) };

/** Nothing is downloaded until the first request. @param {Listeners} [listeners] */
export function createSandbox({ onStopped, onOutput, onNewRun, onMistake, onProgress } = {}) {
  const launch = createLauncher((sentence) => onProgress?.(sentence));
  const current = { isLimited: false };
  const stage = createInterpreter(launch, current, (text) => onOutput?.(text));
  const jobs = createInterpreter(launch, current);
  /** @type {Promise<unknown>} */
  let loading = Promise.resolve();
  let connections = 0;

  /** Calls a function of protocols/frontends/browser/requests.py. With `onLine` or `signal` it runs in the
   * second worker, so the stage stays usable. @type {import("./interpreter.js").Call} */
  async function call(name, args, options = {}) {
    try {
      if (!options.onLine && !options.signal) {
        const result = await stage(name, args, options);
        if (name === "command" && NEW_RUN_COMMANDS.some((command) => command in args.asked)) onNewRun?.();
        return result;
      }
      await loading;
      return await jobs(name, args, options);
    } catch (/** @type {any} */ error) {
      if (error.cause?.stopped) onStopped?.(error.message, error.cause.mayRetry);
      if (error.cause?.mistake && name !== "load") onMistake?.(error.cause.mistake);
      throw error;
    }
  }

  /** Never rejects. After a mistake or a stop, the source before stays in use.
   * @param {Source} source
   * @returns {Promise<{description: import("../wire.js").Description} | {mistake: Mistake}>} */
  function load({ main, files }) {
    const loaded = call("load", { main, files: { ...files } }).then(
      (description) => ({ description }),
      (error) => ({ mistake: mistakeOf(error) }),
    );
    loading = loaded;
    return loaded;
  }

  /** @param {"" | "lab/"} path as below /ws/ */
  const connect = (path) => (path === "lab/" ? labWire(call) : stageWire(call, ++connections, () => current.isLimited));

  return { load, connect, call };
}
