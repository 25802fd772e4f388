/**
 * Short animations of what has just happened: a message is dropped, a chip appears, a node
 * crashes, a property is violated. Only for small steps of the playhead; after a jump the result
 * is shown at once.
 *
 * @typedef {import("./layers.js").Frame} Frame
 * @typedef {import("../layout/layout-types.js").Marks} Marks
 */

import { animateOnce } from "./playhead-animation.js";
import { elementByKey } from "../../ui/svg.js";

const FEW = 12;

/** @param {Frame} frame @param {Marks} marks @param {number} before @param {number} count */
export function animateEvents({ layers, nodes }, marks, before, count) {
  if (count <= before || count - before > FEW) return;
  for (let seq = before; seq < count; seq += 1) {
    const event = marks.events[seq];
    if (event.kind === "message-dropped" || event.kind === "message-withheld") {
      animateOnce(inner(layers.crosses, `message ${event.message}`), "fall");
    }
    if (event.kind === "node-crashed") animateOnce(elementByKey(nodes, event.node ?? ""), "stagger");
    if (event.kind === "property-violated") {
      animateOnce(inner(layers.signs, `violation ${seq}`), "draw");
    }
    for (const kind of ["chip", "cell", "note"]) animateOnce(inner(layers.marks, `${kind} ${seq}`), "pop");
  }
}

/** @param {Element} layer @param {string} key */
const inner = (layer, key) => elementByKey(layer, key)?.firstElementChild ?? undefined;
