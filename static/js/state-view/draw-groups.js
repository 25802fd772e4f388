// Maps the shapes of a state view to SVG, as protocols/graphics/shapes.py does for exports.
import { reconcile, setAttributes, svg, write } from "../ui/svg.js";

/** @typedef {import("../wire.js").ViewGroup} ViewGroup */
/** @typedef {[tag: string, attributes: import("../ui/svg.js").Attributes, text?: string]} Part */
/**
 * @typedef {object} Drawn a group with what the page adds to it
 * @property {string} key
 * @property {ViewGroup} group
 * @property {string} label the spoken name
 * @property {boolean} differs from the other run
 * @property {boolean} linked its event is selected, or its arrow is under the pointer
 * @property {boolean} tabStop
 * @property {number} [opacity]
 * @property {boolean} [inert] a click on it does nothing
 */

const BASELINE_EM = 0.35;
/** @type {WeakMap<Element, {at: ViewGroup["at"], shapes: ViewGroup["shapes"], opacity?: number, rest: string}>} */
const lastDrawn = new WeakMap();

/** @param {Element} picture @param {Drawn[]} items */
export function drawGroups(picture, items) {
  const ordered = [...items.filter(({ group }) => !group.name), ...items.filter(({ group }) => group.name)];
  reconcile(
    picture,
    ordered,
    ({ key }) => key,
    ({ key }) => svg("g", { "data-group": key }),
    update,
  );
}

/** @param {Element} element @param {Drawn} item */
function update(element, item) {
  const {
    group: { at, shapes, name },
    label,
    differs,
    linked,
    tabStop,
    opacity,
  } = item;
  const rest = `${label} ${differs} ${linked} ${tabStop}`;
  const last = lastDrawn.get(element);
  lastDrawn.set(element, { at, shapes, opacity, rest });
  // When a long log grows, all its cells move and nothing else of them changes.
  if (last?.at !== at) setAttributes(element, { transform: `translate(${at})` });
  if (last?.opacity !== opacity) setAttributes(element, { opacity });
  if (last?.rest === rest && last.shapes === shapes) return;
  setAttributes(element, {
    role: name && "option",
    "aria-disabled": name && item.inert && "true",
    "aria-label": name && label,
    tabindex: name && (tabStop ? 0 : -1),
    "data-linked": linked,
  });
  const parts = [...shapeParts(shapes ?? {}), ...addedParts(item)];
  parts.forEach(([tag, attributes, text = ""], index) => {
    const old = element.children[index];
    const reusable = old?.localName === tag && old.getAttribute("class") === (attributes.class ?? null);
    const child = reusable ? old : element.insertBefore(svg(tag), old ?? null);
    setAttributes(child, attributes);
    write(child, text);
  });
  while (element.children.length > parts.length) element.lastElementChild?.remove();
}

/** @param {string} token */
const paint = (token) => (token && token !== "none" ? `var(--${token})` : "none");
/** @param {number} angle @param {number} x @param {number} y */
const rotation = (angle, x, y) => angle !== 0 && `rotate(${angle} ${x} ${y})`;
/** @param {string} token @param {number} width @param {string} dashes */
const outline = (token, width, dashes) => ({
  stroke: paint(token),
  "stroke-width": width,
  "stroke-dasharray": dashes || null,
});

/** @param {import("../wire.js").ViewShapes} shapes @returns {Generator<Part>} */
function* shapeParts({ boxes = [], lines = [], paths = [], texts = [] }) {
  for (const [x, y, width, height, fill, stroke, angle, rx, strokeWidth, dashes] of boxes) {
    yield [
      "rect",
      {
        x: x - width / 2,
        y: y - height / 2,
        width,
        height,
        rx,
        fill: paint(fill),
        transform: rotation(angle, x, y),
        ...outline(stroke, strokeWidth, dashes),
      },
    ];
  }
  for (const [x1, y1, x2, y2, ...stroke] of lines) yield ["line", { x1, y1, x2, y2, ...outline(...stroke) }];
  for (const [x, y, d, stroke, fill, angle, width] of paths) {
    const transform = `translate(${x} ${y}) rotate(${angle})`;
    yield ["path", { d, transform, fill: paint(fill), ...outline(stroke, width, "") }];
  }
  for (const [x, y, text, fill, bold, anchor, size, angle] of texts) {
    yield [
      "text",
      {
        x,
        y: y + size * BASELINE_EM,
        fill: paint(fill),
        transform: rotation(angle, x, y),
        "font-size": size,
        "font-weight": bold && "bold",
        "text-anchor": anchor,
      },
      text,
    ];
  }
}

/** @param {Drawn} item @returns {Generator<Part>} */
function* addedParts({ group: { size, name, shapes }, label, differs }) {
  if (!size) return;
  const [width, height] = size;
  const r = Math.min(4, height / 4);
  const rx = (shapes?.boxes?.[0]?.[7] ?? 4) + 2;
  yield name
    ? ["rect", { class: "sv-ring", x: -2, y: -2, width: width + 4, height: height + 4, rx }]
    : ["rect", { class: "sv-absent", width, height, rx: 4 }];
  yield ["title", {}, label];
  if (differs)
    yield [
      "path",
      { class: "sv-differs", d: `M${-r} ${height - 1}l${r + 1} ${-r - 1} ${r + 1} ${r + 1} ${-r - 1} ${r + 1}z` },
    ];
}
