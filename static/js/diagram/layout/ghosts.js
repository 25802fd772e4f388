/**
 * Places the ghosts: the arrows of the run before the change that the new run does not have, at
 * their old ticks on the new scale; and the line from which on the two runs differ.
 *
 * @typedef {import("../../types.js").StoryMessage} StoryMessage
 * @typedef {import("../../types.js").WireEvent} WireEvent
 * @typedef {import("../../types.js").Past} Past
 * @typedef {import("./arrows.js").Way} Way
 * @typedef {import("./label-placement.js").Label} Label
 * @typedef {import("./layout-types.js").Marks} Marks
 * @typedef {import("./layout-types.js").Mark} Mark
 * @typedef {import("./label-placement.js").Ground} Ground
 * @typedef {import("./scale-types.js").Scale} Scale
 * @typedef {object} PreviousRun what the diagram is given to draw
 * @property {WireEvent[]} events of the run it belongs to
 * @property {Past} before
 * @property {StoryMessage[]} ghosts
 * @property {{seq: number, text: string} | null} split
 * @property {boolean} shown whether the ghosts are
 * @typedef {{key: string, message: StoryMessage, way: Way, label: Label | null, y0: number,
 *   y1: number}} Ghost
 * @typedef {{ghosts: Ghost[], chips: Mark[], bottom: number}} GhostLayout
 */

import { wayOf } from "./arrows.js";
import { box } from "./boxes.js";
import { avoiding, cheapest, isFree, occupy, placeLabel } from "./label-placement.js";
import { chipHeight } from "./lifeline-marks.js";
import { BAND_PX, emptyScale, extendScale } from "./time-scale.js";
import { chipTexts, shownChips } from "../../node-state/chips.js";
import { isBackground } from "../../run/quiet-messages.js";
import { labelOf } from "../../text/format.js";

/** With more ghosts than this none has its words beside it. */
const NAMED = 24;

/** A ghost that would lie on the arrow that took its place stands a little lower. */
const ASIDE = 6;
const PLATE_HEIGHT_PX = 20;
const CHIPS_APART_PX = 3;
const CHIPS_BELOW_PX = 4;

/** @type {WeakMap<StoryMessage[], {scale: Scale, placed: GhostLayout}>} */
const known = new WeakMap();

/** Where the ghosts of this run stand; found once for each layout.
 * @param {Marks} marks @param {PreviousRun | null} previous @returns {GhostLayout} */
export function layoutGhosts(marks, previous) {
  if (!previous || previous.events !== marks.events) return { ghosts: [], chips: [], bottom: 0 };
  const found = known.get(previous.ghosts);
  if (found?.scale === marks.scale) return found.placed;
  const placed = place(marks, previous);
  known.set(previous.ghosts, { scale: marks.scale, placed });
  return placed;
}

/** @param {Marks} marks @param {PreviousRun} previous @returns {GhostLayout} */
function place(marks, { before, ghosts, split }) {
  const heights = heightsOf(marks.scale, before.trace.events);
  const bands = marks.scale.folds.flatMap(({ sort, from }) => (sort === "round" ? [] : marks.scale.y[from]));
  const placed = ghosts.filter(({ from, to }) => marks.lanes.x.has(from) && marks.lanes.x.has(to))
    .filter(({ look, by }) => !(marks.scale.hideQuiet && isBackground(look, by)))
    .map((message) => ghostOf(marks, before, message, heights))
    .filter(({ y0, y1 }) => !bands.some((y) => Math.max(y - y0, y1 - y) <= BAND_PX / 2 + ASIDE));
  const named = placed.length <= NAMED ? placed : [];
  const changed = changedChips(marks, before);
  const plate = split && layoutDifference(marks, split.seq, split.text).plate;
  const ground = avoiding(marks.ground, plate ? [plate] : []);
  const chips = changed.flatMap((chip) => besideChip(marks, chip, ground));
  for (const ghost of named) ghost.label = ghostLabel(marks, ghost, ground);
  return { ghosts: placed, chips, bottom: placed.reduce((low, { y1 }) => Math.max(low, y1), 0) };
}

