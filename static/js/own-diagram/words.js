// The labels beside events and on arrows, broken into lines. Lengths are in characters.

/** The label of an event, and whether it is a crash. @param {import("../wire.js").FigureEvent} event */
export const eventWords = ({ kind, text }) =>
  [kind === "crash" || kind === "restart" ? kind : "", text].filter(Boolean).join(": ");

/** Wide scripts and emoji count twice. @param {string} text */
export const widthOf = (text) => [...text].reduce((sum, one) => sum + (one >= "\u2e80" ? 2 : 1), 0);

/** A word is broken only if it is wider than a line. @param {string} text @param {number} width */
export function wrapped(text, width) {
  /** @type {string[]} */
  const lines = [];
  for (const word of text.split(" ").filter(Boolean)) {
    const pieces = widthOf(word) > width ? [...word] : [word];
    for (const [index, piece] of pieces.entries()) {
      const joined = `${lines.at(-1)}${index === 0 ? " " : ""}${piece}`;
      if (lines.length > 0 && widthOf(joined) <= width) lines[lines.length - 1] = joined;
      else lines.push(piece);
    }
  }
  return lines;
}

/** A longer word may be broken. */
const WORD_MAX = 14;

/** The least width at which each text has at most so many lines. @param {string[]} texts @param {number} lines */
export function widthFor(texts, lines) {
  const words = texts.flatMap((text) => text.split(" "));
  let width = Math.min(Math.max(0, ...words.map(widthOf)), WORD_MAX);
  while (texts.some((text) => wrapped(text, width).length > lines)) width += 1;
  return width;
}
