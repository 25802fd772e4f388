/**
 * Places the words beside the marks on the lifelines. Equal marks of one tick share one caption.
 * The marks of a traitor that lies have none, and each copy of a twin has its own.
 *
 * @typedef {import("./layout-types.js").Marks} Marks
 * @typedef {import("./layout-types.js").Mark} Mark
 * @typedef {import("./label-placement.js").Ground} Ground
 */

import { box, meet } from "./boxes.js";
import { placeFactLabels } from "./facts.js";
import { avoiding, cheapest, isRepeated, occupy, SMALLER, TEXT_LINE_PX, without } from "./label-placement.js";
import { lifelinesBetween } from "./lifelines.js";
import { groupBy, marksLabels } from "./shared-labels.js";
import { wrap } from "../../text/format.js";

/** Between a mark and its caption. */
const AWAY_PX = 8;
/** The widths at which a caption is wrapped, as shares of its whole width. */
const WRAPS = [1, 0.7, 0.58, 0.45];
/** A caption has two lines at most, or one for so many characters. */
const CHARS_PER_LINE = 10;
/** A shared caption is tried beside so many marks from each end. */
const TRIED_MARKS = 2;
/** Away from the mark, and down. Further away, the arrows that arrive and those that leave have room between them. */
const SHIFTS_PX = [...[0, -9, 9, -15, 15, -22, 22].map((down) => [0, down]), [18, 0], [36, 0]];
/** A caption ends so far below its mark if it can, because the now-line rests there. */
const FOOT_PX = 12;
/** Across more arrows, the dots of several nodes have their words only under the pointer. */
const MOST_CROSSED_BY_DOTS = 2;
/** `perPxPastNeighbour`, `atOtherMark`: there the caption of one node seems to belong to the next lifeline. */
const COST = {
  otherSide: 1,
  onLifeline: 22,
  perLine: 5,
  perShiftedPx: 0.4,
  outOfSight: 200,
  inner: 3,
  perPxPastNeighbour: 0.8,
  atOtherMark: 50,
};

/** @param {Marks["lanes"]} lanes @param {number} from the x of a lifeline @param {number} to */
const pxPastNeighbour = (lanes, from, to) =>
  lifelinesBetween(lanes, from, to).length > 0 ? Math.abs(to - from) - lanes.gap : 0;

/** Between the copies of a twin, a caption could belong to either. @param {Marks["lanes"]} lanes @param {Mark} mark */
function sidesFor(lanes, { twin, x }) {
  if (!twin) return [1, -1];
  return lifelinesBetween(lanes, x, x + lanes.twinGap + 1).length > 0 ? [-1] : [1];
}

/** The marks that say something else about other nodes at the same tick. @param {Marks} marks @param {Mark} mark */
const otherMarks = ({ shelves, events }, { cell, seq, x, y }) =>
  (cell ? shelves.at(y) : [])
    .filter((one) => one.type === "mark")
    .filter(
      (one) => one.cell && one.cell.label !== cell?.label && one.x !== x && events[one.seq].at === events[seq].at,
    );

/** Beside a mark, or right below or above it, where the arrows to both sides leave room. The cheapest come first.
 * @param {Marks} marks @param {Mark} mark @param {number} w @param {number} h @param {boolean} isShared */
function placesAround(marks, mark, w, h, isShared) {
  const { lanes, settings } = marks;
  const away = (mark.y1 - mark.y0 + h) / 2 + 1;
  // The ring of a broken cell takes the nearest places.
  const distances = [away, -away, away + AWAY_PX, ...(mark.cell?.broken ? [-away - AWAY_PX / 2] : [])];
  const onLifeline = mark.twin || mark.x + w / 2 > settings.width ? [] : distances;
  const places = onLifeline.map((dy) => ({ box: box(mark.x, mark.y + dy, w, h), cost: COST.onLifeline }));
  const y = mark.y - Math.max(h / 2 - FOOT_PX, 0);
  for (const side of sidesFor(lanes, mark)) {
    const x = mark.x + side * ((mark.w + w) / 2 + AWAY_PX + (mark.cell?.broken ? AWAY_PX / 2 : 0));
    const cost =
      (side > 0 === Boolean(mark.cell) ? 0 : COST.otherSide) +
      (x + w / 2 > settings.width ? COST.outOfSight : 0) +
      (isShared ? 0 : pxPastNeighbour(lanes, mark.x, x + (side * w) / 2) * COST.perPxPastNeighbour);
    for (const [out, down] of SHIFTS_PX) {
      // Beyond the middle of the gap, a caption would begin at the next lifeline.
      if (out > 0 && mark.w / 2 + AWAY_PX + out > lanes.gap / 2) continue;
      const shifting = (2 * out + Math.abs(down)) * COST.perShiftedPx;
      places.push({ box: box(x + side * out, y + down, w, h), cost: cost + shifting });
    }
  }
  const others = otherMarks(marks, mark).map((one) =>
    box(one.x, one.y, one.w + 4 * AWAY_PX, one.y1 - one.y0 + 2 * AWAY_PX),
  );
  for (const place of places) {
    const near = others.filter((one) => meet(one, place.box));
    const isOver = (/** @type {{x: number}} */ { x }) => Math.abs(x - place.box.x) < w / 2;
    // Right above or below the cell of another node, it would be read as that cell's.
    if (near.length > 0) place.cost += near.some(isOver) && !isOver(mark) && !isShared ? Infinity : COST.atOtherMark;
  }
  return places.sort((a, b) => a.cost - b.cost);
}

