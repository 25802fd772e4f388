// While the picture of a comparison is drawn, an excerpt of each run takes the place of its scrolling diagram.
import { byId, el } from "../ui/dom.js";
import { keyTicksOf, partsUpTo } from "./decisive-ticks.js";
import { sharedRuler } from "./shared-time-scale.js";

/** @typedef {import("./decisive-ticks.js").Part} Part */
/** @typedef {import("./pane.js").Pane} Pane */

/** @param {HTMLElement} body @param {Pane[]} panes @param {number} tick of the playhead
 * @returns {() => void} takes them away */
export function showExcerpts(body, panes, tick) {
  const sides = panes.map((pane) => pane.get());
  const parts = partsUpTo(sharedRuler(sides), sides.flatMap(keyTicksOf), tick);
  // With many lifelines, a diagram is wider than its pane.
  const width = Math.max(...panes.flatMap(({ side, scroller }) => [byId(side).offsetWidth, scroller.scrollWidth]));
  body.style.setProperty("--pane-width", `${width}px`);
  const excerpts = panes.map((pane) => byId(pane.side).appendChild(excerptOf(pane, parts)));
  return () => {
    for (const excerpt of excerpts) excerpt.remove();
  };
}

/** @param {Pane} pane @param {Part[]} parts */
function excerptOf({ diagram }, parts) {
  const { root, heads, papers } = diagram.copyParts(parts);
  root.removeAttribute("id");
  root.classList.add("excerpt");
  root.setAttribute("data-spoilers", "hidden");
  root.append(heads);
  for (const [index, { from, to, omitted }] of parts.entries()) {
    if (omitted) root.append(el("p", { class: "excerpt-gap" }, `Ticks ${omitted.join("–")} not shown`));
    const part = root.appendChild(el("div", { class: "excerpt-part" }, papers[index]));
    part.style.height = `${to - from}px`;
    papers[index].style.top = `${-from}px`;
  }
  return root;
}
