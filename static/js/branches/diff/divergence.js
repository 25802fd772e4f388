/**
 * Finds the first moment at which two runs differ, and describes it in one sentence.
 *
 * @typedef {import("../../types.js").Past} Past
 * @typedef {import("../../types.js").WireEvent} WireEvent
 * @typedef {import("../../types.js").StoryMessage} StoryMessage
 * @typedef {object} Divergence
 * @property {number} seq the first event of the run now that the run before has not
 * @property {number} at
 * @property {string} what without a full stop: "Promise from A1 to P2 is dropped"
 * @property {string} sentence
 */
import { FAULT_WORDS } from "../../text/fault-words.js";

import { exactKind } from "../../run/hardware-faults.js";
import { firstDifference, sameEvent, sameValue } from "./align.js";
import { labelValue, nodeTitle } from "../../text/format.js";
import { stopsLying } from "../../text/intervention-text.js";

/** @param {Past} now @param {Past} before @returns {Divergence | null} */
export function divergenceOf(now, before) {
  const place = firstDifference(now.trace.events, before.trace.events);
  if (!place) return null;
  const [mine, theirs] = [now.trace.events[place.now], before.trace.events[place.before]];
  const at = Math.min(mine?.at ?? Infinity, theirs?.at ?? Infinity);
  const what = wordsFor(now, before, { mine, theirs, at });
  const upper = what.charAt(0).toUpperCase() + what.slice(1);
  return { seq: place.now, at, what, sentence: `${upper} at tick ${at}. That is the first difference.` };
}

/** @typedef {{mine: WireEvent | undefined, theirs: WireEvent | undefined, at: number}} Parting */

/** @param {Past} now @param {Past} before @param {Parting} parting */
function wordsFor(now, before, { mine, theirs, at }) {
  const fresh = mine && mine.at === at && !has(before, mine) ? mine : undefined;
  const gone = theirs && theirs.at === at && !has(now, theirs) ? theirs : undefined;
  const told = [fresh, gone].find((event) => event && !event.message) ?? fresh ?? gone ?? mine;
  if (!told) return "the end of the run";
  if (told.message) return ofMessage(told.message, now, before);
  return told === gone ? missing(told, now) : happening(told, now);
}

/** Whether the run has the same event at the same tick.
 * @param {Past} past @param {WireEvent} event */
const has = ({ trace }, event) =>
  trace.events.some((one) => one.at === event.at && sameEvent(one, event));

/** @param {StoryMessage} message @param {Past["trace"]} trace */
export const arrowText = ({ kind, from, to }, trace) => `${kind} from ${nodeTitle(trace, from)} to ${nodeTitle(trace, to)}`;

/** What became of a message that is not what it was. @param {string} name @param {Past} now
 * @param {Past} before */
function ofMessage(name, now, before) {
  const mine = now.story.byName.get(name);
  const theirs = before.story.byName.get(name);
  const one = mine ?? theirs;
  if (!one) return name;
  const named = arrowText(one, now.trace);
  if (mine && theirs) return turned(named, mine, theirs);
  return `${named} is ${mine ? "new" : "not sent"}`;
}

/** @param {string} name @param {StoryMessage} mine @param {StoryMessage} theirs */
function turned(name, mine, theirs) {
  if (mine.fate === "withheld") return `${name} is withheld`;
  if (theirs.fate === "withheld") return `${name} is not withheld`;
  if (mine.sentAt !== theirs.sentAt) return `${name} is sent ${sooner(mine.sentAt, theirs.sentAt)}`;
  const field = Object.keys(mine.body).find((key) => !sameValue(mine.body[key], theirs.body[key]));
  if (field) return `${name} says ${labelValue(mine.body[field])} instead of ${labelValue(theirs.body[field])}`;
  return ended(name, mine, theirs);
}

/** @param {string} name @param {StoryMessage} mine @param {StoryMessage} theirs */
function ended(name, mine, theirs) {
  if (mine.fate === "dropped" && theirs.fate !== "dropped") return `${name} is dropped`;
  if (theirs.fate === "dropped" && mine.fate !== "dropped") return `${name} is no longer dropped`;
  if (mine.endAt === null) return `${name} is still on its way`;
  if (theirs.endAt === null) return `${name} arrives`;
  if (mine.fate === "dropped") return `${name} is dropped ${mine.by === theirs.by ? "at another moment" : "for another reason"}`;
  if (mine.endAt === theirs.endAt) return `${name} arrives in a different order`;
  return `${name} arrives ${sooner(mine.endAt, theirs.endAt)}`;
}

/** @param {number} now @param {number} before */
const sooner = (now, before) => (now < before ? "sooner" : "later");

/** @param {{verb: string, verbs: string}} words @returns {[string, string]} */
const doneOrNot = ({ verb, verbs }) => [verb, `does not ${verbs}`];

/** What happens to a node, and what no longer does. @type {{[kind: string]: [string, string]}} */
const DEEDS = {
  "node-crashed": doneOrNot(FAULT_WORDS.crash),
  "node-recovered": doneOrNot(FAULT_WORDS.recover),
  "power-lost": doneOrNot(FAULT_WORDS.powerloss),
  "disk-lost": ["loses its disk", "does not lose its disk"],
  "disk-empty": doneOrNot(FAULT_WORDS.wipe),
  "clock-changed": ["has a clock that changes speed", "has a clock that keeps its speed"],
  "node-paused": ["pauses", "does not pause"],
  "node-resumed": ["resumes", "does not resume"],
  "node-turned": ["is a traitor", "is loyal"],
  "network-cut": ["the network is partitioned", "the network is not partitioned"],
  "network-held": ["a partition delays messages", "no partition delays messages"],
  "network-healed": ["the network heals", "the network does not heal"],
};

/** @param {WireEvent} event @param {Past} now */
const happening = (event, now) => deed(event, now, 0) ?? plain(event);

/** @param {WireEvent} event @param {Past} now */
const missing = (event, now) => deed(event, now, 1) ?? `no longer “${plain(event)}”`;

/** @param {WireEvent} event @param {Past} now @param {0 | 1} which */
function deed(event, now, which) {
  const { node } = event;
  const turn = now.trace.events.findLast((one) => one.kind === event.kind && one.node === node && one.at < event.at);
  const isRepair = event.kind === "node-turned" && stopsLying(turn?.strategy, event.strategy);
  const word = (isRepair ? doneOrNot(FAULT_WORDS.truthful) : DEEDS[exactKind(event)])?.[which];
  return word && node ? `${nodeTitle(now.trace, node)} ${word}` : word;
}

/** @param {WireEvent} event */
const plain = ({ text }) => text.replace(/\.$/, "");
