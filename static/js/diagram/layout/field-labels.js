/**
 * The labels of “Raw fields”: a message's kind and its fields, upright on a plate that interrupts its arrow.
 *
 * @typedef {import("./layout-types.js").Marks} Marks
 * @typedef {import("./layout-types.js").Arrow} Arrow
 * @typedef {import("./label-placement.js").Label} Label
 */

import { box } from "./boxes.js";
import { cheapest, labelAt, MOST_LINES, SMALLER, TEXT_LINE_PX } from "./label-placement.js";
import { formatValue, shorten } from "../../text/format.js";

/** A plate is about as wide as the gap between two lifelines, within these bounds. */
const WIDTH_PX = { least: 112, most: 230, besideLifelines: 26, padding: 10 };
/** The selected message's panel has the rest. */
const FIELD_LINES_MAX = 7;
const VALUE_MAX_CHARS = 60;
/** The shares of its arrow at which a plate may stand, the best first. */
const SHARES = [0.5, 0.4, 0.6, 0.3, 0.7, 0.22, 0.78, 0.14, 0.86];
/** So far it may move aside, in its own widths, and still lie on the arrow. */
const ASIDE = [0, -0.35, 0.35];
const COST_ASIDE = 30;

/** Between close lifelines, each field takes a line of its own. @param {Marks["lanes"]} lanes */
export const plateRoom = ({ gap }) => (gap < WIDTH_PX.most ? 5 : 2) * TEXT_LINE_PX;

/** As many fields on each line as fit; none is broken.
 * @param {Marks} marks @param {Arrow} arrow @returns {string[]} */
export function fieldLines({ settings, lanes }, { message }) {
  const room = Math.min(Math.max(lanes.gap - WIDTH_PX.besideLifelines, WIDTH_PX.least), WIDTH_PX.most);
  const measure = (/** @type {string} */ text) => settings.measure(text) * SMALLER;
  /** @type {string[]} */
  const lines = [];
  const declared = settings.description?.messages.find(({ kind }) => kind === message.kind)?.fields ?? [];
  for (const { name } of declared.filter((one) => one.name in message.body)) {
    const whole = `${name.replaceAll("_", " ")}: ${formatValue(message.body[name])}`;
    const field = shorten(whole.slice(0, name.length + VALUE_MAX_CHARS), WIDTH_PX.most, measure);
    if (lines.length > 0 && measure(`${lines.at(-1)} · ${field}`) <= room) lines[lines.length - 1] += ` · ${field}`;
    else lines.push(field);
  }
  return lines.length > FIELD_LINES_MAX ? [...lines.slice(0, FIELD_LINES_MAX - 1), "…"] : lines;
}

/** @param {Marks} marks @param {number} titleWidth @param {string[]} fields */
export const plateWidth = ({ settings }, titleWidth, fields) =>
  Math.max(titleWidth, ...fields.map((line) => settings.measure(line) * SMALLER)) + WIDTH_PX.padding;

/** The label at the best free place on a line, or `tight` if there is none.
 * @param {Marks} marks @param {Label} label @param {import("./arrows.js").Way} line @returns {Label} */
export function placePlate({ ground }, label, line) {
  const { x0, y0, x1, y1 } = line;
  const height = TEXT_LINE_PX * (1 + (label.fields?.length ?? 0)) + 4;
  const places = ASIDE.flatMap((aside) =>
    SHARES.map((share, rank) => ({
      box: box(x0 + share * (x1 - x0) + aside * label.w, y0 + share * (y1 - y0), label.w, height),
      cost: rank + (aside ? COST_ASIDE : 0),
    })),
  );
  // A plate hides the lines behind it, so it stays legible however many there are.
  const { x, y, tight } = labelAt(
    cheapest({ ...ground, keepsLabels: true }, places, line, MOST_LINES),
    label.text,
    ground,
  );
  return { ...label, x, y, angle: 0, tight };
}
