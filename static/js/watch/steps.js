// The steps of Watch: the captions of a scenario's author, and the notes of a link's sender.
import { stopsAt } from "../run/account.js";
import { countWhile } from "../run/binary-search.js";
import { captionsOf, hidesCaptions } from "../run/captions.js";
import { isBackground } from "../run/quiet-messages.js";
import { canBeDrawn, shortVersionAt } from "../run/short-version.js";
import { stopsOf } from "./stops.js";

/** @typedef {import("../store.js").State} State */
/** @typedef {import("./types.js").Step} Step */
/** @typedef {import("../types.js").WireEvent} WireEvent */

/** A note's close-up goes back so far at most. It takes fewer ticks once it has enough messages. */
const NOTE_TICKS_MAX = 10;
const NOTE_MESSAGES_MAX = 24;
/** So many ticks before a note show what its fault meets, even if the step before has shown them. */
const BEFORE_NOTE_TICKS = 1;
const ON_LIFELINES = /^(?:node-(?!started)|network-|clock-|request-|round-|property-violated)/;
const NO_PICTURE = { events: [], others: [], quorums: [], view: "", cells: [] };

/** Tells whether the diagram has words or a symbol for an event, apart from its arrow. @param {WireEvent} event */
export const hasWords = ({ kind, note, marks, sides }) =>
  Boolean(marks || sides) || (note !== "" && (kind === "timer-fired" || ON_LIFELINES.test(kind)));

/** Lists the steps in their order; none for a run without captions and notes. The last one shows the whole story.
 * @param {State} state @param {number} end the playhead at the end of a story without captions @returns {Step[]} */
export function stepsOf(state, end) {
  if (hidesCaptions(state)) return [];
  /** @type {Step[]} */
  const captions = captionsOf(state).map((one) => ({ ...one, isWhole: one.number === one.total }));
  const notes = noteSteps(state, captions.length > 0 ? state.trace.events.length : end);
  if (notes.length === 0) return captions;
  const parts = [...captions.filter(({ isWhole }) => !isWhole), ...notes].sort((a, b) => a.count - b.count);
  const steps = [...parts, captions.find(({ isWhole }) => isWhole) ?? wholeStory(state, end)];
  return steps.map((step, index) => ({ ...step, number: index + 1, total: steps.length }));
}

/** @param {State} state @param {number} end @returns {Step} */
function wholeStory({ trace }, end) {
  const short = shortVersionAt(trace, end);
  const events = short && canBeDrawn(short, trace.events) ? short.events : [];
  const tick = trace.events[end - 1]?.at ?? 0;
  return { ...NO_PICTURE, number: 0, total: 0, text: "", start: 0, tick, count: end, events, isWhole: true };
}

/** @param {State} state @param {number} end @returns {Step[]} */
function noteSteps({ trace, story, notes }, end) {
  const moments = stopsAt(trace, end, notes).filter(({ key }) => notes.has(key));
  const steps = [];
  let shownTick = -1;
  for (const subject of moments) {
    const [count] = stopsOf([subject], trace.events, Math.min(end, trace.events.length));
    const earliest = Math.min(shownTick + 1, subject.tick - BEFORE_NOTE_TICKS);
    const picture = closeUpOf(story, count, subject, earliest);
    const text = notes.get(subject.key) ?? "";
    steps.push({ ...NO_PICTURE, ...picture, number: 0, total: 0, text, subject, count, isWhole: false });
    shownTick = picture.tick;
  }
  return steps;
}

/** Takes all that happens in the last ticks before a playhead. Heartbeats show only where no other message does.
 * @param {State["story"]} story @param {number} count @param {import("../run/account.js").Line} subject
 * @param {number} earliest tick */
function closeUpOf({ events, byName }, count, subject, earliest) {
  const tick = events[count - 1].at;
  const first = countWhile(events, ({ at }) => at < Math.max(earliest, subject.tick - NOTE_TICKS_MAX));
  const [loud, quiet, labelled] = /** @type {number[][]} */ ([[], [], []]);
  const seen = new Set();
  let start = tick;
  for (let seq = count - 1; seq >= first; seq -= 1) {
    const { at, message: name } = events[seq];
    const isFull = loud.length >= NOTE_MESSAGES_MAX && at < subject.tick;
    if (at < start && isFull) break;
    start = at;
    if (hasWords(events[seq])) labelled.push(seq);
    const message = byName.get(name ?? "");
    if (!message || seen.has(name) || !events[message.sent].arrow) continue;
    seen.add(name);
    // What leaves in the last tick belongs to what follows, unless the note is about it.
    if (seq === message.sent && at === tick && seq !== subject.seq && !message.lie) continue;
    (isBackground(message.look, message.by) && seq !== subject.seq ? quiet : loud).push(message.sent);
  }
  const sends = loud.length > 0 ? loud : quiet.slice(0, NOTE_MESSAGES_MAX);
  return { start, tick, events: [...new Set([...sends, ...labelled, subject.seq])].sort((a, b) => a - b) };
}
