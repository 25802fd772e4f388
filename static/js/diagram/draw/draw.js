/**
 * Draws the part of the diagram that is in sight, as it is at the playhead.
 *
 * @typedef {import("./layers.js").Frame} Frame
 * @typedef {import("../layout/layout-types.js").Marks} Marks
 * @typedef {import("../layout/layout-types.js").Arrow} Arrow
 * @typedef {import("../layout/layout-types.js").Mark} Mark
 * @typedef {import("../layout/view.js").View} View
 * @typedef {import("../layout/visible.js").Eyes} Eyes
 */

import {
  makeArrow, makeCross, makeHead, makeLabel, makeMark, shapeArrow, shapeLabel, stageOf,
} from "./arrows.js";
import { drawAxis } from "./axis.js";
import { makeBand, shapeBand } from "./rounds-and-faults.js";
import { drawFolds } from "./folds.js";
import { drawHighlights } from "./highlights.js";
import { drawFaultNumbers } from "./fault-numbers.js";
import { drawPhases } from "./phases.js";
import { drawRemarks } from "./remarks.js";
import { isDrawn } from "../../ui/skip-unchanged.js";
import { drawStatusBars } from "./status-bars.js";
import { crossedArrows, drawWalls } from "./walls.js";
import { showsRest } from "../layout/arrows.js";
import { SETTLE } from "../layout/time-scale.js";
import { bandsIn, laneEnd } from "../layout/rounds-and-faults.js";
import { boxOf } from "../layout/label-placement.js";
import { platesFor } from "../layout/plates.js";
import { remarksIn } from "../layout/remarks.js";
import { countedAt, visibleLabels } from "../layout/visible-labels.js";
import { FORK_PX } from "../layout/twins.js";
import { visibleMarks } from "../layout/visible.js";
import { stateAt } from "../../run/messages-and-faults.js";
import { realNodes } from "../../run/twins.js";
import { messageName, withCommas } from "../../text/format.js";
import { html, reconcile, setAttributes, svg, write } from "../../ui/svg.js";

/** Most arrows at the edge of what is drawn have their label within this distance. */
const BEYOND_PX = 300;
/** More quiet arrows in sight are drawn fainter. */
const MANY_QUIET = 50;

/** @param {Frame} frame @param {Marks} marks @param {View} view
 * @param {{from: number, to: number}} range @param {Eyes} eyes */
export function drawView(frame, marks, view, range, eyes) {
  const hiddenFrom = view.spoilers ? Infinity : eyes.now + SETTLE;
  const to = Math.min(range.to, hiddenFrom);
  const { arrows, crowd, beyond, small } = visibleMarks(marks, range.from, to, view, eyes);
  const names = drawPhases(frame, marks, view, range, eyes.sight.from);
  const bands = paintBands(frame, marks, view, range.from, to, view.rate > 0 ? -Infinity : eyes.sight.from);
  const titles = bands.flatMap(({ kind, words }) => (words && kind !== "break" ? words : []));
  if (!isDrawn(frame.layers.lanes, marks.lanes, laneEnd(marks))) paintLanes(frame, marks);
  paintCrowd(frame, crowd, beyond);
  view.ghostCode?.drawGhosts(frame, marks, view, range.from, to);
  paintArrows(frame, arrows, view, eyes);
  drawWalls(frame, marks, view, arrows, eyes);
  // While the paper moves, labels at its edge would jump from place to place.
  const sight = view.rate > 0 || eyes.jumping ? { ...eyes.sight, from: range.from - BEYOND_PX, to: range.to + BEYOND_PX } : eyes.sight;
  const taken = [...names, ...small.flatMap(({ equal, caption }) => (equal && caption ? caption.box : []))];
  const labels = visibleLabels(marks, arrows, sight, hiddenFrom, [eyes.pinned, eyes.hovered, eyes.cause], taken)
    .map((label) => countedAt(marks, label, view.count));
  paintLabels(frame, labels, view, eyes);
  const captioned = small.map((mark) => [sight.from, sight.to].reduce(withoutCutCaption, mark));
  paintMarks(frame, captioned, view);
  const captions = captioned.flatMap(({ caption, withheld }) => (withheld?.label ? boxOf(withheld.label) : caption?.box ?? []));
  const remarks = remarksIn(marks, view, labels, sight, eyes.now, taken, arrows);
  drawRemarks(frame, marks, view.short, remarks, captions);
  const texts = [...names, ...titles, ...captions, ...labels.map(({ label }) => boxOf(label)), ...remarks.map(({ box }) => box)];
  const bars = drawStatusBars(frame, marks, view, range.from, to);
  const walls = bands.flatMap(({ walls = [], y0, y1 }) => walls.map(({ x }) => ({ x, y0, y1 })));
  paintPlates(frame, platesFor(texts, arrows, view.rate > 0 ? Infinity : eyes.now + SETTLE, [...bars, ...walls]));
  const { nodes } = stateAt(view.trace, view.count);
  for (const mark of frame.veil.children[0].children) mark.toggleAttribute("hidden", nodes[mark.getAttribute("data-of") ?? ""]?.up === false);
  drawHighlights(frame, marks, view);
  const faults = drawFaultNumbers(frame, marks, view, range, eyes.sight.from);
  drawAxis(frame, marks, view, { from: range.from, to }, eyes.now + SETTLE, faults);
  drawFolds(frame, marks, view, range.from, to);
}

