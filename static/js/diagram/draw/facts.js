/** Draws a fact that no node knows: a dashed line across the lifelines, with its words on it. */

import { svg } from "../../ui/svg.js";

/** @param {import("../layout/layout-types.js").Mark} mark */
export function makeFact({ seq, x, y, w, title, cell, caption }) {
  return svg(
    "g",
    {
      class: "dg-mark",
      "data-kind": "fact",
      "data-event": seq,
      "data-hue": cell?.hue,
      "data-broken": cell?.broken,
      transform: `translate(0 ${y})`,
    },
    [
      svg("g", {}, [
        svg("title", {}, [title]),
        svg("path", { class: "dg-fact-line", d: `M${x - w / 2} 0h${w}` }),
        ...(caption ? label(caption) : []),
      ]),
    ],
  );
}

/** @param {import("../layout/layout-types.js").Caption} caption */
const label = ({ box: { x, w, h }, lines }) => [
  svg("rect", { class: "dg-fact-plate", x: x - w / 2, y: -h / 2, width: w, height: h, rx: h / 2 }),
  svg("text", { class: "dg-note", x, dy: "0.34em", "text-anchor": "middle" }, lines),
];
