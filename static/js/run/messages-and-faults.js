/**
 * Reads from the events of a run what became of each message, which nodes were down, paused or
 * lying, and when the network was partitioned. It continues where an earlier reading of the same
 * list ended, and after a change it takes over what was read before the change.
 */

import { countWhile } from "./binary-search.js";
import { createEventIndex, seqIndex } from "./event-index.js";
import { beginningOf, originOf } from "./trace.js";
import { baseName, eventName, readName } from "../text/message-names.js";

export { stateAt } from "./state.js";

/**
 * @typedef {import("../types.js").Story} Story
 * @typedef {import("../types.js").StoryMessage} StoryMessage
 * @typedef {import("../types.js").Span} Span
 * @typedef {import("../types.js").WireEvent} WireEvent
 * @typedef {(story: Story, event: WireEvent, seq: number) => void} Reader
 */

/** @param {WireEvent[]} events @returns {Story} */
const blank = (events) => ({
  events, length: 0, messages: [], byName: createEventIndex(({ sent }) => sent), spans: [], partitions: [],
  rounds: [], violations: [], causes: seqIndex(),
});

/**
 * @param {{events: WireEvent[]}} trace
 * @param {Story} [previous] a story of the same trace when it was shorter, or before a change
 * @returns {Story}
 */
export function readStory(trace, previous) {
  const goesOn = previous?.events === trace.events && previous.length <= trace.events.length;
  const story = previous && goesOn ? { ...previous } : commonStory(trace.events, previous);
  for (; story.length < trace.events.length; story.length += 1) {
    const event = trace.events[story.length];
    READERS[event.kind]?.(story, event, story.length);
    remember(story, event, story.length);
  }
  return story;
}

/** The story of the ticks that a change has left as they were. `previous` is not changed.
 * @param {WireEvent[]} events @param {Story} [previous] @returns {Story} */
function commonStory(events, previous) {
  const origin = originOf(events);
  if (!previous || previous.events !== origin?.events) return blank(events);
  let length = Math.min(origin.keep, previous.length);
  // Two causes of one tick can have the same name, and `causes` has only the later one.
  while (length > 0 && previous.events[length]?.at === previous.events[length - 1].at) length -= 1;
  const story = {
    events, length,
    messages: beginningOf(previous.messages, sentBefore(previous.messages, length)),
    byName: previous.byName.before(length),
    causes: previous.causes.before(length),
    spans: periodsBefore(previous.spans, length),
    partitions: periodsBefore(previous.partitions, length),
    rounds: periodsBefore(previous.rounds, length),
    violations: previous.violations.filter(({ seq }) => seq < length),
  };
  for (let place = settledBefore(story.messages, length); place < story.messages.length; place += 1) {
    const one = story.messages[place];
    if (one.end !== null && one.end < length) continue;
    story.messages[place] = { ...one, end: null, endAt: null, fate: "flying", by: null };
    story.byName.set(one.name, story.messages[place]);
  }
  return story;
}

/** How many messages are sent before an event. @param {StoryMessage[]} messages @param {number} seq */
export const sentBefore = (messages, seq) => countWhile(messages, ({ sent }) => sent < seq);

/** At least so many of the first messages have all ended before an event.
 * @param {StoryMessage[]} messages @param {number} seq */
export const settledBefore = (messages, seq) => messages[sentBefore(messages, seq) - 1]?.settled ?? 0;

/** As they were after `count` events.
 * @template {{fromSeq: number, toSeq: number|null}} Period
 * @param {Period[]} periods @param {number} count @returns {Period[]} */
const periodsBefore = (periods, count) => periods.filter(({ fromSeq }) => fromSeq < count)
  .map((one) => (one.toSeq !== null && one.toSeq < count ? one : { ...one, toSeq: null, toAt: null }));

/** @param {Story} story @param {StoryMessage} added */
function addMessage({ messages, byName }, added) {
  messages.push(added);
  if (added.fate !== "withheld" || !byName.has(added.name)) byName.set(added.name, added);
}

/** @type {Reader} */
function remember(story, event, seq) {
  const name = eventName(event);
  if (name) story.causes.set(name, seq);
}

/** @param {StoryMessage|undefined} original @param {WireEvent} event @param {string} name */
function envelope(original, event, name) {
  const parts = readName(name);
  return {
    kind: parts.kind || original?.kind || "",
    from: event.from ?? parts.from,
    to: event.to ?? parts.to,
    body: event.body ?? original?.body ?? {},
    honest: event.honest ?? original?.honest ?? null,
  };
}