/** A caption that would be cut is left out. @param {Mark} mark @param {number} edge of what is in sight */
const withoutCutCaption = (mark, edge) =>
  (mark.caption && Math.abs(mark.caption.box.y - edge) < mark.caption.box.h / 2 ? { ...mark, caption: undefined } : mark);

const ON_GROUND = new Set(["round", "cut"]);
const SIGNS = new Set(["violation", "end", "heading", "round-title"]);
const TITLES = new Set(["cut-title", "twin-side"]);

/** A round or a partition lies under the lifelines, and its title over them.
 * @param {import("../layout/rounds-and-faults.js").Band} band */
const withTitleApart = (band) => (ON_GROUND.has(band.kind)
  ? [{ ...band, words: undefined }, { ...band, kind: `${band.kind}-title` }] : [band]);

/** @param {Frame} frame @param {Marks} marks @param {View} view @param {number} from
 * @param {number} to @param {number} edge of the heads, which would cut a title @returns the bands that it has drawn */
function paintBands({ layers }, marks, view, from, to, edge) {
  const page = { left: marks.lanes.axis, right: marks.lanes.width };
  const bands = bandsIn(marks, view.story, from, to)
    .filter(({ seq }) => view.spoilers || seq < view.count).flatMap(withTitleApart)
    .filter(({ kind, words }) => !(kind === "cut-title" && words && Math.abs(words.y - edge) < words.h / 2));
  const layer = (/** @type {Element} */ parent, /** @type {(kind: string) => boolean} */ wanted) =>
    reconcile(parent, bands.filter(({ kind }) => wanted(kind)), ({ key }) => key, makeBand,
      (element, band) => {
        shapeBand(element, band, page);
        setAttributes(element, { "data-stage": stageOf(band, view.count) });
      }, ({ text, xs }) => `${text} ${xs.length}`);
  layer(layers.ground, (kind) => ON_GROUND.has(kind));
  layer(layers.signs, (kind) => SIGNS.has(kind));
  layer(layers.titles, (kind) => TITLES.has(kind));
  layer(layers.twins, (kind) => kind === "twins");
  layer(layers.spans, (kind) => kind !== "twins" && !ON_GROUND.has(kind) && !SIGNS.has(kind) && !TITLES.has(kind));
  return bands;
}

/** @param {Frame} frame @param {ReturnType<typeof platesFor>} plates */
const paintPlates = ({ layers }, plates) =>
  reconcile(layers.plates, plates, (plate) => Object.values(plate).join(), ({ x, y, w, h, angle, pale }) => svg("rect", {
    class: "dg-text-plate", "data-pale": pale, x: -w / 2, y: -h / 2, width: w, height: h, rx: 4,
    transform: `translate(${x} ${y}) rotate(${(angle * 180) / Math.PI})`,
  }), () => undefined);

/** @param {Frame} frame @param {Marks} marks */
function paintLanes({ layers, veil }, marks) {
  const { column: x, splitOf } = marks.lanes;
  const endOf = (/** @type {string} */ id) =>
    (splitOf(id) === 0 ? 0 : Math.min((marks.scale.y[splitOf(id)] ?? Infinity) - FORK_PX, laneEnd(marks)));
  const ids = realNodes(marks).map(({ id }) => id).filter((id) => x.has(id)); // the band of a twin draws its two lifelines
  reconcile(layers.lanes, ids, (id) => id, (id) => svg("path", { class: "dg-lane", "data-lane": id }),
    (line, id) => setAttributes(line, { d: `M${x.get(id)} 0V${endOf(id)}` }));
  // During a question of a class, each node that is up has a question mark.
  reconcile(veil.children[0], ids, (id) => id, (id) => html("span", { "data-of": id }),
    (mark, id) => /** @type {HTMLElement} */ (mark).style.setProperty("left", `${x.get(id)}px`));
}

/** Lines beyond what can be told apart: one path for all, only to be seen; and how many.
 * @param {Frame} frame @param {Arrow[]} crowd @param {number} beyond */
function paintCrowd({ layers, more }, crowd, beyond) {
  write(more, beyond > 0
    ? `${withCommas(beyond)} more messages here are too dense to draw one by one` : "");
  const d = crowd.map(({ way }) => `M${way.x0} ${way.y0}L${way.x1} ${way.y1}`).join("");
  reconcile(layers.crowd, d ? [d] : [], () => "crowd", () => svg("path", { class: "dg-crowd" }),
    (path) => setAttributes(path, { d }));
}

/** @param {Arrow} arrow */
const keyOf = (arrow) => arrow.key;

