// A sender's names of processes and labels in a link's fragment: `name=b:TEXT&label=b2c:TEXT`.
// protocols/exams/diagram/names.py has the same rules.
import { encodedText, readText } from "../text/link-notes.js";

/** Plain texts by key: `b` is a process, `b2` its second event, and `b2c` that event's message to C.
 * @typedef {ReadonlyMap<string, string>} Names */
/** @typedef {import("../wire.js").Figure} Figure */

export const NAME_MAX_CHARS = 24;
export const LABEL_MAX_CHARS = 40;
export const LABELS_MAX = 60;

const NAME = /^name=([a-h])(?::|%3[Aa])(.*)$/s;
const LABEL = /^label=([a-h][1-9]\d{0,2}[a-h]?)(?::|%3[Aa])(.*)$/s;

/** The blocks of Unicode for scripts that run from right to left. */
const RIGHT_TO_LEFT = /[\u0590-\u08ff\ufb1d-\ufdff\ufe70-\ufefc\u{10800}-\u{10fff}\u{1e800}-\u{1efff}]/u;

/** A name for a sentence or a list, in which it must not change places with the names and numbers beside it.
 * @param {string} text */
export const isolated = (text) => (RIGHT_TO_LEFT.test(text) ? `\u2068${text}\u2069` : text);

/** The id of a process in links. @param {number} process */
export const nodeOf = (process) => String.fromCharCode("a".charCodeAt(0) + process);

/** @param {Names} names */
export const countLabels = (names) => [...names.keys()].filter((key) => key.length > 1).length;

/** The fields for a fragment, without `#`; "" if there are none. @param {Names} names */
export const writeNames = (names) =>
  [...names].map(([key, text]) => `${key.length > 1 ? "label" : "name"}=${key}:${encodedText(text)}`).join("&");

/** Of two texts with one key, the first counts. @param {string} fragment as `fragmentOf` gives it
 * @returns {{names: Names, problems: string[]}} `problems` says what was left out, and never quotes it */
export function readNames(fragment) {
  const names = new Map();
  const problems = new Set();
  for (const field of fragment.replace(/^#/, "").split("&")) {
    const isLabel = field.startsWith("label=");
    if (!isLabel && !field.startsWith("name=")) continue;
    const [, key, value] = (isLabel ? LABEL : NAME).exec(field) ?? [];
    if (!key) {
      problems.add(isLabel ? "A label belongs to no event or message." : "A name belongs to no process.");
      continue;
    }
    const { text, problem } = isLabel
      ? readText(value, `The label ${key}`, LABEL_MAX_CHARS)
      : readText(value, `The name of ${key.toUpperCase()}`, NAME_MAX_CHARS);
    if (!text || names.has(key)) problems.add(problem);
    else if (isLabel && countLabels(names) === LABELS_MAX) problems.add(`The link has more than ${LABELS_MAX} labels.`);
    else names.set(key, text);
  }
  return { names, problems: [...problems].filter(Boolean) };
}

/** The figure as people read it. The server knows no names, so its sentences have slots for them.
 * @param {Figure} figure @param {Names} names @returns {Figure} */
export function named(figure, names) {
  /** @param {string} _slot @param {string} key */
  function word(_slot, key) {
    if (key.length === 1) return isolated(names.get(key) ?? key.toUpperCase());
    return names.has(key) ? `“${isolated(names.get(key) ?? "")}” ` : "";
  }
  const filled = (/** @type {string} */ sentence) => sentence.replace(/\{(\w+)\}/g, word);
  return {
    ...figure,
    processes: figure.processes.map((_, process) => names.get(nodeOf(process)) ?? nodeOf(process).toUpperCase()),
    events: figure.events.map((one) => {
      const text = names.get(one.key) ?? "";
      return { ...one, text, sentence: filled(one.sentence) + (text && `: “${isolated(text)}”`) };
    }),
    messages: figure.messages.map((one) => ({ ...one, text: names.get(one.key) ?? "" })),
    answers: figure.answers.map((one) => ({ ...one, reasons: one.reasons.map(filled) })),
  };
}
