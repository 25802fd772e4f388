/**
 * Chooses and places the labels that explain a problem: what an honest node would have sent, where a bug acts, and
 * whom a node has counted. They depend on the playhead and the selection, so each drawing places them anew, between
 * the texts of the layout.
 *
 * @typedef {import("./layout-types.js").Marks} Marks
 * @typedef {import("./view.js").View} View
 * @typedef {import("./boxes.js").Box} Box
 * @typedef {import("./label-placement.js").Ground} Ground
 * @typedef {import("./visible.js").Sight} Sight
 * @typedef {{kind: "lie" | "bug" | "quorum" | "wait", seq: number, lines: string[], box: Box, number?: number,
 *   step?: {x: number, y: number}}} Remark `number`: of the fault. A bug's first line is its tag, and the others name it
 * @typedef {{kind: Remark["kind"], seq: number, text: string, x: number, y: number, number?: number, name?: string}} Wanted
 */

import { situationAt } from "../../run/latest-annotation.js";
import { stateAt } from "../../run/state.js";
import { box } from "./boxes.js";
import { bandOver } from "./folds.js";
import { avoiding, boxOf, cheapest, occupy, PAD, SMALLER, TEXT_LINE_PX } from "./label-placement.js";
import { lifelinesBetween, xAt } from "./lifelines.js";

const BUG_ACTS = "bug acts here";
/** The room for the fault's number, and for the ends of the tag. */
export const BUG_PX = { number: 20, ends: 10, height: 18 };
/** Between a lifeline, or the cell on it, and its remark. */
const AWAY_PX = 12;
/** From the height of the step, the best first. */
const SHIFTS_PX = [0, 16, -16, 24, -24, 32, -32, 44, -44];
/** From a lie's own label, down and along its arrow. Above that label, the two would be read in the wrong order. */
const BESIDE_LABEL_PX = { down: [20, 26, 34, -15], along: [0, 24, -24, 56, -56] };
const NAME_LINE_CHARS = 26;
const COST = {
  perShiftedPx: 2,
  perLifeline: 70,
  secondLine: 25,
  nameless: 450,
  onLifeline: 110,
  perAlongPx: 0.3,
  inLine: 60,
  above: 400,
};
/** A wait whose step is out of sight has its remark so far above the playhead. */
const ABOVE_PLAYHEAD_PX = 14;

/** Finds the step that is selected, or that handles the selected message. @param {View} view */
function selectedStep({ selection, story }) {
  if (selection?.type === "event") return selection.seq;
  return selection?.type === "message" ? (story.byName.get(selection.name)?.end ?? -1) : -1;
}

/** Tells whether an event has a place of its own in the diagram. @param {Marks} marks @param {number} seq */
export const isPlaced = ({ scale }, seq) => (scale.only ? scale.only.events.has(seq) : !bandOver(scale, seq));

/** @param {Marks} marks @param {View} view @returns {Wanted[]} */
function ofSteps(marks, view) {
  const { events, lanes, scale } = marks;
  const { short, count } = view;
  const at = (/** @type {number} */ seq) => ({ seq, x: xAt(lanes, events[seq].node, seq) ?? 0, y: scale.y[seq] });
  /** @type {Wanted[]} */
  const wanted = [];
  if (short && short.bug !== null) {
    const number = short.causes.find(([, seq]) => seq === short.bug)?.[0];
    const bugs = marks.settings.description?.mutations ?? [];
    const name = bugs.find((bug) => bug.name === view.trace.header?.parameters.mutation)?.label;
    // In a close-up, the caption names the bug, and the numbers are those of the steps.
    wanted.push({ kind: "bug", text: BUG_ACTS, ...(!view.closeUp && { number, name }), ...at(short.bug) });
  }
  for (const seq of new Set([...(short?.quorums ?? []), selectedStep(view)])) {
    const quorum = events[seq]?.quorum;
    if (quorum && seq < count) wanted.push({ kind: "quorum", text: quorum.text, ...at(seq) });
  }
  return wanted.filter(({ seq }) => isPlaced(marks, seq));
}

/** While the system cannot go on, each running node says whom it has. Equal remarks are made once.
 * @param {Marks} marks @param {View} view @param {Sight} sight @param {number} now @returns {Wanted[]} */
function ofWaits(marks, { trace, count }, sight, now) {
  const word = situationAt(trace.events, count)?.word;
  if (word !== "Waiting" && word !== "Stuck") return [];
  /** @type {Map<string, Wanted>} */
  const wanted = new Map();
  for (const [node, { waits, up, paused }] of Object.entries(stateAt(trace, count).nodes)) {
    const text = waits?.quorum?.text;
    if (!text || !up || paused || wanted.has(text)) continue;
    let seq = count - 1;
    const isInSight = () => seq > 0 && marks.scale.times[seq] > sight.from + TEXT_LINE_PX;
    while (isInSight() && !(trace.events[seq].node === node && trace.events[seq].waits)) seq -= 1;
    const y = isInSight() && isPlaced(marks, seq) ? marks.scale.y[seq] : now - ABOVE_PLAYHEAD_PX;
    wanted.set(text, { kind: "wait", seq, text, x: xAt(marks.lanes, node, count - 1) ?? 0, y });
  }
  return [...wanted.values()];
}

/** Lists the places at a lifeline, the best first.
 * @param {Marks} marks @param {Wanted} wanted @param {number} w @param {number} h */
