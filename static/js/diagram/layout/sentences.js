/**
 * Places the sentences of a close-up, such as “Attempts 2 to 12 are lost”, in the room that the time scale has left them.
 *
 * @typedef {import("./layout-types.js").Marks} Marks
 */

import { box } from "./boxes.js";
import { cheapest, occupy, PAD, SMALLER, TEXT_LINE_PX } from "./label-placement.js";

/** The shares of the free width on the left of a sentence, the best first. */
const SHARES = [0.5, 0.35, 0.65, 0.2, 0.8, 0.02, 0.98];

/** @param {Marks} marks @returns {Marks["sentences"]} */
export function placeSentences({ scale, lanes, ground, settings }) {
  return scale.sentences.map(({ seq, lines, y }) => {
    const w = Math.max(...lines.map(settings.measure)) * SMALLER + PAD;
    const free = lanes.width - lanes.axis - w;
    const places = SHARES.map((share, cost) => ({
      box: box(lanes.axis + share * free + w / 2, y, w, lines.length * TEXT_LINE_PX),
      cost,
    }));
    const place = cheapest(ground, places, null, Infinity).box;
    occupy(ground, place);
    return { kind: "sentence", seq, lines, box: place };
  });
}
