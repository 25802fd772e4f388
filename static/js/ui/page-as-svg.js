// Redraws a part of the page with plain SVG shapes, at the places and in the colours that the browser has computed.
// The file has no style sheet and no foreignObject, so programs other than browsers open it too.
// Shadows, gradients, masks, pseudo-elements and the values of form controls are not drawn.
import { html, setAttributes, svg } from "./svg.js";

/** @typedef {import("./svg.js").Attributes} Attributes */
/** @typedef {{left: number, top: number, right: number, bottom: number}} Area in px of the window */

const SHAPES = "path, rect, circle, ellipse, line, polyline, polygon, text";
const GEOMETRY = "d points x y dx dy x1 y1 x2 y2 cx cy r rx ry width height textLength lengthAdjust".split(" ");
const STROKE = ["stroke-width", "stroke-dasharray", "stroke-dashoffset", "stroke-linecap", "stroke-linejoin"];
const FONT = ["font-size", "font-style", "letter-spacing", "text-anchor", "dominant-baseline"];
const DEFAULT_VALUES = new Set(["none", "normal", "auto", "start", "butt", "miter", "0"]);
/** @type {Record<string, string>} */
const DASHES = { dashed: "4 3", dotted: "2 4" };
/** The part of a text's height that lies above its baseline; nearly the same in all system fonts. */
const ASCENT_SHARE = 0.8;
const BOLD_MIN_WEIGHT = 600;

/** @param {Element} root @param {{title: string, link: string}} about @returns {string} the text of the file */
export function pageAsSvg(root, { title, link }) {
  const [box, page] = [root.getBoundingClientRect(), getComputedStyle(document.documentElement)];
  const [width, height] = [Math.ceil(box.width), Math.ceil(box.height)];
  const attributes = {
    width,
    height,
    viewBox: `0 0 ${width} ${height}`,
    role: "img",
    "font-family": getComputedStyle(root).fontFamily,
  };
  const patterns = new Map([...root.querySelectorAll("pattern")].map((one) => [one.id, copyPattern(one)]));
  const picture = svg("svg", attributes, [
    svg("title", {}, [title]),
    svg("metadata", { id: "parley-link" }, [link]),
    svg("defs", {}, [...patterns.values()]),
    svg("rect", { width, height, ...paint("fill", page.backgroundColor) }),
    svg("g", { transform: `translate(${-box.left} ${-box.top})` }, drawElement(root, box)),
  ]);
  picture.querySelectorAll("clipPath").forEach((clip, index) => {
    clip.id = `clip-${index}`;
    clip.nextElementSibling?.setAttribute("clip-path", `url(#${clip.id})`);
  });
  return new XMLSerializer().serializeToString(picture);
}

/** @param {Element} element @param {Area} visible what is scrolled out of it is left out @returns {SVGElement[]} */
function drawElement(element, visible) {
  const [style, box] = [getComputedStyle(element), element.getBoundingClientRect()];
  if (style.display === "none" || style.opacity === "0" || element.matches("defs, symbol")) return [];
  const own = style.visibility === "visible" && overlap(box, visible) ? drawOwn(element, style, box) : [];
  const shapes = element.matches(SHAPES) ? own : [...own, ...drawContent(element, style, box, visible)];
  const cut = style.clipPath.startsWith("polygon") ? clipped(shapes, polygon(style.clipPath, box)) : shapes;
  return style.opacity === "1" ? cut : [svg("g", { opacity: style.opacity }, cut)];
}

/** @param {Element} element @param {CSSStyleDeclaration} style @param {DOMRect} box */
function drawOwn(element, style, box) {
  if (element instanceof HTMLElement) return drawBox(style, box);
  if (element instanceof SVGUseElement) return drawIcon(element, style);
  return element instanceof SVGGraphicsElement && element.matches(SHAPES) ? drawShape(element, style) : [];
}

/** @param {Element} element @param {CSSStyleDeclaration} style @param {DOMRect} box @param {Area} visible */
function drawContent(element, style, box, visible) {
  const clips = style.overflow !== "visible";
  const area = clips ? overlap(box, visible) : visible;
  if (!area) return [];
  const children = [...element.childNodes].sort((one, other) => layerOf(one) - layerOf(other));
  const shapes = children.flatMap((child) => {
    if (child instanceof Element) return drawElement(child, area);
    return child instanceof Text && style.visibility === "visible" ? drawWords(child, style, area) : [];
  });
  return clips ? clipped(shapes, svg("path", { d: outline(style, box, 0) })) : shapes;
}

/** Positioned elements lie above their other siblings. @param {Node} node */
function layerOf(node) {
  const style = node instanceof Element && getComputedStyle(node);
  return style && style.position !== "static" ? (Number(style.zIndex) || 0) + 0.5 : 0;
}

/** @param {Area} one @param {Area} other @returns {Area | null} */
function overlap(one, other) {
  const [left, right] = [Math.max(one.left, other.left), Math.min(one.right, other.right)];
  const [top, bottom] = [Math.max(one.top, other.top), Math.min(one.bottom, other.bottom)];
  return left <= right && top <= bottom ? { left, top, right, bottom } : null;
}

