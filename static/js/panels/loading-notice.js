// Says how much of a long run has arrived, and lets the user stop there.
import { button, byId, el, set, setText } from "../ui/dom.js";

/** A shorter wait needs no words. */
const PATIENCE_MS = 500;

/** @param {import("../store.js").Store} store @param {() => void} cancel */
export function createLoadingNotice(store, cancel) {
  // A screen reader hears the sentence once, and not each tick.
  const place = el("span", { "aria-hidden": "true" });
  const bar = el("progress", { "aria-label": "Share of the run that has arrived" });
  const words = el("div", {}, el("p", {}, "Simulating a long run", place), bar);
  const notice = el(
    "div",
    { class: "toast toast-progress" },
    words,
    button({ class: "button button-small" }, cancel, "Stop here"),
  );
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  let timer;
  store.watch(["arrived"], ({ arrived }) => {
    if (!arrived) {
      clearTimeout(timer);
      timer = undefined;
      return notice.remove();
    }
    timer ??= setTimeout(() => byId("toasts").append(notice), PATIENCE_MS);
    setText(place, `: tick ${arrived.tick.toLocaleString("en")}`);
    set(bar, { value: arrived.share });
  });
}
