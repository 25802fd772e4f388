/**
 * Finds the texts that an arrow crosses although they have the best place there is. Each gets a plate.
 *
 * @typedef {import("./boxes.js").Box} Box
 * @typedef {import("./layout-types.js").Arrow} Arrow
 */

import { piecesOf, restOf, showsRest } from "./arrows.js";
import { crosses } from "./boxes.js";
import { lettersOf } from "./label-placement.js";

/** @param {{box: Box, own?: Arrow}[]} texts `own`: the arrow that a text labels @param {Arrow[]} arrows */
export function platesFor(texts, arrows) {
  const lines = arrows.flatMap((arrow) =>
    [...piecesOf(arrow.way), ...(showsRest(arrow) ? restOf(arrow.way) : [])].map((line) => ({ arrow, line })),
  );
  return texts.flatMap(({ box, own }) => {
    const letters = lettersOf(box);
    return lines.some(({ arrow, line }) => arrow !== own && crosses(line, letters)) ? box : [];
  });
}
