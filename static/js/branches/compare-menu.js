// The runs that were made from one starting point, in the menu “Compare”, and the key that switches
// between the last two.
import { included, removed, startAt, validBranches, visit } from "./remembered-runs.js";
import { isLive } from "../player/live.js";
import { branchName, differences } from "../text/run-names.js";
import { button, byId, el, fill, icon, recallInTab, rememberInTab, show } from "../ui/dom.js";
import { lacks } from "../ui/site.js";

/** @typedef {import("../store.js").Store} Store */
/** @typedef {import("../store.js").State} State */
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
    /** @type {HTMLElement | null} */ (byId("branches-list").querySelector("[aria-current]"))?.focus();
  }

  // In free play every click makes a run, and their links are long.
  const menu = byId("compare-menu");
  const drawIfNeeded = () => (menu.hidden && isLive(store.get().trace)) || draw(store.get(), go, remove);
  store.watch(["branches"], drawIfNeeded);
  new MutationObserver(drawIfNeeded).observe(menu, { attributeFilter: ["hidden"] });
  addEventListener("pagehide", () => rememberInTab(KEY, JSON.stringify(store.get().branches)));
  return { turned, flip };
}

/** Whether the page was opened by a reload: a link or a visit later begins anew. */
const reloaded = () => /** @type {PerformanceNavigationTiming | undefined} */ (
  performance.getEntriesByType("navigation")[0])?.type === "reload";

/** @param {State} state @param {(text: string) => void} go @param {(text: string) => void} remove */
function draw({ branches, description }, go, remove) {
  const { root, texts, current } = branches;
  show(byId("branches-none"), texts.length < 2);
  fill(byId("branches-list"), ...texts.length < 2 ? [] : texts.map((text) => {
    const name = branchName(text, root, description);
    const here = text === current;
    return el("li", { class: "branch" },
      button({ class: "drop-item", "data-key": `go ${text}`, "aria-current": here ? "true" : null,
        title: differences(text, root, description).join("\n") || null }, () => here || go(text), name),
      !here && text !== root && button({ class: "button button-small button-icon button-quiet", "data-key": `off ${text}`, "data-stays": true,
        "data-needs": "python", "aria-label": `Remove from the list: ${name}` }, () => remove(text), icon("close")));
  }));
}

export const NO_BRANCHES = startAt("");
