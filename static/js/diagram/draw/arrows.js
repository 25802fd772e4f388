/**
 * Makes the elements of messages (arrow, label, cross, moving head) and of small marks. A
 * finished arrow never changes its place or shape, only how the playhead and the selection make
 * it look.
 *
 * @typedef {import("../layout/layout-types.js").Arrow} Arrow
 * @typedef {import("../layout/layout-types.js").Mark} Mark
 * @typedef {"future"|"flying"|"done"} Stage
 */

import { HARDWARE_SHAPES } from "./hardware-shapes.js";
import { TAG_PX } from "../layout/arrow-labels.js";
import { piecesOf, restOf, showsRest } from "../layout/arrows.js";
import { makeFact } from "./facts.js";
import { CELL_PX } from "../layout/cells.js";
import { PAD, TEXT_LINE_PX } from "../layout/label-placement.js";
import { chipHeight } from "../layout/lifeline-marks.js";
import { html, setAttributes, svg } from "../../ui/svg.js";

const TIP = 9;
const TIP_HALF = 3.25;

/** @param {{seq: number, end?: number|null, message?: {fate: string}}} thing
 * @param {number} count @returns {Stage} */
export function stageOf(thing, count) {
  if (thing.seq >= count) return "future";
  if (thing.end === undefined || thing.message?.fate === "withheld") return "done";
  return thing.end === null || thing.end >= count ? "flying" : "done";
}

/** @param {number} n */
const px = (n) => Math.round(n * 10) / 10;

/** @param {Arrow["way"]} way */
const angleOf = (way) => Math.atan2(way.y1 - way.y0, way.x1 - way.x0);

/** @param {Arrow} arrow @returns {string} */
function path({ way, message }) {
  const { x0, y0, y1 } = way;
  if (message.from === message.to) return `M${px(x0 - 12)} ${y0}H${x0}V${px(y1)}H${px(x0 - 12)}`;
  return `M${px(x0)} ${px(y0)}${piecesOf(way).map((piece) => `L${px(piece.x1)} ${px(piece.y1)}`).join("")}`;
}

/** The triangle at the end of a delivered arrow. @param {Arrow["way"]} way */
function tip(way) {
  const angle = angleOf(piecesOf(way).at(-1) ?? way);
  const c = Math.cos(angle);
  const s = Math.sin(angle);
  const corner = (/** @type {number} */ side) =>
    `${px(way.x1 - TIP * c - side * TIP_HALF * s)} ${px(way.y1 - TIP * s + side * TIP_HALF * c)}`;
  return `M${px(way.x1)} ${px(way.y1)}L${corner(1)}L${corner(-1)}Z`;
}

/** It ends in a ring, because nothing arrives. @param {Arrow["way"]} line */
const dotted = ({ x0, y0, x1, y1 }) => `M${px(x0)} ${px(y0)}L${px(x1)} ${px(y1)}${ringAt(x1, y1)}`;

/** From the cross of a dropped message on to its receiver. @param {Arrow["way"]} way */
export const restPath = (way) => restOf(way).map(dotted).join("");

const CROSS = "M-4.5 -4.5L4.5 4.5M4.5 -4.5L-4.5 4.5";
const BAR = "M0 -7V7";

/** @param {Arrow} arrow */
export const inkOf = ({ hue, weight, message }) => ({ "data-hue": hue, "data-weight": weight, "data-lie": message.lie });

/** @param {Arrow} arrow */
export function makeArrow(arrow) {
  const { message } = arrow;
  return svg("g", {
    class: "dg-arrow", role: "button", tabindex: -1, "data-name": message.name,
  }, [
    svg("path", { class: "dg-hit", "aria-hidden": true }, [svg("title")]), svg("path", { class: "dg-line" }),
    svg("path", { class: "dg-tip" }), ...message.copy ? [svg("path", { class: "dg-twin" })] : [],
  ]);
}

/** @param {Element} group @param {Arrow} arrow */
export function shapeArrow(group, arrow) {
  const [hit, line, head, twin] = group.children;
  const d = path(arrow);
  const { way, message: { fate, copy } } = arrow;
  setAttributes(group, { ...inkOf(arrow), "data-fate": fate, "data-copy": copy, "data-thin": arrow.thin, "data-in-band": arrow.inBand });
  setAttributes(hit, { d });
  setAttributes(line, { d });
  setAttributes(head, { class: way.rest ? "dg-rest" : "dg-tip", d: fate === "delivered" ? tip(way) : showsRest(arrow) ? restPath(way) : "" });
  // A copy starts with a ring, so that it is told from its original.
  if (twin) setAttributes(twin, { d: ringAt(way.x0, way.y0) });
}

