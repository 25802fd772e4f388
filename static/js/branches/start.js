// Puts together what compares runs on the stage: the comparison with the original, its controls and its panel.
import { createComparison } from "./compare-with-original.js";
import { loadRun } from "./load-run.js";
import { readOther } from "../player/opening-position.js";
import { joinUntil, sameRun } from "../text/live-text.js";
import { byId, recallInTab, rememberInTab, set } from "../ui/dom.js";

const ORIGINAL_KEY = "parley.original";
const ALONE = "There is only this run so far.";

/**
 * @typedef {object} Parts
 * @property {import("../store.js").Store} store
 * @property {import("../player/run-cache.js").RunCache} memory
 * @property {import("../ui/toast.js").Toast} toast
 * @property {{flip: (text: string) => void, seek: (count: number) => void,
 *   noted: () => void}} session
 * @property {(previous: import("../diagram/layout/ghosts.js").PreviousRun | null) => void} showGhosts
 * @property {() => boolean} comparesAlways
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

/** The original that the run had before a reload. A link or a later visit begins anew. @param {string} text */
function originalBeforeReload(text) {
  const [navigation] = /** @type {PerformanceNavigationTiming[]} */ (performance.getEntriesByType("navigation"));
  const [current, root] = recallInTab(ORIGINAL_KEY, "").split("\n");
  return (navigation?.type === "reload" && sameRun(current, text) && root) || null;
}

/** @param {Parts} parts @param {() => import("../connection/stage-socket.js").Wire} connect
 * @param {string} fragment */
export function createBranches({ store, memory, toast, session, showGhosts, comparesAlways }, connect, fragment) {
  const scenario = joinUntil(store.get());
  const sibling = (/** @type {string} */ text) => presetToCompare(store.get().description.presets, text);
  const comparing = createComparison({
    store, memory, showGhosts, sibling, comparesAlways,
    noted: session.noted,
    bring: (text) => loadRun("", text, { connect }),
    sorry: (sentence) => toast("The run to compare with could not be loaded.",
      { hint: sentence, bad: true }),
  });
  /** @param {string} text the run of a link @param {string | null} other what the link compares it with */
  const linked = (text, other) => comparing.announce(text, other === sibling(text) ? null : other, true);
  const toggle = () => void (comparing.toggle() || toast(ALONE));
  const other = readOther(fragment, scenario);
  if (other) linked(scenario, other);
  else comparing.announce(scenario, originalBeforeReload(scenario));
  addEventListener("pagehide", () => {
    const { current, root } = store.get().branches;
    rememberInTab(ORIGINAL_KEY, `${current}\n${root}`);
  });
  byId("compare").addEventListener("click", toggle);
  store.watch(["whatif", "compared"], ({ whatif, compared }) =>
    set(byId("compare"), { "aria-pressed": String(compared && whatif.ghosts) }));
  loadPanelWhenNeeded(store, { look: (sees) => store.set({ sees }), seek: session.seek });
  return {
    linked,
    startComparing: comparing.start,
    flip() {
      const text = comparing.counterpart();
      if (text === null) toast(ALONE);
      else session.flip(text);
    },
    toggle,
    edited: comparing.edited,
    changing: comparing.changing,
    returning: comparing.returning,
    /** Stops comparing; the run that is shown stays. */
    dismiss: comparing.dismiss,
    /** @param {string} text a run that is opened, and so becomes the original */
    opening: (text) => comparing.announce(text, null),
  };
}
