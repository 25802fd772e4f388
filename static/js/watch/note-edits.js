// What an author's actions make of a note: a new step from what is selected, and one message or cell more or less.
import { countWhile } from "../run/binary-search.js";
import { isBackground } from "../run/quiet-messages.js";
import { freeKey, tickOfKey } from "../text/link-notes.js";
import { CELL_PREFIX } from "./steps.js";

/** @typedef {import("../store.js").State} State */
/** @typedef {import("../text/link-notes.js").Note} Note */
/** @typedef {import("../text/link-notes.js").Notes["notes"]} Notes */
/** @typedef {import("../types.js").Story} Story */
/** @typedef {import("../types.js").StoryMessage} Message */
/** @typedef {import("../wire.js").CaptionStep} Step */
/** @typedef {{tick: number, note: Note}} NewNote */

/** A step at the playhead has so many ticks at most, until its author changes that. */
const FIRST_TICKS = 4;
/** A step that follows another has so many ticks in which something happens: a request and its reply. */
const NEXT_BUSY_TICKS = 2;
/** The pattern for the messages that a step draws if its author names none. */
const USUAL = "*";

/** Patterns have no other way to escape a sign. @param {string} name */
const literal = (name) => name.replace(/[*?[]/g, "[$&]");

/** @param {Message} message */
const patternOf = ({ name, sentAt }) => `${literal(name)}@${sentAt}`;

/** @param {Message} message */
const isLoud = ({ look, by }) => !isBackground(look, by);

/** Makes the step for what is selected, or else for the playhead. @param {State} state @returns {NewNote} */
export function noteFor({ selection, story, count, notes }) {
  const event = selection?.type === "event" ? story.events[selection.seq] : undefined;
  const isOfNode = (/** @type {Message} */ one) =>
    selection?.type === "node" && [one.from, one.to].includes(selection.id) && one.sent < count && isLoud(one);
  const name = selection?.type === "message" ? selection.name : (event?.message ?? "");
  const message = story.byName.get(name) ?? story.messages.findLast(isOfNode);
  if (message) return noteOn(message, story);
  // A run that is over has left the playhead at its end, where no story begins.
  if (!selection && notes.size === 0 && count === story.events.length) return noteAfter({ tick: -1, count: 0 }, story);
  const tick = (event ?? story.events[Math.max(count, 1) - 1]).at;
  const earlier = [...notes.keys()].map(tickOfKey).filter((one) => one < tick);
  const start = event ? tick : Math.max(0, tick - FIRST_TICKS + 1, ...earlier.map((one) => one + 1));
  return { tick, note: { text: "", start } };
}

/** A message comes with the rest of its broadcast, and with their replies.
 * @param {Message} message @param {Story} story @returns {NewNote} */
function noteOn(message, { events, messages, causes }) {
  const { from, kind, sentAt } = message;
  const together = messages.filter((one) => one.from === from && one.kind === kind && one.sentAt === sentAt);
  const arrivals = new Set(together.map(({ end }) => end));
  const replies = messages.filter(
    (one) => one.to === from && arrivals.has(causes.get(events[one.sent].cause ?? "") ?? -1),
  );
  const patterns = [
    together.length > 1 ? `${literal(from)}~*.${kind}@${sentAt}` : patternOf(message),
    ...replies.map((one) => `*~${literal(from)}.${one.kind}@${one.sentAt}`),
  ];
  const tick = Math.max(...[...together, ...replies].map((one) => one.endAt ?? one.sentAt));
  return { tick, note: { text: "", start: sentAt, messages: [...new Set(patterns)].join(" ") } };
}

/** Makes the step that goes on where another ends. @param {Pick<Step, "tick" | "count">} step @param {Story} story
 * @returns {NewNote} */
export function noteAfter({ tick, count }, { events, byName }) {
  const isBusy = (/** @type {Story["events"][number]} */ { message, marks, arrow }) => {
    const arrived = arrow ? undefined : byName.get(message ?? "");
    return Boolean(marks || (arrived && isLoud(arrived)));
  };
  const busy = [...new Set(events.slice(count).flatMap((event) => (isBusy(event) ? event.at : [])))];
  const last = busy.slice(0, NEXT_BUSY_TICKS).at(-1) ?? events[events.length - 1].at;
  return { tick: Math.max(last, tick), note: { text: "", start: Math.min(tick + 1, Math.max(last, tick)) } };
}

/** Lists the messages that are under way in a step's ticks and that it does not draw, and those that its author has taken out.
 * @param {Step} step @param {Story} story */
export function leftOutOf({ start, count, events: drawn, declared }, { events, messages }) {
  const first = countWhile(events, ({ at }) => at < start);
  const last = events[count - 1].at;
  // What leaves in the last tick would be a flat stub.
  const isUnderWay = (/** @type {Message} */ { sent, sentAt, end }) =>
    (end ?? sent) >= first && sent < count && (sentAt < last || (end ?? count) < count);
  const words = declared.messages.split(" ");
  const isOffered = (/** @type {Message} */ one) => isUnderWay(one) || words.includes(`-${patternOf(one)}`);
  return messages.filter((one) => isOffered(one) && events[one.sent].arrow && !drawn.includes(one.sent));
}

/** The note's own words count before the step, which may not have followed the last change yet.
 * @param {Note} note @param {Step} step @param {Message} message @returns {Note} */
export function withMessageToggled(note, step, message) {
  const pattern = patternOf(message);
  const words = (note.messages ?? "").split(" ").filter(Boolean);
  const isDrawn = !words.includes(`-${pattern}`) && (words.includes(pattern) || step.events.includes(message.sent));
  const others = words.filter((word) => word !== pattern && word !== `-${pattern}`);
  const namesSome = (/** @type {string[]} */ some) => some.some((word) => !word.startsWith("-"));
  // A note that names no message draws the usual ones.
  const drawing = isDrawn ? namesSome(words) && !namesSome(others) && pattern : !namesSome(words) && USUAL;
  return { ...note, messages: [drawing, ...others, isDrawn ? `-${pattern}` : pattern].filter(Boolean).join(" ") };
}

/** @param {Note} note @param {Pick<Step, "view" | "cells">} step @param {string} view @param {string[]} keys of groups
 * @returns {Note} */
export function withCellsToggled(note, step, view, keys) {
  const nameOf = (/** @type {string} */ key) => key.slice(CELL_PREFIX.length);
  const hasPatterns = note.cells?.some((name) => /[*?[]/.test(name));
  const ringed = (note.view || step.view) !== view ? [] : hasPatterns ? step.cells.map(nameOf) : (note.cells ?? []);
  const names = keys.map(nameOf);
  const cells = [...ringed.filter((one) => !names.includes(one)), ...names.filter((one) => !ringed.includes(one))];
  return { ...note, view, cells };
}

/** Replaces a note, which keeps its place among those of its tick.
 * @param {Notes} notes @param {string} key @param {NewNote} next @returns {{notes: Notes, key: string}} */
export function replaced(notes, key, { tick, note }) {
  const isKept = tick === tickOfKey(key) && !/[^\ds]/.test(key);
  const newKey = isKept ? key : freeKey(tick, notes);
  return { notes: new Map([...notes].map((entry) => (entry[0] === key ? [newKey, note] : entry))), key: newKey };
}

/** Makes notes that draw the same pictures as these captions. @param {Step[]} captions @returns {Notes} */
export function copiesOf(captions) {
  /** @type {Map<string, Note>} */
  const notes = new Map();
  for (const { tick, text, declared } of captions) notes.set(freeKey(tick, notes), { text, ...declared });
  return notes;
}
