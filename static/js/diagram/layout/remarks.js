/**
 * Chooses and places the labels that explain a problem: what an honest node would have sent, where a bug acts, and
 * whom a node has counted. They depend on the playhead and the selection, so each drawing places them anew, between
 * the texts of the layout.
 *
 * @typedef {import("./layout-types.js").Marks} Marks
 * @typedef {import("./view.js").View} View
 * @typedef {import("./boxes.js").Box} Box
 * @typedef {import("./boxes.js").Line} Line
 * @typedef {import("./layout-types.js").Arrow} Arrow
 * @typedef {import("./label-placement.js").Ground} Ground
 * @typedef {import("./visible.js").Sight} Sight
 * @typedef {{kind: "lie" | "bug" | "quorum" | "wait" | "sentence", seq: number, lines: string[], box: Box, number?: number,
 *   pointer?: Line}} Remark `number`: of the fault. A bug's first line is its tag, and the others name it
 * @typedef {{kind: Remark["kind"], seq: number, text: string, x: number, y: number, number?: number, name?: string}} Wanted
 */

import { situationAt } from "../../run/latest-annotation.js";
import { stateAt } from "../../run/state.js";
import { wrap } from "../../text/format.js";
import { piecesOf } from "./arrows.js";
import { box, crosses, height, meet } from "./boxes.js";
import { CELL_PX } from "./cells.js";
import { bandOver } from "./folds.js";
import { avoiding, boxOf, cheapest, isFree, lettersOf, occupy, PAD, SMALLER, TEXT_LINE_PX } from "./label-placement.js";
import { lifelinesBetween, xAt } from "./lifelines.js";

const BUG_ACTS = "bug acts here";
/** The room for the fault's number, and for the ends of the tag. */
export const BUG_PX = { number: 20, ends: 10, height: 18 };
/** Between a lifeline, or the cell on it, and its remark. */
const AWAY_PX = 12;
/** Nearer to the mark of another node, a remark seems to be that node's. */
const OTHER_MARK_PX = 12;
/** Across more arrows, a quorum has its remark only while its step is selected. */
const MOST_CROSSED_BY_QUORUM = 1;
/** From the height of the step, the best first. */
const SHIFTS_PX = [0, 16, -16, 24, -24, 32, -32, 44, -44, 58, -58];
/** The tag of a bug that has no room at its step moves away from the lifeline by these distances, in turn. */
const FURTHER_PX = [48, 96, 144];
/** From a lie's own label, down and along its arrow. Above that label, the two would be read in the wrong order. */
const BESIDE_LABEL_PX = { down: [20, 26, 34, -15], along: [0, 24, -24, 56, -56] };
/** The same for a remark that stands upright, below a label or beside it. */
const UPRIGHT_PX = { down: [0, 8, 16, -8, 26, -16, 38, -28], aside: [0, 16, 36] };
const NAME_LINE_CHARS = 26;
const TWO_LINES_SHARE = 0.65;
const COST = {
  perShiftedPx: 2,
  perLifeline: 70,
  secondLine: 25,
  nameless: 200,
  unclear: 600,
  onLifeline: 110,
  perAlongPx: 0.3,
  inLine: 60,
  upright: 90,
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
    if (!text || !up || paused || wanted.has(text) || !marks.lanes.x.has(node)) continue;
    let seq = count - 1;
    const isInSight = () => seq > 0 && marks.scale.times[seq] > sight.from + TEXT_LINE_PX;
    while (isInSight() && !(trace.events[seq].node === node && trace.events[seq].waits)) seq -= 1;
    const y = isInSight() && isPlaced(marks, seq) ? marks.scale.y[seq] : now - ABOVE_PLAYHEAD_PX;
    wanted.set(text, { kind: "wait", seq, text, x: xAt(marks.lanes, node, count - 1) ?? 0, y });
  }
  return [...wanted.values()];
}

/** Gives the box of a step's cell or dot, with its ring. @param {Marks} marks @param {Wanted} wanted */
function stepBox({ cellWidths }, { x, y }) {
  const w = cellWidths.get(`${x} ${y}`) ?? 0;
  return box(x, y, w + 2 * CELL_PX.ring, Math.min(w, CELL_PX.height) + 2 * CELL_PX.ring);
}

/** Gives the line from the edge of a remark to the edge of its step. @param {Box} from @param {Box} step @returns {Line} */
function pointerOf(from, step) {
  const x0 = Math.min(Math.max(step.x, from.x - from.w / 2), from.x + from.w / 2);
  const y0 = Math.min(Math.max(step.y, from.y - from.h / 2), from.y + from.h / 2);
  const [dx, dy] = [x0 - step.x, y0 - step.y];
  const inside = Math.min(step.w / 2 / Math.abs(dx), step.h / 2 / Math.abs(dy), 1);
  return { x0, y0, x1: step.x + dx * inside, y1: step.y + dy * inside };
}

