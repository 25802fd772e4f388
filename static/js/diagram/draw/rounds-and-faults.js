/**
 * Makes the elements of bands: rounds, partitions, crashes. They lie below everything else.
 *
 * @typedef {import("../layout/rounds-and-faults.js").Band} Band
 */

import { FORK_PX } from "../layout/twins.js";
import { setAttributes, svg } from "../../ui/svg.js";

const HATCH = "dg-hatch";
const HATCH_LIGHT = "dg-hatch-light";
const INSET = 8;
/** Below the beginning of a partition, so that the arc of a cut link passes under its label. */
const ARC_FOOT_PX = 16;
/** As many as diagram-walls.css has. */
const SIDE_TINTS = 3;

/** @param {string} id @param {number} size */
const pattern = (id, size) => svg("pattern", {
  id, width: size, height: size, patternUnits: "userSpaceOnUse", patternTransform: "rotate(45)",
}, [svg("rect", { class: "dg-hatch-line", width: 2, height: size })]);

export const defs = () => svg("defs", {}, [pattern(HATCH, 6), pattern(HATCH_LIGHT, 9)]);

/** The tooltips of the bands without words. @type {{[kind: string]: string}} */
const HINTS = {
  down: "The node is down",
  paused: "The node is paused",
  traitor: "The node is a traitor",
  twins: "A traitor that runs as two copies, each following the rules",
  walls: "Partition",
};

/** @param {Band} band */
export function makeBand(band) {
  const parts = SHAPES[band.kind]?.(band) ?? [];
  if (band.kind in HINTS) for (const part of parts) part.append(svg("title", {}, [HINTS[band.kind]]));
  return svg("g", { class: "dg-band", "data-kind": band.kind }, parts);
}

/** @type {{[kind: string]: (band: Band) => SVGElement[]}} */
const SHAPES = {
  round: () => [rect("dg-round", 8)],
  cut: ({ sides = [] }) => sides.map(({ group }) => svg("rect", { class: "dg-side", "data-group": group % SIDE_TINTS })),
  walls: ({ walls = [], links = [] }) => [
    ...walls.map(({ look }) => svg("path", { class: "dg-wall", "data-look": look })),
    ...links.map(() => svg("path", { class: "dg-cut-link" })),
  ],
  "round-title": (band) => [text(band, "dg-over")],
  "cut-title": (band) => [text(band, "dg-words")],
  down: () => [rect("dg-gap", 4), rect("dg-down", 4, HATCH)],
  paused: () => [rect("dg-gap", 4), rect("dg-paused", 4, HATCH_LIGHT)],
  traitor: () => [svg("path", { class: "dg-unlane" }), svg("path", { class: "dg-traitor" })],
  twins: () => [svg("path", { class: "dg-traitor" })],
  "twin-side": (band) => [text(band, "dg-twin-side")],
  violation: (band) => [svg("path", { class: "dg-violation", pathLength: 1 }), rect("dg-plate", 5),
    ...band.xs.map(() => svg("circle", { class: "dg-concerned", r: 6 })), text(band, "dg-alarm")],
  break: (band) => [rect("dg-gap", 0), svg("path", { class: "dg-break" }), text(band, "dg-pause")],
  omission: () => [svg("path", { class: "dg-omission" })],
  heading: (band) => [svg("path", { class: "dg-heading-rule" }), text(band, "dg-heading")],
  end: (band) => [text(band, "dg-pause")],
};

/** @param {string} name @param {number} rx @param {string} [hatch] */
const rect = (name, rx, hatch) =>
  svg("rect", { class: name, rx, fill: hatch ? `url(#${hatch})` : null });

/** @param {Band} band @param {string} name */
const text = (band, name) => svg("text", { class: name }, [band.text]);

/** An arc between two lifelines, which passes over those between them. @param {number[]} ends @param {number} y */
const linkArc = ([from, to], y) => `M${from} ${y}C${from} ${y - 18} ${to} ${y - 18} ${to} ${y}`;