/** `pageAsSvg` connects the two by an id. @param {SVGElement[]} shapes @param {SVGElement} edge */
const clipped = (shapes, edge) => (shapes.length > 0 ? [svg("clipPath", {}, [edge]), svg("g", {}, shapes)] : []);

/** @param {number} value */
const rounded = (value) => Number(value.toFixed(3));

/** @param {string} length such as "8px", "50%" or "calc(100% - 8px)" @param {number} whole the px of 100% */
function inPx(length, whole) {
  const terms = [...length.replaceAll(" ", "").matchAll(/(-?[\d.]+)(%?)/g)];
  return terms.reduce((sum, [, number, percent]) => sum + Number(number) * (percent ? whole / 100 : 1), 0);
}

/** @param {string} clipPath @param {DOMRect} box */
function polygon(clipPath, { x, y, width, height }) {
  const lengths = clipPath.match(/calc\([^)]*\)|-?[\d.]+%?/g) ?? [];
  const points = lengths.map((one, index) => (index % 2 ? y + inPx(one, height) : x + inPx(one, width)));
  return svg("polygon", { points: points.map(rounded).join(" ") });
}

/** A box with its rounded corners, as a path.
 * @param {CSSStyleDeclaration} style @param {DOMRect} box @param {number} inset in px */
function outline(style, box, inset) {
  const [left, top, right, bottom] = edges(box, inset);
  const [a, b, c, d] = ["top-left", "top-right", "bottom-right", "bottom-left"].map((corner) =>
    Math.min(inPx(style.getPropertyValue(`border-${corner}-radius`), box.width), box.width / 2, box.height / 2),
  );
  /** @param {number} radius @param {number} x @param {number} y its direction */
  const arc = (radius, x, y) => (radius ? `a${radius} ${radius} 0 0 1 ${x * radius} ${y * radius}` : "");
  const upper = `M${left} ${top + a}${arc(a, 1, -1)}H${right - b}${arc(b, 1, 1)}`;
  return `${upper}V${bottom - c}${arc(c, -1, 1)}H${left + d}${arc(d, -1, -1)}Z`;
}

/** @param {Area} area @param {number} inset in px */
const edges = ({ left, top, right, bottom }, inset) =>
  [left + inset, top + inset, right - inset, bottom - inset].map(rounded);

/** The background and the borders. @param {CSSStyleDeclaration} style @param {DOMRect} box */
function drawBox(style, box) {
  const fill = paint("fill", style.backgroundColor);
  const ground = fill.fill === "none" ? [] : [svg("path", { d: outline(style, box, 0), ...fill })];
  const borders = ["top", "right", "bottom", "left"].flatMap((side, index) => {
    const value = (/** @type {string} */ name) => style.getPropertyValue(`border-${side}-${name}`);
    const px = Number.parseFloat(value("width"));
    if (!px) return [];
    const pen = { ...paint("stroke", value("color")), "stroke-width": px, "stroke-dasharray": DASHES[value("style")] };
    const [left, top, right, bottom] = edges(box, px / 2);
    const corners = [`${left} ${top}`, `${right} ${top}`, `${right} ${bottom}`, `${left} ${bottom}`];
    return [{ pen, px, d: `M${corners[index]}L${corners[(index + 1) % 4]}` }];
  });
  if (borders.length < 4) return [...ground, ...borders.map(({ pen, d }) => svg("path", { d, ...pen }))];
  return [...ground, svg("path", { d: outline(style, box, borders[0].px / 2), ...borders[0].pen, fill: "none" })];
}

/** Each line keeps its width on a computer with other fonts.
 * @param {Text} node @param {CSSStyleDeclaration} style @param {Area} visible */
function drawWords(node, style, visible) {
  return linesOf(node).flatMap((line) => {
    const [box, fill] = [line.getBoundingClientRect(), paint("fill", style.color)];
    if (fill.fill === "none" || !overlap(box, visible)) return [];
    const words = String(line).replace(/\s+/g, " ");
    const place = { x: rounded(box.x), y: rounded(box.y + box.height * ASCENT_SHARE), textLength: rounded(box.width) };
    const attributes = { ...place, lengthAdjust: "spacingAndGlyphs", ...font(style), ...fill };
    return [svg("text", attributes, [style.textTransform === "uppercase" ? words.toUpperCase() : words])];
  });
}

/** Where the browser has broken a text. @param {Text} node */
function linesOf(node) {
  /** @type {Range[]} */
  const lines = [];
  const range = new Range();
  let middle = -Infinity;
  for (const { 0: letter, index } of node.data.matchAll(/\S/gu)) {
    range.setStart(node, index);
    range.setEnd(node, index + letter.length);
    // Safari gives the first letter of a line an empty box on the line before, too.
    const box = [...range.getClientRects()].at(-1);
    if (!box) continue;
    if (box.top > middle) lines.push(range.cloneRange());
    else lines.at(-1)?.setEnd(node, range.endOffset);
    middle = box.top + box.height / 2;
  }
  return lines;
}

