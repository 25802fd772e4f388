// A page that joins a long run late lacks its far past (see ShortPast in Python). This notices when it is needed.
import { wholeFrom } from "../run/trace.js";
import { byId } from "../ui/dom.js";

/** The band for all earlier events is at the top of the paper. */
const NEAR_TOP_PX = 240;

/** Whether the page shows something that it computes from all events. @param {import("../store.js").State} state */
const readsAll = ({ unfolded, selection, causality, clocks, axis }) =>
  unfolded.size > 0 || (selection && selection.type !== "node") || causality || clocks !== "none" || axis !== "ticks";

/** @param {import("./types.js").Stage} stage @param {() => void} load all events
 * @param {() => boolean} follows whether the room moves the playhead */
export function loadPastWhenNeeded({ store, toast }, load, follows) {
  const [scroller] = byId("diagram").getElementsByClassName("dg-scroll");
  const isShort = () => wholeFrom(store.get().trace.events) > 0;
  const showsShortVersion = () => byId("diagram").querySelector(".dg-short[data-short]:not([hidden])") !== null;
  let top = 0;
  /** The distance from the end of the paper, while the user waits for what lies above. @type {number | null} */
  let fromEnd = null;

  scroller.addEventListener(
    "scroll",
    () => {
      const hasBand = store.get().trace.events[0]?.quiet !== undefined;
      // A short version begins at the top of the paper, and has all its events.
      const isNearTop = hasBand && !showsShortVersion() && scroller.scrollTop < Math.min(top, NEAR_TOP_PX);
      top = scroller.scrollTop;
      if (!isShort() || !(isNearTop || fromEnd !== null)) return;
      if (fromEnd === null) toast("Loading the earlier part of the run…");
      fromEnd = scroller.scrollHeight - top;
      load();
    },
    { passive: true },
  );
  new MutationObserver(() => isShort() && !byId("log-panel").hidden && load()).observe(byId("log-panel"), {
    attributeFilter: ["hidden"],
  });
  store.watch(["trace", "count", "unfolded", "selection", "causality", "clocks", "axis"], (state) => {
    const isBefore = !follows() && state.count < wholeFrom(state.trace.events);
    if (isShort() && (isBefore || readsAll(state))) queueMicrotask(load);
    if (isShort() || fromEnd === null) return;
    const distance = fromEnd;
    fromEnd = null;
    // The diagram has the new events after the store, and then goes to its playhead.
    requestAnimationFrame(() => scroller.scrollTo({ top: scroller.scrollHeight - distance, behavior: "instant" }));
  });
}