/** @param {number} x @param {number} y */
const ringAt = (x, y) => `M${px(x - 3)} ${px(y)}a3 3 0 1 0 6 0a3 3 0 1 0 -6 0`;

/** A cross where a message died, a bar where a traitor kept it back. @param {Arrow} arrow */
export function makeCross({ way, message, weight }) {
  const d = message.fate === "withheld" ? BAR : CROSS;
  return svg("g", {
    class: "dg-cross", "data-fate": message.fate, "data-quiet": weight === "quiet" && message.by !== "you" && message.by !== "partition",
    transform: `translate(${px(way.x1)} ${px(way.y1)})`,
  }, [svg("g", {}, [svg("path", { class: "dg-cross-paper", d }), svg("path", { d })])]);
}

/** @param {import("../layout/visible-labels.js").ShownLabel} shown */
export function makeLabel({ arrow, label: { text, word, w, replies, margin, fields } }) {
  const { lie, name, fate } = arrow.message;
  if (fields) {
    const height = (fields.length + 1) * TEXT_LINE_PX + 2;
    return svg("g", { class: "dg-label dg-fields", ...inkOf(arrow), "data-message": name }, [
      svg("rect", { x: px(-w / 2), y: -height / 2, width: px(w), height, rx: 4 }),
      svg("g", { transform: `translate(0 ${(-fields.length / 2) * TEXT_LINE_PX})` }, [labelText(text, word, null),
        ...fields.map((line, index) => svg("text", { class: "dg-field", y: (index + 1) * TEXT_LINE_PX, dy: "0.34em" }, [line]))]),
    ]);
  }
  if (margin) {
    const lines = [...margin.lines, margin.detail].filter(Boolean);
    return svg("g", { class: "dg-label dg-exchange", "data-hue": margin.mixed ? null : arrow.hue, "data-weight": "request", "data-message": name },
      lines.map((line, index) => svg("text", {
        x: px((PAD - w) / 2), y: (index - (lines.length - 1) / 2) * TEXT_LINE_PX, dy: "0.34em", "data-detail": index === margin.lines.length,
      }, [line])));
  }
  const end = (w - PAD) / 2 - TAG_PX;
  const names = replies?.messages.map((message) => message.name).join(" ");
  return svg("g", { class: "dg-label", ...inkOf(arrow), "data-message": name, "data-replies": names, "data-withheld": fate === "withheld" }, [
    labelText(text, word, lie ? px(end) : null),
    ...(lie ? [tag("lie", end + PAD / 2 + TAG_PX / 2, 0, TAG_PX - 2)] : []),
  ]);
}

/** A delay is known before the message ends. @param {string} text @param {string} word @param {number|null} x */
const labelText = (text, word, x) => svg("text", { x, dy: "0.34em" },
  [text, ...(word ? [svg("tspan", { class: "dg-word", "data-known": word === "delayed" }, [` · ${word}`])] : [])]);

/** @param {Mark} mark @param {import("../layout/layout-types.js").Withheld} withheld */
function makeWithheld({ seq, title }, { look: { hue, weight }, stub: { x0, y0, x1, y1 }, rests, label }) {
  const group = svg("g", { class: "dg-mark", "data-kind": "withheld", "data-event": seq, "data-hue": weight === "quiet" ? null : hue, "data-weight": weight }, [
    svg("title", {}, [title]),
    svg("path", { class: "dg-line", d: `M${x0} ${y0}L${x1} ${y1}` }),
    svg("path", { class: "dg-rest", d: rests.map(dotted).join("") }),
    svg("g", { class: "dg-cross", "data-quiet": weight === "quiet", transform: `translate(${x1} ${y1})` }, [svg("path", { d: CROSS })]),
  ]);
  if (label) shapeLabel(group.appendChild(svg("g", { class: "dg-label", "data-weight": weight }, [labelText(label.text, label.word, null)])), label);
  return group;
}

/** @param {string} text @param {number} x @param {number} y @param {number} width */
const tag = (text, x, y, width) => svg("g", { class: "dg-tag", transform: `translate(${px(x)} ${y})` }, [
  svg("rect", { x: -width / 2, y: -7, width, height: 14, rx: 7 }), svg("text", { dy: "0.36em" }, [text]),
]);