/** The best place for a text beside any of some marks.
 * @param {Marks} marks @param {Mark[]} beside @param {string} text @param {Ground} ground
 * @param {number} [mostCrossed] how many arrows may pass through it */
function bestPlace(marks, beside, text, ground, mostCrossed = Infinity) {
  if (!text.trim()) return undefined;
  const measure = (/** @type {string} */ one) => marks.settings.measure(one) * SMALLER;
  let found;
  let lowest = Infinity;
  for (const share of WRAPS) {
    const lines = wrap(text, measure(text) * share, measure);
    const wrapping = (lines.length - 1) * COST.perLine;
    if (wrapping >= lowest || lines.length > Math.max(2, text.length / CHARS_PER_LINE)) break;
    const [w, h] = [Math.max(...lines.map(measure)), lines.length * TEXT_LINE_PX];
    for (const [index, mark] of beside.entries()) {
      const least = wrapping + (index > 0 && index < beside.length - 1 ? COST.inner : 0);
      if (least >= lowest) continue;
      const best = cheapest(ground, placesAround(marks, mark, w, h, beside.length > 1), null, mostCrossed);
      if (least + best.cost >= lowest) continue;
      lowest = least + best.cost;
      found = { mark, caption: { lines, box: { ...best.box, isCaption: true } } };
    }
  }
  return found;
}

/** Writes the first of the texts that has room beside a mark.
 * @param {Marks} marks @param {Mark} mark @param {string[]} texts @param {number} [mostCrossed]
 * @returns {boolean} whether one had room */
export function placeCaption(marks, mark, texts, mostCrossed) {
  return texts.some((text) => {
    mark.caption = bestPlace(marks, [mark], text, marks.ground, mostCrossed)?.caption;
    if (mark.caption) occupy(marks.ground, mark.caption.box);
    return mark.caption;
  });
}

/** The best place for the first form of a shared caption that has room.
 * @param {Marks} marks @param {Mark[]} beside @param {Mark[]} equal @param {Ground} ground
 * @param {number} [mostCrossed] */
function sharedPlace(marks, beside, equal, ground, mostCrossed) {
  const ids = equal.map(({ seq }) => marks.events[seq].node ?? "");
  for (const text of marksLabels(marks.nodes, equal[0].cell ?? { label: "" }, ids)) {
    const found = bestPlace(marks, beside, text, ground, mostCrossed);
    if (found) return found;
  }
  return undefined;
}

/** @param {Marks} marks @param {Mark[]} added in the order of their events */
export function placeCellCaptions(marks, added) {
  const { ground, events, byKey } = marks;
  placeFactLabels(marks, added);
  const contentOf = (/** @type {Mark} */ { seq, cell, twin, x }) =>
    [events[seq].at, twin && x, cell?.broken && cell.known, cell?.label, cell?.text, cell?.hue, cell?.state].join("\n");
  // Where room is short, honest nodes come first.
  for (const equal of groupBy(
    added.filter(({ kind, traitor }) => kind === "cell" && !traitor).sort((a, b) => Number(a.twin) - Number(b.twin)),
    contentOf,
  ).values()) {
    const inOrder = [...equal].sort((a, b) => a.x - b.x);
    const ends = [...new Set([...inOrder.slice(0, TRIED_MARKS), ...inOrder.slice(-TRIED_MARKS)])];
    // Two cells of one event never show together, so their captions may have the same place.
    const plain = equal.length === 1 && equal[0].cell?.broken ? byKey.get(`cell ${equal[0].seq}`) : undefined;
    const old = plain?.type === "mark" && !plain.equal ? plain.caption : undefined;
    const [{ cell, y }] = equal;
    const said = `${cell?.hue} ${cell?.label}`;
    const mayBeLeftOut = !cell?.broken && !marks.settings.printed && !ground.isCloseUp;
    const usual = mayBeLeftOut && equal.length > 1 && !cell?.text ? MOST_CROSSED_BY_DOTS : Infinity;
    const mostCrossed = mayBeLeftOut && isRepeated(marks.written, said, y) ? 0 : usual;
    const found = sharedPlace(marks, ends, equal, old ? without(ground, old.box) : ground, mostCrossed);
    if (!found) continue;
    marks.written.set(said, y);
    found.mark.caption = found.caption;
    occupy(ground, found.caption.box);
    if (equal.length > 1) for (const mark of equal) mark.equal = equal;
  }
}

/** The marks with the captions that are true after `count` events: a shared caption counts only the
 * marks that have happened, and stands beside one of them.
 * @param {Marks} marks @param {Mark[]} shown @param {number} count @param {boolean} spoilers @returns {Mark[]} */
export function captionsAt(marks, shown, count, spoilers) {
  /** @type {import("./boxes.js").Box[]} */
  const moved = [];
  return shown.map((mark) => {
    const { equal } = mark;
    const happened = equal?.filter(({ seq, until = Infinity }) => seq < count && count <= until) ?? [];
    if (!equal || happened.length === equal.length || (spoilers && happened.length === 0)) return mark;
    const carrier = equal.find(({ caption }) => caption);
    // The texts of a close-up have one place each, so this one waits until it is true.
    if (marks.ground.isCloseUp || !carrier?.caption || mark !== (happened.includes(carrier) ? carrier : happened[0]))
      return { ...mark, caption: undefined };
    const ground = avoiding(without(marks.ground, carrier.caption.box), moved);
    const caption = sharedPlace(marks, [mark], happened, ground)?.caption;
    if (caption) moved.push(caption.box);
    return { ...mark, caption };
  });
}
