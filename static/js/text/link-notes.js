// Reads and writes the sender's title and notes in a link's fragment: `title=TEXT&note=KEY:TEXT&note=…`.
// Fields such as `note.start=3` declare the picture of the note before them.
// protocols/kernel/scenario/link_notes.py has the same rules.
import { ENCODINGS_MAX, TEXT_FIELD } from "./link-text.js";

/** @typedef {import("../wire.js").DeclaredPicture} Declared */
/** @typedef {{text: string} & Partial<Declared>} Note plain text, which may have line breaks */
/**
 * @typedef {object} Notes
 * @property {string} title plain text on one line, or ""
 * @property {ReadonlyMap<string, Note>} notes by the key of their moment. A key of only digits is a tick, and a key such
 *   as `4s2` is a further note at that tick; only their texts may be empty
 * @property {string} [names] the fields of a drawn diagram's names and labels; see own-diagram/names.js
 */

export const TITLE_MAX_CHARS = 80;
export const NOTE_MAX_CHARS = 600;
export const NOTES_MAX = 20;
export const DECLARED_MAX_CHARS = 600;
export const CELLS_MAX = 40;
/** @type {Declared} */
const NOTHING_DECLARED = {
  start: null,
  messages: "",
  cells: [],
  view: "",
  end: "",
  picture: "diagram",
  whole: false,
  fields: false,
};
/** @type {Notes} */
export const NO_NOTES = Object.freeze({ title: "", notes: new Map() });

/** These enclose the words of a long link, so that its reader notices if a chat program has cut it. */
const [WORDS_BEGIN, WORDS_END] = ["note.all=begin", "note.all=end"];
const SHORT_LINK_MAX_CHARS = 400;
const CUT_OFF = "The link is cut off. Ask for the whole link.";

const NOTE = /^(\d{1,9}(?:[a-z][a-z\d]{0,7})?)(?::(.*))?$/s;
/** What is invisible, reverses the text around it, or is not allowed in XML. Joiners stay, for emoji and Persian. */
const UNSAFE = /[\u061c\u200b\u200e\u200f\u202a-\u202e\u2060-\u2069\ufeff\ufffe\uffff\p{Cs}]/gu;
/** A text whose `%`, and perhaps every `+`, a program has encoded again. `encodedText` never writes this form. */
const ENCODED_AGAIN = /^(?=.*%25[\dA-F]{2})(?:(?:[^%]|%25[\dA-F]{2})+|(?:[^%+]|%25[\dA-F]{2}|%2B)+)$/is;

/** @param {string} text */
export const plainLine = (text) =>
  text
    .replace(UNSAFE, "")
    .replace(/[\s\p{Cc}]+/gu, " ")
    .trim();

/** Keeps line breaks, and at most one empty line in a row. @param {string} text */
export const plainLines = (text) =>
  text
    .split(/\r\n?|\n/)
    .map(plainLine)
    .join("\n")
    .replace(/\n{3,}/g, "\n\n")
    .trim();

/** In code points, as Python counts. @param {string} text */
export const lengthOf = (text) => [...text].length;

/** @param {string} key */
export const tickOfKey = (key) => Number.parseInt(key, 10);

/** @param {string} key */
const isTickKey = (key) => /^\d+(?:s\d+)?$/.test(key);

/** Finds a key for one more note at a tick. @param {number} tick @param {ReadonlyMap<string, Note>} notes */
export function freeKey(tick, notes) {
  let key = String(tick);
  for (let number = 2; notes.has(key); number += 1) key = `${tick}s${number}`;
  return key;
}

/** With all parts, in the order in which Python writes them. @param {Note} note @returns {Declared} */
export const declaredBy = ({ text: _text, ...declared }) => ({ ...NOTHING_DECLARED, ...declared });

/** @param {Note} note */
function declaringFields(note) {
  return Object.entries(declaredBy(note)).flatMap(([name, value]) =>
    value === NOTHING_DECLARED[/** @type {keyof Declared} */ (name)]
      ? []
      : [value].flat().map((one) => `note.${name}=${one === true ? 1 : encodedText(String(one))}`),
  );
}

/** Such notes are a story of their own. Others stand between a scenario's captions. @param {Notes["notes"]} notes */
export const declaresPictures = (notes) => [...notes.values()].some((note) => declaringFields(note).length > 0);

/** The fields for a fragment, without `#`; "" if there are none. @param {Notes} written */
export function writeNotes({ title, notes, names }) {
  const fields = [...notes].flatMap(([key, note]) => [
    `note=${key}${note.text && `:${encodedText(note.text)}`}`,
    ...declaringFields(note),
  ]);
  return [...(title ? [`title=${encodedText(title)}`] : []), ...fields, ...(names ? [names] : [])].join("&");
}

/** Of two titles, or two notes on one fault, the first counts.
 * @param {string} fragment as `fragmentOf` gives it
 * @returns {Notes & {problems: string[]}} `problems` says what was left out, and never quotes it */
export function readNotes(fragment) {
  const { fields, isCut } = wholeFields(fragment);
  const title = readText(fields.find((one) => one.startsWith("title="))?.slice(6) ?? "", "The title", TITLE_MAX_CHARS);
  const problems = new Set([isCut ? CUT_OFF : "", title.problem]);
  /** @type {Map<string, Note>} */
  const notes = new Map();
  let key = ""; // of the note that the next fields describe
  for (const field of fields) {
    const [found, part, value] = /^note(?:\.([a-z]+))?=(.*)$/s.exec(field) ?? [];
    const note = notes.get(key);
    if (found && !part) {
      const read = readNote(value, notes);
      key = read.key;
      if (key) notes.set(key, { text: read.text });
      problems.add(read.problem);
    } else if (found && note) {
      const { declared, problem } = readPart(part, value, note, tickOfKey(key));
      if (declared) notes.set(key, { ...note, ...declared });
      else problems.add(problem);
    }
  }
  return { title: title.text, notes, problems: [...problems].filter(Boolean) };
}

