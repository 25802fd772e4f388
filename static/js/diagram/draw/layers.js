/**
 * Creates the fixed elements of the diagram: the scrolling area, the row of lifeline heads, the
 * layers from bottom to top, and the time axis at the left.
 */

import { defs } from "./rounds-and-faults.js";
import { makeShortNotice } from "./short-notice.js";
import { html, svg } from "../../ui/svg.js";

/** What lies under the veil over the future, and what must stay legible above it. */
const GROUND = ["phases", "ground", "causes", "bands", "lanes", "twins", "bars", "cone", "spans", "crowd", "ghosts", "arrows", "double"];
const FRONT = ["plates", "bracket", "crosses", "names", "signs", "sides", "marks", "originals", "clocks"];
/** What is read even where a head passes. */
const SAID = ["rings", "labels", "remarks", "split", "highlights", "titles"];
/** What hands take hold of, over all else. */
const HOLD = ["preview", "edges", "ends"];

/** These speak for themselves; what else there is to read, the transcript says in order. */
const SPOKEN = ["arrows", "edges"];

/** @typedef {ReturnType<typeof createLayers>} Frame */

/** @param {string} name */
const group = (name) =>
  svg("g", { class: `dg-${name}`, "aria-hidden": !SPOKEN.includes(name) });

/** @param {HTMLElement} root */
export function createLayers(root) {
  const groups = Object.fromEntries([...GROUND, ...FRONT, ...SAID, ...HOLD].map((name) => [name, group(name)]));
  const flight = html("div", { class: "dg-flight", "aria-hidden": "true" });
  /** @type {{[name: string]: SVGElement|HTMLElement}} */
  const layers = { ...groups, flight };
  const sheet = svg("svg", { class: "dg-sheet", role: "group", "aria-label": "Messages" },
    [defs(), ...GROUND.map((name) => groups[name])]);
  const front = svg("svg", { class: "dg-sheet dg-front", "aria-hidden": "true" },
    FRONT.map((name) => groups[name]));
  const words = svg("svg", { class: "dg-sheet dg-front dg-said", "aria-hidden": "true" },
    SAID.map((name) => groups[name]));
  const hold = svg("svg", { class: "dg-sheet dg-hold", role: "none" },
    HOLD.map((name) => groups[name]));
  const ticks = svg("svg", { class: "dg-ticks" });
  const moving = movers();
  const faultNumbers = html("div", { class: "dg-fault-numbers" });
  const earlierFault = html("div", { class: "dg-earlier-fault", "aria-hidden": "true" });
  const axis = html("div", { class: "dg-axis", "aria-hidden": "true" }, [ticks, moving.pointer, faultNumbers]);
  const nodes = html("div", { class: "dg-nodes" });
  const copies = html("div", { class: "dg-copies" });
  const gaps = html("div", { class: "dg-gaps" });
  const heads = html("div", { class: "dg-heads", role: "group", "aria-label": "Nodes" },
    [nodes, copies, gaps, earlierFault]);
  const cover = html("div", { class: "dg-cover", "aria-hidden": "true" },
    [moving.veil, moving.now]);
  const folds = html("div", { class: "dg-folds" });
  const paper = html("div", { class: "dg-paper" }, [axis, sheet, cover, front, flight, words, hold, folds]);
  const scroller = html("div", { class: "dg-scroll" }, [heads, paper]);
  root.classList.add("dg");
  const more = html("p", { class: "dg-more" });
  const quiet = html("p", { class: "dg-quiet", hidden: true }, [html("span"), html("button", { type: "button" })]);
  const short = makeShortNotice();
  root.replaceChildren(short, scroller, quiet, more);
  return { root, scroller, heads, nodes, copies, gaps, paper, sheet, axis, ticks, faultNumbers, earlierFault, layers, folds, more,
    quiet, short, ...moving };
}

/** What moves with the playhead. These are boxes of their own, so that the page moves them without
 * painting the sheets anew. */
const movers = () => ({
  veil: html("div", { class: "dg-veil" }, [html("div", { class: "dg-unknown", "aria-hidden": true })]),
  now: html("div", { class: "dg-now" }),
  pointer: html("div", { class: "dg-pointer" }),
});
