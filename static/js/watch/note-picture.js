// Chooses the ticks and the events of the close-up for a sender's note.
import { countWhile } from "../run/binary-search.js";
import { isQuietTimer } from "../run/quiet-messages.js";
import { eventsAbout, isLoud } from "./first-effect.js";

/** @typedef {import("../run/account.js").Line} Line */
/** @typedef {import("../types.js").Story} Story */
/** @typedef {import("../types.js").StoryMessage} Message */
/** @typedef {import("../types.js").WireEvent} WireEvent */

/** Besides what its note is about, a close-up has so many of the last ticks in which something happens. */
const BUSY_TICKS_MAX = 4;
/** It looks back no further for those. */
const LOOK_BACK_TICKS = 30;
/** So many ticks before a fault or a request show what it meets. Earlier ones have nothing to do with it. */
const BEFORE_ACTION_TICKS = 2;
/** More arrows than these in full colour cannot be told apart. */
const MESSAGES_MAX = 24;
/** What even the lowest window shows of the last tick, besides what the note is about. */
const LEAST = { messages: 4, labels: 4 };
const ON_LIFELINES = /^(?:node-(?!started)|network-|clock-|request-|round-|property-violated)/;

/** Tells whether the diagram has words or a symbol for an event, apart from its arrow. @param {WireEvent} event */
export const hasWords = ({ kind, note, marks, sides }) =>
  Boolean(marks || sides) || (note !== "" && (kind === "timer-fired" || ON_LIFELINES.test(kind)));

/** @param {number[]} seqs */
const ascending = (seqs) => [...new Set(seqs)].sort((a, b) => a - b);

/** `events` has what concerns the nodes of the note, and `others` the other messages of those ticks.
 * @param {Line} subject @param {import("./first-effect.js").Run} run */
export function pictureOf(subject, run) {
  const { story, end } = run;
  const { events, byName } = story;
  const about = eventsAbout(subject, run);
  const tick = events[Math.max(...about)].at;
  const count = Math.min(
    countWhile(events, ({ at }) => at <= tick),
    end,
  );
  const isTick = subject.sort === "note" && about.length === 1;
  const isAction = subject.sort === "fault" || subject.sort === "request";
  const earliest = Math.max(tick - LOOK_BACK_TICKS, isAction ? subject.tick - BEFORE_ACTION_TICKS : 0);
  const messageOf = (/** @type {number} */ seq) => byName.get(events[seq].message ?? "");
  // The last event of a tick stands for the whole tick, and may be any.
  const needed = isTick ? [] : about.flatMap((seq) => [seq, messageOf(seq)?.sent ?? seq]);
  const nodes = new Set(needed.flatMap((seq) => [events[seq].node, events[seq].from, events[seq].to]).filter(Boolean));
  const concerns = (/** @type {Message} */ { from, to }) => nodes.has(from) || nodes.has(to);

  const loud = lastTicks(story, count, earliest, isLoud);
  const isIdle = !loud.messages.some(({ sentAt, endAt }) => (endAt ?? sentAt) >= tick - BUSY_TICKS_MAX);
  const { messages, labels } = isIdle ? lastTicks(story, count, earliest, () => true) : loud;
  const near = (messages.some(concerns) ? messages.filter(concerns) : messages)
    .slice(0, MESSAGES_MAX)
    .map(({ sent }) => sent);
  const lastLabels = labels.filter((seq) => events[seq].at === tick).slice(0, LEAST.labels);
  const least = ascending([
    ...needed,
    ...lastLabels.flatMap((seq) => [seq, messageOf(seq)?.sent ?? seq]),
    ...(needed.some(messageOf) ? [] : near.slice(0, LEAST.messages)),
  ]);
  // A label at an arrival needs its arrow, or the node would act without a visible cause.
  const causes = labels.map((seq) => messageOf(seq)?.sent ?? seq);
  const all = ascending([...least, ...near, ...labels, ...causes]);
  const shown = all.length > 0 ? all : [count - 1];
  // The words that say whom a twin talks to have room only if their event is drawn.
  const sides = story.spans
    .filter(({ type, fromSeq, toSeq }) => type === "twins" && fromSeq < shown[0] && shown[0] < (toSeq ?? Infinity))
    .map(({ fromSeq }) => fromSeq);
  return {
    start: events[shown[0]].at,
    tick,
    count,
    events: ascending([...sides, ...shown]),
    others: ascending(messages.map(({ sent }) => sent).filter((seq) => !all.includes(seq))),
    least: least.length > 0 ? least : shown.slice(-1),
  };
}

/** Lists the messages and the labelled events of the last busy ticks before a playhead, the latest first.
 * @param {Story} story @param {number} count @param {number} earliest tick @param {(message: Message) => boolean} counts */
function lastTicks({ events, byName }, count, earliest, counts) {
  /** @type {Set<Message>} */
  const messages = new Set();
  const labels = [];
  const busy = new Set();
  for (let seq = count - 1; seq >= 0 && events[seq].at >= earliest; seq -= 1) {
    const event = events[seq];
    if (busy.size >= BUSY_TICKS_MAX && !busy.has(event.at)) break;
    const message = byName.get(event.message ?? "");
    // What has only just left would be a flat stub, and belongs to what follows.
    const hasLeft = message && (message.sentAt < events[count - 1].at || (message.end ?? count) < count);
    const isDrawn = hasLeft && events[message.sent].arrow && counts(message);
    const isLabelled = hasWords(event) && !isQuietTimer(events, seq);
    if (isDrawn) messages.add(message);
    if (isLabelled) labels.push(seq);
    if (isDrawn || isLabelled) busy.add(event.at);
  }
  return { messages: [...messages], labels };
}