/** @param {Marks} marks @param {Ghost} ghost @param {Ground} ground */
function ghostLabel({ settings: { description, measure } }, { message, way }, ground) {
  const labelled = (/** @type {string} */ text) => placeLabel(way, text, measure(text), 0.6, ground, 1);
  const whole = labelled(`original: ${labelOf(message, description)}`);
  return whole.tight ? labelled("original") : whole;
}

/** The last chip or cell of each node that had another value in the original, with that value as its
 * text. @param {Marks} marks @param {Past} before @returns {Mark[]} */
function changedChips({ events, lanes, byKey, settings }, { trace }) {
  const fields = shownChips(settings.description, trace.header, settings.rawFields);
  /** @param {WireEvent[]} run @param {string} node */
  function lastChip(run, node) {
    const cellOf = (/** @type {number} */ at) => run[at].marks?.findLast((mark) => mark.seq === at && !mark.broken && mark.text);
    const seq = run.findLastIndex((event, at) => event.node === node && (cellOf(at) || chipTexts(event, fields).length > 0));
    const cell = seq < 0 ? undefined : cellOf(seq);
    if (cell) return { seq, key: `cell ${seq}`, value: cell.text, field: cell.label.replace(cell.text, "") };
    const [, long = "", value = ""] = seq < 0 ? [] : chipTexts(run[seq], fields);
    return { seq, key: `chip ${seq}`, value, field: long.slice(0, -value.length) };
  }
  return lanes.ids.flatMap((node) => {
    const [now, old] = [lastChip(events, node), lastChip(trace.events, node)];
    const chip = byKey.get(now.key);
    const differs = old.seq >= 0 && old.field === now.field && old.value !== now.value;
    return differs && chip?.type === "mark"
      ? [{ ...chip, kind: "chip", cell: undefined, caption: undefined, text: `original: ${old.value}` }] : [];
  });
}

/** Moves a chip beside or below the one whose place it has, if there is room.
 * @param {Marks} marks @param {Mark} chip @param {Ground} ground @returns {Mark[]} */
function besideChip({ settings, lanes }, chip, ground) {
  const w = settings.measure(chip.text);
  const away = (chip.w + w) / 2 + CHIPS_APART_PX;
  const high = chipHeight(chip.text);
  const beside = away + w / 2 > lanes.gap ? [] : [-away, away].map((by) => box(chip.x + by, chip.y, w, high));
  const free = [...beside, box(chip.x, chip.y1 + high / 2 + CHIPS_BELOW_PX, w, high)].find((one) =>
    one.x - w / 2 >= lanes.axis && one.x + w / 2 <= lanes.width && isFree(ground, one));
  if (!free) return [];
  occupy(ground, free);
  return [{ ...chip, x: free.x, y: free.y, w, title: chip.text, empty: true }];
}

/** @param {Marks} marks @param {Past} before @param {StoryMessage} message
 * @param {Heights} heights @returns {Ghost} */
function ghostOf(marks, before, message, heights) {
  const at = (/** @type {number} */ seq) => heights(before.trace.events[seq], seq);
  const y0 = at(message.sent);
  const y1 = message.end === null ? y0 : at(message.end);
  const scale = /** @type {Scale} */ (/** @type {any} */ (
    { folds: [], y: { [message.sent]: y0, [message.end ?? -1]: Math.max(y1, y0 + 6) } }));
  const way = wayOf(message, marks.lanes, scale, before.story.partitions, y0 + 60);
  const taken = marks.byKey.get(`message ${message.name}`);
  const moved = taken?.type === "arrow" && near(taken.way, way) ? lower(way) : way;
  return { key: message.name, message, way: moved, label: null, y0: moved.y0, y1: moved.y1 };
}

/** @param {Way} a @param {Way} b */
const near = (a, b) => Math.abs(a.y0 - b.y0) < ASIDE && Math.abs(a.y1 - b.y1) < ASIDE
  && Math.abs(a.x1 - b.x1) < ASIDE;

