// What all interventions share: the form of an action, the change that it makes to the scenario,
// and the reasons why it is impossible now.
import { tickForNode } from "./shared-tick.js";
import { isFreePlay } from "../run/permissions.js";
import { parseIntervention } from "../text/intervention-text.js";

/** @typedef {import("../text/intervention-text.js").Intervention} Intervention */
/** @typedef {import("../types.js").Trace} Trace */
/** @typedef {import("../types.js").Story} Story */
/** @typedef {import("../types.js").Selection} Selection */
/** @typedef {import("../wire.js").FieldDescription} FieldDescription */

/** @typedef {import("../types.js").Description} Description */

/** @typedef {import("../run/state.js").State} Now */
/**
 * What actions are judged by. `next` is the first tick at which a change leaves alone what has
 * been seen.
 * @typedef {{trace: Trace, story: Story, description: Description, count: number, now: Now,
 *   next: number, continues?: boolean, hidesTwins?: boolean, hidesLies?: boolean,
 *   latestActions?: import("./shared-tick.js").LatestActions | null}} View
 */
/** @typedef {Selection} Held */
/** @typedef {{value: string, label: string, note?: string}} Choice a note says more of it */
/**
 * @typedef {object} Field
 * @property {string} name
 * @property {string} label
 * @property {"ticks" | "choice" | "switch" | "nodes"} type a switch shows all its choices
 * @property {string} value for nodes: ids with commas
 * @property {Choice[]} [choices]
 * @property {number} [least] of ticks
 * @property {boolean} [optional] may stay empty
 * @property {string} [only] the choice of the form's switch to which it belongs
 */
/** @typedef {{[name: string]: string}} Values */
/** @typedef {{add: string | null, remove: string[], also?: string[], plays?: boolean, notice?: string,
 *   needsNoRequest?: boolean}} Change
 * also: what is added together with `add`, in one change; plays: the run plays on even in a class or after a step;
 * notice: tells the user that the change alters the past, where its control does not suggest so;
 * needsNoRequest: the fault has its effect even in an idle system, so Parley does not press the main button */
/**
 * @typedef {object} Action
 * @property {string} id
 * @property {string} label
 * @property {string} [key]
 * @property {string} [help]
 * @property {string} [reason] why it cannot be done now
 * @property {Field[]} [fields] what must be chosen first
 * @property {boolean} [quick] one click acts with the values that the fields have at first
 * @property {(values: Values) => string | undefined} [problem] what is wrong with the chosen values
 * @property {string} [answers] the prompt of a situation that asks for this action
 * @property {boolean} [isPrompted] the situation at the playhead has that prompt
 * @property {string} [target] a node; selecting it right after the action's own node performs the action
 * @property {"desk"} [opens] it changes nothing by itself but opens this for the node
 * @property {(values: Values) => Change} change
 */

const MISSING = new Map([
  ["drop", "this protocol's model has no lost messages"],
  ["delay", "this protocol's model has no delayed messages"],
  ["duplicate", "this protocol's model has no duplicated messages"],
  ["crash", "this protocol's model has no crashes"],
  ["recover", "this protocol's model has no recoveries"],
  ["pause", "this protocol's model has no pauses"],
  ["partition", "this protocol's model has no partitions"],
  ["traitor", "this protocol's model has no traitors that change messages"],
  ["timer", "this protocol's model has no early timers"],
]);

/** @param {Description} description @param {string} fault @returns {string | undefined} */
export function whyNoSuchFault(description, fault) {
  return description.menu.includes(fault) ? undefined : MISSING.get(fault);
}

/** Whether all that happens has happened before a change at the playhead would take effect.
 * @param {View} view */
function isLate(view) {
  const { trace, next } = view;
  const last = trace.events.findLast((event) => event.kind !== "run-ended")?.at ?? 0;
  return trace.done && !trace.partial && !isFreePlay(view) && next > last;
}

/** Whether a limit stops the run before a change at the playhead would take effect.
 * @param {Pick<View, "trace" | "next">} view */
export function isPastLimit({ trace: { report }, next }) {
  return Boolean(report?.end?.reason?.startsWith("limit:")) && next > report?.end.at;
}

/** @param {Action} action @returns {Values} */
export const firstValues = ({ fields = [] }) => Object.fromEntries(fields.map(({ name, value }) => [name, value]));

/** The action, with a reason against it if it would take effect after a limit has stopped the run.
 * @param {Action} action @param {View} view @returns {Action} */
export function withinLimit(action, view) {
  if (action.reason || !isPastLimit(view)) return action;
  const { add } = action.change(firstValues(action));
  const isNow = add && parseIntervention(add).tick === view.next;
  return isNow ? { ...action, reason: "the run has reached its limit" } : action;
}

/** Whether free play comes to rest, and no request can continue it. @param {View} view */
const decidesOnce = (view) =>
  isFreePlay(view) && !view.trace.events[0]?.button && view.trace.report?.end?.reason === "quiescence";

/** A fault takes effect now. If the run is over and no request can continue it, it is replayed with the fault.
 * @param {View} view */
export const faultTick = (view) => (decidesOnce(view) && view.next > (view.trace.events.at(-1)?.at ?? 0) ? 0 : view.next);

