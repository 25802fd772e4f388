/**
 * Computes the state of all nodes after the first `count` events. It keeps checkpoints on the
 * way, so that moving the playhead in a long run stays fast.
 *
 * @typedef {import("../types.js").Trace} Trace
 * @typedef {import("../types.js").WireEvent} WireEvent
 * @typedef {{name: string, due: number, countdown?: import("../wire.js").Countdown}} Timer
 *   `due`: the tick at which it fires
 * @typedef {{state: {[field: string]: any}, timers: readonly Timer[],
 *   started: boolean, up: boolean, paused: boolean,
 *   downSince?: number, powerLost?: boolean, stoppedLying?: boolean, fittingLie?: string,
 *   clockSpeed?: number, talksTo?: string[], sides?: string[][],
 *   traitor: string|null, waits?: import("../wire.js").Waiting|null,
 *   status?: import("../wire.js").Status|null}} NodeState `talksTo`: of each copy of a twin; `sides`: of the first
 * @typedef {{status: string, seq: number|null, reason: string}} PropertyState
 * @typedef {object} State
 * @property {{[id: string]: NodeState}} nodes
 * @property {{[name: string]: PropertyState}} properties
 * @property {Set<string>} inFlight
 * @property {number} at
 */

import { REAL_SPEED, stopsLying } from "../text/intervention-text.js";
import { readOccurrence } from "../text/message-names.js";
import { originOf } from "./trace.js";
import { identity, partnersOf } from "./twins.js";

const EVERY = 256;

/** What a handler does. These events directly follow the event that ran the handler. */
export const EFFECTS = new Set(["message-sent", "message-duplicated", "message-withheld", "timer-set",
  "timer-cancelled"]);

/** @type {WeakMap<WireEvent[], {key: string, states: State[]}>} */
const checkpoints = new WeakMap();

/** @param {State} state @returns {State} */
const copy = (state) => ({
  nodes: Object.fromEntries(Object.entries(state.nodes).map(
    ([id, node]) => [id, { ...node, state: { ...node.state } }])),
  properties: { ...state.properties },
  inFlight: new Set(state.inFlight),
  at: state.at,
});

/** @param {Trace} trace @returns {State} */
const initial = (trace) => ({
  nodes: Object.fromEntries((trace.header?.nodes ?? []).map(({ id }) => [id, blankNode()])),
  properties: {},
  inFlight: new Set(),
  at: 0,
});

/** @returns {NodeState} */
const blankNode = () => ({ state: {}, timers: [], started: false, up: true, paused: false, traitor: null });

/** A safety property holds until it is broken; the others wait to be reached.
 * @param {string} type */
const untold = (type) => (type === "safety" ? "holds" : "pending");

/** They are not in the checkpoints, because the report comes only with the last frame.
 * @param {Trace} trace */
const untoldProperties = (trace) => Object.fromEntries((trace.report?.properties ?? []).map(
  ({ name, type }) => [name, { status: untold(type), seq: null, reason: "" }]));

/** Checkpoints stand on the nodes of the header: new ones, new states.
 * @param {Trace} trace */
const keyOf = (trace) => JSON.stringify(trace.header?.nodes.map(({ id }) => id) ?? []);

/** @param {Trace} trace */
function statesOf(trace) {
  const key = keyOf(trace);
  const known = checkpoints.get(trace.events);
  if (known?.key === key) return known.states;
  const origin = originOf(trace.events);
  const inherited = origin && checkpoints.get(origin.events);
  const states = origin && inherited?.key === key
    ? inherited.states.slice(0, Math.floor(origin.keep / EVERY) + 1) : [initial(trace)];
  checkpoints.set(trace.events, { key, states });
  return states;
}

/** The last answer for each trace, because the panels and the diagram all ask for the playhead.
 * @type {WeakMap<Trace, {count: number, length: number, state: State}>} */
const latest = new WeakMap();

/** Callers share the result, and must not change it. @param {Trace} trace @param {number} count @returns {State} */
export function stateAt(trace, count) {
  const [known, { length }] = [latest.get(trace), trace.events];
  const state = known?.count === count && known.length === length ? known.state : computeState(trace, count);
  latest.set(trace, { count, length, state });
  return state;
}

/** @param {Trace} trace @param {number} count @returns {State} */
function computeState(trace, count) {
  const states = statesOf(trace);
  const end = Math.min(Math.max(count, 0), trace.events.length);
  const from = Math.min(Math.floor(end / EVERY), states.length - 1);
  const state = copy(states[from]);
  for (let seq = from * EVERY; seq < end; seq += 1) {
    step(state, trace.events[seq], seq);
    if ((seq + 1) % EVERY === 0) states[(seq + 1) / EVERY] ??= copy(state);
  }
  // A step changes a node's fields at its first event, so its timers must change there too.
  for (let seq = end; end > 0 && EFFECTS.has(trace.events[seq]?.kind); seq += 1) {
    if (trace.events[seq].timer) step(state, trace.events[seq], seq);
  }
  return { ...state, properties: { ...untoldProperties(trace), ...state.properties } };
}

