// Reads and writes the sender's title and notes in a link's fragment: `title=TEXT&note=KEY:TEXT&note=…`.
// protocols/kernel/scenario/link_notes.py has the same rules.
import { ENCODINGS_MAX } from "./link-text.js";

/**
 * @typedef {object} Notes plain text, on one line each
 * @property {string} title or ""
 * @property {ReadonlyMap<string, string>} notes by the key of their moment. A key of only digits is a moment that
 *   the sender added at that tick; only its text may be empty
 */

export const TITLE_MAX_CHARS = 80;
export const NOTE_MAX_CHARS = 200;
export const NOTES_MAX = 20;
/** @type {Notes} */
export const NO_NOTES = Object.freeze({ title: "", notes: new Map() });

const NOTE = /^(\d{1,9}(?:[a-z][a-z\d]{0,7})?)(?::(.*))?$/s;
/** What is invisible, reverses the text around it, or is not allowed in XML. Joiners stay, for emoji and Persian. */
const UNSAFE = /[\u061c\u200b\u200e\u200f\u202a-\u202e\u2060-\u2069\ufeff\ufffe\uffff\p{Cs}]/gu;
/** A text whose `%`, and perhaps every `+`, a program has encoded again. `encoded` never writes this form. */
const ENCODED_AGAIN = /^(?=.*%25[\dA-F]{2})(?:(?:[^%]|%25[\dA-F]{2})+|(?:[^%+]|%25[\dA-F]{2}|%2B)+)$/is;

/** @param {string} text */
export const plainLine = (text) =>
  text
    .replace(UNSAFE, "")
    .replace(/[\s\p{Cc}]+/gu, " ")
    .trim();

/** In code points, as Python counts. @param {string} text */
export const lengthOf = (text) => [...text].length;

/** @param {string} key */
export const tickOfKey = (key) => Number.parseInt(key, 10);

/** @param {string} key */
export const isAddedKey = (key) => /^\d+$/.test(key);

/** The fields for a fragment, without `#`; "" if there are none. @param {Notes} written */
export function writeNotes({ title, notes }) {
  const fields = [...notes].map(([key, text]) => `note=${key}${text && `:${encoded(text)}`}`);
  return [...(title ? [`title=${encoded(title)}`] : []), ...fields].join("&");
}

/** Of two titles, or two notes with one key, the first counts.
 * @param {string} fragment as `fragmentOf` gives it
 * @returns {Notes & {problems: string[]}} `problems` says what was left out, and never quotes it */
export function readNotes(fragment) {
  const fields = fragment.replace(/^#/, "").split("&");
  const valuesOf = (/** @type {string} */ start) =>
    fields.filter((field) => field.startsWith(start)).map((field) => field.slice(start.length));
  const title = readText(valuesOf("title=")[0] ?? "", "The title", TITLE_MAX_CHARS);
  const problems = new Set([title.problem]);
  const notes = new Map();
  for (const value of valuesOf("note=")) {
    const [, key, rest = ""] = NOTE.exec(value.replace(/^(\w+)%3A/i, "$1:")) ?? [];
    const { text, problem } = key
      ? readText(rest, `The note at tick ${tickOfKey(key)}`, NOTE_MAX_CHARS)
      : { text: "", problem: "A note names no moment." };
    if (problem) problems.add(problem);
    else if (notes.has(key) || !(text || isAddedKey(key))) continue;
    else if (notes.size < NOTES_MAX) notes.set(key, text);
    else problems.add(`The link has more than ${NOTES_MAX} notes.`);
  }
  return { title: title.text, notes, problems: [...problems].filter(Boolean) };
}

/** The fields of the title and the notes in an address. @param {string} address */
export const notesIn = (address) => writeNotes(readNotes(address.split("#")[1] ?? ""));

/** The address for a request: the server never gets the sender's words. @param {string} address */
export function withoutNotes(address) {
  const [place, fragment = ""] = address.split("#");
  const kept = fragment.split("&").filter((field) => field && !/^(?:title|note)=/.test(field));
  return kept.length > 0 ? `${place}#${kept.join("&")}` : place;
}

/** The address with these notes in place of its own. They stand before the playhead, so that punctuation
 * which follows the link does not become a part of them. @param {string} address @param {Notes} written */
export function withNotes(address, written) {
  const [place, fragment = ""] = withoutNotes(address).split("#");
  const joined = `&${fragment}`.replace(/(?=&e=)|$/, () => `&${writeNotes(written)}`);
  const fields = joined.split("&").filter(Boolean);
  return fields.length > 0 ? `${place}#${fields.join("&")}` : place;
}

/** As in a form, and also without what chat programs take for markup or for the end of a link. @param {string} text */
function encoded(text) {
  const escaped = (/** @type {string} */ sign) => `%${sign.charCodeAt(0).toString(16).toUpperCase()}`;
  return encodeURIComponent(text)
    .replace(/[!'()*_~]|[.-](?=[.-]|$)/g, escaped)
    .replace(/%25([\dA-F])(?=[\dA-F])/gi, (_, digit) => `%25${escaped(digit)}`)
    .replaceAll("%20", "+");
}

/** @param {string} value @param {string} subject @param {number} maxChars */
function readText(value, subject, maxChars) {
  if (!value) return { text: "", problem: "" };
  let once = value;
  for (let count = 1; count < ENCODINGS_MAX && ENCODED_AGAIN.test(once); count += 1) {
    once = once.replace(/%25|%2B/gi, decodeURIComponent);
  }
  try {
    const text = plainLine(decodeURIComponent(once.replaceAll("+", " ")));
    if (lengthOf(text) <= maxChars) return { text, problem: "" };
    return { text: "", problem: `${subject} has ${lengthOf(text)} characters; the limit is ${maxChars}.` };
  } catch {
    return { text: "", problem: `${subject} is damaged.` };
  }
}
