// Decides where a diagram that is longer than a page may be cut: before a round, in a gap of the
// time axis, or else where the cut passes through no text.

/** Low slices fill pages of A4, upright and across; of a very long picture few high ones are made. */
const LOW = 190;
const HIGH = 540;
const LONG = 5_000;
const LEAST = 60;

/** @typedef {{from: number, to: number}} Slice */
/** @typedef {Slice[]} Part what should stand on one page, if it fits */

/** @param {number} height of the whole picture
 * @param {number[]} rounds where each begins, and breaks @param {Slice[]} texts
 * @returns {Part[]} */
export function pagesOf(height, rounds, texts) {
  const most = height > LONG ? HIGH : LOW;
  const cuts = rounds.filter((y) => y > LEAST && y < height - LEAST).sort((a, b) => a - b);
  const edges = [0, ...cuts, height];
  const quiet = gapsBetween(texts);
  return edges.slice(1).map((to, index) => slicesOf(edges[index], to, quiet, most));
}

/** @param {number} from @param {number} end @param {number[]} quiet @param {number} most
 * @returns {Part} */
function slicesOf(from, end, quiet, most) {
  if (end - from <= most) return [{ from, to: end }];
  const to = quiet.filter((y) => y >= from + LEAST && y <= from + most).at(-1)
    ?? quiet.find((y) => y > from + most && y <= from + HIGH && y < end) ?? from + most;
  return [{ from, to }, ...slicesOf(to, end, quiet, most)];
}

/** The heights just above a text at which no other text stands. @param {Slice[]} texts */
function gapsBetween(texts) {
  const gaps = [];
  let covered = 0;
  for (const { from, to } of [...texts].sort((a, b) => a.from - b.from)) {
    if (Math.floor(from) >= covered) gaps.push(Math.floor(from));
    covered = Math.max(covered, to);
  }
  return gaps;
}
