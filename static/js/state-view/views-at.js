/** @typedef {{width: number, height: number, footer: number}} Frame of the picture, and the height of its footer */
/**
 * Adds up the changes that the events make to the state views. Checkpoints keep scrubbing fast.
 *
 * @typedef {import("../types.js").WireEvent} WireEvent
 * @typedef {import("../wire.js").ViewGroup} ViewGroup
 * @typedef {[words: string, group: string]} Entry
 * @typedef {object} StateView
 * @property {string} id
 * @property {string} question
 * @property {[width: number, height: number]} size 0 while the view is hidden
 * @property {boolean} [omitted] a change has not been sent, so the rest is outdated
 * @property {Map<string, ViewGroup>} groups
 * @property {string[]} [rows] of the table for screen readers; see ViewChange
 * @property {string[]} [columns]
 * @property {Map<string, Map<string, Entry[]>>} cells
 * @property {string[]} [notes]
 * @property {import("../wire.js").ViewStop} [stopped]
 * @property {Frame} [frame] during a step
 * @typedef {ReadonlyMap<string, StateView>} Views by their ids
 */

import { laterViews } from "../run/later-views.js";
import { originOf } from "../run/trace.js";
import { WINDOW_EVENTS } from "../wire.js";

/** Events that a user can step back without waiting. */
const STEPS_BACK = 16;
/** The results of so many changes are kept at most. */
const RESULTS_MAX = 4 * WINDOW_EVENTS;

/** A streamed run grows in place, and a changed run is a new list. `known` has the views before each window,
 * given so many `parts` of later views. @type {WeakMap<WireEvent[], {known: Views[], parts: number}>} */
const checkpoints = new WeakMap();

/** @param {number} seq */
const windowOf = (seq) => Math.floor(seq / WINDOW_EVENTS);

/** The views after the first `count` events. @param {WireEvent[]} events @param {number} count */
export function viewsAt(events, count) {
  const [known, stop] = [validCheckpoints(events), Math.min(count, events.length)];
  const last = windowOf(stop);
  for (let at = known.length; at <= last; at += 1) {
    known.push(after(known[at - 1], events, (at - 1) * WINDOW_EVENTS, at * WINDOW_EVENTS));
  }
  return after(known[last], events, last * WINDOW_EVENTS, stop);
}

/** @param {Views} views */
export const isOutdated = (views) => [...views.values()].some(({ omitted }) => omitted);

/** The last event of the playhead's window, or else of a neighbouring one, if its views have not been sent.
 * @param {WireEvent[]} events @param {number} count */
export function missingViews(events, count) {
  const ends = [0, WINDOW_EVENTS, -STEPS_BACK].map((offset) =>
    Math.min((windowOf(Math.max(count - 1 + offset, 0)) + 1) * WINDOW_EVENTS, events.length),
  );
  const end = [...new Set(ends)].find((one) => isOutdated(viewsAt(events, one)));
  return end === undefined ? null : end - 1;
}

/** @param {WireEvent[]} events @returns {Views[]} */
function validCheckpoints(events) {
  const { known, parts } = checkpoints.get(events) ?? { known: inheritedCheckpoints(events), parts: 0 };
  const starts = laterViews(events)?.starts ?? [];
  known.length = Math.min(known.length, ...starts.slice(parts).map((start) => windowOf(start) + 1));
  checkpoints.set(events, { known, parts: starts.length });
  return known;
}

/** @param {WireEvent[]} events @returns {Views[]} */
function inheritedCheckpoints(events) {
  const origin = originOf(events);
  return origin ? validCheckpoints(origin.events).slice(0, windowOf(origin.keep) + 1) : [new Map()];
}

/** @param {StateView["cells"]} before @param {import("../wire.js").ViewChange["cells"]} changes */
function changedCells(before, changes) {
  if (!changes) return before;
  const cells = new Map(before);
  for (const [key, change] of Object.entries(changes)) {
    if (change) cells.set(key, changedRow(before.get(key), change));
    else cells.delete(key);
  }
  return cells;
}

/** @param {Map<string, Entry[]> | undefined} before @param {Record<string, (Entry | number)[] | null>} change */
function changedRow(before, change) {
  const row = new Map(before);
  for (const [column, entries] of Object.entries(change)) {
    const old = before?.get(column) ?? [];
    const cell = entries?.map((entry) => (typeof entry === "number" ? old[entry] : entry)).filter(Boolean);
    if (cell) row.set(column, cell);
    else row.delete(column);
  }
  return row;
}

/** @param {Views} before @param {WireEvent[]} events @param {number} start of a window @param {number} stop
 * @returns {Views} */
function after(before, events, start, stop) {
  const later = laterViews(events)?.bySeq;
  let views = before;
  for (let seq = start; seq < stop; seq += 1) {
    const changes = later?.get(seq) ?? events[seq].views;
    if (changes) views = changedViews(views, changes);
  }
  return views;
}

/** What a change has led to. Each step adds up its window anew, and a view that is the same object is not drawn again.
 * @type {WeakMap<object, {before: Views, views: Views}>} */
let results = new WeakMap();
let resultCount = 0;

/** @param {Views} before @param {NonNullable<WireEvent["views"]>} changes @returns {Views} */
function changedViews(before, changes) {
  const known = results.get(changes);
  if (known?.before === before) return known.views;
  const views = new Map(before);
  for (const [id, { whole, written: _, ...change }] of Object.entries(changes)) {
    if (whole && !(views.has(id) || change.size || change.stopped)) continue; // it has not appeared yet
    const old = whole ? undefined : views.get(id);
    const groups = new Map(old?.groups);
    for (const [key, group] of Object.entries(change.groups ?? {})) {
      if (group === null) groups.delete(key);
      else groups.set(key, group.shapes ? group : { ...groups.get(key), at: group.at });
    }
    const cells = changedCells(old?.cells ?? new Map(), change.cells);
    views.set(id, { question: "", size: [0, 0], ...old, stopped: undefined, ...change, id, groups, cells });
  }
  resultCount = (resultCount + 1) % RESULTS_MAX;
  if (resultCount === 0) results = new WeakMap();
  results.set(changes, { before, views });
  return views;
}
