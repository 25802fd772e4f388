/**
 * Finds the texts that an arrow, a status bar or a wall crosses although they have the best place there is. Each gets a plate.
 * A plate is `pale` if it would hide so much of an arrow that nobody could follow it.
 *
 * @typedef {import("./boxes.js").Box} Box
 * @typedef {import("./layout-types.js").Arrow} Arrow
 */

import { piecesOf, restOf, showsRest } from "./arrows.js";
import { crosses } from "./boxes.js";
import { lettersOf, runsAlong, TEXT_LINE_PX } from "./label-placement.js";

/** @param {Box[]} texts @param {Arrow[]} arrows @param {number} now the height of the now-line
 * @param {{x: number, y0: number, y1: number}[]} [bars] and walls */
export function platesFor(texts, arrows, now, bars = []) {
  const lines = arrows.flatMap((arrow) => [
    ...piecesOf(arrow.weight === "quiet" ? { ...arrow.way, faint: true } : arrow.way),
    ...(showsRest(arrow) ? restOf(arrow.way) : []),
  ]);
  for (const { x, y0, y1 } of bars) lines.push({ x0: x, y0, x1: x, y1, faint: true });
  return texts.flatMap((box) => {
    const letters = lettersOf(box);
    const under = lines.filter((line) => crosses(line, letters));
    // Along a turned label runs only its own arrow, which must not strike it out.
    const pale = box.angle === 0 && under.some((line) => !line.faint && (box.h > TEXT_LINE_PX || runsAlong(line, box)));
    return under.length > 0 || Math.abs(box.y - now) < box.h / 2 ? { ...box, pale } : [];
  });
}
