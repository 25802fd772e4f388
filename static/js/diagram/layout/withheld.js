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
import { addLine, cheapest, labelAt, occupy, PAD, placeLabel, TEXT_LINE_PX } from "./label-placement.js";
import { lifelinesOf } from "./lifelines.js";
import { groupBy } from "./shared-labels.js";
import { identity } from "../../run/twins.js";

/** How far a message falls to its cross and to its receiver, and how much lower the next one of its event lies.
 * It falls less than any arrow, so that it lies on none that the other copy sends. */
const FALL_PX = { cross: 4, receiver: 16, next: 8 };
const GAP_PX = 7;
const CROSS_PX = 10;
/** Only dotted and pale lines may cross a label. On an arrow, “withheld” would be read as said of that arrow. */
const MOST_CROSSED = 0.9;
const WORD = "withheld";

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
function addLabel({ ground, lanes, settings, written }, { withheld, text }) {
  if (!withheld?.rests.length) return false;
  const put = (/** @type {import("./label-placement.js").Label} */ label, word = "") => {
    if (!label.tight) withheld.label = { ...label, word };
    return !label.tight;
  };
  const { x1, y1 } = withheld.stub;
  const putAlong = (/** @type {string} */ said, word = "") => {
    const width = settings.measure(word ? `${said} · ${word}` : said);
    // Further from its cross, the label would seem to speak of another node.
    const reach = Math.max(lanes.gap, width) + lanes.twinGap;
    const near = { ...lanes, axis: Math.max(lanes.axis, x1 - reach), width: Math.min(lanes.width, x1 + reach) };
    return withheld.rests.some((line) =>
      put(placeLabel(line, said, width, 0, { ...ground, lanes: near }, MOST_CROSSED), word),
    );
  };
  // The messages of both copies may end in one cross.
  if (putAlong(text, WORD) || written.get(`${WORD} ${x1}`) === y1) return true;
  written.set(`${WORD} ${x1}`, y1);
  // Below the cross, an arrow that is delivered may pass between it and the word.
  const atCross = [0, 3].map((higher, cost) => ({
    box: box(x1, y1 - TEXT_LINE_PX - higher, settings.measure(WORD) + PAD, TEXT_LINE_PX),
    cost,
  }));
  return put(labelAt(cheapest(ground, atCross, null, MOST_CROSSED), WORD, ground)) || putAlong(WORD);
}
