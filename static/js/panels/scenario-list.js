// The list of scenarios in the drawer, and the scenario's name in the top bar and the page's title.
import { runTitle } from "../text/run-names.js";
import { byId, set, setText } from "../ui/dom.js";

/** @typedef {import("../store.js").Store} Store */
/** @typedef {import("../store.js").State} State */
/** @typedef {import("../store.js").Preset} Preset */

/** @typedef {(text: string) => void} Open */

/** @param {Store} store @param {Open} open */
export function createScenarioList(store, open) {
  byId("presets").addEventListener("click", (event) => choose(event, store.get().description.presets, open));
  store.watch(["branches", "description"], drawPresets);
}

/** A plain click opens the preset here; any other is left to the browser.
 * @param {MouseEvent} event @param {Preset[]} presets @param {Open} open */
function choose(event, presets, open) {
  const link = /** @type {Element} */ (event.target).closest("a");
  const preset = presets.find((one) => one.name === link?.getAttribute("data-preset"));
  if (!preset || event.ctrlKey || event.metaKey || event.shiftKey || event.button !== 0) return;
  event.preventDefault();
  open(preset.query);
}

/** @param {State} state */
function drawPresets({ branches: { root, current }, description }) {
  if (!root) return;
  const preset = description.presets.find(({ query }) => query === root);
  const name = preset ? preset.title + (current === root ? "" : ", changed") : "Custom scenario";
  setText(byId("scenario-name"), name);
  byId("stage").ownerDocument.title = `${runTitle(current, root, description)} · ${description.title} · Parley`;
  for (const link of byId("presets").querySelectorAll("a")) {
    const mine = link.dataset.preset === preset?.name;
    set(link, { "aria-current": mine ? "true" : null, "data-changed": mine && current !== root });
  }
}
