// A screen reader reads a live region or the focused control again when it is replaced, even by an equal one.
import { el, fill } from "./dom.js";

/** Copies, because the glossary changes the elements on the page. @type {WeakMap<Element, Node>} */
const drawn = new WeakMap();

/** Like `fill`, but keeps the old elements and their listeners if the markup and `subject` are the same.
 * @param {Element} root @param {import("./dom.js").Child[]} children
 * @param {number} [subject] the step or question that the listeners act on */
export function fillChanged(root, children, subject) {
  const wanted = el("div", { "data-subject": subject }, ...children);
  if (drawn.get(root)?.isEqualNode(wanted)) return;
  drawn.set(root, wanted.cloneNode(true));
  fill(root, ...children);
}
