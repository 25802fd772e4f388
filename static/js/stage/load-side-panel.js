// Loads fill-side-panel.js right after the first diagram, and keeps what the user does to the selection until then.
import { frameAfter } from "../player/playback.js";
import { byId, set } from "../ui/dom.js";
import { loadSheet } from "../ui/style-sheet.js";

/** @typedef {import("./selection.js").SelectionActions} SelectionActions */
/** @typedef {Omit<SelectionActions, "perform" | "visit">} Selecting */

/** The side panel also comes if no run does, or if a hidden tab draws no frames. */
const LATEST_START_MS = 2_000;

/**
 * @param {import("../store.js").Store} store
 * @param {import("../ui/toast.js").Toast} toast
 * @param {(code: typeof import("./fill-side-panel.js")) => SelectionActions} fill
 * @returns {Selecting} can be used at once
 */
export function loadSidePanel(store, toast, fill) {
  /** @type {SelectionActions | undefined} */
  let loaded;
  /** @type {((actions: SelectionActions) => void)[]} */
  const waiting = [];

  async function load() {
    await firstDiagram(store);
    const [code] = await Promise.all([
      import("./fill-side-panel.js").catch(() => null),
      // Directly after stage.css, because the sheets of tours, rooms and tools override both.
      loadSheet(byId("why-panel").dataset.sheet ?? "", document.querySelector('head > link[rel="stylesheet"]')),
    ]);
    if (!code) return toast("The side panel could not be loaded.", { hint: "Reload the page.", bad: true });
    set(byId("why-panel"), { "aria-busy": null });
    loaded = fill(code);
    for (const act of waiting.splice(0)) act(loaded);
  }

  /** @param {(actions: SelectionActions) => void} act */
  function whenLoaded(act) {
    if (loaded) act(loaded);
    else waiting.push(act);
  }

  void load();
  return {
    select(selection) {
      if (!loaded) store.set({ selection }); // the diagram can already mark it
      whenLoaded((actions) => actions.select(selection));
    },
    take(held) {
      if (!loaded) store.set({ selection: held });
      whenLoaded((actions) => actions.take(held));
    },
    aim: (grip, want) => loaded?.aim(grip, want) ?? null,
    drop: (aim) => loaded?.drop(aim),
    byKey: (key) => whenLoaded((actions) => actions.byKey(key)),
    offerPartition: (...place) => whenLoaded((actions) => actions.offerPartition(...place)),
    selectPartition: (seq) => whenLoaded((actions) => actions.selectPartition(seq)),
    close: () => whenLoaded((actions) => actions.close()),
  };
}

/** Resolves after the second frame of the first run, which completes the diagram; see first-frame.js.
 * @param {import("../store.js").Store} store */
function firstDiagram(store) {
  return new Promise((resolve) => {
    setTimeout(resolve, LATEST_START_MS);
    let hasRun = false;
    store.watch(["trace"], ({ trace }) => {
      if (hasRun || !trace.header) return;
      hasRun = true;
      frameAfter(() => frameAfter(() => setTimeout(resolve), 0), 0);
    });
  });
}
