/**
 * The vertical place of each event, and of the playhead after each event.
 *
 * @typedef {import("../../types.js").WireEvent} WireEvent
 * @typedef {import("./folds.js").Part} Part
 * @typedef {import("./scale-types.js").Ruler} Ruler
 * @typedef {import("./scale-types.js").Scale} Scale
 */

import { placeOnOwnLine } from "./line-per-event.js";
import { closeUpFoot, hasSymbol, labelsFoot, lineAt, lineAfterOmission, lookOf, omissionHeight, placeOnTickLine, reserveSentences, TOP, withholds } from "./line-per-tick.js";
import { stepAt } from "../../run/causal-steps.js";
import { seqIndex } from "../../run/event-index.js";
import { rangeAt, ROUND_TICKS } from "../../run/folds.js";
import { makeRoomForFacts } from "./fact-rows.js";
import { cellsAt } from "../../run/marked-cells.js";
import { isBackground, isQuietTimer } from "../../run/quiet-messages.js";
import { beginningOf } from "../../run/trace.js";

/** Numbers on the axis stand no closer than a line of text. */
const LINE = 18;
/** Room between the last event and the now-line just after it (diagram.css knows it too). */
export const SETTLE = 5;
/** The playhead stands so far below a violation, a mark and a withheld message, clear of their words. */
const CLEAR_PX = { plate: 12, mark: 8, withheld: 30 };
/** Room for the sentence about the end of the run. */
const FOOT_PX = 32;
/** Room above and below the rule of a heading. */
const HEADING_PX = { above: 22, below: 18 };
/** In a short version: the lifelines go on so far below the playhead, and the step of a bug has so much room for its tag. */
const AFTER_PLAYHEAD_PX = 8;
const BUG_TAG_PX = 6;
const CHECKPOINT_EVENTS = 128;

/** The height of a band of folded ticks. */
export const BAND_PX = 22;
/** Room above and below a band. */
const AROUND_BAND_PX = { above: 6, below: LINE };
/** Every round below a band has the same height, so that the diagram stands still while the band counts up. */
export const ROUND_PX = (ROUND_TICKS.most - 1) * LINE;

/** @param {WireEvent[]} events @param {Ruler|null} [ruler] @param {Part[]} [folds]
 * @returns {Scale} */
export const emptyScale = (events, ruler = null, folds = []) => ({
  events, ruler, folds, steps: null, rows: "ticks", y: [], times: [], breaks: [], omissions: [], sentences: [], headings: [],
  ticks: ruler?.marks ?? [], line: lineAt(TOP), sends: seqIndex(), hideQuiet: false, free: new Map(), everyone: 0,
  fan: { node: null, at: -1, y: -1, to: new Set(), spoke: -1 }, round: 0, busy: 0, checkpoints: [],
  spread: 1, gaps: { all: 0, busy: 0 },
});

/**
 * Reads on to the end of the events.
 * @param {Scale} scale
 * @param {(event: WireEvent) => boolean} hasChip whether a chip will hang below the event
 */
export function extendScale(scale, hasChip) {
  for (let seq = scale.y.length; seq < scale.events.length; seq += 1) {
    if (scale.only?.sentences) reserveSentences(scale, seq);
    if (scale.only && !scale.only.events.has(seq)) {
      leaveOut(scale, seq, scale.only.count);
      continue;
    }
    const event = scale.events[seq];
    const part = rangeAt(scale.folds, seq);
    const isDue = part ? seq === part.from : seq % CHECKPOINT_EVENTS === 0;
    // The end of a run moves the place of the event before it.
    if (isDue && event.kind !== "run-ended") scale.checkpoints.push(checkpointOf(scale));
    if (!part) place(scale, event, seq, { cell: cellsAt(scale.events, seq).length > 0, chip: hasChip(event) });
    else if (part.sort === "round") placeInRound(scale, part, seq);
    else placeBand(scale, part, seq);
    if (scale.only?.isCloseUp) lowerLeftOut(scale, scale.only.events, seq);
    seq = scale.y.length - 1;
  }
  if (scale.only?.sentences) reserveSentences(scale, scale.events.length);
  return scale;
}