/** @param {Way} way */
const lower = ({ x0, y0, x1, y1 }) => ({ x0, y0: y0 + ASIDE, x1, y1: y1 + ASIDE });

/** @typedef {(event: WireEvent, seq: number) => number} Heights */

/**
 * The height in the new run of an event of the old one: beside what the same node does at that
 * tick, else beside anything of that tick, else between the ticks around it; after the new run's
 * end as far below it as it was in the old one.
 * @param {Scale} scale @param {WireEvent[]} before @returns {Heights}
 */
export function heightsOf(scale, before) {
  const { events, y } = scale;
  const ticks = ticksOf(events);
  const end = events.findLast(({ kind }) => kind !== "run-ended")?.at ?? 0;
  const old = extendScale({ ...emptyScale(before), steps: scale.steps, rows: scale.rows, hideQuiet: scale.hideQuiet }, () => false).y;
  const last = before.findLastIndex(({ at }) => at <= end);
  return (event, seq) => {
    if (event.at > end) return (y[y.length - 1] ?? 0) + 16 + old[seq] - (old[last] ?? 0);
    const here = ticks.get(event.at);
    if (here) return y[beside(events, here, event)];
    return between(scale, event.at);
  };
}

/** The first and the last event of each tick. @param {WireEvent[]} events */
function ticksOf(events) {
  /** @type {Map<number, {from: number, to: number}>} */
  const ticks = new Map();
  events.forEach(({ at }, seq) => {
    const here = ticks.get(at);
    if (here) here.to = seq;
    else ticks.set(at, { from: seq, to: seq });
  });
  return ticks;
}

/** @param {WireEvent[]} events @param {{from: number, to: number}} tick @param {WireEvent} event */
function beside(events, { from, to }, event) {
  let best = -1;
  for (let seq = from; seq <= to; seq += 1) {
    const one = events[seq];
    if (event.message && one.message === event.message && isSend(one) === isSend(event)) return seq;
    if (best < 0 && event.node && one.node === event.node && one.kind === event.kind) best = seq;
  }
  return best < 0 ? from : best;
}

/** @param {WireEvent} event */
const isSend = ({ kind }) => kind === "message-sent" || kind === "message-duplicated"
  || kind === "message-withheld";

/** @param {Scale} scale @param {number} at a tick without events */
function between({ events, times: y }, at) {
  const next = events.findIndex((event) => event.at > at);
  if (next < 0) return y[y.length - 1] ?? 0;
  const before = events[next - 1];
  if (!before) return y[next];
  const share = (at - before.at) / (events[next].at - before.at);
  return y[next - 1] + (y[next] - y[next - 1]) * share;
}

/** The line of the first divergence: just above its event; its words where they lie on no others
 * and on no arrow, as near and as far to the left as may be. With little room the plate only
 * names the line, and without room there is no plate.
 * @param {Marks} marks @param {number} seq @param {string} what differs there */
export function layoutDifference(marks, seq, what) {
  const { scale } = marks;
  const here = scale.y[seq] ?? scale.times.at(-1) ?? 0;
  const y = Math.max(here - Math.min(Math.max((here - (scale.times[seq - 1] ?? 0)) / 2, 8), 14), 13);
  for (const text of [`First difference: ${what}`, "First difference"]) {
    const plate = freePlate(marks, y, text);
    if (plate) return { y, plate, text };
  }
  return { y, plate: null, text: "" };
}

/** @param {Marks} marks @param {number} y @param {string} text */
function freePlate(marks, y, text) {
  const { lanes, settings, ground } = marks;
  const w = settings.measure(text) * 0.94 + 18;
  for (const middle of [y, y - 10, y + 10, y - 20, y + 20, y - 30, y - 40].filter((one) => one >= PLATE_HEIGHT_PX / 2)) {
    for (let x = lanes.axis + 8; x + w < Math.min(lanes.width, settings.width); x += 24) {
      const plate = box(x + w / 2, middle, w, PLATE_HEIGHT_PX);
      if (cheapest(ground, [{ box: plate, cost: 0 }], null, 0).cost < Infinity) return plate;
    }
  }
  return null;
}
