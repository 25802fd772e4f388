// Draws causes and effects on the diagram: the causal past and future of the selected thing with a
// legend, the bracket from a violation to the events that contradict each other, the clocks.
import { xAt } from "../layout/lifelines.js";
import { piecesOf } from "../layout/arrows.js";
import { drawClocks } from "./clock-labels.js";
import { laneEnd } from "../layout/rounds-and-faults.js";
import {
  coneOf, coneSizes, focusOf, sideOfEvent, sideOfMessage,
} from "../../run/causal-cone.js";
import { clocksOf } from "../../run/clocks.js";
import { conflictingEvents } from "../../run/conflicting-events.js";
import { isSecondCopy } from "../../run/twins.js";
import { elementByKey, html, reconcile, setAttributes, svg, write } from "../../ui/svg.js";

/**
 * @typedef {import("./layers.js").Frame} Frame
 * @typedef {import("../layout/layout-types.js").Marks} Marks
 * @typedef {import("../layout/layout-types.js").Thing} Thing
 * @typedef {import("../layout/view.js").View} View
 * @typedef {import("../../run/causal-cone.js").Cone} Cone
 */

const TIP = 10;
const OFF = 2.5;

/** What carries the words and signs of a thing, by its layer. */
const WORN = /** @type {const} */ (["arrows", "labels", "crosses", "marks"]);
const OF_ARROWS = WORN.slice(0, 3);
const OF_MARKS = WORN.slice(3);

/** What each element wears: asking the page costs more. @type {WeakMap<Element, string|null>} */
const worn = new WeakMap();

/** @param {Frame} frame @param {Marks} marks @param {View} view @param {string|null} hovered
 * @param {{from: number, to: number}} range */
function shadeCone(frame, marks, view, hovered, range) {
  const on = view.causality && view.trace.events.length > 0;
  const focus = on ? focusOf(view.story, view, hovered) : null;
  const was = frame.root.hasAttribute("data-causality");
  if (!focus && !was) return;
  setAttributes(frame.root, { "data-causality": focus ? "on" : null });
  const cone = focus ? coneOf(clocksOf(view.trace.events, marks.lanes.ids), focus) : null;
  drawLanes(frame, marks, cone);
  const things = cone ? drawn(frame, marks, range) : [];
  const sides = things.map((thing) => (cone ? sideOfThing(cone, thing) : null));
  things.forEach((thing, at) => dress(frame, thing, sides[at]));
  if (!cone) undress(frame);
  drawDouble(frame, things.filter((_, at) => sides[at] === "future"));
  drawLegend(frame, cone);
}

/** The things in sight that have an element of their own; in a thicket most have none.
 * @param {Frame} frame @param {Marks} marks @param {{from: number, to: number}} range */
const drawn = ({ layers }, marks, { from, to }) => [...marks.shelves.find(from, to)].filter((one) =>
  elementByKey(one.type === "arrow" ? layers.arrows : layers.marks, one.key) !== undefined);

/** @param {Cone} cone @param {Thing} thing */
function sideOfThing(cone, thing) {
  if (thing.type === "arrow") return sideOfMessage(cone, thing.message);
  return sideOfEvent(cone, thing.seq);
}

/** @param {Frame} frame @param {Thing} thing @param {string|null} side */
function dress({ layers }, thing, side) {
  for (const layer of thing.type === "arrow" ? OF_ARROWS : OF_MARKS) {
    const element = elementByKey(layers[layer], thing.key);
    if (!element || worn.get(element) === side) continue;
    worn.set(element, side);
    setAttributes(element, { "data-cone": side });
  }
}

/** @param {Frame} frame */
function undress({ layers }) {
  for (const layer of WORN) {
    for (const element of layers[layer].children) {
      worn.delete(element);
      setAttributes(element, { "data-cone": null });
    }
  }
}

/** Each lifeline in its three parts. @param {Frame} frame @param {Marks} marks
 * @param {Cone|null} cone */
function drawLanes({ layers }, marks, cone) {
  const parts = cone ? cone.clocks.ids.flatMap((id, lane) => partsOf(cone, marks, id, lane)) : [];
  const d = (/** @type {string} */ side) =>
    parts.filter((part) => part.side === side).map((part) => part.d).join("");
  reconcile(layers.cone, cone ? ["apart", "past", "future"] : [], (side) => side,
    (side) => svg("path", { class: `dg-cone-${side}` }),
    (path, side) => setAttributes(path, { d: d(side) }));
}

