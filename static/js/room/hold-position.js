// Where a class's run halts after the teacher's faults, and what of it may be shown. See RoomHold in wire.js.
import { commonPast, continuesStep, shows, tickOf } from "../player/after-change.js";
import { countWhile } from "../run/binary-search.js";
import { countAfterStart } from "./class-positions.js";
import { canRepair, parseIntervention } from "../text/intervention-text.js";

/** @typedef {import("../types.js").WireEvent} WireEvent */
/** @typedef {import("../wire.js").RoomHold} RoomHold */

/** These faults take effect before anything else in their tick. */
const OPENS_TICK = new Set(["crash", "powerloss", "pause", "clock", "cut", "hold", "traitor", "twin"]);
/** These have no event of their own before their consequence, so the sending of their message stands for them. */
const AT_SENDING = new Set(["delay", "deliver", "say", "copy"]);

/** Tells whether there is something to predict after it. An empty disk does harm even where it ends a crash.
 * @param {string} intervention */
export function causesFault(intervention) {
  const { kind } = parseIntervention(intervention);
  return kind === "wipe" || (kind !== "request" && !canRepair(intervention));
}

/** @param {RoomHold | null} [one] @param {RoomHold | null} [other] */
export const sameHold = (one, other) =>
  one?.count === other?.count && one?.since === other?.since && String(one?.changes) === String(other?.changes);

/** @param {WireEvent} [event] */
const isVerdict = (event) => /^(property-|run-ended)/.test(event?.kind ?? "");

/** The seq of the event that shows an intervention; -1 if there is none.
 * @param {WireEvent[]} events @param {string} intervention */
function seqOf(events, intervention) {
  const { kind, message } = parseIntervention(intervention);
  return events.findIndex((event) =>
    AT_SENDING.has(kind) ? [event.message, event.replaces].includes(message) : shows(event, intervention),
  );
}

/** @param {WireEvent[]} events @param {number} count */
function endOfStep(events, count) {
  let end = count;
  const belongs = (/** @type {WireEvent} */ event) => continuesStep(event) || event.kind === "message-duplicated";
  while (end > 0 && events[end]?.at === events[end - 1].at && belongs(events[end])) end += 1;
  return end;
}

/** The hold after a change of the run: just after the newest fault, but before any new verdict.
 * @param {import("../player/after-change.js").Position} position before the change
 * @param {WireEvent[]} events of the changed run
 * @param {string[]} kept the interventions that were held already @param {string[]} added
 * @returns {RoomHold | null} null if none of them is a fault */
export function holdAfter(position, events, kept, added) {
  const changes = [...kept, ...added];
  if (!changes.some(causesFault)) return null;
  const seqsOf = (/** @type {string[]} */ some) => some.map((one) => seqOf(events, one)).filter((seq) => seq >= 0);
  let { seen } = commonPast(position, events);
  while (isVerdict(events[seen - 1])) seen -= 1;
  const all = seqsOf(changes);
  const newest = seqsOf(added.some(causesFault) ? added.filter(causesFault) : added.length > 0 ? added : kept);
  // Undo also takes back the time that its change has taken.
  const past = added.length === 0 && newest.length > 0 ? 0 : seen;
  const reached = Math.max(past, ...newest.map((seq) => seq + 1));
  const inSameTick = all.filter((seq) => events[seq].at === events[reached - 1]?.at).map((seq) => seq + 1);
  const end = Math.max(endOfStep(events, Math.max(reached, ...inSameTick)), countAfterStart(events));
  const unseen = Math.max(seen, Math.min(end, ...all), countAfterStart(events));
  const verdict = events.slice(unseen, end).findIndex(isVerdict);
  const count = verdict < 0 ? end : unseen + verdict;
  return { count, since: Math.min(seen, count, ...all), changes };
}

/** The teacher's run as the class has it.
 * @param {import("../types.js").Trace} whole @param {RoomHold} held @returns {import("../types.js").Trace} */
export function heldPart(whole, { count, changes }) {
  const events = whole.events.slice(0, count);
  const tick = events.at(-1)?.at ?? 0;
  const accounts = whole.accounts.slice(
    0,
    countWhile(whole.accounts, (one) => one.tick <= tick),
  );
  const inTick = changes.filter((one) => tickOf(one) === tick);
  const isAtStart = inTick.length > 0 && inTick.every((one) => OPENS_TICK.has(parseIntervention(one).kind));
  return { ...whole, events, accounts, done: false, report: null, whole, ...(isAtStart && { faultTick: tick }) };
}
