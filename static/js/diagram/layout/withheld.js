/**
 * Places the messages that a copy of a twin sends to the other copy's side. They stop between the two
 * lifelines, or as far to the outside if all receivers are there. They have no events of their own, so they are marks of the event that sent them.
 *
 * @typedef {import("./layout-types.js").Marks} Marks
 * @typedef {import("./layout-types.js").Mark} Mark
 * @typedef {import("../../types.js").WireEvent} WireEvent
 */

import { restOf } from "./arrows.js";
import { box } from "./boxes.js";
import { addLine, occupy, placeLabel } from "./label-placement.js";
import { lifelinesOf } from "./lifelines.js";
import { groupBy } from "./shared-labels.js";
import { identity } from "../../run/twins.js";

/** How far a message falls to its cross and to its receiver, and how much lower the next one of its event lies. */
const FALL_PX = { cross: 10, receiver: 30, next: 8 };
const GAP_PX = 7;
const CROSS_PX = 10;

/** Nothing is withheld from a node that gets the same from the other copy later in the tick.
 * @param {WireEvent[]} events @param {number} seq */
function withheldAt(events, seq) {
  const { node, at } = events[seq];
  let left = events[seq].withheld ?? [];
  for (let next = seq + 1; left.length > 0 && events[next]?.at === at; next += 1) {
    const { kind, from = "", to, arrow } = events[next];
    if (kind !== "message-sent" || identity(from) !== identity(node ?? "")) continue;
    left = left.filter((one) => one.to !== to || one.arrow.label !== arrow?.label || one.arrow.colour !== arrow.colour);
  }
  return left;
}

/** One mark for the equal messages of an event.
 * @param {Marks} marks @param {number} seq @param {number} x @param {number} y @returns {Mark[]} */
export function withheldMarks(marks, seq, x, y) {
  const { events, lanes, nodes } = marks;
  if (!events[seq].withheld) return [];
  const [first, second = first] = lifelinesOf(lanes, events[seq].node ?? "");
  const middle = (first + second) / 2;
  const shown = withheldAt(events, seq).filter(({ arrow }) => arrow.weight !== "quiet" || !marks.scale.hideQuiet);
  return [...groupBy(shown, ({ arrow }) => arrow.label)].map(([text, equal], index) => {
    const look = equal[0].arrow;
    const [y1, end] = [FALL_PX.cross, FALL_PX.receiver].map((fall) => y + fall + index * FALL_PX.next);
    const isOutward = equal.every(({ to }) => ((lanes.x.get(to) ?? x) - x) * (middle - x) < 0);
    const x1 = isOutward ? 2 * x - middle : middle;
    const stub = { x0: x, y0: y, x1, y1 };
    const receivers = look.weight === "quiet" ? [] : equal.flatMap(({ to }) => lanes.x.get(to) ?? []);
    const rests = receivers
      .sort((a, b) => Math.abs(b - x1) - Math.abs(a - x1))
      .flatMap((to) => restOf({ ...stub, rest: { x: to - Math.sign(to - x1) * GAP_PX, y: end } }));
    occupy(marks.ground, box(x1, y1, CROSS_PX, CROSS_PX));
    for (const line of [stub, ...rests]) addLine(marks.ways, line);
    const names = equal.map(({ to }) => nodes.find(({ id }) => id === to)?.title ?? to);
    return {
      type: "mark",
      key: `withheld ${seq} ${index}`,
      seq,
      kind: "withheld",
      x,
      y,
      w: 0,
      text,
      empty: false,
      title: `“${text}” is withheld from ${names.join(", ")}`,
      y0: y,
      y1: end,
      withheld: { look, stub, rests },
    };
  });
}

/** Equal messages of one tick share a label. @param {Marks} marks @param {Mark[]} added */
export function labelWithheld(marks, added) {
  const all = added.filter(({ withheld }) => withheld);
  for (const equal of groupBy(all, ({ seq, x, text }) => `${marks.events[seq].at} ${x} ${text}`).values()) {
    equal.some((mark) => addLabel(marks, mark));
  }
}

/** @param {Marks} marks @param {Mark} mark @returns {boolean} whether it has room */
function addLabel({ ground, settings }, { withheld, text }) {
  if (!withheld) return false;
  for (const form of [
    { text, word: "withheld" },
    { text: "withheld", word: "" },
  ]) {
    const width = settings.measure(form.word ? `${form.text} · ${form.word}` : form.text);
    for (const line of withheld.rests) {
      const label = placeLabel(line, form.text, width, 0.5, ground, 1);
      if (label.tight) continue;
      withheld.label = { ...label, ...form };
      return true;
    }
  }
  return false;
}
