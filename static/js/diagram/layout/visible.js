/**
 * Chooses the arrows and marks to draw: those in sight, but never so many that the page becomes
 * slow. What is selected or has the focus is always drawn.
 *
 * @typedef {import("./layout-types.js").Marks} Marks
 * @typedef {import("./layout-types.js").Arrow} Arrow
 * @typedef {import("./layout-types.js").Thing} Thing
 * @typedef {{pinned: string|null, hovered: string|null, focused: string|null,
 *   cause: string|null, current: string|null, now: number, jumping?: boolean, sight: Sight}} Eyes
 * @typedef {{from: number, to: number, left: number, right: number}} Sight a rectangle of the paper
 * @typedef {{spoilers: boolean, count: number}} Playhead
 */

import { captionsAt } from "./captions.js";

/** Arrows drawn as themselves, and lines drawn as a crowd, at most. */
const ARROWS = 300;
const CROWD = 600;
/** While the paper jumps from place to place, a dense window draws only a few arrows as themselves. */
const WHILE_JUMPING = { dense: 80, drawn: 16 };
/** A label may reach so far above and below its arrow. */
const LABEL_PX = 30;

/** @param {{seq: number}} a @param {{seq: number}} b */
const bySeq = (a, b) => a.seq - b.seq;

/** @param {Marks} marks @param {number} from @param {number} to @param {Playhead} view
 * @param {Eyes} eyes */
export function visibleMarks(marks, from, to, view, eyes) {
  const found = marks.shelves.find(from, to);
  for (const thing of found) if (thing.y0 > to + LABEL_PX || thing.y1 < from - LABEL_PX) found.delete(thing);
  for (const arrow of marks.open) if (arrow.y0 <= to && arrow.y1 >= from) found.add(arrow);
  const kept = new Set([eyes.pinned, eyes.hovered, eyes.focused, eyes.cause]);
  for (const name of kept) addNamed(marks, found, name);
  const shown = [...found].filter(({ seq }) => view.spoilers || seq < view.count).sort(bySeq);
  const arrows = shown.filter(isArrow);
  const small = captionsAt(marks, shown.filter(isMark).filter((mark) => appliesAt(mark, view.count)), view.count, view.spoilers);
  const most = eyes.jumping && arrows.length > WHILE_JUMPING.dense ? WHILE_JUMPING.drawn : ARROWS;
  // Paper does not scroll, so nobody could find out where an arrow from beyond its upper edge began.
  if (marks.settings.printed) return { arrows: arrows.filter(({ y0 }) => y0 >= from), small, crowd: [], beyond: 0 };
  if (arrows.length <= most) return { arrows, small, crowd: [], beyond: 0 };
  return { ...thinned(arrows, from, to, kept, most), small };
}

/** A broken cell shows once its violation has happened, and what it replaces until then.
 * @param {import("./layout-types.js").Mark} mark @param {number} count */
const appliesAt = ({ cell, until = Infinity }, count) => (cell?.broken ? cell.known < count : count <= until);

/** @param {Thing} thing @returns {thing is Arrow} */
const isArrow = (thing) => thing.type === "arrow";

/** @param {Thing} thing @returns {thing is import("./layout-types.js").Mark} */
const isMark = (thing) => thing.type === "mark";

/** @param {Marks} marks @param {Set<Thing>} found @param {string|null} name */
function addNamed(marks, found, name) {
  const arrow = name === null ? undefined : marks.byKey.get(`message ${name}`);
  if (arrow) found.add(arrow);
}

/** Where there are too many, those go first that start or end in sight.
 * @param {Arrow[]} arrows @param {number} from @param {number} to @param {Set<string|null>} kept
 * @param {number} most */
function thinned(arrows, from, to, kept, most) {
  const within = (/** @type {number} */ y) => y >= from && y <= to;
  const worth = (/** @type {Arrow} */ { message, y0, y1 }) =>
    (kept.has(message.name) ? 4 : 0) + Number(within(y0)) + Number(within(y1));
  const ranked = [...arrows].sort((a, b) => worth(b) - worth(a) || a.seq - b.seq);
  return {
    arrows: ranked.slice(0, most).sort(bySeq),
    crowd: ranked.slice(most, most + CROWD),
    beyond: Math.max(arrows.length - ARROWS, 0),
  };
}
