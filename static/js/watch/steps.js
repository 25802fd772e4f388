// The steps of Watch: the captions of a scenario's author, and the notes of a link's sender.
import { isFault, lastCount, stopsAt } from "../run/account.js";
import { captionsOf, hidesCaptions } from "../run/captions.js";
import { situationAt } from "../run/latest-annotation.js";
import { canBeDrawn, shortVersionAt } from "../run/short-version.js";
import { tickOfKey } from "../text/link-notes.js";
import { pictureOf } from "./note-picture.js";

/** @typedef {import("../store.js").State} State */
/** @typedef {import("../run/account.js").Line} Line */
/** @typedef {import("./types.js").Step} Step */

const BLANK_STEP = { number: 0, total: 0, text: "", events: [], others: [], quorums: [], view: "", cells: [] };
const BLANK_LINE = { number: 0, word: "", changes: [], repair: null, find_harm: false };

/** Lists the steps in their order; none for a run without captions and notes. The last one shows the whole story.
 * @param {State} state @param {number} end the playhead at the end of a story without captions @returns {Step[]} */
export function stepsOf(state, end) {
  if (hidesCaptions(state)) return [];
  /** @type {Step[]} */
  const captions = captionsOf(state).map((one) => ({ ...one, isWhole: one.number === one.total }));
  const notes = noteSteps(state, captions.length > 0 ? lastCount(state.trace.events) : end);
  if (notes.length === 0) return captions;
  // The notes stay in the order in which their sender saw them, even if a fault acts only after the next one.
  const placeOf = (/** @type {Step} */ { subject, count }) => (subject ? subject.seq + 1 : count);
  const parts = [...captions.filter(({ isWhole }) => !isWhole), ...notes].sort((a, b) => placeOf(a) - placeOf(b));
  const steps = [...parts, captions.find(({ isWhole }) => isWhole) ?? wholeStory(state, end)];
  return steps.map((step, index) => ({ ...step, number: index + 1, total: steps.length }));
}

/** Finds the number that a step has after the notes have changed; 0 if it is gone.
 * @param {Pick<Step, "count" | "text"> & Partial<Step>} step @param {Step[]} steps */
export function numberAmong({ subject, isWhole, count, text }, steps) {
  const isSame = (/** @type {Step} */ one) => {
    if (subject || one.subject) return one.subject?.key === subject?.key;
    return isWhole ? one.isWhole : one.count === count && one.text === text;
  };
  return steps.find(isSame)?.number ?? 0;
}

/** @param {State} state @param {number} end @returns {Step} */
function wholeStory({ trace }, end) {
  const short = shortVersionAt(trace, end);
  const events = short && canBeDrawn(short, trace.events) ? short.events : [];
  return { ...BLANK_STEP, start: 0, tick: trace.events[end - 1]?.at ?? 0, count: end, events, isWhole: true };
}

/** @param {State} state @param {number} end @returns {Step[]} */
function noteSteps({ trace, story, notes }, end) {
  if (notes.size === 0 || end === 0) return [];
  const lines = stopsAt(trace, end, notes);
  const bug = trace.accounts.find(({ short }) => (short?.bug ?? end) < end)?.short?.bug ?? null;
  // Of the settings, the account has the deliberate bug first.
  const bugKey = trace.header?.mutation && lines.find((one) => isFault(one) && one.changes.length === 0)?.key;
  const run = { story, end, lines, bug, bugKey: bugKey || "" };
  const told = [...new Map(lines.filter(({ key }) => notes.has(key)).map((line) => [line.key, line])).values()];
  const untold = [...notes.keys()].filter((key) => !told.some((line) => line.key === key));
  const lastTick = trace.events.at(-1)?.at ?? 0;
  const ended = trace.header?.live ? Math.max(trace.header.until, lastTick) : lastTick;
  const subjects = [...told, ...untold.map((key) => lineAtEnd(key, trace, end))];
  return subjects
    .sort((a, b) => a.seq - b.seq || a.tick - b.tick)
    .map((line) => {
      const picture = pictureOf(line, run);
      const isLate = line.sort === "note" && line.tick > ended;
      const late = `This note is for tick ${line.tick}, but the run has only reached tick ${ended}.`;
      const subject = isLate ? { ...line, detail: late } : line;
      // A tick without events looks like the last one with events.
      const tick = line.sort === "note" && !isLate ? Math.max(line.tick, picture.tick) : picture.tick;
      return { ...BLANK_STEP, ...picture, tick, text: notes.get(line.key) ?? "", subject, isWhole: false };
    });
}

/** The account has no line for a note at or after the last tick of free play.
 * @param {string} key @param {State["trace"]} trace @param {number} end @returns {Line} */
function lineAtEnd(key, { events }, end) {
  const [tick, detail] = [tickOfKey(key), situationAt(events, end)?.text ?? ""];
  return { ...BLANK_LINE, key, sort: "note", text: `Tick ${tick}`, detail, tick, seq: end - 1, count: end };
}
