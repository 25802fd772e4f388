/**
 * Lists what the legend explains: the colours and signs that are in sight, and none from a hidden future.
 *
 * @typedef {import("./layout-types.js").Marks} Marks
 * @typedef {import("./layout-types.js").Arrow} Arrow
 * @typedef {{sign: string, text: string, hue?: number|null}} Entry
 */
import { FAULT_WORDS } from "../../text/fault-words.js";

import { barsIn, piecesOf } from "./status-bars.js";
import { clip } from "./visible-labels.js";
import { inNaturalOrder } from "../../text/natural-order.js";

/** Less of a bar goes unnoticed. */
const BAR_MIN_PX = 6;

const HARDWARE = {
  "power-lost": FAULT_WORDS.powerloss.noun,
  "disk-lost": "disk lost",
  "disk-empty": "restart with an empty disk",
  "clock-changed": "clock changes speed",
};

/** @param {Marks} marks @param {Pick<import("./view.js").View, "story"|"count"|"spoilers">} view
 * @param {Arrow[]} drawn @param {import("./visible.js").Sight} sight
 * @param {import("./layout-types.js").Mark[]} [small] the marks on the lifelines @returns {Entry[]} */
export function legendOf(marks, { story, count, spoilers }, drawn, sight, small = []) {
  const known = spoilers ? Infinity : count;
  const isSeen = (/** @type {number} */ y0, y1 = Infinity) => y0 <= sight.to && y1 >= sight.from;
  const arrows = drawn.filter(({ seq, way }) => seq < known && clip(way, sight));
  const pieces = barsIn(marks, sight.from, sight.to)
    .flatMap((bar) => piecesOf(marks, bar, known))
    .filter(({ y0, y1 }) => y0 <= sight.to && y1 - Math.max(y0, sight.from) >= BAR_MIN_PX);
  const statuses = pieces.map(({ status }) => status);
  const looks = arrows.flatMap(({ message }) => message.look ?? []);
  const hues = new Map(
    [...looks.filter(({ weight }) => weight !== "quiet"), ...statuses]
      .filter(({ colour }) => colour)
      .map(({ colour, hue }) => [colour, hue]),
  );
  // Of a heartbeat and its acknowledgement, the shorter label names both.
  const quiet = looks
    .filter(({ weight }) => weight === "quiet")
    .map(({ label }) => label)
    .sort((a, b) => a.length - b.length);
  const { y } = marks.scale;
  const spans = story.spans.filter(({ fromSeq, toSeq }) => fromSeq < known && isSeen(y[fromSeq], y[toSeq ?? -1]));
  const ends = (/** @type {string} */ fate) =>
    arrows.some(({ message, end, y1 }) => message.fate === fate && end !== null && end < known && isSeen(y1));
  const begun = pieces.filter(({ seq }) => seq < count);
  const held = new Set(begun.filter(({ status }) => status.lasts === "holding").map(({ status }) => status.name));
  const symbols = new Set(small.filter((mark) => mark.seq < known && isSeen(mark.y, mark.y)).map(({ kind }) => kind));
  const signs = {
    lie: arrows.some(({ message }) => message.lie) && "lie",
    twins: spans.some(({ type }) => type === "twins") && "two copies of one node, each following the rules",
    waiting: begun.some(({ status }) => status.lasts === "waiting") && "waits",
    holding: held.size > 2 ? "holds something" : [...held].join(" or "),
    down: spans.some(({ type }) => type === "down") && "down",
    ...Object.fromEntries(Object.entries(HARDWARE).filter(([kind]) => symbols.has(kind))),
    quiet: quiet[0],
    dropped: ends("dropped") && "not delivered",
    withheld: ends("withheld") && "withheld",
  };
  return [
    ...[...hues.keys()].sort(inNaturalOrder).map((text) => ({ sign: "colour", text, hue: hues.get(text) })),
    ...Object.entries(signs).flatMap(([sign, text]) => (text ? [{ sign, text }] : [])),
  ];
}
