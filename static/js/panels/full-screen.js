// Full screen, for a projector: shows only the diagram and the narration, and can hide the future
// of the run. Escape leaves full screen; hiding the future lasts as long as the tab.
import { isLive } from "../player/live.js";
import { byId, inputById, recall, recallInTab, remember, rememberInTab, set } from "../ui/dom.js";

const FUTURE = "parley.future";
const REMOTE = "parley.remote";
/** What the button of a presenter's remote sends to blank the screen. */
const BLANK_KEYS = [".", "b"];

/** @typedef {import("../store.js").Store} Store */

/** @param {Store} store @param {(told: {spoilers: boolean}) => void} tell the picture
 * @param {() => void} entered told when full screen begins */
export function createFullScreen(store, tell, entered) {
  const page = byId("stage").ownerDocument;
  const root = page.documentElement;
  const { body } = page;
  const buttons = body.querySelectorAll('[data-act="full"]');
  const remote = inputById("remote");
  remote.checked = recall(REMOTE, "events") === "landmarks";
  remote.addEventListener("change", () =>
    remember(REMOTE, remote.checked ? "landmarks" : "events"));

  /** @param {boolean} on */
  function present(on) {
    set(body, { "data-presenting": on });
    for (const button of buttons) set(button, { "aria-pressed": String(on) });
  }

  /** A browser without full screens still hides the panels. */
  function toggle() {
    const on = !presenting();
    if (!on && page.fullscreenElement) return void page.exitFullscreen();
    present(on);
    if (!on) return;
    entered();
    root.requestFullscreen?.().catch(() => undefined);
  }

  const presenting = () => body.hasAttribute("data-presenting");

  /** The screen is given a moment after it was asked for: somebody may have left again. */
  function follow() {
    if (page.fullscreenElement && !presenting()) void page.exitFullscreen();
    else present(page.fullscreenElement !== null);
  }

  page.addEventListener("fullscreenchange", follow);
  for (const button of buttons) button.addEventListener("click", toggle);

  // A room hides the future by itself, which must not outlast it.
  const key = FUTURE + (byId("stage").dataset.code ?? "");
  const future = () => store.set({ spoilers: !store.get().spoilers });
  byId("future").addEventListener("click", future);
  const restore = () => store.set({ spoilers: recallInTab(key, "shown") === "shown" });
  restore();
  // The same holds for a live run.
  let wasLive = false;
  store.watch(["trace"], ({ trace }) => {
    if (wasLive && !isLive(trace) && key === FUTURE) restore();
    wasLive = isLive(trace);
  });
  store.watch(["spoilers"], ({ spoilers, trace }) => {
    if (!isLive(trace)) rememberInTab(key, spoilers ? "shown" : "hidden");
    set(body, { "data-future": spoilers ? null : "hidden" });
    set(byId("future"), { "aria-pressed": String(!spoilers) });
    tell({ spoilers });
  });
  return {
    toggle, future,
    leave: () => presenting() && toggle(),
    byKeyEvent: () => remote.checked,
    ignores: (/** @type {string} */ key) => presenting() && BLANK_KEYS.includes(key),
  };
}