/** @param {Frame} frame @param {Arrow[]} arrows @param {View} view @param {Eyes} eyes */
function paintArrows({ layers }, arrows, view, eyes) {
  const { count } = view;
  const tabbed = tabStop(arrows, view, eyes);
  const quiet = arrows.filter(({ weight, y0, y1 }) => weight === "quiet" && y1 >= eyes.sight.from && y0 <= eyes.sight.to);
  setAttributes(layers.arrows, { "data-many-quiet": quiet.length > MANY_QUIET });
  reconcile(layers.arrows, arrows, keyOf, makeArrow, (group, arrow) => {
    const { message, way, thin, inBand } = arrow;
    // Each change of a run makes new ways, and nearly all are equal to the old ones.
    const isShaped = isDrawn(group.children[0], message, message.fate, message.end, thin, inBand, arrow.weight,
      way.x0, way.y0, way.x1, way.y1, showsRest(arrow), way.rest?.x, way.rest?.y, way.bends);
    if (!isShaped) shapeArrow(group, arrow);
    const look = lookOf(arrow, view, eyes);
    if (isDrawn(group, arrow === tabbed, view.spoilers, ...Object.values(look)) && isShaped) return;
    const name = messageName(arrow.message, view) + (look["data-left-out"] ? ", left out of the step" : "");
    setAttributes(group, { ...look, tabindex: arrow === tabbed ? 0 : -1, "aria-label": name, "aria-current": look["data-chosen"] });
    const colour = arrow.hue !== null && arrow.message.look?.colour;
    write(group.children[0].children[0], colour ? `${name}\nColour: ${colour}` : name);
  });
  reconcile(layers.crosses, crossedArrows(arrows), keyOf, makeCross, (cross, arrow) =>
    setAttributes(cross, { "data-stage": arrow.end !== null && arrow.end < count ? "done" : "future" }),
  ({ way, message, weight }) => `${weight} ${message.by} ${message.fate} ${way.x1} ${way.y1}`);
  const flying = arrows.filter((arrow) => stageOf(arrow, count) === "flying");
  reconcile(layers.flight, flying, keyOf, makeHead, () => {}, toneOf);
}

/** @param {Frame} frame @param {import("../layout/visible-labels.js").ShownLabel[]} labels
 * @param {View} view @param {Eyes} eyes */
const paintLabels = ({ layers }, labels, view, eyes) =>
  reconcile(layers.labels, labels, ({ arrow, label }) => (label.margin ? `margin ${arrow.key}` : arrow.key), makeLabel, (group, { arrow, label, seq }) => {
    const look = lookOf({ ...arrow, seq }, view, eyes);
    if (isDrawn(group, label.x, label.y, label.angle, label.tight, ...Object.values(look))) return;
    shapeLabel(group, label);
    setAttributes(group, look);
  }, ({ arrow, label }) => `${toneOf(arrow)} ${label.text} ${label.word} ${JSON.stringify(label.margin ?? label.fields)}`);

/** A changed run may have other words under the same name. @param {Arrow} arrow */
const toneOf = ({ hue, weight, message }) => `${hue} ${weight} ${message.lie}`;

/** @param {Arrow} arrow @param {View} view @param {Eyes} eyes */
const lookOf = (arrow, { count, closeUp }, eyes) => ({
  "data-left-out": closeUp?.leftOut.includes(arrow.message.name),
  "data-stage": stageOf(arrow, count),
  "data-chosen": arrow.message.name === eyes.pinned,
  "data-hover": arrow.message.name === eyes.hovered,
  "data-cause": arrow.message.name === eyes.cause,
  "data-current": arrow.message.name === eyes.current,
});

/** One arrow is reached by Tab, the others from it by the arrow keys: the chosen one, else the
 * last that was sent. @param {Arrow[]} arrows @param {View} view @param {Eyes} eyes */
const tabStop = (arrows, view, eyes) =>
  arrows.find(({ message }) => message.name === eyes.pinned)
  ?? arrows.findLast(({ seq }) => seq < view.count) ?? arrows[0];

/** @param {Frame} frame @param {Mark[]} small @param {View} view */
const paintMarks = ({ layers }, small, view) =>
  reconcile(layers.marks, small, ({ key }) => key, makeMark,
    (element, mark) => setAttributes(element, {
      "data-stage": stageOf(mark, view.count),
      "data-traitor": mark.traitor,
      "data-chosen": view.selection?.type === "event" && view.selection.seq === mark.seq,
    }), ({ kind, x, y, w, text, title, cell, caption, withheld }) =>
      `${kind} ${x} ${y} ${w} ${text} ${title} ${JSON.stringify([cell, caption, withheld])}`);

/** Everything that moves with the playhead. @param {Frame} frame @param {Marks} marks
 * @param {number} count @returns {import("./playhead-animation.js").Mover[]} */
export function movingParts({ layers, veil, now, pointer }, marks, count) {
  const flying = /** @type {Iterable<HTMLElement>} */ (layers.flight.children);
  const heads = [...flying].flatMap((element) => {
    const arrow = marks.byKey.get(`message ${element.getAttribute("data-name")}`);
    return arrow?.type === "arrow" && stageOf(arrow, count) === "flying"
      ? [{ element, way: arrow.way }] : [];
  });
  return [...[veil, now, pointer].map((element) => ({ element, way: null })), ...heads];
}
