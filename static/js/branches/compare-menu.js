// Draws the runs of run-list.js in the menu “Compare”.
import { isLive } from "../player/live.js";
import { branchName, differences } from "../text/run-names.js";
import { button, byId, el, fill, icon, show } from "../ui/dom.js";

/** @typedef {import("../store.js").State} State */

/** @param {import("../store.js").Store} store
 * @param {{go: (text: string) => void, forget: (text: string) => void}} actions */
export function createCompareMenu(store, { go, forget }) {
  /** @param {string} text */
  function remove(text) {
    forget(text);
    /** @type {HTMLElement | null} */ (byId("branches-list").querySelector("[aria-current]"))?.focus();
  }

  // In free play every click makes a run, and their links are long.
  const menu = byId("compare-menu");
  const drawIfNeeded = () => (menu.hidden && isLive(store.get().trace)) || draw(store.get(), go, remove);
  store.watch(["branches"], drawIfNeeded);
  new MutationObserver(drawIfNeeded).observe(menu, { attributeFilter: ["hidden"] });
}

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