/** @param {Cone} cone @param {Marks} marks @param {string} id @param {number} lane */
function partsOf(cone, marks, id, lane) {
  const split = marks.scale.y[marks.lanes.splitOf(id)] ?? Infinity;
  const x = (/** @type {number} */ y) => (y < split ? marks.lanes.column : marks.lanes.x).get(id) ?? 0;
  /** @param {number} from @param {number} to */
  const line = (from, to, off = 0) => `M${x(from) + off} ${from}V${Math.min(Math.max(split, from), to)}m${x(to) - x(from)} 0V${to}`;
  const end = laneEnd(marks);
  const born = cone.clocks.lines[lane][0];
  const top = isSecondCopy(id) ? marks.scale.y[born] ?? end : 0;
  const past = cone.past[lane] < 0 ? top : marks.scale.y[cone.past[lane]];
  const future = cone.future[lane] === Infinity ? end : marks.scale.y[cone.future[lane]];
  const parts = [{ side: "apart", d: past < future ? line(past, future) : "" }];
  if (cone.past[lane] >= 0) parts.push({ side: "past", d: `${line(top, past)}M${x(past) - 7} ${past}h14` });
  if (future < end) {
    parts.push({ side: "future", d: `${line(future, end, -OFF)}${line(future, end, OFF)}M${x(future) - 7} ${future}h14` });
  }
  return parts;
}

/** What makes an arrow a double one: a line of paper along its middle. @param {Frame} frame
 * @param {Thing[]} things */
function drawDouble({ layers }, things) {
  const d = things.map((thing) => (thing.type === "arrow" ? piecesOf(thing.way).map(core).join("") : "")).join("");
  reconcile(layers.double, d ? [d] : [], () => "core", () => svg("path", { class: "dg-cone-core" }),
    (path) => setAttributes(path, { d }));
}

/** @param {import("../layout/arrows.js").Way} way */
function core({ x0, y0, x1, y1 }) {
  const long = Math.hypot(x1 - x0, y1 - y0);
  const share = Math.max(1 - TIP / Math.max(long, 1), 0);
  return `M${x0} ${y0}L${x0 + (x1 - x0) * share} ${y0 + (y1 - y0) * share}`;
}

const ROWS = /** @type {const} */ ([
  ["past", "M1 6H27", "causes"],
  ["future", "M1 3.5H27M1 8.5H27", "effects"],
  ["apart", "M1 6H27", "concurrent"],
]);

/** @param {Frame} frame @param {Cone|null} cone */
function drawLegend({ root }, cone) {
  const legend = root.querySelector(".dg-legend");
  if (!cone) return legend?.remove();
  const shown = legend ?? makeLegend();
  if (!legend) root.append(shown);
  const { past, future, of } = coneSizes(cone);
  const counts = [past, future, of - past - future];
  shown.querySelectorAll(".dg-legend-count").forEach((cell, row) =>
    write(cell, String(counts[row])));
}

const makeLegend = () => html("div", { class: "dg-legend", role: "note", "aria-label": "Legend" },
  ROWS.map(([side, d, words]) => html("p", { class: "dg-legend-row" }, [
    svg("svg", { viewBox: "0 0 28 12", "aria-hidden": "true" },
      [svg("path", { class: `dg-cone-${side}`, d })]),
    html("span", {}, [words]), html("b", { class: "dg-legend-count" }),
  ])));

/** @param {import("./layers.js").Frame} frame @param {import("../layout/layout-types.js").Marks} marks
 * @param {import("../layout/view.js").View} view @param {string|null} hovered
 * @param {{from: number, to: number}} range */
export function drawCausality(frame, marks, view, hovered, range) {
  shadeCone(frame, marks, view, hovered, range);
  drawBracket(frame, marks, view);
  drawClocks(frame, marks, view, range);
}

const RADIUS = 11;
const ASIDE = 16;

/** @param {Frame} frame @param {Marks} marks @param {View} view */
function drawBracket({ layers }, marks, view) {
  const seq = violationAt(view);
  const foot = marks.scale.y[seq];
  const ends = foot === undefined ? [] : conflictingEvents(view.story, seq).map((at) => ({
    at, x: xAt(marks.lanes, view.story.events[at].node, at) ?? 0, y: marks.scale.y[at],
  }));
  reconcile(layers.bracket, ends, ({ at }) => String(at), makeEnd, (group, { x, y }) => {
    const [ring, line] = group.children;
    setAttributes(ring, { cx: x, cy: y });
    setAttributes(line, { d: `M${x + RADIUS} ${y}H${x + ASIDE}V${foot}` });
  });
}

/** The selected violation, or that of the selected property; -1 if none shows. @param {View} view */
function violationAt({ story, selection, count, spoilers }) {
  const found = story.violations.find(({ seq, property }) =>
    (selection?.type === "event" && selection.seq === seq)
    || (selection?.type === "property" && selection.name === property));
  return found && (spoilers || found.seq < count) ? found.seq : -1;
}

const makeEnd = () => svg("g", { class: "dg-bracket-end" }, [
  svg("circle", { r: RADIUS }), svg("path", {}),
]);
