/**
 * Reads from the events of a run in which stretches of ticks all messages in flight have one phase.
 * It continues where the last reading of the same list ended.
 *
 * @typedef {import("../types.js").WireEvent} WireEvent
 * @typedef {import("../wire.js").Phase} Phase
 * @typedef {object} PhaseBand
 * @property {Phase} phase of its first message
 * @property {number} from the event that began it
 * @property {number} fromAt
 * @property {number|null} to the event that ended it; null while a message of it is in flight
 * @property {number} toAt
 * @property {boolean} follows whether the band before it ended in its first tick
 * @property {boolean} closed whether another phase or another instance has come since
 * @property {string|null} [label] of the arrows whose label it may replace; null if they differ
 * @property {number} replaceable how many of its arrows have a label that it may replace, lies included
 * @property {{from: number, to: number}[]} idle the stretches in it with nothing in flight
 * @typedef {{phase: Phase, seq: number, label: string|null}} Flight `label`: null for a lie
 * @typedef {{first: number, sent: Flight[], arrived: Map<string, number>, heading: boolean}} Tick
 *   `arrived`: the last arrival of each phase
 * @typedef {{read: number, kept: number, last: PhaseBand[], flying: [string, Flight][],
 *   counts: [string, number][], latest: string[]}} Checkpoint before the first event of a tick; `kept`: the bands
 *   before the `last`
 * @typedef {object} Phases
 * @property {PhaseBand[]} bands
 * @property {number} read events
 * @property {Map<string, Flight>} flying by the name of the message
 * @property {Map<string, number>} counts of the messages in flight, by the words of their phase
 * @property {string[]} latest the words of the phases in the last tick in which messages were sent
 * @property {Tick} tick
 * @property {Checkpoint[]} checkpoints
 * @property {() => void} reopen takes back the end of the last tick, which may get more events
 */

import { countWhile } from "./binary-search.js";
import { originOf } from "./trace.js";

const CHECKPOINT_EVENTS = 128;

/** @type {WeakMap<WireEvent[], Phases>} */
const readings = new WeakMap();

/** @param {number} first @returns {Tick} */
const tickFrom = (first) => ({ first, sent: [], arrived: new Map(), heading: false });

/** A band says these words of each of its messages. @param {Phase} phase */
const wordsOf = ({ name, detail }) => `${name}\n${detail}`;

/** Only the last band can still change. @param {PhaseBand[]} bands */
const copyOfLast = (bands) => bands.slice(-1).map((band) => ({ ...band, idle: [...band.idle] }));

/** @param {WireEvent[]} events @returns {Phases} */
export function phasesOf(events) {
  const reading = readings.get(events) ?? commonPhases(events);
  readings.set(events, reading);
  if (reading.read === events.length) return reading;
  reading.reopen();
  const { bands, checkpoints } = reading;
  for (; reading.read < events.length; reading.read += 1) {
    const event = events[reading.read];
    const { at } = events[reading.tick.first];
    if (event.at !== at) {
      endTick(reading, at);
      reading.tick = tickFrom(reading.read);
      if (reading.read - (checkpoints.at(-1)?.read ?? 0) >= CHECKPOINT_EVENTS) checkpoints.push(checkpointOf(reading));
    }
    follow(reading, event);
  }
  const [kept, last] = [Math.max(bands.length - 1, 0), copyOfLast(bands)];
  reading.reopen = () => void bands.splice(kept, Infinity, ...last);
  endTick(reading, events[reading.tick.first].at);
  return reading;
}

/** @param {Phases} reading @returns {Checkpoint} */
const checkpointOf = ({ read, bands, flying, counts, latest }) => ({
  read,
  latest,
  kept: Math.max(bands.length - 1, 0),
  last: copyOfLast(bands),
  flying: [...flying],
  counts: [...counts],
});

/** After a change, the reading goes on from a tick that both runs have. @param {WireEvent[]} events @returns {Phases} */
function commonPhases(events) {
  const origin = originOf(events);
  const before = origin && readings.get(origin.events);
  const checkpoints = before?.checkpoints.filter(({ read }) => read < (origin?.keep ?? 0)) ?? [];
  const { read = 0, kept = 0, last = [], flying, counts, latest = [] } = checkpoints.at(-1) ?? {};
  return {
    bands: [...(before?.bands.slice(0, kept) ?? []), ...copyOfLast(last)],
    read,
    flying: new Map(flying),
    counts: new Map(counts),
    latest,
    tick: tickFrom(read),
    checkpoints,
    reopen() {},
  };
}

/** @param {Phases} reading @param {WireEvent} event */
function follow(reading, { kind, message = "", arrow, honest, instance }) {
  const { flying, counts, tick, read: seq } = reading;
  if (instance) tick.heading = true;
  if (arrow?.phase && kind !== "message-withheld") {
    const { phase } = arrow;
    const flight = { phase, seq, label: honest ? null : arrow.label };
    flying.set(message, flight);
    tick.sent.push(flight);
    counts.set(wordsOf(phase), (counts.get(wordsOf(phase)) ?? 0) + 1);
  }
  const ended = (kind === "message-delivered" || kind === "message-dropped") && flying.get(message);
  if (!ended) return;
  const words = wordsOf(ended.phase);
  flying.delete(message);
  tick.arrived.set(words, seq);
  const left = (counts.get(words) ?? 0) - 1;
  if (left > 0) counts.set(words, left);
  else counts.delete(words);
}

/** @param {Phases} reading which has read the tick's last event @param {number} at */
function endTick(reading, at) {
  const { bands, flying, counts, tick, read } = reading;
  if (tick.sent.length > 0) reading.latest = tick.sent.map(({ phase }) => wordsOf(phase));
  let band = bands.at(-1);
  if (band && !band.closed) {
    const words = wordsOf(band.phase);
    band.closed = tick.heading || counts.size > Number(counts.has(words));
    if (band.to === null && (band.closed || counts.size === 0)) {
      Object.assign(band, { to: tick.arrived.get(words) ?? tick.first, toAt: at });
    }
  }
  if (counts.size !== 1) return;
  const [{ phase, seq }] = flying.values();
  if (!band || band.closed) {
    if (!reading.latest.includes(wordsOf(phase))) return; // a later phase has overtaken these messages
    const from = seq >= tick.first ? seq : read - 1;
    band = {
      phase,
      from,
      fromAt: at,
      to: null,
      toAt: Infinity,
      follows: band?.toAt === at,
      closed: false,
      replaceable: 0,
      idle: [],
    };
    bands.push(band);
  } else if (band.to !== null) {
    band.idle.push({ from: band.to, to: seq });
    Object.assign(band, { to: null, toAt: Infinity });
  }
  for (const { label, phase: own } of tick.sent) {
    if (wordsOf(own) !== wordsOf(phase) || !own.replaces_label) continue;
    band.replaceable += 1;
    if (label !== null) band.label = band.label === undefined || band.label === label ? label : null;
  }
}

/** The band of the interval that begins at a tick. @param {PhaseBand[]} bands @param {number} at */
export function bandAt(bands, at) {
  const band = bands[countWhile(bands, ({ toAt }) => toAt <= at)];
  return band?.fromAt <= at ? band : undefined;
}
