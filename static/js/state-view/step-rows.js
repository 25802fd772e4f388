// Below a phone's diagram, a step's view has lower rows. If they still do not fit, those far from the rings fold.

/** @typedef {import("../wire.js").ViewGroup} ViewGroup */
/** @typedef {import("./stretch.js").Range} Range */
/** @typedef {{top: number, bottom: number, end: number, isRinged: boolean}} Row `end` is below the cells' notes */

/** Two lines of text fit. */
const CELL_PX = 26;
const FOLD_PX = 14;
const TITLE_PX = 12;

/** The ranges of the height that shrink, and those that fold.
 * @param {Map<string, ViewGroup>} groups above the footer @param {number} height of these groups
 * @param {string[]} ringed @param {number} room px @returns {{shrunk: Range[], folded: Range[]}} */
export function fitRows(groups, height, ringed, room) {
  // Edges run from row to row.
  if ([...groups.keys()].some((key) => key.startsWith("edge"))) return { shrunk: [], folded: [] };
  const rows = rowsOf(groups, height, ringed);
  const distance = (/** @type {Row} */ row) =>
    Math.min(height + row.top, ...rows.filter((one) => one.isRinged).map(({ top }) => Math.abs(top - row.top)));
  const spare = rows.filter((row) => !row.isRinged).sort((a, b) => distance(b) - distance(a));
  const choices = [0, ...spare.map((_, at) => at + 1)]
    .filter((count) => count === 0 || count < rows.length)
    .map((count) => rangesOf(rows, spare.slice(0, count)));
  const heights = choices.map(({ shrunk, folded }) =>
    [...shrunk, ...folded].reduce((sum, [from, to, length]) => sum + length - (to - from), height),
  );
  // A fold has to save more than its own height.
  if (heights[0] <= room + FOLD_PX) return choices[0];
  const enough = Math.max(room, Math.min(...heights) + FOLD_PX);
  return choices[heights.findIndex((one) => one <= enough)];
}

/** The “…” that opens the whole view. @param {number} y @returns {ViewGroup} */
export const foldAt = (y) => ({
  at: [0, y],
  name: "Show the whole view",
  size: [24, FOLD_PX - 2],
  shapes: { texts: [[12, 2, "…", "accent", true, "middle", 13, 0]] },
});

/** @param {Map<string, ViewGroup>} groups @param {number} height @param {string[]} ringed @returns {Row[]} */
function rowsOf(groups, height, ringed) {
  /** @type {Row[]} */
  const rows = [];
  const parts = [...groups].flatMap(([key, group]) => extentOf(key, group, ringed.includes(key)) ?? []);
  for (const part of parts.sort((a, b) => a.top - b.top)) {
    const last = rows.at(-1);
    if (last && part.top < last.bottom) {
      last.bottom = Math.max(last.bottom, part.bottom);
      last.isRinged ||= part.isRinged;
    } else rows.push({ ...part, end: height });
  }
  return rows.map((row, at) => ({ ...row, end: rows[at + 1]?.top ?? height }));
}

/** @param {string} key @param {ViewGroup} group @param {boolean} isRinged */
function extentOf(key, { at: [, y], cell, size, shapes }, isRinged) {
  if (cell && size) return { top: y, bottom: y + size[1], isRinged };
  if (key.startsWith("title ")) return { top: y - TITLE_PX / 2, bottom: y + TITLE_PX / 2, isRinged };
  const slot = /^(slots?|empty row)\b/.test(key) && shapes?.boxes?.[0];
  return slot ? { top: y, bottom: y + slot[3], isRinged } : null;
}

/** @param {Row[]} rows @param {Row[]} hidden @returns {{shrunk: Range[], folded: Range[]}} */
function rangesOf(rows, hidden) {
  /** @type {Range[][]} */
  const [shrunk, folded] = [[], []];
  for (const row of rows) {
    const [last, margin] = [folded.at(-1), (row.bottom - row.top - CELL_PX) / 2];
    if (hidden.includes(row) && last?.[1] === row.top) last[1] = row.end;
    else if (hidden.includes(row)) folded.push([row.top, row.end, FOLD_PX]);
    else if (margin > 0) shrunk.push([row.top, row.top + margin, 0], [row.bottom - margin, row.bottom, 0]);
  }
  return { shrunk, folded };
}
