/**
 * Finds out whether a node can tell two runs apart (indistinguishability), and if so, from which
 * event on.
 *
 * A node sees its initial state, the messages that it receives and their senders, its own sends,
 * timers, requests and coin tosses, the numbers of its rounds, and its own crashes; each kind in
 * its own order. It does not see ticks, because no node reads a clock: it knows time only by its
 * timers and rounds. It does not see lost messages, how often a name was used, changes to its
 * own messages, pauses, what other nodes do, or which copy of a twin it talks to.
 *
 * @typedef {import("../../types.js").WireEvent} WireEvent
 * @typedef {object} SameView
 * @property {string} node
 * @property {number} events so many things are the same, from its start on
 * @property {number} seq the last of them in the first run; -1: not even the start
 * @property {number} at its tick
 * @property {boolean} whole whether there is nothing else in either run
 */

import { sameValue } from "./align.js";
import { identity } from "../../run/twins.js";
import { readName, readOccurrence } from "../../text/message-names.js";

/** @typedef {(event: WireEvent) => any[]} Eye */

/** A timer, a coin, without whose and which setting it is. @param {string | undefined} name */
const own = (name = "") => readOccurrence(name).name || name;

/** @type {Eye} */
const said = ({ message, to = "", honest, body }) => [readName(message ?? "").kind, identity(to), honest ?? body];

/** @type {{[kind: string]: Eye}} */
const EYES = {
  "node-started": () => [],
  "message-delivered": ({ message, from = "", body }) => [readName(message ?? "").kind, identity(from), body],
  "message-sent": said,
  "message-withheld": said,
  "timer-set": ({ timer }) => [own(timer)],
  "timer-fired": ({ timer }) => [own(timer)],
  "timer-cancelled": ({ timer }) => [own(timer)],
  "request-made": ({ request, args }) => [request, args ?? {}],
  "round-started": ({ round }) => [round],
  "coin-tossed": ({ coin, outcome }) => [own(coin), outcome],
  "node-crashed": () => [],
  "node-recovered": () => [],
};

/** Whether the event's node sees it. @param {WireEvent} event */
export const isSight = ({ kind }) => kind in EYES;

/** What is kept back was sent, as far as its sender can tell. @param {string} kind */
const seenAs = (kind) => (kind === "message-withheld" ? "message-sent" : kind);

/** The places of all that each node sees of a run, in its own order.
 * @param {WireEvent[]} events @returns {Map<string, number[]>} */
function sightsOf(events) {
  /** @type {Map<string, number[]>} */
  const sights = new Map();
  events.forEach(({ kind, node }, seq) => {
    if (!node || !EYES[kind]) return;
    const line = sights.get(node);
    if (line) line.push(seq);
    else sights.set(node, [seq]);
  });
  return sights;
}

/** Whether its node cannot tell the two events apart.
 * @param {WireEvent} one @param {WireEvent} other */
function looksSame(one, other) {
  if (one === other) return true;
  if (seenAs(one.kind) !== seenAs(other.kind)) return false;
  return sameValue(EYES[one.kind](one), EYES[other.kind](other))
    && sameValue(one.state ?? {}, other.state ?? {});
}

/** How far each node sees the same in two runs.
 * @param {WireEvent[]} now @param {WireEvent[]} before @param {string[]} nodes
 * @returns {SameView[]} */
export function sameViews(now, before, nodes) {
  const [mine, theirs] = [sightsOf(now), sightsOf(before)];
  return nodes.map((node) => {
    const [line, other] = [mine.get(node) ?? [], theirs.get(node) ?? []];
    const parted = line.findIndex((seq, place) =>
      place >= other.length || !looksSame(now[seq], before[other[place]]));
    const events = parted < 0 ? line.length : parted;
    const seq = line[events - 1] ?? -1;
    const whole = events === line.length && events === other.length;
    return { node, events, seq, at: now[seq]?.at ?? 0, whole };
  });
}
