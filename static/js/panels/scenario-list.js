// The list of scenarios in the drawer, and the scenario's name in the page's title.
import { afterPaint } from "../ui/draw-order.js";
import { hasEnd } from "../text/live-text.js";
import { runTitle } from "../text/run-names.js";
import { byId, set } from "../ui/dom.js";

/** @typedef {import("../store.js").Store} Store */
/** @typedef {import("../store.js").State} State */

/** @typedef {(text: string) => void} Open */

/** @param {Store} store @param {Open} open */
export function createScenarioList(store, open) {
  byId("presets").addEventListener("click", (event) => choose(event, store.get().description, open));
  store.watch(["branches", "description", "title", "sees", "held"], afterPaint(drawPresets));
}

/** A plain click opens the preset here; any other is left to the browser.
 * @param {MouseEvent} event @param {State["description"]} description @param {Open} open */
function choose(event, { presets, free_play }, open) {
  const link = /** @type {Element} */ (event.target).closest("a");
  const preset = presets.find((one) => one.name === link?.getAttribute("data-preset"));
  const text = link?.id === "free-play" ? free_play : preset?.query;
  if (!text || event.ctrlKey || event.metaKey || event.shiftKey || event.button !== 0) return;
  event.preventDefault();
  open(text);
}

/** @param {State} state */
function drawPresets({ branches: { root, current }, description, title, sees, held }) {
  if (!root) return;
  // The title of a scenario often tells how it ends.
  const preset = held ? undefined : description.presets.find(({ query }) => query === root);
  const live = !hasEnd(root);
  const { mode } = byId("stage").dataset;
  const ofRun = (mode === "screen" ? "Projector" : mode && "Class") || title || (sees && "What one node sees") || (live ? "Free play" : runTitle(current, root, description));
  byId("stage").ownerDocument.title = `${ofRun} · ${description.title} · Parley`;
  for (const link of byId("presets").querySelectorAll("a")) {
    const mine = link.id === "free-play" ? live : link.dataset.preset === preset?.name;
    set(link, { "aria-current": mine ? "true" : null, "data-changed": mine && !live && current !== root });
  }
}
