// Runs the guide's examples in one sandbox. The sandbox holds one source, so they run in turn.
import { createSandbox } from "../sandbox/sandbox.js";

/** @typedef {import("../sandbox/sandbox.js").Source} Source */
/** @typedef {{onProgress: (sentence: string) => void, onOutput: (text: string) => void}} Listeners */
/** What protocols/frontends/browser/example.py returns.
 * @typedef {{light: string, dark: string, ineffective: string[],
 *   properties: {title: string, type: string, status: string, reason: string}[]}} ExampleRun */
/** @typedef {{run: ExampleRun} | {mistake: import("../editor/mistake-line.js").Mistake}} Outcome */

/** Python is downloaded when the returned function is first called. That function never rejects. */
export function createExampleRunner() {
  /** @type {Listeners | undefined} */
  let current;
  /** @type {Promise<unknown>} */
  let previous = Promise.resolve();
  const sandbox = createSandbox({
    onProgress: (sentence) => current?.onProgress(sentence),
    onOutput: (text) => current?.onOutput(text),
  });

  /** @param {Source} source @param {string} query @param {Listeners} listeners
   * @returns {Promise<Outcome>} */
  async function runNow(source, query, listeners) {
    current = listeners;
    const loaded = await sandbox.load(source);
    if ("mistake" in loaded) return loaded;
    try {
      return { run: await sandbox.call("example", { scenario: `${loaded.description.slug}/?${query}` }) };
    } catch (/** @type {any} */ error) {
      return { mistake: error.cause?.mistake ?? { sentence: error.message } };
    }
  }

  /** @type {typeof runNow} */
  function runInTurn(...request) {
    const outcome = previous.then(() => runNow(...request));
    previous = outcome;
    return outcome;
  }
  return runInTurn;
}
