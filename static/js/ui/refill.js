// Redraws a part of a panel without replacing its controls. A new button would lose a click that has begun, and a
// screen reader would read it again.
import { fill, set } from "./dom.js";

/** @param {Element} element */
const kindOf = (element) => `${element.tagName} ${element.className} ${element.getAttribute("data-key")}`;

/** Like `fill`, but an element with the same tag, class and `data-key` stays, and so do its old listeners.
 * Around a control there may be only elements, and no bare text.
 * @param {Element} root @param {import("./dom.js").Child[]} children */
export function refill(root, ...children) {
  const unused = [...root.children];
  const wanted = children
    .filter((child) => child instanceof Element)
    .map((fresh) => {
      const index = unused.findIndex((old) => kindOf(old) === kindOf(fresh));
      return index < 0 ? fresh : updated(unused.splice(index, 1)[0], fresh);
    });
  for (const old of unused) old.remove();
  for (const [index, element] of wanted.entries()) {
    if (root.children[index] !== element) root.insertBefore(element, root.children[index] ?? null);
  }
}

/** @param {Element} old @param {Element} fresh */
function updated(old, fresh) {
  const names = [...old.getAttributeNames(), ...fresh.getAttributeNames()];
  set(old, Object.fromEntries(names.map((name) => [name, fresh.getAttribute(name)])));
  if (fresh.querySelector("[data-key]")) refill(old, ...fresh.children);
  else if (old.textContent !== fresh.textContent) fill(old, ...fresh.childNodes);
  return old;
}