/** Gives an event that a short version leaves out the place of the one before. A later playhead has a line of its own.
 * @param {Scale} scale @param {number} seq @param {number} count of the playhead */
function leaveOut(scale, seq, count) {
  const { events, times, line } = scale;
  let y = times[seq - 1] ?? 0;
  if (seq === count - 1 && events[seq].at !== line.at) y = lineAfterOmission(scale, seq);
  // A status that begins in an omitted tick must not seem to begin with the last drawn event.
  else if (scale.only?.isCloseUp && seq < count && events[seq].at > (line.at ?? Infinity)) y = Math.max(y, omissionHeight(scale));
  if (seq === count) y = Math.max(y + AFTER_PLAYHEAD_PX, scale.only?.isCloseUp ? closeUpFoot(scale) : 0);
  scale.y.push(y);
  times.push(y);
}

/** Moves the omitted events before a drawn one of their tick to its line, or a status would seem to change a tick early.
 * @param {Scale} scale @param {ReadonlySet<number>} drawn @param {number} seq */
function lowerLeftOut({ events, y, line }, drawn, seq) {
  for (let before = seq - 1; events[before]?.at === events[seq].at && !drawn.has(before); before -= 1)
    y[before] = Math.max(y[before], line.y);
}

/** @param {Scale} scale @returns {import("./scale-types.js").Checkpoint} */
const checkpointOf = ({ y, breaks, ticks, line, free, everyone, fan, round, busy, gaps }) => ({
  count: y.length,
  sizes: { breaks: breaks.length, ticks: ticks.length },
  rest: structuredClone({ line, free, everyone, fan, round, busy, gaps }),
});

/** The beginning of a scale, for another list that has the same first `keep` events.
 * @param {Scale} scale by ticks, without a ruler
 * @param {WireEvent[]} events @param {number} keep @returns {Scale|undefined} */
export function branchScale(scale, events, keep) {
  const last = scale.checkpoints.findLastIndex(({ count }) => count <= keep);
  if (last < 0) return undefined;
  const { count, sizes, rest } = scale.checkpoints[last];
  return {
    ...scale, ...structuredClone(rest), events,
    y: beginningOf(scale.y, count), times: beginningOf(scale.times, count),
    breaks: scale.breaks.slice(0, sizes.breaks), ticks: scale.ticks.slice(0, sizes.ticks),
    headings: scale.headings.filter(({ seq }) => seq < count),
    sends: scale.sends.before(count), checkpoints: scale.checkpoints.slice(0, last),
  };
}

/** All events of a band lie on its middle. @param {Scale} scale @param {Part} band
 * @param {number} seq the first one without a place */
function placeBand(scale, { from, to }, seq) {
  const above = Math.max(scale.times[from - 1] ?? TOP, scale.everyone, labelsFoot(scale), ...scale.free.values());
  const middle = seq > from ? scale.y[from] : above + AROUND_BAND_PX.above + BAND_PX / 2;
  for (const places of [scale.y, scale.times]) {
    places.length = to;
    places.fill(middle, seq);
  }
  scale.everyone = middle + BAND_PX / 2 + AROUND_BAND_PX.below;
  scale.line = { ...lineAt(middle, scale.events[to - 1].at), quiet: true };
}

/** All events of a tick share one line. @param {Scale} scale @param {Part} round @param {number} seq */
function placeInRound(scale, { from }, seq) {
  const { at } = scale.events[seq];
  const top = seq > from ? scale.y[from] : scale.everyone;
  if (at !== scale.line.at) scale.line = { ...lineAt(seq > from ? scale.line.y + LINE : top, at), quiet: true };
  noteSend(scale, seq);
  note(scale, seq, scale.line.y, scale.times[seq - 1]);
  scale.y.push(scale.line.y);
  scale.times.push(scale.line.y);
  scale.everyone = top + ROUND_PX;
}

/** @param {Scale} scale @param {number} seq */
function noteSend({ events, sends }, seq) {
  const { arrow, message = "" } = events[seq];
  if (arrow) sends.set(message, seq);
}

/** Whether nothing is drawn for an event while quiet messages are left out.
 * @param {Scale} scale @param {number} seq */
