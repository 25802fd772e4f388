/**
 * Computes the Lamport and vector clocks of a run from its events: an event comes after the
 * event before it on its node, and a delivery also after its send. It continues where an earlier
 * reading of the same list ended. `protocols/story/facts/clocks.py` has the same rules.
 *
 * @typedef {import("../types.js").WireEvent} WireEvent
 * @typedef {object} Clocks
 * @property {WireEvent[]} events
 * @property {boolean} textbook whether only sends, receipts and local events count
 * @property {number} length how many of them have been read
 * @property {string[]} ids the nodes, in the order of a vector's entries
 * @property {Map<string, number>} place
 * @property {number[]} lane the node of each event by its place; -1 if the event does not count
 * @property {Int32Array} rows the vectors, one after the other
 * @property {number[]} lamport
 * @property {number[][]} lines the events of each node, in order
 * @property {Map<string, number>} sent the event at which each message left
 * @property {Map<string, number>} inherited for the second copy of a twin, the last event of the node before it was copied
 * @typedef {"none"|"lamport"|"vector"} ClockKind which clocks the diagram shows
 */

/** @param {WireEvent[]} events @param {string[]} ids @param {boolean} textbook @returns {Clocks} */
const blank = (events, ids, textbook) => ({
  events, ids, textbook, length: 0, place: new Map(ids.map((id, index) => [id, index])), lane: [],
  rows: new Int32Array(1024 * ids.length), lamport: [], lines: ids.map(() => []), sent: new Map(),
  inherited: new Map(),
});

/** For each way to count. @type {WeakMap<WireEvent[], Clocks>[]} */
const remembered = [new WeakMap(), new WeakMap()];

/** The clocks of all events there are, remembered with the list.
 * @param {WireEvent[]} events @param {string[]} ids @returns {Clocks} */
export function clocksOf(events, ids, textbook = false) {
  const known = remembered[Number(textbook)];
  const before = known.get(events);
  const clocks = before?.ids.join() === ids.join() ? before : blank(events, ids, textbook);
  known.set(events, clocks);
  make(clocks, events.length);
  for (; clocks.length < events.length; clocks.length += 1) {
    const counted = counts(clocks, clocks.length);
    if (counted === undefined) break;
    read(clocks, clocks.length, counted);
  }
  return clocks;
}

/** A local event is a request that sends nothing. Undefined until the events that show it have arrived.
 * @param {Clocks} clocks @param {number} seq */
function counts({ events, textbook }, seq) {
  const { kind } = events[seq];
  if (!textbook) return kind !== "message-dropped";
  if (kind !== "request-made") return kind === "message-sent" || kind === "message-delivered";
  let next = seq + 1;
  while (/^timer-(set|cancelled)/.test(events[next]?.kind)) next += 1;
  return events[next] && !/^message-(sent|withheld)/.test(events[next].kind);
}

/** @param {Clocks} clocks @param {number} events */
function make(clocks, events) {
  const wanted = events * clocks.ids.length;
  if (wanted <= clocks.rows.length) return;
  const rows = new Int32Array(wanted * 2);
  rows.set(clocks.rows);
  clocks.rows = rows;
}

/** @param {Clocks} clocks @param {number} seq @param {boolean} counted */
function read(clocks, seq, counted) {
  const { kind, node, message = "", copy_of: original } = clocks.events[seq];
  const copied = clocks.lines[clocks.place.get(original ?? "") ?? -1]?.at(-1);
  if (copied !== undefined) clocks.inherited.set(node ?? "", copied);
  const lane = counted ? clocks.place.get(node ?? "") ?? -1 : -1;
  clocks.lane.push(lane);
  clocks.lamport.push(0);
  if (lane < 0) return;
  const line = clocks.lines[lane];
  const before = line.at(-1) ?? clocks.inherited.get(node ?? "");
  if (before !== undefined) take(clocks, seq, before);
  const birth = kind === "message-delivered" ? clocks.sent.get(message) ?? clocks.sent.get(message.split("*")[0]) : undefined;
  if (birth !== undefined) take(clocks, seq, birth);
  clocks.rows[seq * clocks.ids.length + lane] += 1;
  clocks.lamport[seq] += 1;
  line.push(seq);
  if (kind === "message-sent" || kind === "message-duplicated") clocks.sent.set(message, seq);
}

/** The event knows what the other one knew. @param {Clocks} clocks @param {number} seq
 * @param {number} other */
function take({ rows, ids, lamport }, seq, other) {
  const n = ids.length;
  for (let at = 0; at < n; at += 1) {
    rows[seq * n + at] = Math.max(rows[seq * n + at], rows[other * n + at]);
  }
  lamport[seq] = Math.max(lamport[seq], lamport[other]);
}

/** One entry for each node. @param {Clocks} clocks @param {number} seq @returns {number[]} */
export const vectorOf = ({ rows, ids }, seq) =>
  [...rows.subarray(seq * ids.length, (seq + 1) * ids.length)];

/** @type {ClockKind[]} */
const TURN = ["none", "lamport", "vector"];

/** @param {ClockKind} which @returns {ClockKind} */
export const nextClock = (which) => TURN[(TURN.indexOf(which) + 1) % TURN.length];
