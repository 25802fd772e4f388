// Reads an SVG picture that a stranger's code may have written. Only shapes and texts are kept, so
// the result is safe on this page and as a saved file.

const NAMESPACE = "http://www.w3.org/2000/svg";
const ELEMENTS = new Set("svg g title desc metadata text tspan line rect circle ellipse path polyline polygon".split(" "));
const ATTRIBUTE = /^(?:[cdr]?[xy][12]?|[rd]|width|height|viewBox|points|transform|role|aria-label|opacity|paint-order|dominant-baseline|(?:fill|stroke|font|text)(?:-[a-z]+)?)$/;
/** A reference to another file, also one that is written with CSS escapes. */
const REFERENCE = /url\(|\\/i;
const ELEMENTS_MAX = 50_000;

/** @param {string} text @param {RegExp} [classes] the values of `class` to keep
 * @returns {Element} @throws {Error} if the text is not SVG, or is too large */
export function safeSvg(text, classes) {
  const root = new DOMParser().parseFromString(text, "image/svg+xml").documentElement;
  if (root.localName !== "svg" || root.querySelectorAll("*").length > ELEMENTS_MAX) {
    throw new Error(`The picture must be SVG with at most ${ELEMENTS_MAX} elements.`);
  }
  return copy(root, classes);
}

/** @param {Element} original @param {RegExp} [classes] @returns {Element} */
function copy(original, classes) {
  const element = document.createElementNS(NAMESPACE, original.localName);
  for (const { name, value } of original.attributes) {
    const allowed = name === "class" ? classes?.test(value) : ATTRIBUTE.test(name) && !REFERENCE.test(value);
    if (allowed) element.setAttribute(name, value);
  }
  for (const child of original.childNodes) {
    if (child instanceof Text) element.append(child.data);
    else if (child instanceof Element && ELEMENTS.has(child.localName)) element.append(copy(child, classes));
  }
  return element;
}