/** @param {Line} line */
const boxAlong = ({ x0, y0, x1, y1 }) =>
  box((x0 + x1) / 2, (y0 + y1) / 2, Math.hypot(x1 - x0, y1 - y0), 1, Math.atan2(y1 - y0, x1 - x0));

/** Counts the lifelines of other nodes that a remark covers. @param {Marks} marks @param {Box} b @param {Box} step */
const othersUnder = ({ lanes }, b, step) =>
  lifelinesBetween(lanes, b.x - b.w / 2, b.x + b.w / 2).filter((x) => x !== step.x).length;

/** Tells whether a remark would stand at the mark of another node, or its pointer would strike a text or a cell.
 * @param {Marks} marks @param {Ground} ground @param {Box} b @param {Box} step */
function isUnclear({ shelves }, ground, b, step) {
  const line = pointerOf(b, step);
  const isStruck = (/** @type {Box} */ one) => crosses(line, one) && !meet(one, box(step.x, step.y, 1, 1));
  const isAt = (/** @type {import("./layout-types.js").Thing} */ one) =>
    one.type === "mark" &&
    one.kind !== "timer-set" &&
    one.x !== step.x &&
    meet(b, box(one.x, one.y, 0, one.y1 - one.y0 + 2 * OTHER_MARK_PX));
  return (
    ground.boxes.some(Math.min(line.y0, line.y1), Math.max(line.y0, line.y1), isStruck) || shelves.at(b.y).some(isAt)
  );
}

/** Lists the places at a lifeline, the best first.
 * @param {Marks} marks @param {Ground} ground @param {Box} step @param {number} w @param {number} h
 * @param {number} unclear the cost of a place that could mislead @param {number} [further] px from the lifeline */
