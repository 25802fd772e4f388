// Puts together what compares runs on the stage: the comparison with the original, the list of
// runs, and the panel that says what changed.
import { createComparison } from "./compare-with-original.js";
import { loadRun } from "./load-run.js";
import { createRunList, NO_BRANCHES } from "./run-list.js";
import { readOther } from "../player/opening-position.js";
import { joinUntil } from "../text/live-text.js";
import { byId, set } from "../ui/dom.js";

/**
 * @typedef {object} Parts
 * @property {import("../store.js").Store} store
 * @property {import("../player/run-cache.js").RunCache} memory
 * @property {import("../ui/toast.js").Toast} toast
 * @property {{flip: (text: string) => void, seek: (count: number) => void,
 *   noted: () => void}} session
 * @property {(previous: import("../diagram/layout/ghosts.js").PreviousRun | null) => void} showGhosts
 */

/** The run that a preset wants to be seen beside.
 * @param {{name: string, query: string, beside?: string}[]} presets
 * @param {string} text @returns {string | null} */
export function presetToCompare(presets, text) {
  const sibling = presets.find((one) => one.query === text)?.beside;
  return presets.find((one) => one.name === sibling)?.query ?? null;
}

/** The first diagram of a run that is compared with nothing does not wait for the panel's code.
 * @param {Parts["store"]} store @param {import("./what-changed-panel.js").Hands} hands */
function loadPanelWhenNeeded(store, hands) {
  let requested = false;
  store.watch(["whatif"], async ({ whatif: { other, result } }) => {
    if (requested || (other === null && result === null)) return;
    requested = true;
    (await import("./what-changed-panel.js")).createWhatChangedPanel(store, hands);
  });
}

/** @param {Parts} parts @param {() => import("../connection/stage-socket.js").Wire} connect
 * @param {string} fragment */
export function createBranches({ store, memory, toast, session, showGhosts }, connect, fragment) {
  const scenario = joinUntil(store.get());
  const sibling = (/** @type {string} */ text) => presetToCompare(store.get().description.presets, text);
  const comparing = createComparison({
    store, memory, showGhosts, sibling,
    noted: session.noted,
    turned: (text, original, other) => runs.turned(text, original, other),
    bring: (text) => loadRun("", text, { connect }),
    sorry: (sentence) => toast("The run to compare with could not be loaded.",
      { hint: sentence, bad: true }),
  });
  const runs = createRunList(store, {
    go: session.flip, toast,
    parted: (text) => store.get().whatif.other === text && comparing.dismiss(),
  });
  /** @param {string} text the run of a link @param {string | null} other what the link compares it with */
  const linked = (text, other) => comparing.announce(text, other === sibling(text) ? null : other);
  linked(scenario, readOther(fragment, scenario));
  byId("ghosts").addEventListener("click", comparing.toggle);
  store.watch(["whatif", "trace"], ({ whatif: { ghosts, result }, trace }) =>
    set(byId("ghosts"), { "aria-pressed": String(ghosts && (!trace.header?.live || result !== null)) }));
  loadPanelWhenNeeded(store, { look: (sees) => store.set({ sees }), seek: session.seek });
  return {
    linked,
    startComparing: comparing.start,
    flip: runs.flip,
    forget: runs.remove,
    toggle: comparing.toggle,
    edited: comparing.edited,
    changing: comparing.changing,
    /** @param {string} text a run that Undo or Redo returns to */
    returning: (text) => {
      store.set({ compared: false });
      comparing.returning(text);
    },
    /** Stops comparing; the run that is shown stays. */
    dismiss: () => {
      comparing.dismiss();
      store.set({ compared: false });
    },
    /** @param {string} text a run that is opened, and so becomes the original */
    opening: (text) => {
      store.set({ branches: NO_BRANCHES, compared: false });
      comparing.announce(text, null);
    },
  };
}
