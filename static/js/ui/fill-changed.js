// A screen reader reads a live region or the focused control again when it is replaced, even by an equal one.
import { fill } from "./dom.js";

/** @type {WeakMap<Element, string>} */
const drawn = new WeakMap();

/** Like `fill`, but keeps the old elements and their listeners if the markup and `subject` are the same.
 * @param {Element} root @param {import("./dom.js").Child[]} children
 * @param {number} [subject] the step or question that the listeners act on */
export function fillChanged(root, children, subject) {
  const key = JSON.stringify([subject, children.map((child) => (child instanceof Element ? child.outerHTML : child))]);
  if (drawn.get(root) === key) return;
  drawn.set(root, key);
  fill(root, ...children);
}
