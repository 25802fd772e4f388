/**
 * Places the bars of lasting statuses on the lifelines, and their labels.
 *
 * A label takes the room that the other texts have left, in the gap left of its lifeline and within
 * the height of its bar. So labels of bars cannot meet, and only those in sight need a place.
 *
 * @typedef {import("./layout-types.js").Marks} Marks
 * @typedef {import("./boxes.js").Box} Box
 * @typedef {import("./label-placement.js").Ground} Ground
 * @typedef {import("../../run/lasting-statuses.js").Period} Period
 * @typedef {ReturnType<typeof periodAt>} Known
 * @typedef {{period: Period, x: number, y0: number, y1: number}} Bar
 * @typedef {{text: string, strong: boolean}} TextLine
 * @typedef {(known: Known) => string[]} Form the heading, and what stands below it
 * @typedef {{key: string, bar: Bar, box: Box, side: number, form: Form, room: number}} BarLabel
 */

import { laneEnd } from "./rounds-and-faults.js";
import { box } from "./boxes.js";
import { avoiding, cheapest, SMALLER, TEXT_LINE_PX } from "./label-placement.js";
import { periodAt, periodsOf } from "../../run/lasting-statuses.js";
import { plural, wrap } from "../../text/format.js";

const AWAY_PX = 11;
/** Between a label and the next lifeline. */
const CLEAR_PX = 6;
/** A long bar repeats its label, so that every screen shows it. */
const REPEAT_PX = 480;
/** The distance of the heights at which a label is tried. */
const SEARCH_STEP_PX = 6;
/** Kept free above and below a label if possible, so that a note is not read as its next line. */
const AIR_PX = 9;
const MOST_LINES = 4;
/** What it costs, in the units of label-placement.js, to say less, and to stand on the right. */
const COST = { shorter: 4, right: 2 };

/** @param {Known} known */
const nameOf = ({ status: { name } }) => name.charAt(0).toUpperCase() + name.slice(1);
/** @param {Known} known */
const ticksOf = ({ ticks }) => (ticks > 0 ? plural(ticks, "tick").replace(" ", "\u00a0") : "");
/** @param {Known} known */
const reasonOf = ({ status }) => status.reason || status.detail;
/** @param {Known} known */
const headingOf = (known) =>
  (known.ticks > 0 ? `${nameOf(known)}, ${ticksOf(known)}${known.over ? "" : " so\u00a0far"}` : nameOf(known));

/** From the fullest to the shortest. @type {Form[]} */
const FORMS = [
  (known) => [headingOf(known), reasonOf(known)],
  (known) => [nameOf(known), ticksOf(known), reasonOf(known)],
  (known) => [headingOf(known)],
  (known) => [nameOf(known), ticksOf(known)],
  (known) => [nameOf(known)],
];

/** The status without its reason, unless that held for the whole period.
 * @param {Period} period @param {Known["status"]} status */
export const inRetrospect = ({ changes }, status) =>
  (changes.every((change) => change.status.reason === status.reason) ? status : { ...status, reason: "" });

/** All that a bar says, on one line. @param {Known} known */
export const barTitle = (known) => FORMS[0](known).filter(Boolean).join(": ");

/** @param {Marks} marks @param {number} from @param {number} to @returns {Bar[]} */
export function barsIn(marks, from, to) {
  const { events, scale: { y }, lanes } = marks;
  const endOf = (/** @type {Period} */ period) => y[period.to ?? -1] ?? laneEnd(marks);
  return periodsOf(events).filter((period) => y[period.from] <= to && endOf(period) >= from)
    .map((period) => ({ period, x: lanes.x.get(period.node) ?? 0, y0: y[period.from], y1: endOf(period) }));
}

/** The pieces of a bar that have begun after `count` events: one for each colour of its status.
 * The list of events grows in place, so its latest ones may have no height yet.
 * @param {Marks} marks @param {Bar} bar @param {number} count */
export function piecesOf({ scale: { y } }, bar, count) {
  const starts = bar.period.changes.filter(({ seq, status }, n, all) =>
    seq < count && y[seq] !== undefined && (n === 0 || status.colour !== all[n - 1].status.colour));
  return starts.map(({ seq, status }, n) =>
    ({ ...bar, seq, status, y0: y[seq], y1: y[starts[n + 1]?.seq] ?? bar.y1, last: n === starts.length - 1 }));
}

/** @type {WeakMap<Marks, Map<string, BarLabel|null>>} */
const placed = new WeakMap();

/** @param {Marks} marks @param {Bar} bar @param {number} from @param {number} to
 * @returns {BarLabel[]} those between two heights */