function placesAt({ lanes, cellWidths }, { x, y }, w, h) {
  const away = AWAY_PX + (cellWidths.get(`${x} ${y}`) ?? 0) / 2;
  const places = [];
  for (const down of SHIFTS_PX) {
    const shifting = Math.abs(down) * COST.perShiftedPx;
    for (const side of [1, -1]) {
      const passed = lifelinesBetween(lanes, x + side, x + side * (away + w)).length;
      places.push({ box: box(x + side * (away + w / 2), y + down, w, h), cost: shifting + passed * COST.perLifeline });
    }
    if (down !== 0) places.push({ box: box(x, y + down, w, h), cost: shifting + COST.onLifeline });
  }
  return places.sort((a, b) => a.cost - b.cost);
}

/** @param {string} text */
function wrapped(text) {
  const lines = [];
  for (const word of text.split(" ")) {
    const last = lines.length - 1;
    if (last >= 0 && lines[last].length + word.length < NAME_LINE_CHARS) lines[last] += ` ${word}`;
    else lines.push(word);
  }
  return lines;
}

/** Lists the ways to write a remark, each with what speaks against it. @param {Wanted} wanted */
function formsOf({ text, name }) {
  const forms = [{ lines: [text], cost: name ? COST.nameless : 0 }];
  if (name) forms.push({ lines: [text, name], cost: 0 }, { lines: [text, ...wrapped(name)], cost: COST.secondLine });
  if (text.includes(": ")) forms.push({ lines: text.replace(": ", ":\n").split("\n"), cost: COST.secondLine });
  return forms;
}

/** @param {Marks} marks @param {Wanted} wanted @param {string[]} lines */
function sizeOf({ settings }, { kind, number }, lines) {
  const [first, ...others] = lines.map((line) => settings.measure(line) * SMALLER + PAD);
  const [w, h] =
    kind === "bug" ? [first + (number ? BUG_PX.number : 0) + BUG_PX.ends, BUG_PX.height] : [first, TEXT_LINE_PX];
  return [Math.max(w, ...others), h + others.length * TEXT_LINE_PX];
}

/** @param {Marks} marks @param {Wanted} wanted @param {Ground} ground @returns {Remark[]} none without room */
function placedAtStep(marks, wanted, ground) {
  const { kind, seq, number, x, y } = wanted;
  /** @type {Remark[]} */
  let found = [];
  let lowest = Infinity;
  for (const { lines, cost } of formsOf(wanted)) {
    const [w, h] = sizeOf(marks, wanted, lines);
    const best = cheapest(ground, placesAt(marks, wanted, w, h), null, Infinity);
    if (best.cost + cost >= lowest) continue;
    [found, lowest] = [[{ kind, seq, lines, box: best.box, number, step: { x, y } }], best.cost + cost];
  }
  return found;
}

/** Lists the places beside a label, the best first.
 * @param {import("./visible-labels.js").ShownLabel} shown @param {number} w */
function placesBeside({ label }, w) {
  const { x, y, angle } = label;
  const onward = (boxOf(label).w + w) / 2 + 1;
  const inLine = box(x + onward * Math.cos(angle), y + onward * Math.sin(angle), w, TEXT_LINE_PX, angle);
  const places = [{ box: inLine, cost: COST.inLine }];
  for (const down of BESIDE_LABEL_PX.down) {
    for (const along of BESIDE_LABEL_PX.along) {
      const dx = along * Math.cos(angle) - down * Math.sin(angle);
      const dy = along * Math.sin(angle) + down * Math.cos(angle);
      const cost = (down < 0 ? COST.above : down * COST.perShiftedPx) + Math.abs(along) * COST.perAlongPx;
      places.push({ box: box(x + dx, y + dy, w, TEXT_LINE_PX, angle), cost });
    }
  }
  return places.sort((a, b) => a.cost - b.cost);
}

/** Of equal lies in sight, the first that has room gets the remark.
 * @param {Marks} marks @param {import("./visible-labels.js").ShownLabel[]} lies @param {Ground} ground */
function placedAtLies(marks, lies, ground) {
  /** @type {Map<string, Remark>} */
  const remarks = new Map();
  for (const shown of lies) {
    const { seq, message } = shown.arrow;
    const text = marks.events[seq].instead ?? "";
    const key = `${message.from} ${shown.label.text} ${text}`;
    if (remarks.has(key)) continue;
    const best = cheapest(ground, placesBeside(shown, marks.settings.measure(text) * SMALLER + PAD), null, Infinity);
    if (best.cost === Infinity) continue;
    occupy(ground, best.box);
    remarks.set(key, { kind: "lie", seq, lines: [text], box: best.box });
  }
  return [...remarks.values()];
}

/** Places the remarks that are in sight.
 * @param {Marks} marks @param {View} view @param {import("./visible-labels.js").ShownLabel[]} labels that are drawn
 * @param {Sight} sight @param {number} now the height of the playhead @param {Box[]} taken by texts that have moved
 * @returns {Remark[]} */
export function remarksIn(marks, view, labels, sight, now, taken) {
  const lies = (view.hidesHonest ? [] : labels).filter(
    ({ arrow, label }) => marks.events[arrow.seq].instead && arrow.seq < view.count && !label.margin,
  );
  const all = view.explains ? [...ofSteps(marks, view), ...ofWaits(marks, view, sight, now)] : [];
  const wanted = all.filter(({ y }) => sight.from <= y && y <= sight.to);
  if (lies.length + wanted.length === 0) return [];
  const { width } = marks.lanes;
  const foot = view.spoilers ? sight.to : Math.min(sight.to, now + TEXT_LINE_PX);
  const outside = [sight.from - width / 2, foot + width / 2].map((y) => box(width / 2, y, width, width));
  const ground = avoiding(marks.ground, [...taken, ...outside, ...labels.map(({ label }) => boxOf(label))]);
  const remarks = placedAtLies(marks, lies, ground);
  for (const remark of wanted) {
    for (const placed of placedAtStep(marks, remark, ground)) {
      occupy(ground, placed.box);
      remarks.push(placed);
    }
  }
  return remarks;
}
