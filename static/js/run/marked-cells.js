/**
 * Reads from the events of a run which cells stand on the lifelines. It continues where the last
 * reading of the same list ended.
 *
 * @typedef {import("../types.js").WireEvent} WireEvent
 * @typedef {import("../wire.js").CellMark & {known: number}} MarkedCell `known`: the event that carries it
 * @typedef {object} MarkedCells
 * @property {Map<number, MarkedCell[]>} added by their event: the cells that another event carries, and the broken ones
 * @property {number} read events
 * @property {number} late the last event that has added a cell, as a violation does; -1 if none has
 */

import { originOf } from "./trace.js";

/** @type {WeakMap<WireEvent[], MarkedCells>} */
const readings = new WeakMap();

/** @param {WireEvent[]} events @returns {MarkedCells} */
export function markedCells(events) {
  const cells = readings.get(events) ?? commonCells(events);
  readings.set(events, cells);
  for (; cells.read < events.length; cells.read += 1) {
    const known = cells.read;
    for (const mark of events[known].marks ?? []) {
      if (isPlainAt(mark, known)) continue;
      const same = mark.broken && mark.text ? seqWithSameCell(events, mark) : -1;
      const seq = same < 0 ? mark.seq : same;
      const replacesFact = same >= 0 && events[same].marks?.some((one) => one.is_fact && one.text === mark.text);
      cells.added.set(seq, [
        ...(cells.added.get(seq) ?? []),
        { ...mark, known, ...(replacesFact && { is_fact: true }) },
      ]);
      cells.late = Math.max(known, seq);
    }
  }
  return cells;
}

/** The cells of an event, in the order in which they become known.
 * @param {WireEvent[]} events @param {number} seq @returns {MarkedCell[]} */
export function cellsAt(events, seq) {
  const own = events[seq].marks?.filter((mark) => isPlainAt(mark, seq)).map((mark) => ({ ...mark, known: seq }));
  return (own ?? []).concat(markedCells(events).added.get(seq) ?? []);
}

/** @param {import("../wire.js").CellMark} mark @param {number} seq */
const isPlainAt = (mark, seq) => mark.seq === seq && !mark.broken;

/** A broken cell replaces the plain one that shows the same text at its node and tick.
 * Cells without a text have nothing in common, so they stay at their own steps.
 * @param {WireEvent[]} events @param {import("../wire.js").CellMark} broken */
function seqWithSameCell(events, { seq, text }) {
  const { at, node } = events[seq];
  return events.findLastIndex(
    (event, number) =>
      event.at === at && event.node === node && event.marks?.some((one) => isPlainAt(one, number) && one.text === text),
  );
}

/** The cells that were known before a change. @param {WireEvent[]} events @returns {MarkedCells} */
function commonCells(events) {
  const origin = originOf(events);
  const before = origin && readings.get(origin.events);
  if (!before || before.late >= origin.keep) return { added: new Map(), late: -1, read: 0 };
  return { ...before, added: new Map(before.added), read: Math.min(origin.keep, before.read) };
}
