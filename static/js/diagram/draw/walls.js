/**
 * Draws what a partition has besides its band while it lasts at the playhead: the cut links below the heads,
 * whether the button of a gap heals it, and its continuation below the playhead.
 *
 * @typedef {import("./layers.js").Frame} Frame
 * @typedef {import("../layout/layout-types.js").Marks} Marks
 * @typedef {import("../layout/layout-types.js").Arrow} Arrow
 * @typedef {import("../layout/view.js").View} View
 * @typedef {import("../layout/visible.js").Eyes} Eyes
 * @typedef {import("../../types.js").Partition} Partition
 */

import { restPath } from "./arrows.js";
import { makeBand, shapeBand } from "./rounds-and-faults.js";
import { isDrawn } from "../../ui/skip-unchanged.js";
import { gapAfter, partitionLines } from "../layout/lifelines.js";
import { linkEnds, sidesOf, wallsOf } from "../layout/walls.js";
import { partitionsAt } from "../../run/cut-links.js";
import { realNodes } from "../../run/twins.js";
import { html, reconcile, setAttributes, svg, write } from "../../ui/svg.js";
import { writeChildren } from "../../ui/written.js";

/** More than any screen has below the playhead. */
const AHEAD_PX = 2_000;

/** @type {WeakMap<Frame, {heads: Element, receivers: Element, ahead: Element}>} */
const known = new WeakMap();

/** @param {Frame} frame */
function layersOf(frame) {
  const layers = known.get(frame) ?? {
    heads: frame.heads.appendChild(html("div", { class: "dg-head-walls", "aria-hidden": true })),
    receivers: frame.layers.preview.insertAdjacentElement("beforebegin", svg("g", { "aria-hidden": true })) ?? svg("g"),
    ahead: frame.veil.appendChild(svg("svg", { class: "dg-walls-ahead" })),
  };
  known.set(frame, layers);
  return layers;
}

/** @param {Frame} frame @param {Marks} marks @param {View} view @param {Arrow[]} arrows that are drawn @param {Eyes} eyes */
export function drawWalls(frame, marks, view, arrows, eyes) {
  const { description, controls, recorded, faults, story, count } = view;
  const allowed =
    controls && !recorded && description?.menu.includes("partition") && (faults?.includes("partition") ?? true);
  setAttributes(frame.root, { "data-may-partition": Boolean(allowed) });
  const layers = layersOf(frame);
  const open = marks.settings.printed ? [] : partitionsAt(story, count);
  if (!isDrawn(frame.gaps, marks.lanes, JSON.stringify(open))) {
    drawGaps(frame.gaps, marks, open);
    writeChildren(layers.heads, open.flatMap((one) => linkEnds(marks.lanes, one)).map(makeLink));
  }
  const continued = typeof view.curtain === "number" && !view.spoilers ? open : [];
  if (!isDrawn(layers.ahead, marks.lanes, JSON.stringify(continued))) {
    writeChildren(
      layers.ahead,
      continued.flatMap((one) => makeContinuation(marks, one)),
    );
  }
  drawReceivers(layers.receivers, arrows, eyes);
}

/** @param {Element} layer @param {Marks} marks @param {Partition[]} open */
function drawGaps(layer, marks, open) {
  const nodes = realNodes(marks);
  const walls = open.flatMap((one) => partitionLines(marks.lanes, one.groups));
  reconcile(
    layer,
    nodes.slice(1).map((right, index) => [nodes[index], right]),
    ([left, right]) => `${left.id} ${right.id}`,
    ([left, right]) =>
      html("button", { type: "button", class: "dg-part", "data-left": left.id, "data-right": right.id }),
    (button, [left, right]) => {
      const x = gapAfter(marks.lanes, left.id);
      const walled = walls.includes(x);
      const verb = walled ? "Heal" : "Partition";
      write(button, verb);
      setAttributes(button, {
        "data-walled": walled,
        "data-grip": !walled && "gap",
        "aria-label": `${verb} between ${left.title} and ${right.title}`,
      });
      /** @type {HTMLElement} */ (button).style.left = `${x}px`;
    },
  );
}

/** A partition that has just begun has no height yet, so a class that predicts sees it go on over the hidden future.
 * @param {Marks} marks @param {Partition} partition */
function makeContinuation({ lanes }, partition) {
  const band = { key: "", text: "", seq: partition.fromSeq, xs: [], y0: 0, y1: AHEAD_PX };
  const parts = [
    { ...band, kind: "cut", sides: sidesOf(lanes, partition) },
    { ...band, kind: "walls", walls: wallsOf(lanes, partition) },
  ];
  return parts.flatMap((part) => {
    const group = makeBand(part);
    shapeBand(group, part, { left: lanes.axis, right: lanes.width });
    return [...group.children];
  });
}

/** @param {number[]} ends */
function makeLink([from, to]) {
  const link = html("span", { class: "dg-head-link" });
  Object.assign(link.style, { left: `${Math.min(from, to)}px`, width: `${Math.abs(to - from)}px` });
  return link;
}

/** Messages that end at one point of a wall share their cross. @param {Arrow} arrow */
const crossOf = ({ key, way }) => (way.atWall ? `${way.x0} ${way.y0} ${way.x1} ${way.y1}` : key);

/** The arrows that get a cross: of a broadcast, the message that is dropped first. @param {Arrow[]} arrows */
export function crossedArrows(arrows) {
  const lost = arrows.filter(({ message }) => message.fate === "dropped" || message.fate === "withheld");
  const lastFirst = lost.sort((a, b) => (b.end ?? 0) - (a.end ?? 0));
  return [...new Map(lastFirst.map((arrow) => [crossOf(arrow), arrow])).values()].sort((a, b) => a.seq - b.seq);
}

/** From the cross that is pointed at on to each receiver. A click on such a line selects its message.
 * @param {Element} layer @param {Arrow[]} arrows @param {Eyes} eyes */
function drawReceivers(layer, arrows, { pinned, hovered, focused }) {
  const stopped = arrows.filter(({ way }) => way.atWall);
  const crosses = stopped.filter(({ message }) => [pinned, hovered, focused].includes(message.name)).map(crossOf);
  const shown = crosses.length > 0 ? stopped.filter((arrow) => crosses.includes(crossOf(arrow))) : [];
  reconcile(
    layer,
    shown,
    ({ key }) => key,
    ({ message }) => svg("g", { class: "dg-receiver", "data-message": message.name }, [svg("path"), svg("path")]),
    (group, { way, hue, message }) => {
      setAttributes(group, { "data-hue": hue, "data-pointed": [pinned, hovered].includes(message.name) });
      for (const path of group.children) setAttributes(path, { d: restPath(way) });
    },
  );
}
