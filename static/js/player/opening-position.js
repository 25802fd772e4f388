// Decides where the playhead stands when a run opens or changes, and reads and writes its place in
// the address.
import { countAfterAction } from "./after-change.js";
import { countWhile } from "../run/binary-search.js";
import { firstComparable } from "../run/trace.js";
import { isRequest } from "../text/intervention-text.js";
import { interventionsOf } from "../text/run-names.js";

/** @typedef {import("../types.js").WireEvent} WireEvent */

/** Where to stand: after so many events, where most is to be seen, where we stood before, after an action, or at a message. */
/** @typedef {number | "best" | Stand | Action | {message: string, arrived?: string}} Wanted */
/** @typedef {{events: WireEvent[], count: number, tick?: number, unless?: boolean}} Stand unless something is
 * broken; in a live run, the tick may be later than that of the last event */
/** @typedef {import("./after-change.js").Position & {added: string[]}} Action */

/** No query is longer: the server would not read it. */
const LONGEST = 8_000;

/** The key `d`, of older links, is a digest of another kind: it is not looked at.
 * @param {string} fragment of the address, with or without its # */
export function readFragment(fragment) {
  const fields = new URLSearchParams(fragment.replace(/^#/, ""));
  const event = fields.get("e") ?? "";
  const digest = fields.get("b") ?? "";
  const [message, arrived] = event.split(":");
  return {
    wanted: /^\d{1,9}$/.test(event) ? Number(event) : /** @type {Wanted} */ (/~/.test(message) ? { message, arrived } : "best"),
    digest: /^[0-9a-f]{8}$/.test(digest) ? digest : "",
  };
}

/** Whether a fragment says how to show a run. One that leads within the page, such as `#diagram`, does not.
 * @param {string} fragment */
export const describesRun = (fragment) => /[#&](?:e|vs|step|sees|title|note|goal)=/.test(fragment);

/** What a fragment says of a challenge, in its own words. @param {string} fragment */
export const readAim = (fragment) => fragment.replace(/^#/, "").split("&")
  .filter((part) => /^(?:goal|with|locked)(?:=|$)/.test(part)).join("&");

/** @param {number | null} count null: say nothing of the playhead @param {string} digest
 * @param {string} [other] the query of the run that this one is compared with
 * @param {string} [aim] what there is to do to this run @param {string} [sees] the node whose view is shown
 * @param {number} [step] the number of the step that Watch shows */
export function writeFragment(count, digest, other = "", aim = "", sees = "", step = 0) {
  const parts = [
    ...(aim ? [aim] : []),
    ...(sees ? [`sees=${encodeURIComponent(sees)}`] : []),
    ...(step ? [`step=${step}`] : []),
    ...(count === null ? [] : [`e=${count}`]),
    ...(count === null || !digest ? [] : [`b=${digest.slice(0, 8)}`]),
    ...(other ? [`vs=${other.replace(/[%&+#]/g, encodeURIComponent)}`] : []),
  ];
  return parts.length ? `#${parts.join("&")}` : "";
}

/** The node of “Only what this node sees”; else empty. @param {string} fragment */
export const readSees = (fragment) => new URLSearchParams(fragment.replace(/^#/, "")).get("sees") ?? "";

/** The number of the step of Watch that a link shows; else 0. @param {string} fragment */
export const readStep = (fragment) => Number(/(?:^|[#&])step=(\d{1,3})(?!\d)/.exec(fragment)?.[1] ?? 0);

/** The playhead and the step for an address. A step's link has the playhead at which its story ends.
 * @param {import("../store.js").State} state */
export const linkedPlace = ({ count, step, awaitedStep, watchEnd }) =>
  ({ count: step ? watchEnd ?? count : count, stepNumber: awaitedStep || step?.number });

/** Who has just written steps is at the last one, but the reader begins with the first.
 * @param {import("../store.js").State} state */
export const sharedPlace = (state) => ({ ...linkedPlace(state), ...(state.step && state.undoNotes && { stepNumber: 1 }) });

/** The run that a link wants this one to be compared with: the same protocol, another query.
 * @param {string} fragment @param {string} text @returns {string | null} */
export function readOther(fragment, text) {
  const query = new URLSearchParams(fragment.replace(/^#/, "")).get("vs") ?? "";
  const other = `${text.split("?")[0]}?${query}`;
  return query && query.length <= LONGEST && other !== text ? other : null;
}

/** @param {number} tick @returns {Stand} */
export const endOfTick = (tick) => ({ events: [], count: 0, tick });

export const AFTER_START = endOfTick(0);

/** Whether a link is the start of a challenge. At the end of its run, a fault would come too late.
 * @param {import("../store.js").State} state as the page opens @param {string} fragment */
export const beginsChallenge = ({ aim, scenario, until, description }, fragment) =>
  aim !== "" && until === 0 && readFragment(fragment).wanted === "best"
  && (interventionsOf(scenario).every(isRequest)
    || description.challenges.some(({ link }) => link.startsWith(`${scenario}#`)));

/** The tick that a preset wants to be opened at; 0 where it does not say.
 * @param {{presets: {query: string, at: number}[]}} description @param {string | undefined} text */
export const presetTick = ({ presets }, text) => presets.find(({ query }) => query === text)?.at ?? 0;

/**
 * The end of the tick that is asked for; else the first violation (with those of the same moment),
 * where there is one; else the last thing that happened. A run that is still arriving is followed.
 * @param {WireEvent[]} events @param {number} [asked] a tick
 */
export function bestCount(events, asked = 0) {
  const later = asked > 0 ? events.findIndex(({ at }) => at > asked) : -1;
  if (later >= 0) return later;
  const broken = events.findIndex(isViolation);
  const after = events.findIndex((event, seq) => seq > broken && !isViolation(event));
  // Where only verdicts follow the violation, the run is over.
  const goesOn = after >= 0 && events.slice(after).some(({ kind }) => !/^(property-|run-ended)/.test(kind));
  if (broken >= 0 && goesOn) return after;
  const last = events.at(-1);
  return last?.kind === "run-ended" ? events.length - 1 : events.length;
}

/** @param {WireEvent} event */
const isViolation = ({ kind }) => kind === "property-violated";

/** @param {Wanted} wanted @param {WireEvent[]} events @param {number} [asked] */
export function countToShow(wanted, events, asked) {
  if (wanted === "best") return bestCount(events, asked);
  if (typeof wanted === "number") return Math.min(wanted, events.length);
  if ("added" in wanted) return countAfterAction(wanted, events, wanted.added);
  if ("message" in wanted) return countAtMessage(wanted, events) || bestCount(events, asked);
  const { count, events: before, unless } = wanted;
  if (unless && events.some(isViolation)) return bestCount(events);
  const last = before[count - 1]?.at ?? 0;
  const { tick = last } = wanted;
  if (before.length > 0 && tick === last && beginsWith(events, wanted)) return count;
  return countWhile(events, ({ at }) => at <= tick);
}

/** @param {WireEvent[]} events @param {Stand} stand whose past they may begin with */
function beginsWith(events, { events: before, count }) {
  const kept = firstComparable(events, before);
  return before.slice(kept, count).every((event, offset) => same(event, events[kept + offset]));
}

/** 0 if it is not among the events. @param {{message: string, arrived?: string}} wanted @param {WireEvent[]} events */
const countAtMessage = (wanted, events) =>
  events.findIndex(({ message, kind }) => message === wanted.message && (!wanted.arrived || /delivered|dropped/.test(kind))) + 1;

/** Whether the beginning of a run has the wanted position. @param {Wanted} wanted @param {WireEvent[]} events */
export function isAmong(wanted, events) {
  if (wanted === "best") return false;
  if (typeof wanted === "number") return wanted <= events.length;
  if ("message" in wanted) return countAtMessage(wanted, events) > 0;
  return (wanted.tick ?? wanted.events[wanted.count - 1]?.at ?? 0) < (events.at(-1)?.at ?? 0);
}

/** The same moment of another run: after the same events, else as far into the same tick.
 * @param {Stand} stand @param {WireEvent[]} events */
export function sameMomentIn(stand, events) {
  const { count, events: before } = stand;
  if (beginsWith(events, stand)) return count;
  const tick = before[count - 1]?.at ?? 0;
  const into = count - before.findIndex(({ at }) => at === tick);
  const [from, to] = [firstFrom(events, tick), firstFrom(events, tick + 1)];
  return Math.min(from + into, to);
}

/** @param {WireEvent[]} events @param {number} tick */
const firstFrom = (events, tick) => countWhile(events, ({ at }) => at < tick);

/** @param {WireEvent} one @param {WireEvent | undefined} other */
export function same(one, other) {
  return one === other || (one.kind === other?.kind && one.at === other.at
    && one.node === other.node && one.message === other.message && one.text === other.text);
}

/**
 * Where to stand in a changed run: where we stood if nothing before it changed, at the place that
 * shows most if we had seen all, else at the end of the same tick.
 * @param {WireEvent[]} before @param {number} keep @param {number} count
 * @returns {Wanted}
 */
export function countAfterChange(before, keep, count) {
  if (count <= keep) return count;
  if (count >= before.length - 1) return "best";
  return { events: before, count };
}

/** Where to stand in a changed run when nobody has moved the playhead yet: where most is to be seen.
 * Where a preset had asked for its tick, that is what has been broken, else still the same moment.
 * @param {WireEvent[]} events @param {number} count @param {number} asked @returns {Wanted} */
export const countWhenUntouched = (events, count, asked) =>
  (asked > 0 ? { events, count, unless: true } : "best");
