// Changes to a history. The server says whether the result is allowed.
import { axisOf, hasTimes, rounded, spansOf, USUAL_STEPS } from "./axis.js";

/**
 * @typedef {import("./types.js").History} History
 * @typedef {import("./types.js").Operation} Operation
 * @typedef {import("./axis.js").Span} Span
 * @typedef {{history: History, selected: number | null}} Edit the new history, and the changed operation in it
 */

const CLIENTS_AT_FIRST = 3;

/** @param {History} history @returns {History} */
export function withClient(history) {
  const taken = new Set(history.clients.map((name) => name.toLowerCase().replace(/[ _]/g, "")));
  let number = taken.size + 1;
  while (taken.has(`p${number}`)) number += 1;
  return { ...history, clients: [...history.clients, `P${number}`] };
}

/** An empty history gets lines to draw on. @param {History} history @returns {History} */
export function withLines(history) {
  if (history.clients.length) return history;
  return { ...history, clients: Array.from({ length: CLIENTS_AT_FIRST }, (_, index) => `P${index + 1}`) };
}

/** Puts an operation at this span, in place of the one at `index`; an index past the end adds it.
 * @param {History} history @param {number} index @param {Operation} operation @param {Span} span @returns {Edit} */
function arranged(history, index, operation, span) {
  const spans = spansOf(history);
  const placed = history.operations.map((one, at) => ({ one, ...spans[at] }));
  placed[index] = { one: operation, ...span };
  const row = (/** @type {Operation} */ one) => history.clients.indexOf(one.client);
  placed.sort((a, b) => row(a.one) - row(b.one) || a.start + a.end - b.start - b.end);
  const operations = placed.map(({ one }) => one);
  return { history: { ...history, operations }, selected: operations.indexOf(operation) };
}

/** In a history without times, the span gives only the place in the client's order.
 * @param {History} history @param {number} index @param {Operation} operation @param {Span} span */
export function placedAt(history, index, operation, span) {
  const times = { start: rounded(span.start), end: operation.pending ? null : rounded(span.end) };
  return arranged(history, index, hasTimes(history) ? { ...operation, ...times } : operation, span);
}

/** @param {History} history @param {number} index @param {Operation} operation */
export function replaced(history, index, operation) {
  const changed = { ...history, operations: history.operations.map((one, at) => (at === index ? operation : one)) };
  return arranged(changed, index, operation, spansOf(changed)[index]);
}

/** The operation's remark stays in the text, at the top. @param {History} history @param {number} index @returns {Edit} */
export function removed(history, index) {
  const operations = history.operations.filter((_, at) => at !== index);
  const remarks = (history.operations[index].remark ?? "").split("\n").filter(Boolean);
  return { history: { ...history, operations, otherLines: [...history.otherLines, ...remarks] }, selected: null };
}

/** Each operation gets the times of its columns in the text, or else those at which it is drawn.
 * @param {import("./types.js").Checked} checked @returns {Edit} */
export function withTimes({ history, columnTimes }) {
  const spans = columnTimes.length ? columnTimes.map(([start, end]) => ({ start, end })) : spansOf(history);
  const operations = history.operations.map((one, at) => ({ ...one, ...spans[at], ...(one.pending && { end: null }) }));
  return { history: { ...history, operations }, selected: null };
}

/** Likely values: a write stores a new number, and a read finds the highest or last one.
 * @param {Operation[]} others @param {string} key @param {import("./types.js").Kind} kind */
export function likelyValues(others, key, kind) {
  const writes = others.filter((one) => one.key === key && one.kind !== "read" && !one.failed && !one.aborted);
  const written = writes.map((one) => one.value);
  const highest = Math.max(0, ...written.map(Number).filter(Number.isSafeInteger));
  const found = highest ? String(highest) : (written.at(-1) ?? "0");
  return { value: kind === "read" ? found : String(highest + 1), expected: kind === "cas" ? found : "" };
}

/** The key and the kind are those of the operation that was edited last.
 * @param {History} history @param {string} client @param {Span} span @param {Operation | null} like */
export function added(history, client, span, like) {
  const { key = history.operations[0]?.key ?? "x", kind = "write" } = like ?? {};
  const rest = { failed: false, aborted: false, pending: false, start: null, end: null, brackets: "[]" };
  const operation = { client, kind, key, ...likelyValues(history.operations, key, kind), ...rest };
  return placedAt(history, history.operations.length, operation, span);
}

/** The place after the client's last operation. @param {History} history @param {string} client @returns {Span} */
export function nextSpan(history, client) {
  const { from, step } = axisOf(history);
  const ends = spansOf(history).flatMap(({ end }, at) => (history.operations[at].client === client ? [end] : []));
  const start = Math.max(from, ...ends) + step;
  return { start, end: start + USUAL_STEPS * step };
}

/** A span after one of its ends, or all of it, has moved. Nothing moves before time 0 or past the other end.
 * @param {Span} span @param {string} grip "start", "end" or "whole" @param {number} by @returns {Span} */
export function shifted({ start, end }, grip, by) {
  if (grip === "start") return { start: Math.min(end, Math.max(0, start + by)), end };
  if (grip === "end") return { start, end: Math.max(start, end + by) };
  const possible = Math.max(by, -start);
  return { start: start + possible, end: end + possible };
}