/** The named lie that fits the node's status at the playhead, or at its start. @param {string} id @param {View} view */
export function fittingLie(id, { trace, description, now }) {
  const node = now.nodes[id];
  const name = node?.started ? node.fittingLie : trace.events.find((one) => one.node === id)?.fitting_lie;
  return description.lies?.find((one) => one.name === name);
}

/** Whether a node that becomes a traitor lies from the next tick on. The run replays if only past messages are
 * left to lie in. @param {View} view @param {string} id */
export function liesStartNow(view, id) {
  const { trace: { events }, description, next } = view;
  if (!isFreePlay(view) || next === 0 || isPastLimit(view)) return false;
  const lie = description?.lies && fittingLie(id, view);
  if (!(lie?.replays || decidesOnce(view))) return true;
  return events.some((one) => one.node === id && one.at >= next && (lie ? one.could_lie || one.honest : one.arrow));
}

/** When a change at the playhead takes effect.
 * @param {View} view @param {string | null} [node] whose actions include its lies, which may change the past */
export function tickOfChange(view, node = null) {
  if (faultTick(view) < view.next) return "The run is over, so a fault replays it from the start.";
  const canLie = node && !view.hidesLies && (!whyNoSuchFault(view.description, "traitor") || fittingLie(node, view));
  const lies = canLie && view.next > 0 && !liesStartNow(view, node);
  const tick = node ? tickForNode(node, view) : view.next;
  const when = `${lies ? "Lies apply from the start. Other changes take" : "Takes"} effect at tick ${tick}`;
  if (tick < view.next) return `${when}, together with your last action. A repair takes effect at tick ${view.next}.`;
  return isLate(view) ? `${when}, after the last event. Step back to act earlier.` : `${when}.`;
}

/** After the last event, a fault's button says to which tick it extends the run.
 * @param {View} view @param {string} [node] that the fault hits @returns {string | undefined} */
export function lateHelp(view, node) {
  return isLate(view) ? `at tick ${node ? tickForNode(node, view) : view.next}` : undefined;
}

/** The first tick that lies wholly after the playhead. @param {number} count @param {{at: number}} now */
export function nextTick(count, now) {
  return count === 0 ? now.at : now.at + 1;
}

/** The run that actions are judged by, and their tick. Both differ from what is shown while a class's run is held.
 * @param {Trace} shown @param {number} count @param {number} tick at the playhead */
export const actingIn = (shown, count, tick) => ({
  trace: shown.whole ?? shown,
  next: (count === shown.events.length && shown.faultTick) || nextTick(count, { at: tick }),
});

/** Whether something that began at one event and ended at another is so at the playhead.
 * @param {{fromSeq: number, toSeq: number | null}} span @param {number} count */
export function isDuring({ fromSeq, toSeq }, count) {
  return fromSeq < count && (toSeq === null || toSeq >= count);
}

/** Every control asks for these at every playhead, and a long free play has hundreds of requests.
 * @type {WeakMap<object, Intervention[]>} */
const parsedLists = new WeakMap();

/** Finds the interventions in force that have all the wanted parts.
 * @param {Trace} trace @param {Partial<Omit<Intervention, "args" | "groups">>} wanted @returns {Intervention[]} */
export function parsedInForce(trace, wanted) {
  const list = trace.header?.do ?? [];
  let found = parsedLists.get(list) ?? list.map(({ text }) => parseIntervention(text));
  parsedLists.set(list, found);
  for (const [part, value] of Object.entries(wanted)) {
    found = found.filter((intervention) => intervention[/** @type {keyof Intervention} */ (part)] === value);
  }
  return [...found];
}

/** Finds the texts of the same interventions.
 * @param {Trace} trace @param {Parameters<typeof parsedInForce>[1]} [wanted] */
export const inForce = (trace, wanted = {}) => parsedInForce(trace, wanted).map(({ text }) => text);

/** @param {string} text @returns {() => Change} */
export const additionOf = (text) => () => ({ add: text, remove: [] });

/** @param {string} id @param {string} label @param {string[]} texts @returns {Action} */
export function undoAction(id, label, texts) {
  return { id: `undo-${id}`, label, change: () => ({ add: null, remove: texts }) };
}

/** The action, and beside it the way back where it is in force already.
 * @param {Action} action @param {string} label @param {string[]} held @returns {Action[]} */
export function withUndo(action, label, held) {
  return held.length ? [action, undoAction(action.id, label, held)] : [action];
}

/** @typedef {{[field: string]: any}} Body */

const REPLAY = "it can only be replayed or withheld";

/** Why a traitor cannot choose this field's words; empty where there is nothing to choose at all,
 * nothing where he can. @param {FieldDescription} field @param {Body} honest
 * @param {string} sender @returns {string | undefined} */
export function whyFixed({ name, domain, signed, sealed }, honest, sender) {
  if (!domain?.length) return "";
  if (signed) return `${name} is signed: ${REPLAY}`;
  const others = sealed ? signers(honest[sealed]).filter((one) => one !== sender) : [];
  if (others.length === 0) return undefined;
  const keys = others.length === 1 ? `${others[0]}'s key` : `the keys of ${others.join(" and ")}`;
  return `signed by ${others.join(" and ")}: ${REPLAY}; forging would need ${keys}`;
}

/** @param {any} list @returns {string[]} */
const signers = (list) => (Array.isArray(list) ? [...new Set(list.map(String))] : []);
