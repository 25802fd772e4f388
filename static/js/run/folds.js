/**
 * Reads from the events of a run which stretches of quiet ticks can be folded, as
 * protocols/story/facts/folds.py does. It continues where the last reading of the same list ended.
 *
 * @typedef {import("../types.js").WireEvent} WireEvent
 * @typedef {{from: number, to: number}} Range of events; `to` is the one after the last
 * @typedef {Range & {known: number}} Fold whole ticks. What leads to a loud event is not folded, so
 *   the fold seems to go on until that event, `known`.
 * @typedef {object} Reading
 * @property {Fold[]} ended
 * @property {number | null} open the first event of the stretch that has not ended
 * @property {{from: number, text: string}[]} words
 * @property {{from: number, stretch: number}[]} rounds into which the stretches are divided
 * @property {number} ticks with events, in the last round
 * @property {number} read events
 */

import { countWhile } from "./binary-search.js";
import { originOf } from "./trace.js";

const FOLD_MIN_TICKS = 5;
/** A round ends after so many ticks with events, or earlier if a tick begins with no arrival. */
export const ROUND_TICKS = { least: 2, most: 4 };
/** Among the unfolded stretches, it stands for all. */
export const ALL_FOLDS = -1;

/** @type {WeakMap<WireEvent[], Reading>} */
const readings = new WeakMap();

/** How many of the sorted items begin at or before an event. @param {{from: number}[]} items @param {number} seq */
const countUpTo = (items, seq) => countWhile(items, ({ from }) => from <= seq);

/** @template {Range} One @param {One[]} ranges sorted @param {number} seq @returns {One | undefined} */
export function rangeAt(ranges, seq) {
  const range = ranges[countUpTo(ranges, seq) - 1];
  return range && seq < range.to ? range : undefined;
}

/** @param {WireEvent[]} events @param {Range} range */
export const isWorthFolding = (events, { from, to }) =>
  to > from && events[to - 1].at - events[from].at + 1 >= FOLD_MIN_TICKS;

/** @param {WireEvent[]} events */
function readingOf(events) {
  const reading = readings.get(events) ?? commonReading(events);
  readings.set(events, reading);
  for (; reading.read < events.length; reading.read += 1) {
    const from = reading.read;
    const { quiet, loud } = events[from];
    if (quiet !== undefined) {
      reading.open ??= from;
      reading.words.push({ from, text: quiet });
    }
    if (reading.open === null) continue;
    if (events[from - 1]?.kind === "skipped") reading.ticks = ROUND_TICKS.most; // a round begins after them
    if (loud !== undefined) endStretch(reading, events, reading.open, loud);
    else if (events[from].at !== events[from - 1]?.at) beginTick(reading, events[from], reading.open);
  }
  return reading;
}

/** @param {Reading} reading @param {WireEvent[]} events @param {number} from @param {number} tick the first loud one */
function endStretch(reading, events, from, tick) {
  const fold = { from, to: reading.read, known: reading.read };
  while (fold.to > from && events[fold.to - 1].at >= tick) fold.to -= 1;
  if (isWorthFolding(events, fold)) reading.ended.push(fold);
  reading.open = null;
}

/** @param {Reading} reading @param {WireEvent} event its first @param {number} stretch */
function beginTick(reading, { message }, stretch) {
  const { read, rounds, ticks } = reading;
  const begins = rounds.at(-1)?.stretch !== stretch || ticks >= ROUND_TICKS[message ? "most" : "least"];
  if (begins) rounds.push({ from: read, stretch });
  reading.ticks = begins ? 1 : ticks + 1;
}

/** After a change, the reading goes on from a round that both runs have. @param {WireEvent[]} events @returns {Reading} */
function commonReading(events) {
  const origin = originOf(events);
  const before = origin && readings.get(origin.events);
  const kept = before ? countUpTo(before.rounds, origin.keep - 1) - 1 : -1;
  if (!before || kept < 0) return { ended: [], open: null, words: [], rounds: [], ticks: 0, read: 0 };
  const { from, stretch } = before.rounds[kept];
  return {
    ended: before.ended.filter(({ known }) => known < from),
    open: stretch,
    words: before.words.slice(0, countUpTo(before.words, from - 1)),
    rounds: before.rounds.slice(0, kept),
    ticks: ROUND_TICKS.most,
    read: from,
  };
}

/** @param {WireEvent[]} events @returns {Fold[]} */
export function foldsOf(events) {
  const { ended, open, read } = readingOf(events);
  const last = open === null ? null : { from: open, to: read, known: read };
  return last && isWorthFolding(events, last) ? [...ended, last] : [...ended];
}

/** The fold that an event lies in or seems to lie in, and its round.
 * @param {WireEvent[]} events @param {number} seq @returns {{fold: Fold, round: Range} | undefined} */
export function roundAt(events, seq) {
  const { ended, open, read, rounds } = readingOf(events);
  const isInLast = open !== null && seq >= open;
  const fold = isInLast ? { from: open, to: read, known: read } : ended[countUpTo(ended, seq) - 1];
  if (!fold || seq >= fold.known || !isWorthFolding(events, fold)) return undefined;
  const next = countUpTo(rounds, seq);
  return { fold, round: { from: rounds[next - 1].from, to: Math.min(rounds[next]?.from ?? read, fold.known) } };
}

/** @param {ReadonlySet<number>} unfolded @param {{from: number}} fold */
export const isClosed = (unfolded, { from }) => !unfolded.has(ALL_FOLDS) && !unfolded.has(from);

/** The folds that nobody has unfolded, without a hidden future.
 * @param {{trace: {events: WireEvent[]}, count: number, spoilers: boolean, unfolded: ReadonlySet<number>}} state
 * @returns {Range[]} */
export const closedFolds = ({ trace: { events }, count, spoilers, unfolded }) =>
  foldsOf(events)
    .filter((fold) => isClosed(unfolded, fold))
    .map(({ from, to, known }) => ({ from, to: spoilers || count > known ? to : count }))
    .filter((range) => isWorthFolding(events, range));

/** What the stretch has had before an event: “heartbeats”. @param {WireEvent[]} events @param {number} to */
function quietWords(events, to) {
  const { words } = readingOf(events);
  return words[countUpTo(words, to - 1) - 1]?.text ?? "";
}

/** “ticks 19–28: heartbeats”. @param {WireEvent[]} events @param {Range} range */
export function foldText(events, { from, to }, words = quietWords(events, to)) {
  const [first, last] = [events[from].at, events[to - 1].at];
  return `${first === last ? `tick ${first}` : `ticks ${first}–${last}`}: ${words}`;
}

/** For the part of a fold after the playhead: the last decisive step that is new in it, if any.
 * @param {WireEvent[]} events @param {Range} range */
export function restWords(events, { from, to }) {
  const { words } = readingOf(events);
  const seq = words[countUpTo(words, to - 1) - 1]?.from ?? -1;
  const mark = seq >= from && events[seq].marks?.find(({ state }) => state === "final");
  return mark ? `“${mark.label}” and more` : "more of the same";
}

/** The events that are listed: the first one of a range stands for all of it.
 * @param {number} length @param {Range[]} closed @returns {number[] | null} null: all of them */
export function listedSeqs(length, closed) {
  if (closed.length === 0) return null;
  const seqs = [];
  for (let seq = 0; seq < length; seq = rangeAt(closed, seq)?.to ?? seq + 1) seqs.push(seq);
  return seqs;
}