function placesAt(marks, ground, step, w, h, unclear, further = 0) {
  const away = AWAY_PX + further + step.w / 2 - CELL_PX.ring + w / 2;
  const places = [];
  for (const down of SHIFTS_PX) {
    for (const side of down === 0 ? [1, -1] : [1, -1, 0]) {
      const b = box(step.x + side * away, step.y + down, w, h);
      if (!isFree(ground, b)) continue;
      const cost = Math.abs(down) * COST.perShiftedPx + othersUnder(marks, b, step) * COST.perLifeline;
      const misleading = isUnclear(marks, ground, b, step) ? unclear : 0;
      places.push({ box: b, cost: cost + (side === 0 ? COST.onLifeline : 0) + misleading });
    }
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

/** @param {Marks} marks @param {Wanted} wanted @param {Ground} ground @param {number} selected a step
 * @param {number} [further] px from the lifeline @returns {Remark[]} none without room */
function placedAtStep(marks, wanted, ground, selected, further = 0) {
  const { kind, seq, number } = wanted;
  const step = stepBox(marks, wanted);
  const mayBeLeftOut = kind === "quorum" && seq !== selected;
  /** @type {Remark[]} */
  let found = [];
  let lowest = Infinity;
  for (const { lines, cost } of formsOf(wanted)) {
    const [w, h] = sizeOf(marks, wanted, lines);
    // Over another lifeline, the name of the bug would draw the tag to that node.
    const isNamed = kind === "bug" && lines.length > 1;
    const places = placesAt(marks, ground, step, w, h, mayBeLeftOut ? Infinity : COST.unclear, further).filter(
      (place) => !isNamed || othersUnder(marks, place.box, step) === 0,
    );
    if (places.length === 0) continue;
    const best = cheapest(ground, places, null, mayBeLeftOut ? MOST_CROSSED_BY_QUORUM : Infinity);
    if (best.cost + cost >= lowest) continue;
    const isPlain = !further && best.box.y === step.y && othersUnder(marks, best.box, step) === 0;
    const pointer = isPlain ? undefined : pointerOf(best.box, step);
    [found, lowest] = [[{ kind, seq, lines, box: best.box, number, pointer }], best.cost + cost];
  }
  const next = FURTHER_PX.find((px) => px > further);
  return kind === "bug" && found.length === 0 && next ? placedAtStep(marks, wanted, ground, selected, next) : found;
}

/** Lists the places beside a label that have its angle.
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
  return places;
}

/** Lists the upright places around a label. @param {import("./visible-labels.js").ShownLabel} shown
 * @param {number} w @param {number} h */
function placesAround({ label }, w, h) {
  const across = (label.w * Math.cos(label.angle) + w) / 2;
  const below = (height(boxOf(label)) + h) / 2;
  const offsets = UPRIGHT_PX.down.flatMap((down) => [
    ...[0, -0.5, 0.5].map((share) => [share * w, below + down]),
    ...UPRIGHT_PX.aside.flatMap((aside) => [-1, 1].map((side) => [side * (across + aside), down])),
  ]);
  return offsets.map(([dx, dy]) => ({
    box: box(label.x + dx, label.y + dy, w, h),
    cost: COST.upright + Math.abs(dx) * COST.perAlongPx + Math.abs(dy) * COST.perShiftedPx,
  }));
}

/** Lists the places for the remark of a lie, on one line or two, the best first.
 * @param {Marks} marks @param {import("./visible-labels.js").ShownLabel} shown @param {string} text */
function placesForLie({ settings }, shown, text) {
  const widthOf = (/** @type {string} */ line) => settings.measure(line) * SMALLER + PAD;
  const upright = [[text], wrap(text, TWO_LINES_SHARE * widthOf(text), widthOf)].flatMap((lines) =>
    placesAround(shown, Math.max(...lines.map(widthOf)), lines.length * TEXT_LINE_PX).map((one) => ({ ...one, lines })),
  );
  const along = placesBeside(shown, widthOf(text)).map((one) => ({ ...one, lines: [text] }));
  return [...along, ...upright].sort((a, b) => a.cost - b.cost);
}

/** Of equal lies in sight, the first that has room gets the remark. Only that of a selected lie covers honest arrows,
 * or those of other nodes.
 * @param {Marks} marks @param {import("./visible-labels.js").ShownLabel[]} lies @param {Ground} ground
 * @param {Arrow[]} arrows that are drawn @param {View["selection"]} selection */
function placedAtLies(marks, lies, ground, arrows, selection) {
  /** @type {Map<string, Remark>} */
  const remarks = new Map();
  for (const shown of lies) {
    const { seq, message } = shown.arrow;
    const text = marks.events[seq].instead ?? "";
    const key = `${message.from} ${shown.label.text} ${text}`;
    if (remarks.has(key)) continue;
    const isSelected = selection?.type === "message" && selection.name === message.name;
    const others = (isSelected ? [] : arrows)
      .filter((one) => one.weight !== "quiet" && !(one.message.lie && one.message.from === message.from))
      .flatMap(({ way }) => piecesOf(way));
    const places = placesForLie(marks, shown, text).filter((place) => {
      const letters = lettersOf(place.box);
      return !others.some((line) => crosses(line, letters));
    });
    if (places.length === 0) continue;
    const best = cheapest(ground, places, null, Infinity);
    if (best.cost === Infinity) continue;
    occupy(ground, best.box);
    const lines = places.find((place) => place.box === best.box)?.lines ?? [text];
    remarks.set(key, { kind: "lie", seq, lines, box: best.box });
  }
  return [...remarks.values()];
}

/** Places the remarks that are in sight.
 * @param {Marks} marks @param {View} view @param {import("./visible-labels.js").ShownLabel[]} labels that are drawn
 * @param {Sight} sight @param {number} now the height of the playhead @param {Box[]} taken by texts that have moved
 * @param {Arrow[]} [arrows] that are drawn @returns {Remark[]} */
export function remarksIn(marks, view, labels, sight, now, taken, arrows = []) {
  if (!marks.ground.isCloseUp) return placedIn(marks, view, labels, sight, now, taken, arrows);
  return closeUpRemarks(marks, view).filter(({ seq }) => seq < view.count);
}

/** Places the remarks of a finished close-up, so that none moves while its step plays.
 * @param {Marks} marks @param {View} view @returns {Remark[]} */
export function closeUpRemarks(marks, view) {
  const count = marks.scale.only?.count ?? view.count;
  const arrows = [...marks.byKey.values()].filter((one) => one.type === "arrow");
  const labels = arrows.flatMap((arrow) =>
    arrow.label && !arrow.label.tight ? { arrow, label: arrow.label, seq: arrow.seq } : [],
  );
  const paper = { from: 0, to: Math.max(marks.height, marks.settings.floor ?? 0), left: 0, right: marks.lanes.width };
  const finished = { ...view, count, spoilers: true };
  return [...marks.sentences, ...placedIn(marks, finished, labels, paper, marks.scale.times[count - 1], [], arrows)];
}

/** @param {Marks} marks @param {View} view @param {import("./visible-labels.js").ShownLabel[]} labels
 * @param {Sight} sight @param {number} now @param {Box[]} taken @param {Arrow[]} arrows @returns {Remark[]} */
function placedIn(marks, view, labels, sight, now, taken, arrows) {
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
  const remarks = placedAtLies(marks, lies, ground, arrows, view.selection);
  for (const remark of wanted) {
    for (const placed of placedAtStep(marks, remark, ground, selectedStep(view))) {
      occupy(ground, placed.box);
      if (placed.pointer) occupy(ground, boxAlong(placed.pointer));
      remarks.push(placed);
    }
  }
  return remarks;
}
