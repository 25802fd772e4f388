// The runs that were made from one starting point, and the key that switches between the last two.
import { included, removed, startAt, validBranches, visit } from "./remembered-runs.js";
import { isLive } from "../player/live.js";
import { recallInTab, rememberInTab } from "../ui/dom.js";
import { lacks } from "../ui/site.js";

/** @typedef {import("../store.js").Store} Store */
/** @typedef {import("./remembered-runs.js").Branches} Branches */
/**
 * @typedef {object} Hands
 * @property {(text: string) => void} go to another run
 * @property {(text: string) => void} parted a run is gone from the list
 * @property {import("../ui/toast.js").Toast} toast
 */

const KEY = "parley.branches";
const ALONE = "There is only this run so far.";
const HOW = "Change something, and B switches between the two runs.";

/** @param {Store} store @param {Hands} hands */
export function createRunList(store, { go, parted, toast }) {
  let restored = reloaded() ? validBranches(JSON.parse(recallInTab(KEY, "null"))) : null;

  /** @param {Branches} branches */
  function put(branches) {
    const { root, current, texts } = branches;
    const { compared, branches: before, trace } = store.get();
    const goesOn = compared && root === before.root && texts.length > 1;
    store.set({ branches, compared: !isLive(trace) && (current !== root || goesOn) });
  }

  /** The page shows another run. @param {string} text @param {string} original
   * @param {string | null} other the run that it is compared with */
  function turned(text, original, other) {
    const known = [store.get().branches, restored].find((one) => one?.root === original);
    restored = null;
    const branches = visit(known ?? startAt(original), text);
    put(other === null ? branches : included(branches, other));
  }

  function flip() {
    const { previous } = store.get().branches;
    if (previous === null) toast(lacks("python") ? ALONE : `${ALONE} ${HOW}`);
    else go(previous);
  }

  /** @param {string} text */
  function remove(text) {
    put(removed(store.get().branches, text));
    parted(text);
  }

  addEventListener("pagehide", () => rememberInTab(KEY, JSON.stringify(store.get().branches)));
  return { turned, flip, remove };
}

/** Whether the page was opened by a reload: a link or a visit later begins anew. */
const reloaded = () =>
  /** @type {PerformanceNavigationTiming | undefined} */ (performance.getEntriesByType("navigation")[0])?.type ===
  "reload";

export const NO_BRANCHES = startAt("");