/** @param {SVGGraphicsElement} shape @param {CSSStyleDeclaration} style */
function drawShape(shape, style) {
  const { a, b, c, d, e, f } = shape.getScreenCTM() ?? new DOMMatrix();
  const copy = copyShape(shape);
  setAttributes(copy, { transform: `matrix(${[a, b, c, d, e, f].map(rounded).join(" ")})` });
  if (style.stroke === "none" || !style.paintOrder.startsWith("stroke")) return [copy];
  // Office programs ignore paint-order, and a label's halo would cover its letters.
  const letters = /** @type {SVGElement} */ (copy.cloneNode(true));
  for (const part of [letters, ...letters.children]) part.setAttribute("stroke", "none");
  return [copy, letters];
}

/** @param {Element} shape @returns {SVGElement} */
function copyShape(shape) {
  const style = getComputedStyle(shape);
  const parts = [...shape.childNodes].flatMap((part) => {
    const isSpan = part instanceof SVGTSpanElement && getComputedStyle(part).display !== "none";
    return isSpan ? [copyShape(part)] : part instanceof Text ? [part.cloneNode()] : [];
  });
  const geometry = Object.fromEntries(GEOMETRY.map((name) => [name, shape.getAttribute(name)]));
  const copy = svg(shape.localName, { ...geometry, ...pens(style), ...(parts.length > 0 && font(style)) }, parts);
  if (shape instanceof SVGGeometryElement && shape.hasAttribute("pathLength")) {
    // Few programs know pathLength, which is the unit of the dashes.
    const unit = shape.getTotalLength() / shape.pathLength.baseVal;
    for (const name of ["stroke-dasharray", "stroke-dashoffset"]) {
      const lengths = copy.getAttribute(name)?.match(/-?[\d.]+/g);
      setAttributes(copy, { [name]: lengths?.map((one) => rounded(Number(one) * unit)).join(" ") });
    }
  }
  if (shape instanceof SVGRectElement) {
    // A percentage would refer to the whole picture.
    setAttributes(copy, { width: rounded(shape.width.baseVal.value), height: rounded(shape.height.baseVal.value) });
  }
  return copy;
}

/** @param {Element} pattern */
function copyPattern(pattern) {
  const copy = /** @type {Element} */ (pattern.cloneNode());
  copy.append(...[...pattern.children].map(copyShape));
  return copy;
}

/** @param {SVGUseElement} use @param {CSSStyleDeclaration} style */
function drawIcon(use, style) {
  const symbol = document.getElementById(use.href.baseVal.slice(1));
  if (!symbol || !use.ownerSVGElement) return [];
  const { x, y, width, height } = use.ownerSVGElement.getBoundingClientRect();
  const parts = [...symbol.children].map((part) => part.cloneNode(true));
  return [svg("svg", { x, y, width, height, viewBox: symbol.getAttribute("viewBox"), ...pens(style) }, parts)];
}

/** @param {CSSStyleDeclaration} style @param {string[]} names @returns {Attributes} */
function properties(style, names) {
  const values = names.map((name) => [name, style.getPropertyValue(name).replaceAll("px", "")]);
  return Object.fromEntries(values.filter(([, value]) => !DEFAULT_VALUES.has(value)));
}

/** SVG 1.1 has no weight such as 650. @param {CSSStyleDeclaration} style */
const font = (style) => ({
  ...properties(style, FONT),
  "font-weight": Number(style.fontWeight) >= BOLD_MIN_WEIGHT ? "bold" : "normal",
  "text-decoration": style.textDecorationLine === "line-through" && "line-through",
});

/** @param {CSSStyleDeclaration} style */
const pens = (style) => ({
  ...paint("fill", style.fill.replace(/currentcolor/i, style.color), Number(style.fillOpacity)),
  ...paint("stroke", style.stroke.replace(/currentcolor/i, style.color), Number(style.strokeOpacity)),
  ...(style.stroke !== "none" && properties(style, STROKE)),
});

/** @param {"fill" | "stroke"} name @param {string} colour as computed, or a pattern @returns {Attributes} */
function paint(name, colour, opacity = 1) {
  if (colour === "none" || colour.startsWith("url")) return { [name]: colour.replace(/".*(#.*)"/, "$1") };
  const [red, green, blue, alpha = 1] = channels(colour);
  if (alpha === 0) return { [name]: "none" };
  return {
    [name]: `rgb(${red},${green},${blue})`,
    [`${name}-opacity`]: alpha * opacity < 1 && rounded(alpha * opacity),
  };
}

/** A mixed colour is computed in a notation that only browsers read, so a canvas converts it. @param {string} colour */
function channels(colour) {
  const context = !colour.startsWith("rgb") && html("canvas", { width: 1, height: 1 }).getContext("2d");
  if (!context) return (colour.match(/[\d.]+/g) ?? []).map(Number);
  context.fillStyle = colour;
  context.fillRect(0, 0, 1, 1);
  const [red, green, blue, alpha] = context.getImageData(0, 0, 1, 1).data;
  return [red, green, blue, alpha / 255];
}
