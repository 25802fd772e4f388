// The picture of who accuses whom, with what each node reported.
import { arrowBetween, boxesFor, HEIGHT, WIDTH } from "./accusation-layout.js";
import { accusationText, reportText } from "./vote-text.js";
import { el } from "../../ui/dom.js";
import { svg } from "../../ui/svg.js";

/** @param {import("./vote-text.js").Suspect[]} suspects */
export function accusationPicture(suspects) {
  const boxes = boxesFor(suspects.length);
  const arrows = suspects.flatMap((suspect, from) => {
    const to = suspects.findIndex(({ node }) => node === suspect.accuses);
    if (to < 0) return [];
    const [start, control, end] = arrowBetween(boxes, from, to).map(({ x, y }) => `${x} ${y}`);
    return svg("path", { class: "game-arrow", d: `M${start}Q${control} ${end}`, "marker-end": "url(#game-arrowhead)",
      role: "img", "aria-label": `${suspect.title} ${accusationText(suspect, suspects)}` });
  });
  const head = svg("marker", { id: "game-arrowhead", markerWidth: 4, markerHeight: 4, refX: 3, refY: 2, orient: "auto" },
    [svg("path", { d: "M0 0L4 2L0 4z" })]);
  return el("div", { class: "game-accusations" },
    ...suspects.map((suspect, index) => suspectBox(suspect, boxes[index])),
    svg("svg", { viewBox: `0 0 ${WIDTH} ${HEIGHT}` }, [head, ...arrows]));
}

/** @param {import("./vote-text.js").Suspect} suspect @param {import("./accusation-layout.js").Box} box */
function suspectBox(suspect, box) {
  const root = el("div", { class: "game-suspect" },
    el("strong", {}, suspect.title), el("span", {}, reportText(suspect)));
  for (const [name, length] of Object.entries(box)) root.style.setProperty(`--${name}`, String(length));
  return root;
}
