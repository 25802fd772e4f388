// Draws a state view for the projector, with an outline around the evidence.
import { drawGroups } from "../../state-view/draw-groups.js";
import { el, set, setText } from "../../ui/dom.js";
import { svg } from "../../ui/svg.js";

/** Between the evidence and its outline. Cells are about twice as far apart. */
const GAP_PX = 2.5;
/** Around the view, so that an outline at its edge is whole. */
const MARGIN_PX = 8;

export function createEvidencePicture() {
  const [question, moment] = [el("span"), el("small")];
  const [behind, cells] = [svg("g", { class: "evidence-outlines" }), svg("g")];
  const picture = svg("svg", { role: "listbox", preserveAspectRatio: "xMidYMin" });
  picture.append(behind, cells);
  const root = el("section", { class: "evidence" }, el("h3", {}, question, " ", moment), picture);

  /** @param {import("../../state-view/views-at.js").StateView} view @param {number} tick
   * @param {import("./evidence.js").Box[]} outlines */
  return function draw(view, tick, outlines) {
    setText(question, view.question);
    setText(moment, `tick ${tick}`);
    const viewBox = [-MARGIN_PX, -MARGIN_PX, view.size[0] + 2 * MARGIN_PX, view.size[1] + 2 * MARGIN_PX].join(" ");
    set(picture, { viewBox, "aria-label": view.question });
    drawGroups(
      cells,
      [...view.groups].map(([key, group]) => ({
        key,
        group,
        label: group.name ?? "",
        inert: true,
        differs: false,
        linked: false,
        tabStop: false,
      })),
    );
    behind.replaceChildren(
      ...outlines.map(({ x, y, width, height }) =>
        svg("rect", { x: x - GAP_PX, y: y - GAP_PX, width: width + 2 * GAP_PX, height: height + 2 * GAP_PX, rx: 6 }),
      ),
    );
    return root;
  };
}
