// Maps the shapes of a state view to SVG, as protocols/views/graphics/shapes.py does for exports.
import { reconcile, setAttributes, svg, write } from "../ui/svg.js";

/** @typedef {import("../wire.js").ViewGroup} ViewGroup */
/** @typedef {[tag: string, attributes: import("../ui/svg.js").Attributes, text?: string]} Part */
/**
 * @typedef {object} Drawn a group with what the page adds to it
 * @property {string} key
 * @property {ViewGroup} group
 * @property {string} label the spoken name; empty if only a pointer can choose the group
 * @property {string} tooltip
 * @property {boolean} differs from the other run
 * @property {boolean} linked its event is selected, or its arrow is under the pointer
 * @property {boolean} [ringed] a caption is about it
 * @property {boolean} tabStop
 * @property {number} [opacity]
 * @property {boolean} [inert] a click on it does nothing
 */

const BASELINE_EM = 0.35;
/** @type {WeakMap<Element, {at: ViewGroup["at"], shapes: ViewGroup["shapes"], opacity?: number, rest: string}>} */
const lastDrawn = new WeakMap();

/** Screen readers get only the ring around the shapes. @param {string} key */
export const createGroup = (key) => svg("g", { "data-group": key, role: "none" }, [svg("g", { "aria-hidden": true })]);

/** @param {Element} picture @param {Drawn[]} items
 * @param {import("./draw-table.js").Placed} [placed] the groups that have their element in the table */
export function drawGroups(picture, items, placed = new Map()) {
  const others = items.filter(({ key }) => !placed.has(key));
  reconcile(
    picture,
    [...others.filter(({ group }) => !group.name), ...others.filter(({ group }) => group.name)],
    ({ key }) => key,
    ({ key }) => createGroup(key),
    update,
  );
  for (const item of items) {
    const place = placed.get(item.key);
    if (place) update(place.element, item);
  }
}

/** @param {Element} element @param {Drawn} item */
function update(element, item) {
  const {
    group: { at, shapes },
    label,
    tooltip,
    differs,
    linked,
    ringed,
    tabStop,
    opacity,
  } = item;
  const rest = `${label} ${tooltip} ${differs} ${linked} ${ringed} ${tabStop}`;
  const last = lastDrawn.get(element);
  lastDrawn.set(element, { at, shapes, opacity, rest });
  // When a long log grows, all its cells move and nothing else of them changes.
  if (last?.at !== at) setAttributes(element, { transform: `translate(${at})` });
  if (last?.opacity !== opacity) setAttributes(element, { opacity });
  if (last?.rest === rest && last.shapes === shapes) return;
  setAttributes(element, { "data-linked": linked, "data-ringed": ringed });
  if (last?.shapes !== shapes) drawParts(element.children[0], [...shapeParts(shapes ?? {})], 0);
  drawParts(element, [...addedParts(item)], 1);
}

/** @param {Element} element @param {Part[]} parts @param {number} first the number of children that stay */
function drawParts(element, parts, first) {
  parts.forEach(([tag, attributes, text = ""], index) => {
    const old = element.children[first + index];
    const reusable = old?.localName === tag && old.getAttribute("class") === (attributes.class ?? null);
    const child = reusable ? old : element.insertBefore(svg(tag), old ?? null);
    setAttributes(child, attributes);
    write(child, text);
  });
  while (element.children.length > first + parts.length) element.lastElementChild?.remove();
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
function* addedParts({ group: { size, name, shapes }, label, tooltip, differs, tabStop, inert }) {
  if (!size) return;
  const [width, height] = size;
  const r = Math.min(4, height / 4);
  const rx = (shapes?.boxes?.[0]?.[7] ?? 4) + 2;
  const tabindex = tabStop ? 0 : -1;
  const control = {
    role: label ? "button" : null,
    "aria-label": label || null,
    "aria-disabled": inert,
    tabindex: label ? tabindex : null,
  };
  yield name
    ? ["rect", { class: "sv-ring", x: -2, y: -2, width: width + 4, height: height + 4, rx, ...control }]
    : ["rect", { class: "sv-absent", width, height, rx: 4 }];
  yield ["title", {}, tooltip];
  if (differs)
    yield [
      "path",
      { class: "sv-differs", d: `M${-r} ${height - 1}l${r + 1} ${-r - 1} ${r + 1} ${r + 1} ${-r - 1} ${r + 1}z` },
    ];
}
