// Redraws a part of a panel without replacing its controls. A new button would lose a click that has begun, and a
// screen reader would read it again.
import { el, fill, set } from "./dom.js";
import { keepTranslations, writtenText } from "./written.js";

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
  keepTranslations(root, () => {
    for (const old of unused) old.remove();
    for (const [index, element] of wanted.entries()) {
      if (root.children[index] !== element) root.insertBefore(element, root.children[index] ?? null);
    }
  });
}

/** @param {Element} old @param {Element} fresh */
function updated(old, fresh) {
  const names = [...old.getAttributeNames(), ...fresh.getAttributeNames()];
  set(old, Object.fromEntries(names.map((name) => [name, fresh.getAttribute(name)])));
  if (fresh.querySelector("[data-key]")) refill(old, ...fresh.children);
  else if (writtenText(old) !== writtenText(fresh)) fill(old, ...fresh.childNodes);
  return old;
}