/** @param {Element} group @param {import("../layout/label-placement.js").Label} label */
export function shapeLabel(group, { x, y, angle, tight }) {
  const degrees = Math.round((angle * 1800) / Math.PI) / 10;
  setAttributes(group, {
    transform: `translate(${px(x)} ${px(y)})${degrees ? ` rotate(${degrees})` : ""}`,
    "data-tight": tight,
  });
}

/** @param {Arrow} arrow */
export const makeHead = (arrow) => html("div", {
  class: "dg-head", ...inkOf(arrow),
  "data-name": arrow.message.name, "data-grip": "message",
});

/** Shapes of the small marks, around their own middle. @type {{[kind: string]: string}} */
const SHAPES = {
  ...HARDWARE_SHAPES,
  "node-crashed": "M-6 -6L6 6M6 -6L-6 6",
  "node-recovered": "M-6 0H6M0 -6V6",
  "node-paused": "M-3 -5V5M3 -5V5",
  "node-resumed": "M-4 -5L5 0L-4 5Z",
  "node-turned": "M-5 -6V7M-5 -6L6 -3L-5 1",
  "timer-set": "M-4 0a4 4 0 1 0 8 0a4 4 0 1 0 -8 0M0 -2.2V0H1.8",
  "timer-fired": "M-8 0a8 8 0 1 0 16 0a8 8 0 1 0 -16 0M0 -4V0L3 2",
  "request-made": "M-5 -5H2L7 0L2 5H-5Z",
  "coin-tossed": "M-5 0a5 5 0 1 0 10 0a5 5 0 1 0 -10 0",
};

/** @param {Mark} mark */
export function makeMark(mark) {
  if (mark.withheld) return makeWithheld(mark, mark.withheld);
  if (mark.kind === "fact") return makeFact(mark);
  return svg("g", {
    class: "dg-mark", "data-kind": mark.kind, "data-empty": mark.empty, "data-event": mark.seq,
    "data-hue": mark.cell?.hue, "data-state": mark.cell?.state, "data-broken": mark.cell?.broken,
    transform: `translate(${px(mark.x)} ${px(mark.y)})`,
  }, [svg("g", {}, [
    svg("title", {}, [mark.title]), ...caption(mark),
    ...(mark.cell ? cell(mark) : mark.kind === "chip" ? chip(mark) : [svg("path", { class: "dg-shape", d: SHAPES[mark.kind] ?? "" })]),
  ])]);
}

/** @param {Mark} mark */
function caption({ x, y, caption: words }) {
  if (!words) return [];
  const { box, lines } = words;
  const side = Math.sign(box.x - x);
  return lines.map((line, index) => svg("text", {
    class: "dg-note", x: px(box.x - x - (side * box.w) / 2), dy: "0.34em",
    y: box.y - y + (index - (lines.length - 1) / 2) * TEXT_LINE_PX, "text-anchor": ["end", "middle", "start"][side + 1],
  }, [line]));
}

/** @param {Mark} mark */
function cell({ w, text, cell: marked, tagSide = 1 }) {
  if (!text && marked?.broken) return [tag("!", 0, 0, CELL_PX.tag)];
  if (!text) return [svg("circle", { class: "dg-cell", r: w / 2 })];
  const { height, ring } = CELL_PX;
  const outline = (/** @type {string} */ name, /** @type {number} */ out) => svg("rect", {
    class: name, x: -w / 2 - out, y: -height / 2 - out, width: w + 2 * out, height: height + 2 * out, rx: 4 + out,
  });
  const body = [outline("dg-cell", 0), svg("text", { class: "dg-chip", dy: "0.34em" }, [text])];
  if (!marked?.broken) return body;
  // On the left it takes the lower corner, because the neighbour's tag may stand at the upper one.
  return [outline("dg-cell-ring", ring), ...body, tag("!", tagSide * (w / 2 + ring), tagSide * (ring - height / 2), CELL_PX.tag)];
}

/** @param {Mark} mark */
const chip = (mark) => [
  svg("rect", {
    class: "dg-pill", x: -mark.w / 2, y: -chipHeight(mark.text) / 2, width: mark.w, height: chipHeight(mark.text),
    rx: 9,
  }),
  svg("text", { class: "dg-chip" }, mark.text.split("\n").map((line, index, { length }) => svg("tspan", {
    class: index < length - 1 ? "dg-chip-name" : null, x: 0, y: `${index - (length - 1) / 2 + 0.34}em`,
  }, [line]))),
];
