// Where the playhead goes after the user has added or removed interventions.
import { sameValue, skipVerdicts } from "../branches/diff/align.js";
import { firstComparable } from "../run/trace.js";
import { isSecondCopy } from "../run/twins.js";
import { parseIntervention } from "../text/intervention-text.js";

/** @typedef {import("../types.js").WireEvent} WireEvent */
/** @typedef {{events: WireEvent[], count: number, tick: number}} Position in the run before the change */

/** The event that shows an intervention. @type {{[intervention: string]: string}} */
const EFFECTS = {
  crash: "node-crashed",
  recover: "node-recovered",
  pause: "node-paused",
  traitor: "node-turned",
  twin: "node-turned",
  powerloss: "node-crashed",
  wipe: "node-recovered",
  clock: "clock-changed",
  cut: "network-cut",
  hold: "network-held",
  heal: "network-healed",
  request: "request-made",
  fire: "timer-fired",
  deliver: "message-delivered",
  drop: "message-dropped",
};
/** The events that belong to the step of the event before them. */
const SAME_STEP = /^(message-(sent|withheld)|timer-(set|cancelled)|coin-tossed)$/;
/** `due` is not among them: it changes in the past when a message is delayed now. */
const VISIBLE = /** @type {const} */ ([
  "kind",
  "at",
  "node",
  "message",
  "body",
  "args",
  "outcome",
  "strategy",
  "sides",
  "groups",
  "fault",
  "speed",
]);

/** What happens to the second copy of a twin as a node follows from the event of the first. @param {WireEvent} [event] */
export const continuesStep = (event) =>
  event && (SAME_STEP.test(event.kind) || (isSecondCopy(event.node ?? "") && /^(node|clock)-/.test(event.kind)));

/** @param {string} intervention @returns {number} -1 if it names no tick */
export const tickOf = (intervention) => parseIntervention(intervention).tick ?? -1;

/** @param {WireEvent} event @param {string} intervention */
export function shows({ kind, at, node, message, timer }, intervention) {
  const change = parseIntervention(intervention);
  const subject = change.occurrence || change.node || change.message;
  return (
    kind === EFFECTS[change.kind] &&
    (change.tick === null || change.tick === at) &&
    (kind.startsWith("network-") || [node, message, timer].includes(subject))
  );
}

/** Whether the events that have arrived decide `countAfterAction`. The first frame after an action
 * ends with the tick of its effect.
 * @param {Position} position @param {WireEvent[]} events @param {string[]} added */
export function hasEffectArrived({ tick }, events, added) {
  const last = events.at(-1)?.at ?? 0;
  const latest = events.slice(events.findLastIndex(({ at }) => at < last) + 1);
  const isShown = (/** @type {string} */ one) => tickOf(one) === last && latest.some((event) => shows(event, one));
  return last > tick + 1 || (added.length > 0 && added.every(isShown));
}

/** How many events of the new run the user has seen, and whether he has seen others after them.
 * @param {Position} position @param {WireEvent[]} events */
export function commonPast({ events: before, count }, events) {
  let seen = Math.min(firstComparable(events, before), count);
  while (seen > 0 && skipVerdicts(before, seen - 1) >= seen) seen -= 1;
  for (let old = skipVerdicts(before, seen); old < count; old = skipVerdicts(before, old + 1)) {
    const seq = skipVerdicts(events, seen);
    const same =
      before[old] === events[seq] || VISIBLE.every((field) => sameValue(before[old][field], events[seq]?.[field]));
    if (!same) return { seen: seq, differs: true };
    seen = seq + 1;
  }
  return { seen, differs: false };
}

/** Just after the immediate effect of the change; if the past has changed, after the first difference.
 * @param {Position} position @param {WireEvent[]} events of the new run @param {string[]} added */
export function countAfterAction(position, events, added) {
  const { seen, differs } = commonPast(position, events);
  const latest = differs ? events[seen]?.at : position.tick + 1;
  let count = differs ? Math.min(seen + 1, events.length) : seen;
  for (let seq = seen; events[seq]?.at <= latest; seq += 1) {
    if (added.some((one) => shows(events[seq], one))) count = seq + 1;
  }
  if (count === seen) return Math.max(seen, Math.min(position.count, skipVerdicts(events, seen)));
  while (continuesStep(events[count]) && events[count].at === events[count - 1].at) count += 1;
  return count;
}