/** @param {Element} group @param {Band} band @param {{left: number, right: number}} page */
export function shapeBand(group, band, page) {
  const parts = [...group.children];
  PLACES[band.kind]?.(parts, band, page);
  if (!band.words) return;
  const { x, y, w } = band.words;
  setAttributes(parts[parts.length - 1], { x: band.kind === "violation" ? x : x - w / 2, y, dy: "0.34em" });
  if (band.kind === "violation") setAttributes(group, { "data-violation": band.seq });
}

/** @param {Element} part @param {number} x @param {number} y @param {number} width
 * @param {number} high */
const stretch = (part, x, y, width, high) =>
  setAttributes(part, { x, y, width: Math.max(width, 0), height: Math.max(high, 0) });

/** @typedef {(parts: Element[], band: Band, page: {left: number, right: number}) => void} Placer */

/** @type {Placer} */
function round([ground], band, page) {
  const width = page.right - page.left - 2 * INSET;
  stretch(ground, page.left + INSET, band.y0, width, band.y1 - band.y0);
}

/** @type {Placer} */
function sides(parts, { sides: all = [], y0, y1 }) {
  all.forEach(({ left, right }, index) => stretch(parts[index], left, y0, right - left, y1 - y0));
}

/** @type {Placer} */
function walls(parts, { walls: all = [], links = [], y0, y1 }) {
  all.forEach(({ x }, index) => setAttributes(parts[index], { d: `M${x} ${y0}V${y1}` }));
  links.forEach((ends, index) => setAttributes(parts[all.length + index], { d: linkArc(ends, y0 + ARC_FOOT_PX) }));
}

/** @type {Placer} */
function along(parts, band) {
  for (const part of parts) stretch(part, band.xs[0] - 6, band.y0, 12, band.y1 - band.y0);
}

/** @type {Placer} */
function traitor(parts, band) {
  for (const part of parts) setAttributes(part, { d: band.xs.map((x) => `M${x} ${band.y0}V${band.y1}`).join("") });
}

/** @type {Placer} */
function twins([lines], { xs, y0, y1, forks }) {
  const [middle, top] = [(xs[0] + xs[xs.length - 1]) / 2, y0 - FORK_PX];
  const start = (/** @type {number} */ x) => (forks ? `M${middle} ${top}C${middle} ${y0} ${x} ${top} ${x} ${y0}` : `M${x} ${y0}`);
  setAttributes(lines, { d: xs.map((x) => `${start(x)}V${y1}`).join("") });
}

/** A line through the plate and the nodes concerned; across the page if none is named. @type {Placer} */
function violation([line, plate, ...rings], { y0, xs, words }, page) {
  if (!words) return;
  const ends = xs.length > 0 ? [...xs, words.x] : [page.left + INSET, page.right - INSET];
  setAttributes(line, { d: `M${Math.min(...ends)} ${y0}H${Math.max(...ends)}` });
  stretch(plate, words.x - words.w / 2, words.y - words.h / 2, words.w, words.h);
  xs.forEach((cx, index) => setAttributes(rings[index], { cx, cy: y0 }));
}

/** @type {Placer} */
function heading([rule], { y0, words }, page) {
  if (words) setAttributes(rule, { d: `M${words.x + words.w / 2 + INSET} ${y0}H${page.right - INSET}` });
}

/** A torn strip of paper: the lifelines stop at one edge and go on at the other. @type {Placer} */
function pause([ground, line], { y0, y1 }, page) {
  stretch(ground, page.left, y0, page.right - page.left, y1 - y0);
  setAttributes(line, { d: tear(y0, page) + tear(y1, page) });
}

/** @type {Placer} */
function omission([line], { y0 }, { left, right }) {
  setAttributes(line, { d: `M${left} ${y0}${"q3 -3 6 0t6 0".repeat(Math.ceil((right - left) / 12))}` });
}

/** @param {number} y @param {{left: number, right: number}} page */
const tear = (y, { left, right }) =>
  `M${left} ${y}${"q6 -5 12 0t12 0".repeat(Math.ceil((right - left) / 24))}`;

/** @type {{[kind: string]: Placer}} */
const PLACES = {
  round, cut: sides, walls, down: along, paused: along, traitor, twins, violation,
  break: pause, omission, heading,
};
