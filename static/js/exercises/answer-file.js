// Puts a student's answer into the file of an exercise, and finds a line of that file in the answer.

/**
 * @typedef {object} Worksheet see protocols/exercises/worksheet.py
 * @property {string} name
 * @property {string} title
 * @property {string} topic
 * @property {string} task
 * @property {[string, string][]} names
 * @property {string[]} hints
 * @property {string[]} checks
 * @property {string} query
 * @property {string} main
 * @property {string} before
 * @property {string} given
 * @property {string} gap
 * @property {string} after
 */
/** @typedef {Pick<Worksheet, "before" | "given" | "after">} Parts */

export const INDENT = "    ";
const lineBreaks = (/** @type {string} */ text) => text.split("\n").length - 1;

/** The answer becomes the method's body, even if it begins at the margin. Text from a web
 * page may be indented with tabs or no-break spaces. @param {Parts} sheet @param {string} answer */
export function fileWith({ before, after }, answer) {
  const lines = answer.split("\n").map((line) => line.replace(/^\s+/, (space) => space.replaceAll("\t", INDENT).replace(/\s/g, " ")));
  const depths = lines.filter((line) => /^ *[^ #]/.test(line)).map((line) => line.search(/[^ ]/));
  const common = new RegExp(`^ {0,${Math.min(INDENT.length, ...depths)}}`);
  return `${before}${lines.map((line) => line.replace(common, INDENT + INDENT)).join("\n")}\n${after}`;
}

/** The number that a line of the file has in the field; 0 if the field does not show it.
 * Python reports an unfinished block at the first line of code after the answer.
 * @param {Parts} sheet @param {string} answer @param {number} line */
export function lineInField({ before, given, after }, answer, line) {
  const shown = line - lineBreaks(before) + lineBreaks(given);
  const last = lineBreaks(given) + lineBreaks(answer.trimEnd()) + 1;
  const next = lineBreaks(given) + lineBreaks(answer) + lineBreaks(after.slice(0, after.search(/\S/))) + 2;
  return shown < 1 || shown > next ? 0 : Math.min(shown, last);
}

/** The file up to the task and its hints. @param {Parts} sheet @param {string} answer */
export const protocolText = (sheet, answer) => fileWith(sheet, answer).split(/^EXERCISE\b/m)[0].trimEnd();
