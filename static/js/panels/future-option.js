// “Hide the future”. The choice lasts as long as the tab.
import { isLive } from "../player/live.js";
import { byId, recallInTab, rememberInTab, set } from "../ui/dom.js";

const FUTURE = "parley.future";

/** @param {import("../store.js").Store} store @param {(told: {spoilers: boolean}) => void} tell the diagram
 * @returns {() => void} hides or shows the future */
export function createFutureOption(store, tell) {
  // A room hides the future by itself, which must not outlast it.
  const key = FUTURE + (byId("stage").dataset.code ?? "");
  const toggle = () => store.set({ spoilers: !store.get().spoilers });
  byId("future").addEventListener("click", toggle);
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
    if (!isLive(trace) || key !== FUTURE) store.set({ tellsFuture: spoilers });
    set(byId("stage").ownerDocument.body, { "data-future": spoilers ? null : "hidden" });
    set(byId("future"), { "aria-pressed": String(!spoilers) });
    tell({ spoilers });
  });
  return toggle;
}
