// Chooses the ticks that the picture of a comparison shows. Both runs get the same ones, so they stay aligned.
import { isFault, stopsAt } from "../run/account.js";
import { ticksUntil } from "./shared-playhead.js";

/** @typedef {import("../diagram/layout/scale-types.js").Ruler} Ruler */
/** `from` and `to` are heights on the paper. `omitted` has the first and the last tick that are left out above it.
 * @typedef {{from: number, to: number, omitted: [number, number] | null}} Part */

/** Runs are drawn whole up to this height, about two pages of a document. */
const SHORT_PX = 2000;
/** Of each run. */
const KEY_TICKS_MAX = 5;
/** So many ticks with events are kept around a key tick. */
const CONTEXT_TICKS = { before: 3, after: 4 };
/** Fewer take hardly more room than the band that replaces them. */
const OMITTED_MIN_TICKS = 3;
/** Room for the labels of a part's first tick and the marks of its last one, and for the sentence that ends a run. */
const MARGIN_PX = { above: 20, below: 12, last: 44 };

/** The latest ticks of the faults and of what they have led to, or else of the decisive steps. The first fault always
 * counts, because it is usually the one that is being compared. The account may still be on its way, so the story is
 * read too.
 * @param {{trace: import("../types.js").Trace, story: import("../types.js").Story, count: number}} side */
export function keyTicksOf({ trace, story, count }) {
  const stops = stopsAt(trace, count, new Map());
  const lasting = [...story.spans, ...story.partitions].filter(({ fromSeq }) => fromSeq < count);
  const faults = [...stops.filter(isFault).map(({ tick }) => tick), ...lasting.map(({ fromAt }) => fromAt)];
  const repairs = lasting.flatMap(({ toSeq, toAt }) => (toSeq !== null && toSeq < count ? (toAt ?? []) : []));
  const all = [...new Set([...faults, ...repairs, ...stops.map(({ tick }) => tick)])].sort((a, b) => a - b);
  return [...(faults.length > 0 ? [Math.min(...faults)] : []), ...all.slice(-KEY_TICKS_MAX)];
}

/** @param {Ruler} ruler @param {number[]} keys @param {number} tick of the playhead @returns {Part[]} */
export function partsUpTo(ruler, keys, tick) {
  const { ticks, starts, ends } = ruler;
  const last = Math.max(ticksUntil(ruler, tick) - 1, 0);
  const end = (ends[last] ?? 0) + MARGIN_PX.last;
  if (end <= SHORT_PX) return [{ from: 0, to: end, omitted: null }];
  const places = [...new Set([...keys, tick].filter((key) => key <= tick).map((key) => ticksUntil(ruler, key) - 1))];
  places.sort((a, b) => a - b);
  return stretchesAround(places, last).map(({ first, final }, index, all) => ({
    from: first === 0 ? 0 : starts[first] - MARGIN_PX.above,
    to: final === last ? end : ends[final] + MARGIN_PX.below,
    omitted: first === 0 ? null : [index === 0 ? 0 : ticks[all[index - 1].final] + 1, ticks[first] - 1],
  }));
}

/** @param {number[]} places among the ticks with events, ascending @param {number} last the playhead's place */
function stretchesAround(places, last) {
  /** @type {{first: number, final: number}[]} */
  const stretches = [];
  for (const place of places) {
    const [first, final] = [place - CONTEXT_TICKS.before, Math.min(place + CONTEXT_TICKS.after, last)];
    const previous = stretches.at(-1);
    if (previous && first - previous.final <= OMITTED_MIN_TICKS) previous.final = final;
    else stretches.push({ first: first < OMITTED_MIN_TICKS ? 0 : first, final });
  }
  return stretches;
}
