// Says how much of a slow run has arrived, and lets the user stop a long one there.
import { withCommas } from "../text/format.js";
import { button, byId, el, set, setText } from "../ui/dom.js";

/** A shorter wait needs no words. */
const PATIENCE_MS = 500;
/** The same where there is nothing to do but wait. */
const PATIENCE_WITHOUT_STOP_MS = 1_000;

/** @param {import("../store.js").Store} store @param {() => void} cancel */
export function createLoadingNotice(store, cancel) {
  // A screen reader hears the sentence once, and not each tick.
  const place = el("span", { "aria-hidden": "true" });
  const bar = el("progress", { "aria-label": "Share of the run that has arrived" });
  const sentence = el("span");
  const stop = button({ class: "button button-small" }, cancel, "Stop here");
  const words = el("div", {}, el("p", {}, sentence, place), bar);
  const notice = el("div", { class: "toast toast-progress" }, words, stop);
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  let timer;
  store.watch(["arrived", "link"], ({ arrived, link }) => {
    if (!arrived || (link === "lost" && !arrived.canStop)) {
      clearTimeout(timer);
      timer = undefined;
      return notice.remove();
    }
    const patience = arrived.canStop ? PATIENCE_MS : PATIENCE_WITHOUT_STOP_MS;
    timer ??= setTimeout(() => byId("toasts").append(notice), patience);
    setText(sentence, arrived.canStop ? "Simulating a long run" : "Simulating the run");
    stop.hidden = !arrived.canStop;
    setText(place, `: tick ${withCommas(arrived.tick)}`);
    set(bar, { value: arrived.share });
  });
}