/** @param {Story} story @param {WireEvent} event @param {number} seq @returns {StoryMessage} */
function message(story, event, seq) {
  const name = event.message ?? "";
  const base = baseName(name);
  const known = envelope(story.byName.get(base), event, name);
  let settled = story.messages.at(-1)?.settled ?? 0;
  while (settled < story.messages.length && story.messages[settled].end !== null) settled += 1;
  return {
    name, base, ...known, settled,
    sent: seq, sentAt: event.at, end: null, endAt: null,
    fate: "flying", by: null,
    copy: name !== base, lie: known.honest !== null, look: event.arrow ?? null,
  };
}

/** @type {Reader} */
function send(story, event, seq) {
  addMessage(story, message(story, event, seq));
}

/** A message kept back was never sent; its body is the honest one. @type {Reader} */
function withhold(story, event, seq) {
  const kept = message(story, event, seq);
  kept.body = event.body ?? event.honest ?? {};
  Object.assign(kept, { end: seq, endAt: event.at, fate: "withheld", lie: false });
  addMessage(story, kept);
}

/** @param {"delivered"|"dropped"} fate @returns {Reader} */
const arrive = (fate) => (story, event, seq) => {
  const sent = story.byName.get(event.message ?? "");
  if (sent) Object.assign(sent, { end: seq, endAt: event.at, fate, by: event.by ?? null });
};

/** @param {Span["type"]} type @returns {Reader} */
const open = (type) => (story, event, seq) => {
  const node = event.node ?? "";
  if (lastSpan(story, node, type)?.toSeq === null) return;
  story.spans.push({
    node, type, fromSeq: seq, fromAt: event.at, toSeq: null, toAt: null,
    strategy: event.strategy ?? null,
  });
};

/** @param {Story} story @param {string} node @param {Span["type"]} type */
const lastSpan = (story, node, type) =>
  story.spans.findLast((span) => span.node === node && span.type === type);

/** @param {Span["type"][]} types @returns {Reader} */
const close = (...types) => (story, event, seq) => {
  for (const type of types) {
    const span = lastSpan(story, event.node ?? "", type);
    if (span?.toSeq === null) Object.assign(span, { toSeq: seq, toAt: event.at });
  }
};

/** @type {Reader} */
function crash(story, event, seq) {
  close("paused")(story, event, seq);
  open("down")(story, event, seq);
}

/** Each change of a twin's sides begins a new span. @type {Reader} */
function turn(story, event, seq) {
  if (event.sides) close("twins")(story, event, seq);
  open(event.sides ? "twins" : "traitor")(story, event, seq);
}

/** @param {"cut"|"hold"} kind @returns {Reader} */
const part = (kind) => (story, event, seq) => {
  story.partitions.push({
    kind, groups: event.groups ?? [], oneway: event.oneway ?? false,
    fromSeq: seq, fromAt: event.at, toSeq: null, toAt: null,
  });
};

/** @type {Reader} */
function heal(story, event, seq) {
  for (const partition of story.partitions) {
    if (partition.toSeq === null) Object.assign(partition, { toSeq: seq, toAt: event.at });
  }
}

/** @type {Reader} */
function round(story, event, seq) {
  const last = story.rounds[story.rounds.length - 1];
  if (last?.round === event.round) return;
  if (last) Object.assign(last, { toSeq: seq, toAt: event.at });
  story.rounds.push({
    round: event.round ?? 0, fromSeq: seq, fromAt: event.at, toSeq: null, toAt: null,
  });
}

/** @type {Reader} */
function violate(story, event, seq) {
  story.violations.push({
    property: event.property ?? "", reason: event.reason ?? "", seq, at: event.at,
  });
}

/** @type {{[kind: string]: Reader}} */
const READERS = {
  "message-sent": send,
  "message-duplicated": send,
  "message-withheld": withhold,
  "message-delivered": arrive("delivered"),
  "message-dropped": arrive("dropped"),
  "node-crashed": crash,
  "node-recovered": close("down"),
  "node-paused": open("paused"),
  "node-resumed": close("paused"),
  "node-turned": turn,
  "network-cut": part("cut"),
  "network-held": part("hold"),
  "network-healed": heal,
  "round-started": round,
  "property-violated": violate,
};