function isLeftOut(scale, seq) {
  const { kind, message, by, note, status } = scale.events[seq];
  if (status !== undefined) return false;
  if (message) return isBackground(lookOf(scale, message), by);
  return kind === "timer-set" || kind === "timer-cancelled" || note === "" || isQuietTimer(scale.events, seq);
}

/** @param {Scale} scale */
export const bottom = (scale) => Math.max(scale.ruler?.height ?? 0,
  Math.max(scale.times.at(-1) ?? TOP, scale.everyone, ...scale.free.values()) + (scale.only ? AFTER_PLAYHEAD_PX : FOOT_PX));

/** Where the now-line stands when `count` events have happened and a part of the way to the next.
 * @param {ArrayLike<number>} times @param {number} count @param {number} [fraction] */
export function nowAt(times, count, fraction = 0) {
  const from = times[Math.min(count, times.length) - 1] ?? 0;
  const to = times[count] ?? from;
  return from + (to - from) * fraction;
}

/** @param {Scale} scale @param {WireEvent} event @param {number} seq
 * @param {import("./line-per-tick.js").Extras} extras */
function place(scale, { kind, at }, seq, extras) {
  const { events, times, rows } = scale;
  const marked = extras.chip || extras.cell;
  const from = times[seq - 1] ?? 0;
  noteSend(scale, seq);
  if (!scale.only) placeHeading(scale, seq);
  if (scale.hideQuiet && !marked && isLeftOut(scale, seq)) {
    scale.y.push(from);
    times.push(from);
    return;
  }
  const y = rows === "ticks" ? placeOnTickLine(scale, seq, extras) : placeOnOwnLine(scale, seq, marked);
  scale.y.push(y);
  const node = events[seq].node ?? "";
  if (scale.only?.bug === seq) scale.free.set(node, (scale.free.get(node) ?? y) + BUG_TAG_PX);
  const hasWords = rows === "ticks" && (extras.cell || hasSymbol(events[seq]));
  const clear = kind === "property-violated" ? CLEAR_PX.plate : hasWords ? CLEAR_PX.mark : 0;
  times.push(Math.max(from, y + (rows === "ticks" && withholds(events[seq]) ? CLEAR_PX.withheld : clear)));
  makeRoomForFacts(scale, seq);
  // A run opens just before this event, and the playhead should cross nothing there.
  if (kind === "run-ended" && rows === "ticks" && events[seq - 1]?.at === at) times[seq - 1] = times[seq];
  note(scale, seq, y, from);
}

/** The heading of an instance stands above its tick. If a part of that tick was placed before its event
 * arrived, it stands above that event. @param {Scale} scale @param {number} seq */
function placeHeading(scale, seq) {
  const { events, headings, times } = scale;
  const { at } = events[seq];
  let first = seq;
  if (events[seq - 1]?.at !== at) while (!events[first].instance && events[first + 1]?.at === at) first += 1;
  const text = events[first].instance;
  if (!text || headings.at(-1)?.seq === first) return;
  const y = Math.max(times[seq - 1] ?? 0, scale.everyone, ...scale.free.values()) + HEADING_PX.above;
  headings.push({ y, seq: first, text });
  scale.everyone = y + HEADING_PX.below;
}

/** Marks on the time axis. @param {Scale} scale @param {number} seq @param {number} y
 * @param {number} from the end of the tick before */
function note(scale, seq, y, from) {
  if (scale.ruler) return;
  if (scale.steps) return noteStep(scale, stepAt(scale.events, scale.steps, seq), Math.max(y, from));
  const { at } = scale.events[seq];
  const last = scale.ticks[scale.ticks.length - 1];
  const ticks = at - ((scale.hideQuiet || scale.only ? last : scale.events[seq - 1])?.at ?? at - 1);
  if (last && (ticks === 0 || y - last.y < LINE)) return;
  scale.ticks.push({ y, at, quiet: scale.only ? 0 : ticks - 1, from });
}

/** A row says the step reached at its end. @param {Scale} scale @param {number} step
 * @param {number} y */
function noteStep({ ticks }, step, y) {
  const last = ticks[ticks.length - 1];
  if (last?.y === y) last.at = step;
  else if (step > (last?.at ?? 0) && y - (last?.y ?? -LINE) >= LINE) {
    ticks.push({ y, at: step, quiet: 0, from: y });
  }
}
