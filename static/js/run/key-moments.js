// The key moments of a run up to a place in it, and what followed from each. Python finds them, and
// protocols/story/report/key_moments.py chooses the same ones for pictures and previews.
import { annotatedBefore, annotatedSeqs, situationAt, latestAnnotation } from "./latest-annotation.js";
import { isComplete } from "./trace.js";

/** @typedef {import("../types.js").Trace} Trace */
/** @typedef {import("../types.js").WireEvent} WireEvent */
/**
 * @typedef {object} KeyMoment
 * @property {string} key begins with the tick, and is the same in every run with the same past
 * @property {number} number from 1
 * @property {"fault" | "repair" | "request" | "outcome" | "violation" | "added"} sort added: by a link's sender
 * @property {string} text
 * @property {number} tick
 * @property {number} seq its event
 * @property {number} count the place of the playhead that shows it: the end of its tick
 * @property {string[]} changes the interventions that make it
 * @property {boolean} [major] such an outcome is left out last
 */
/** @typedef {Omit<KeyMoment, "number" | "count">} Found */

const MOMENTS = { min: 4, max: 7 };
/** Outcomes after a fault that are listed however many other moments there are. */
const OUTCOMES_MIN = 2;
/** If the next moment comes sooner, all is still under way, so only a problem is a consequence. */
const PASSING_TICKS = 3;
/** Of its words that a sentence shares with its moment, from which on it says nothing new. */
const REPEATED_SHARE = 0.75;
/** What follows an outcome so much later names its tick, or it would seem to contradict the outcome. */
const LATER_TICKS = 8;
const TITLE_MAX_CHARACTERS = 80;

/** How many events there are up to the end of a tick. @param {WireEvent[]} events @param {number} tick */
function countAfterTick(events, tick) {
  let [low, high] = [0, events.length - Number(events.at(-1)?.kind === "run-ended")];
  while (low < high) {
    const middle = (low + high) >> 1;
    if (events[middle].at <= tick) low = middle + 1;
    else high = middle;
  }
  return low;
}

/** @param {Trace} trace @param {number} count @returns {Map<string, Found>} */
function candidates({ events, faults }, count) {
  /** @type {Map<string, Found>} */
  const found = new Map(faults.filter(({ seq }) => seq < count).map((one) => [one.key, one]));
  for (const seq of annotatedSeqs(events, "moment")) {
    const { moment, at, text } = events[seq];
    if (seq >= count || !moment) break;
    const first = found.get(moment.key) ?? { tick: at, seq, changes: [] };
    found.set(moment.key, { ...first, ...moment, text: moment.text || (moment.sort === "request" ? text : "") });
  }
  return found;
}

/** Outcomes after the first fault come first, among them major ones, then late ones.
 * @param {Found[]} moments @param {ReadonlyMap<string, string>} notes */
function chosen(moments, notes) {
  const kept = new Set(moments.filter(({ sort, key }) => sort !== "outcome" || notes.has(key)));
  const fault = moments.find(({ sort }) => sort === "fault")?.seq ?? Infinity;
  const rank = (/** @type {Found} */ { seq, major }) => 2 * Number(seq >= fault) + Number(major);
  const outcomes = moments.filter((one) => !kept.has(one)).sort((a, b) => rank(b) - rank(a) || b.seq - a.seq);
  outcomes.forEach((one, place) => {
    const room = rank(one) > 0 ? MOMENTS.max : fault === Infinity ? MOMENTS.min : 0;
    if (kept.size < room || (place < OUTCOMES_MIN && one.seq >= fault)) kept.add(one);
  });
  return moments.filter((one) => kept.has(one));
}

/** The moments of the first `count` events. A note whose moment this run lacks stands at its tick.
 * @param {Trace} trace @param {number} count @param {ReadonlyMap<string, string>} [notes] by the keys of moments
 * @returns {KeyMoment[]} */
export function keyMoments(trace, count, notes = new Map()) {
  const { events } = trace;
  const found = candidates(trace, count);
  const all = notes.size > 0 ? candidates(trace, events.length) : found;
  // A moment may have been added in the middle of the playhead's tick.
  const endOf = (/** @type {number} */ tick) => (events[count - 1]?.at === tick ? count : countAfterTick(events, tick));
  /** @type {Found[]} */
  const added = [...notes.keys()]
    .filter((key) => !all.has(key))
    .map((key) => ({ key, tick: Number.parseInt(key, 10) }))
    .map((one) => ({ ...one, seq: endOf(one.tick) - 1, sort: "added", text: "", changes: [] }));
  const reached = added.filter(
    ({ seq, tick }) => seq >= 0 && seq < count && (isComplete(trace) || tick < (events.at(-1)?.at ?? 0)),
  );
  const inOrder = [...found.values(), ...reached].sort((a, b) => a.seq - b.seq);
  return chosen(inOrder, notes).map((one, place) => {
    const end = Math.max(Math.min(countAfterTick(events, one.tick), count), one.seq + 1);
    return { ...one, number: place + 1, count: end, text: one.text || standing(events, end).join(" ") };
  });
}

/** The sentences of the situation. The first one of a problem has its word.
 * @param {WireEvent[]} events @param {number} count */
function standing(events, count) {
  const { word = "", text = "" } = situationAt(events, count) ?? {};
  return sentences(word && word !== "Broken" ? `${word}: ${text}` : text);
}