/** @param {State} state @param {WireEvent} event @param {number} seq */
function step(state, event, seq) {
  state.at = event.at;
  const node = event.node === null || event.node === undefined
    ? null : (state.nodes[event.node] ??= blankNode());
  if (node && event.waits !== undefined) node.waits = event.waits;
  if (node && event.status !== undefined) node.status = event.status;
  if (node && event.fitting_lie !== undefined) node.fittingLie = event.fitting_lie;
  if (node && event.state) Object.assign(node.state, event.state);
  STEPS[event.kind]?.(state, event, node ?? blankNode(), seq);
}

/** @typedef {(state: State, event: WireEvent, node: NodeState, seq: number) => void} Step */

/** @param {string} status @returns {Step} */
const told = (status) => (state, event, _, seq) => {
  state.properties[event.property ?? ""] = { status, seq, reason: event.reason ?? "" };
};

/** `s1.election` and `s1.election.2` are two settings of the same timer.
 * @param {readonly Timer[]} timers of one node @param {string} timer */
const withoutTimer = (timers, timer) =>
  timers.filter(({ name }) => readOccurrence(name).name !== readOccurrence(timer).name);

/** @type {Step} */
function setTimer(_, { timer = "", due = 0, countdown }, node) {
  node.timers = [...withoutTimer(node.timers, timer), { name: timer, due, ...countdown && { countdown } }];
}

/** @type {Step} */
function endTimer(_, { timer = "" }, node) {
  node.timers = withoutTimer(node.timers, timer);
}

/** @type {Step} */
function restart(_, __, node) {
  node.up = true;
  if (node.powerLost) node.powerLost = false;
}

/** A timer that is due during a pause fires when the pause ends. @type {Step} */
function pause(_, { until = 0 }, node) {
  node.paused = true;
  node.timers = node.timers.map((timer) => ({ ...timer, due: Math.max(timer.due, until) }));
}

/** What is left of each timer passes at the new speed; its ring keeps its share. @type {Step} */
function changeClock(_, { at, speed = REAL_SPEED, dues = {} }, node) {
  const scaled = (/** @type {number} */ ticks) => Math.ceil((ticks * (node.clockSpeed ?? REAL_SPEED)) / speed);
  node.timers = node.timers.map(({ name, due, countdown }) => {
    const moved = { name, due: dues[name] ?? due };
    if (!countdown) return moved;
    // A timer that is triggered by hand keeps its tick, and its ring shows its own deadline.
    const own = countdown.deadline === due ? due : at + scaled(countdown.deadline - at);
    return { ...moved, countdown: { deadline: dues[name] ?? own, longest: scaled(countdown.longest) } };
  });
  node.clockSpeed = speed;
}

/** @type {Step} */
function turn({ nodes }, { strategy = "", sides }, node) {
  if (stopsLying(node.traitor, strategy)) node.stoppedLying = true;
  else if (strategy !== node.traitor) delete node.stoppedLying;
  node.traitor = strategy;
  if (!sides) return;
  node.sides = sides;
  const twins = new Map(Object.entries(nodes).flatMap(([id, one]) => (one.sides ? [[id, one.sides]] : [])));
  for (const [id, one] of Object.entries(nodes)) {
    if (!twins.has(identity(id))) continue;
    one.traitor ??= strategy;
    one.talksTo = partnersOf(id, twins, Object.keys(nodes));
  }
}

/** @type {{[kind: string]: Step}} */
const STEPS = {
  "message-sent": (state, event) => state.inFlight.add(event.message ?? ""),
  "message-duplicated": (state, event) => state.inFlight.add(event.message ?? ""),
  "message-delivered": (state, event) => state.inFlight.delete(event.message ?? ""),
  "message-dropped": (state, event) => state.inFlight.delete(event.message ?? ""),
  "timer-set": setTimer,
  "timer-fired": endTimer,
  "timer-cancelled": endTimer,
  "node-started": (_, __, node) => Object.assign(node, { started: true }),
  "node-crashed": (_, { at, fault }, node) =>
    Object.assign(node, { up: false, paused: false, downSince: at, timers: [] }, fault === "powerloss" && { powerLost: true }),
  "clock-changed": changeClock,
  "node-recovered": restart,
  "node-paused": pause,
  "node-resumed": (_, __, node) => Object.assign(node, { paused: false }),
  "node-turned": turn,
  "property-violated": told("violated"),
  "property-satisfied": told("holds"),
  "property-pending": told("pending"),
};
