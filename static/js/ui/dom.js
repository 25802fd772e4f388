// Creates and changes the elements of the panels. Texts become text nodes only, so no protocol,
// link or message can put markup on the page.
import { addressOfPath, currentPath } from "./site.js";
import { writeChildren, writeText } from "./written.js";

/** @typedef {Node | string | number | null | undefined | false} Child */
/** @typedef {{[name: string]: string | number | boolean | null | undefined}} Attributes */

const SVG = "http://www.w3.org/2000/svg";

/** @param {string} id @returns {HTMLElement} */
export function byId(id) {
  const found = document.getElementById(id);
  if (!found) throw new Error(`The page has no #${id}`);
  return found;
}

/** @param {string} id @returns {HTMLInputElement} */
export function inputById(id) {
  return /** @type {HTMLInputElement} */ (byId(id));
}

/** @param {string} id @returns {HTMLDialogElement} */
export function dialogById(id) {
  return /** @type {HTMLDialogElement} */ (byId(id));
}

/** @param {Element} node @param {Attributes} attributes */
export function set(node, attributes) {
  for (const [name, value] of Object.entries(attributes)) {
    const text = value === true ? "" : name === "href" ? addressOfPath(String(value)) : String(value);
    if (value === null || value === undefined || value === false) node.removeAttribute(name);
    // Writing the same value again would make the browser compute styles again.
    else if (node.getAttribute(name) !== text) node.setAttribute(name, text);
  }
}

/** @param {Child[]} children @returns {(Node | string)[]} */
function present(children) {
  const kept = children.filter((child) => child !== null && child !== undefined && child !== false);
  return kept.map((child) => (child instanceof Node ? child : String(child)));
}

/** @template {keyof HTMLElementTagNameMap} Tag @param {Tag} tag @param {Attributes} [attributes] @param {Child[]} children */
export function el(tag, attributes = {}, ...children) {
  const node = document.createElement(tag);
  set(node, attributes);
  node.append(...present(children));
  return node;
}

/** A picture from the page's sprite. @param {string} name @param {string} [className] */
export function icon(name, className = "icon-small") {
  const svg = document.createElementNS(SVG, "svg");
  const use = document.createElementNS(SVG, "use");
  set(svg, { class: className, "aria-hidden": "true", focusable: "false" });
  use.setAttribute("href", `#i-${name}`);
  svg.append(use);
  return svg;
}

/**
 * @param {Attributes} attributes @param {() => void} act @param {Child[]} children
 * @returns {HTMLElement}
 */
export function button(attributes, act, ...children) {
  const node = el("button", { type: "button", ...attributes }, ...children);
  node.addEventListener("click", act);
  return node;
}

/** A small cross that closes or removes something. @param {string} label @param {() => void} act */
export const crossButton = (label, act) =>
  button({ class: "button button-small button-icon button-quiet", "aria-label": label }, act, icon("close"));

const CONTROLS = "a, button, label, summary, .term";
/** What is being pressed. @type {Element | null} */
let pressed = null;
/** What somebody reads the definition of. @type {Element | null} */
let kept = null;
/** What is done to each part of the page that was filled. @type {(root: Element) => void} */
let finish = () => undefined;
/** What is to stand inside once neither is there any more. @type {Map<Element, Child[]>} */
const waiting = new Map();

/** Of the keys only Space presses and lets go; Enter acts at once. Where the browser shows its own
 * menu, nobody hears of the letting go. @param {Event & {key?: string}} event */
function watch({ type, key = " ", target }) {
  if (key !== " ") return;
  pressed = type.endsWith("down") ? /** @type {Element} */ (target).closest(CONTROLS) : null;
  if (!pressed && waiting.size) setTimeout(catchUp); // the click comes first
}
const catchUp = () => waiting.forEach((children, root) => fill(root, ...children));
for (const type of ["pointerdown", "pointerup", "pointercancel", "contextmenu", "keydown", "keyup"]) {
  globalThis.addEventListener?.(type, watch, true); // none in Node
}

/** Nothing is redrawn around that element until there is another, or none.
 * @param {Element | null} element */
export function keepFromRedraw(element) {
  kept = element;
  catchUp();
}

/** @param {(root: Element) => void} act on each part of the page that is filled from now on */
export function onFill(act) {
  finish = act;
}

/** Replaces what is inside; the focus stays on the element with the same data-key. What somebody is
 * pressing stays until they let go: a button that is gone by then would never be clicked.
 * @param {Element} root @param {Child[]} children */
export function fill(root, ...children) {
  if (root.contains(pressed) || root.contains(kept)) {
    waiting.set(root, children);
    return;
  }
  waiting.delete(root);
  const active = document.activeElement;
  const held = active && root.contains(active) ? active.getAttribute("data-key") : null;
  writeChildren(root, present(children));
  finish(root);
  if (held !== null) focusKey(root, held);
}

/** @param {Element} root @param {string} key */
function focusKey(root, key) {
  for (const node of root.querySelectorAll("[data-key]")) {
    if (node.getAttribute("data-key") !== key) continue;
    return /** @type {HTMLElement} */ (node).focus();
  }
}

/** Writes only what changed, so that a live region does not repeat itself.
 * @param {Element} node @param {string} text */
export function setText(node, text) {
  if (writeText(node, text)) finish(node);
}

/** @param {Element} node @param {boolean} shown */
export function show(node, shown) {
  node.toggleAttribute("hidden", !shown);
}

export function focused() {
  return /** @type {HTMLElement | null} */ (document.activeElement);
}

/** Whether this page is one that other sites show in a frame. */
export const isEmbedded = () => Boolean(globalThis.location?.pathname) && currentPath().startsWith("/embed/");

/** An embed neither reads nor writes the browser's storage; it remembers only as long as the page lasts. */
const remembered = new Map();
const IN_MEMORY = { getItem: remembered.get.bind(remembered), setItem: remembered.set.bind(remembered) };
const browserStorage = () => (isEmbedded() ? IN_MEMORY : localStorage);
const tabStorage = () => (isEmbedded() ? IN_MEMORY : sessionStorage);

/** @param {string} key @param {string} fallback */
export function recall(key, fallback, storage = browserStorage) {
  try {
    return storage().getItem(key) ?? fallback;
  } catch {
    return fallback;
  }
}

/** @param {string} key @param {string} value */
export function remember(key, value, storage = browserStorage) {
  try {
    storage().setItem(key, value);
  } catch {
    // Private windows may refuse; the setting then lasts as long as the page.
  }
}

/** What this tab alone remembers. @param {string} key @param {string} fallback */
export const recallInTab = (key, fallback) => recall(key, fallback, tabStorage);

/** @param {string} key @param {string} value */
export const rememberInTab = (key, value) => remember(key, value, tabStorage);
