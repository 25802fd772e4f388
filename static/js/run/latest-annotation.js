// Finds the annotation that is in force at the playhead. Python sends one only when it changes.
import { indexAt } from "./account-changes.js";
import { countWhile } from "./binary-search.js";
import { originOf } from "./trace.js";

/** @typedef {import("../types.js").WireEvent} WireEvent */
/** @typedef {(typeof KEYS)[number]} Key */
/** @typedef {{read: number} & Record<Key, number[]>} Index the events that have each annotation */

const KEYS = /** @type {const} */ (["situation", "tries", "moment", "guilt", "button", "further_buttons", "unjudged"]);

/** @type {WeakMap<WireEvent[], Index>} */
const indexes = new WeakMap();

/** After a change, the events before it are not read again. @param {WireEvent[]} events @returns {Index} */
function inherited(events) {
  const origin = originOf(events);
  const old = origin && indexes.get(origin.events);
  const read = Math.min(old?.read ?? 0, origin?.keep ?? 0);
  const kept = (/** @type {Key} */ key) => old?.[key].slice(0, lastBelow(old[key], read) + 1) ?? [];
  return /** @type {Index} */ ({ read, ...Object.fromEntries(KEYS.map((key) => [key, kept(key)])) });
}

/** @param {WireEvent[]} events */
function indexOf(events) {
  const index = indexes.get(events) ?? inherited(events);
  indexes.set(events, index);
  for (; index.read < events.length; index.read += 1) {
    for (const key of KEYS) if (events[index.read][key]) index[key].push(index.read);
  }
  return index;
}

/** The place in `seqs` of the last one below `count`, or -1. @param {number[]} seqs ascending @param {number} count */
const lastBelow = (seqs, count) => countWhile(seqs, (seq) => seq < count) - 1;

/** The events that have an annotation, ascending. @param {WireEvent[]} events @param {Key} key @returns {readonly number[]} */
export const annotatedSeqs = (events, key) => indexOf(events)[key];

/** How many of the first `count` events have it. @param {WireEvent[]} events @param {Key} key @param {number} count */
export const annotatedBefore = (events, key, count) => lastBelow(indexOf(events)[key], count) + 1;

/** @template {Key} K @param {WireEvent[]} events @param {K} key @param {number} count of events before the playhead
 * @returns {WireEvent[K] | undefined} */
export function latestAnnotation(events, key, count) {
  const seqs = indexOf(events)[key];
  return events[seqs[lastBelow(seqs, count)]]?.[key];
}

/** A run opens just before its closing event, which therefore counts. @param {WireEvent[]} events @param {number} count */
const withClosing = (events, count) => count + Number(events[count]?.kind === "run-ended");

/** -1 before the first event. @param {WireEvent[]} events @param {number} count */
export const lastToldTick = (events, count) => events[withClosing(events, count) - 1]?.at ?? -1;

/** How things stand after `count` events. @param {WireEvent[]} events @param {number} count */
export const situationAt = (events, count) => latestAnnotation(events, "situation", withClosing(events, count));

/** Why a property has nothing to judge after `count` events, if so. The first event also stands for the time before it.
 * @param {WireEvent[]} events @param {number} count @param {string} name */
export const whyUnjudged = (events, count, name) =>
  latestAnnotation(events, "unjudged", withClosing(events, Math.max(count, 1)))?.[name];

/** The situation with the sentence about its causes and their way out, once these have come.
 * @param {Pick<import("../types.js").Trace, "events" | "accounts">} trace @param {number} count */
export function explainedAt({ events, accounts }, count) {
  const situation = situationAt(events, count);
  const askedTick = situation?.word ? events[situation.asked ?? -1]?.at : Infinity;
  let found;
  for (let at = indexAt(accounts, lastToldTick(events, count)); !found && accounts[at]?.tick >= askedTick; at -= 1) {
    found = accounts[at].causes.findLast(({ asked }) => asked === situation?.asked);
  }
  const causes = { causes: found?.text ?? "", causeParts: found?.parts ?? [] };
  return situation && { ...situation, ...causes, way_out: found?.way_out ?? situation.way_out };
}

/** The tick since which the situation after `count` events has been amber or red without a break.
 * @param {WireEvent[]} events @param {number} count */
export function troubleSince(events, count) {
  const seqs = indexOf(events).situation;
  let first = lastBelow(seqs, count);
  while (events[seqs[first - 1]]?.situation?.word) first -= 1;
  return events[seqs[first]]?.at ?? 0;
}