/** @param {string} [text] */
const sentences = (text = "") =>
  text
    .replace(/([.!?]) (?=[A-Z\d])/g, "$1\n")
    .split("\n")
    .filter(Boolean);

/** @param {string} sentence @param {string} text */
function repeats(sentence, text) {
  const [words, said] = [sentence, text].map((one) => [...(one.toLowerCase().match(/[\p{L}\d_]+/gu) ?? [])]);
  const news = words.filter((word) => !said.includes(word));
  return !news.some((word) => /\d/.test(word)) && news.length <= (1 - REPEATED_SHARE) * words.length;
}

/** What is new in the situation at the end of the tick before the next moment, as far as `count` events tell.
 * @param {Trace} trace @param {KeyMoment[]} moments @param {KeyMoment} moment one of them @param {number} count */
export function consequenceOf({ events }, moments, moment, count) {
  const after = moments.at(moment.number);
  const end = after ? Math.min(countAfterTick(events, after.tick - 1), count) : count;
  const isPassing = after && after.tick - moment.tick < PASSING_TICKS && moment.sort !== "fault";
  if (end <= moment.seq || (isPassing && !situationAt(events, end)?.word)) return "";
  const known = [...standing(events, countAfterTick(events, moment.tick - 1)), ...sentences(after?.text)];
  const news = newsIn(standing(events, end), known, moment.text);
  const said = events[annotatedSeqs(events, "situation")[annotatedBefore(events, "situation", end) - 1]]?.at ?? 0;
  if (news && moment.sort === "outcome" && said - moment.tick >= LATER_TICKS) return `At tick ${said}: ${news}`;
  // The sentence about what the faults did covers all of them, so it fits only the first.
  if (news || moment !== moments.find(({ sort }) => sort === "fault")) return news;
  const [before, now] = [moment.seq, end].map((one) => sentences(latestAnnotation(events, "survived", one)));
  return newsIn(now, before, moment.text);
}

/** “Its log is empty” is left out with the sentence that has its subject.
 * @param {string[]} said @param {string[]} known @param {string} text of the moment */
function newsIn(said, known, text) {
  /** @type {string[]} */
  const news = [];
  said.forEach((one, place) => {
    const lacksSubject = /^(?:Its?|They|Their) /.test(one) && !news.includes(said[place - 1]);
    if (!(known.includes(one) || lacksSubject || repeats(one, text))) news.push(one);
  });
  return news.join(" ");
}

/** The main fault and the outcome; empty for a run without faults. The outcome is the first violation,
 * or else a problem, a major outcome or the situation. The main fault is the last one before it began,
 * but a violation is blamed on an earlier twin.
 * @param {Trace} trace @param {KeyMoment[]} moments @param {number} count */
export function titleOf({ events }, moments, count) {
  const past = moments.filter(({ seq }) => seq < count);
  const faults = past.filter(({ sort }) => sort === "fault");
  if (faults.length === 0) return "";
  const word = situationAt(events, count)?.word;
  const major = word ? [] : past.filter((one) => one.major && one.seq >= faults[0].seq);
  const outcome =
    past.find(({ sort }) => sort === "violation") ??
    major.find(({ seq }) => seq >= faults[faults.length - 1].seq) ??
    major.at(-1);
  const began = outcome?.seq ?? standingSince(events, count);
  const earlier = faults.filter(({ seq }) => seq <= began);
  const twin = earlier.find(({ changes }) => changes?.some((one) => one.startsWith("twin:")));
  const fault = (outcome?.sort === "violation" && twin) || (earlier.at(-1) ?? faults[0]);
  return fitted(fault.text, (outcome ? sentences(outcome.text) : standing(events, count))[0] ?? "");
}

/** The event since which the situation has had its gist: the word of a problem, or else the first sentence.
 * @param {WireEvent[]} events @param {number} count */
function standingSince(events, count) {
  const gist = (/** @type {WireEvent["situation"]} */ one) => one?.word || sentences(one?.text)[0];
  const [seqs, now] = [annotatedSeqs(events, "situation"), gist(situationAt(events, count))];
  const other = seqs.findLastIndex((seq) => seq < count && gist(events[seq].situation) !== now);
  return seqs[other + 1] ?? count;
}

/** Leaves out the details of the outcome, and then those of the fault, until the title fits.
 * @param {string} moment of the fault @param {string} outcome */
function fitted(moment, outcome) {
  const fault = moment.replace(/ with two copies(?: each)?/, "");
  const whole = outcome.replace(/^(?:Waiting|Stuck|Lost|Inconsistent): /, "");
  const brief = whole.replace(/^(.{20,}?)(?:[:;] |, (?!but)(?=[a-z])| \(| because | until ).*/, "$1");
  const briefer = fault
    .replace(/ right after .*| from .* to .*(?= (?:is|are) )/, "")
    .replace(/ lies .*/, " lies")
    .replace(/^A partition .*/, "The network is partitioned")
    .replace(/\.$/, "")
    .replace(/^.+ and .+ (become traitors|crash)$/, "Several nodes $1");
  const titles = [`${fault} ${whole}`, `${fault} ${brief}`, `${briefer}. ${whole}`, `${briefer}. ${brief}`].map((one) =>
    one.replace(/[., ]+$/, ""),
  );
  const cut = `${titles[3].slice(0, TITLE_MAX_CHARACTERS).replace(/ \S*$/, "")}…`;
  return titles.find((one) => one.length <= TITLE_MAX_CHARACTERS) ?? cut;
}
