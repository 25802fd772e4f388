// Shows how far a long export has come, with a button that cancels it.
import { withCommas } from "../text/format.js";
import { button, el, set, setText } from "../ui/dom.js";

const SILENT_MS = 1_000;

/**
 * Rejects at once when the user cancels or closes the dialog, also if the work cannot stop yet.
 * @template T
 * @param {HTMLElement} place gets the bar if the work takes a while
 * @param {AbortSignal} closed
 * @param {(watcher: {signal: AbortSignal, onTick: (tick: number, last?: number) => void}) => Promise<T>} work
 * @returns {Promise<T>}
 */
export async function withProgress(place, closed, work) {
  closed.throwIfAborted();
  const controller = new AbortController();
  const { signal } = controller;
  const cancel = () => controller.abort(new Error("You cancelled the export."));
  const bar = el("progress", { "aria-label": "Progress of the export" });
  // A screen reader would otherwise read every tick.
  const words = el("span", { class: "small", "aria-live": "off" }, "Preparing the file…");
  const node = el("span", { class: "share-progress" }, bar, words, button({ class: "button" }, cancel, "Cancel"));
  const timer = setTimeout(() => place.append(node), SILENT_MS);
  closed.addEventListener("abort", cancel);

  /** @param {number} tick @param {number} [last] */
  function onTick(tick, last) {
    set(bar, { max: last ?? null, value: last ? tick : null });
    setText(words, `Tick ${withCommas(tick)}${last ? ` of at most ${withCommas(last)}` : ""}`);
  }

  return new Promise((resolve, reject) => {
    signal.addEventListener("abort", () => reject(signal.reason));
    work({ signal, onTick }).then(resolve, reject);
  }).finally(() => {
    clearTimeout(timer);
    closed.removeEventListener("abort", cancel);
    node.remove();
  });
}
