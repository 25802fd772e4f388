// The bar above the diagrams: the switch, the choice of the node, and which of two runs are shown.
import { button, el, fill, icon, set, setText, show } from "../ui/dom.js";

const CHOICES = { both: "Both", a: "Run A", b: "Run B" };

/** @param {{toggle: () => void, choose: (node: string) => void, showRuns: (key: string) => void}} hands */
export function createBar({ toggle, choose, showRuns }) {
  const mask = button({ id: "sees-switch", role: "switch" }, toggle);
  const nodes = el("select", { class: "field", "aria-label": "Node" });
  nodes.addEventListener("change", () => choose(nodes.value));
  const choices = Object.entries(CHOICES).map(([key, name]) =>
    button({ class: "button button-small", "data-key": key }, () => showRuns(key), name),
  );
  const runs = el("div", { class: "sees-runs", role: "group", "aria-label": "Runs" }, ...choices);
  const label = "Back to the whole run";
  const close = button(
    { class: "button button-small button-icon", "aria-label": label, title: label },
    () => choose(""),
    icon("close"),
  );
  let listed = "";

  /** @param {{node: string, title: string, offered: import("../types.js").HeaderNode[], isMasked: boolean,
   *   isPair: boolean, shown: string}} view */
  function draw({ node, title, offered, isMasked, isPair, shown }) {
    setText(mask, `Only what ${title} sees`);
    set(mask, { "aria-checked": String(isMasked) });
    // New options would close the open list while a live run grows.
    if (listed !== JSON.stringify(offered))
      fill(nodes, ...offered.map((one) => el("option", { value: one.id }, one.title)));
    listed = JSON.stringify(offered);
    nodes.value = node;
    show(runs, isPair);
    for (const choice of choices) set(choice, { "aria-pressed": String(choice.dataset.key === shown) });
  }

  return { root: el("div", { class: "sees-bar" }, mask, nodes, runs, close), draw };
}