/** Leaves out the field at which a link is cut. @param {string} fragment */
function wholeFields(fragment) {
  const fields = fragment.replace(/^#/, "").split("&").filter(Boolean);
  const isCut = fields.includes(WORDS_BEGIN) && !fields.includes(WORDS_END);
  return { fields: (isCut ? fields.slice(0, -1) : fields).filter((one) => one !== WORDS_END), isCut };
}

/** `key` is empty if the note is left out. @param {string} value @param {Notes["notes"]} known */
function readNote(value, known) {
  const [, key, rest = ""] = NOTE.exec(value.replace(/^(\w+)%3A/i, "$1:")) ?? [];
  if (!key) return { key: "", text: "", problem: "A note names no moment." };
  const { text, problem } = readLines(rest, `The note at tick ${tickOfKey(key)}`, NOTE_MAX_CHARS);
  const isRepeated = known.has(key) && (!isTickKey(key) || known.get(key)?.text === text);
  if (problem || isRepeated || !(text || isTickKey(key))) return { key: "", text, problem };
  if (known.size >= NOTES_MAX) return { key: "", text, problem: `The link has more than ${NOTES_MAX} notes.` };
  return { key: known.has(key) ? freeKey(tickOfKey(key), known) : key, text, problem };
}

/** `problem` counts only if nothing is `declared`.
 * @param {string} name @param {string} value @param {Note} note @param {number} tick */
function readPart(name, value, { cells = [] }, tick) {
  if (name === "cells" && cells.length >= CELLS_MAX) {
    return { declared: null, problem: `The picture at tick ${tick} has more than ${CELLS_MAX} patterns of cells.` };
  }
  const { text, problem } = readText(value, `A part of the picture at tick ${tick}`, DECLARED_MAX_CHARS);
  return {
    declared: declaredIn(name, text, cells),
    problem: problem || `The picture at tick ${tick} has a part that cannot be read.`,
  };
}

/** @param {string} name @param {string} text @param {string[]} cells @returns {Partial<Declared> | null} */
function declaredIn(name, text, cells) {
  if (!text) return null;
  if (name === "start") return /^\d{1,9}$/.test(text) ? { start: Number(text) } : null;
  if (name === "cells") return { cells: [...cells, text] };
  if (name === "whole" || name === "fields") return text === "1" ? { [name]: true } : null;
  const isPicture = name === "picture" && ["diagram", "view", "map"].includes(text);
  return isPicture || ["messages", "view", "end"].includes(name) ? { [name]: text } : null;
}

/** The fields of the title, the notes and the names in an address. @param {string} address */
export function notesIn(address) {
  const fragment = address.split("#")[1] ?? "";
  const names = fragment.split("&").filter((field) => /^(?:name|label)=/.test(field));
  return writeNotes({ ...readNotes(fragment), names: names.join("&") });
}

/** The address for a request: the server never gets the sender's words. @param {string} address */
export function withoutNotes(address) {
  const [place, fragment = ""] = address.split("#");
  const kept = fragment.split("&").filter((field) => field && !TEXT_FIELD.test(field));
  return kept.length > 0 ? `${place}#${kept.join("&")}` : place;
}

/** The address with these notes in place of its own. They stand before the playhead, so that punctuation
 * which follows the link does not become a part of them. @param {string} address @param {Notes} written */
export function withNotes(address, written) {
  const [place, fragment = ""] = withoutNotes(address).split("#");
  const words = writeNotes(written);
  const isLong = words && place.length + fragment.length + words.length > SHORT_LINK_MAX_CHARS;
  const joined = `&${fragment}`.replace(/(?=&e=)|$/, () =>
    isLong ? `&${WORDS_BEGIN}&${words}&${WORDS_END}` : `&${words}`,
  );
  const fields = joined.split("&").filter(Boolean);
  return fields.length > 0 ? `${place}#${fields.join("&")}` : place;
}

/** As in a form, and also without what chat programs take for markup or for the end of a link. @param {string} text */
export function encodedText(text) {
  const escaped = (/** @type {string} */ sign) => `%${sign.charCodeAt(0).toString(16).toUpperCase()}`;
  return encodeURIComponent(text)
    .replace(/[!'()*_~]|[.-](?=[.-]|$)/g, escaped)
    .replace(/%25([\dA-F])(?=[\dA-F])/gi, (_, digit) => `%25${escaped(digit)}`)
    .replaceAll("%20", "+");
}

/** The text on one line, or else the reason why it is left out.
 * @param {string} value @param {string} subject @param {number} maxChars */
export function readText(value, subject, maxChars) {
  const { text, problem } = readLines(value, subject, maxChars);
  return { text: text && plainLine(text), problem };
}

/** @param {string} value @param {string} subject @param {number} maxChars */
function readLines(value, subject, maxChars) {
  if (!value) return { text: "", problem: "" };
  let once = value;
  for (let count = 1; count < ENCODINGS_MAX && ENCODED_AGAIN.test(once); count += 1) {
    once = once.replace(/%25|%2B/gi, decodeURIComponent);
  }
  try {
    const text = plainLines(decodeURIComponent(once.replaceAll("+", " ")));
    if (lengthOf(text) <= maxChars) return { text, problem: "" };
    return { text: "", problem: `${subject} has ${lengthOf(text)} characters; the limit is ${maxChars}.` };
  } catch {
    return { text: "", problem: `${subject} is damaged.` };
  }
}