export function labelsOf(marks, bar, from, to) {
  const known = placed.get(marks) ?? new Map();
  placed.set(marks, known);
  const parts = Math.max(Math.round((bar.y1 - bar.y0) / REPEAT_PX), 1);
  const height = (bar.y1 - bar.y0) / parts;
  const tops = Array.from({ length: parts }, (_, part) => bar.y0 + part * height);
  return tops.filter((top) => top <= to && top + height >= from).flatMap((top) => {
    const key = `${bar.period.from} ${top}`;
    if (!known.has(key)) known.set(key, placeBarLabel(marks, bar, key, top, top + height));
    return known.get(key) ?? [];
  });
}

/** The ground with the labels of these bars on it, between two heights.
 * @param {Marks} marks @param {number} from @param {number} to @param {Bar[]} [bars] @returns {Ground} */
export const groundWithBars = (marks, from, to, bars = barsIn(marks, from, to)) =>
  avoiding(marks.ground, bars.flatMap((bar) => labelsOf(marks, bar, from, to)).map((label) => label.box));

/** The first lifeline has little room on its left, and may use what the second leaves on its right.
 * The last one has its right side to itself.
 * @param {Marks} marks @param {Bar} bar @param {number} top @param {number} foot */
function sidesOf(marks, { x, period }, top, foot) {
  const { lanes: { ids, gap, axis, width }, ground } = marks;
  const left = { side: -1, space: period.node === ids[0] ? x - axis : gap, ground };
  if (period.node === ids.at(-1)) return [left, { side: 1, space: width - x, ground }];
  if (period.node !== ids[0]) return [left];
  const second = barsIn(marks, top, foot).filter((bar) => bar.period.node === ids[1]);
  return [left, { side: 1, space: gap, ground: groundWithBars(marks, top, foot, second) }];
}

/** @param {Marks} marks @param {Bar} bar @param {string} key @param {number} top @param {number} foot
 * @returns {BarLabel|null} */
function placeBarLabel(marks, bar, key, top, foot) {
  const wished = marks.scale.times[longestReason(bar.period, marks.events)];
  let best = { cost: Infinity, label: /** @type {BarLabel|null} */ (null) };
  for (const { side, space, ground } of sidesOf(marks, bar, top, foot)) {
    const room = space - AWAY_PX - CLEAR_PX;
    for (const [rank, form] of FORMS.entries()) {
      const own = rank * COST.shorter + (side > 0 ? COST.right : 0);
      if (own >= best.cost) break;
      const { w, h } = sizeOf(marks, bar.period, form, room);
      if (w > room || h > Math.min(foot - top, MOST_LINES * TEXT_LINE_PX)) continue;
      const heights = heightsBetween(top + h / 2, foot - h / 2)
        .sort((a, b) => Number(a < wished) - Number(b < wished));
      const places = [AIR_PX, 0].flatMap((air, cost) =>
        heights.map((y) => ({ cost, box: box(bar.x + side * (AWAY_PX + w / 2), y, w, h + 2 * air) })));
      const found = cheapest(ground, places, null, 0);
      if (own + found.cost >= best.cost) continue;
      best = { cost: own + found.cost, label: { key, bar, box: { ...found.box, h }, side, form, room: w } };
    }
  }
  return best.label;
}

/** The event after which the reason stayed the same for longest; the label stands best below it.
 * @param {Period} period @param {Marks["events"]} events */
function longestReason({ changes, to }, events) {
  const ticks = changes.map(({ seq }, n) => events[changes[n + 1]?.seq ?? to ?? events.length - 1].at - events[seq].at);
  return changes[ticks.indexOf(Math.max(...ticks))].seq;
}

/** From the top, so that the playhead reaches the label early. @param {number} from @param {number} to */
const heightsBetween = (from, to) =>
  Array.from({ length: Math.floor((to - from) / SEARCH_STEP_PX) + 1 }, (_, n) => from + n * SEARCH_STEP_PX);

/** The room for everything that the label says while the playhead moves.
 * @param {Marks} marks @param {Period} period @param {Form} form @param {number} room */
function sizeOf(marks, period, form, room) {
  const { ticks } = periodAt(period, marks.events, Infinity);
  const texts = period.changes.flatMap(({ status }) => [...new Set([status, inRetrospect(period, status)])])
    .map((status) => linesOf(marks, { form, room }, { status, ticks, over: false }));
  return {
    w: Math.max(...texts.flat().map(({ text }) => marks.settings.measure(text) * SMALLER)),
    h: Math.max(...texts.map(({ length }) => length)) * TEXT_LINE_PX,
  };
}

/** The text of a label, wrapped between words. @param {Marks} marks
 * @param {{form: Form, room: number}} label @param {Known} known @returns {TextLine[]} */
export const linesOf = ({ settings }, { form, room }, known) => form(known).flatMap((part, index) =>
  wrap(part, room, (text) => settings.measure(text) * SMALLER).map((text) => ({ text, strong: index === 0 })));
