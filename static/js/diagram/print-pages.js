// Prints a run on pages: the diagram is cut where a round ends, each page repeats the names of the
// lifelines, and around it stand the page's own words and the link.
import { pagesOf } from "./layout/page-breaks.js";
import { printWhole } from "./before-and-after-print.js";
import { openingWords, wordsAtPlayhead } from "./print-words.js";
import { byId, el, fill, set } from "../ui/dom.js";
import { svg } from "../ui/svg.js";

const HEADS = 20;
/** What is printed, from bottom to top: the children of all layers but those of the pointer. */
const DRAWN = ".dg-sheet:not(.dg-hold) > g:not(.dg-highlights) > *, .dg-ticks > *";

/** @param {EventTarget} page @param {() => void} redraw the diagram, in its present size
 * @param {() => string} link */
export function printPages(page, redraw, link) {
  const root = byId("diagram");
  printWhole(page, redraw, link, [root], () => {
    fill(byId("print-sheet"), heads(root), ...slices(root), ...unlabelled(root));
    set(byId("print-sheet"), { "data-spoilers": root.getAttribute("data-spoilers") });
    fill(byId("print-opening"), ...openingWords());
    fill(byId("print-words"), ...wordsAtPlayhead());
  }, () => {
    for (const id of ["print-opening", "print-sheet", "print-words"]) fill(byId(id));
  });
}

/** @param {Element} root @param {string} what @param {string} name */
const numbers = (root, what, name) =>
  [...root.querySelectorAll(what)].map((one) => Number(one.getAttribute(name)));

/** @param {Element} root @param {string} name */
const size = (root, name) => Number(root.querySelector(".dg-sheet")?.getAttribute(name) ?? 0);

/** @param {Element} root */
function slices(root) {
  const origin = root.querySelector(".dg-paper")?.getBoundingClientRect().top ?? 0;
  const extentOf = (/** @type {Element} */ element) => {
    const { top, bottom } = element.getBoundingClientRect();
    return { element, from: top - origin, to: bottom - origin };
  };
  const drawn = [...root.querySelectorAll(DRAWN)].map(extentOf);
  const hidden = root.querySelector('[data-spoilers="hidden"] .dg-now');
  const height = hidden ? extentOf(hidden).to : size(root, "height");
  const rounds = numbers(root, '[data-kind="round"] > rect, .dg-phase', "y").map((y) => y - 5);
  const breaks = numbers(root, '[data-kind="break"] > rect', "y");
  const texts = [...root.querySelectorAll(".dg-paper text, .dg-pill, .dg-cell")].map(extentOf);
  const width = size(root, "width");
  const piece = (/** @type {import("./layout/page-breaks.js").Slice} */ { from, to }) =>
    row(picture(width, from, to - from, drawn.filter((one) => one.to > from && one.from < to)
      .map(({ element }) => element.cloneNode(true))));
  return pagesOf(height, [...rounds, ...breaks], texts)
    .map((part) => el("tbody", {}, ...part.map(piece)));
}

/** On the screen, a label without room shows under the pointer; on paper its message is listed.
 * @param {Element} root */
function unlabelled(root) {
  const labelled = new Set([...root.querySelectorAll(".dg-label")].flatMap((one) =>
    (one.getAttribute("data-replies") ?? one.getAttribute("data-message"))?.split(" ")));
  const missing = [...root.querySelectorAll('.dg-arrow:not([data-weight="quiet"], [data-in-band])')]
    .filter((one) => !labelled.has(one.getAttribute("data-name") ?? ""));
  if (missing.length === 0) return [];
  return [el("tbody", { class: "print-unlabelled" }, row(el("h2", { class: "over" }, "Arrows without room for a label")),
    ...missing.map((one) => row(el("span", {}, one.getAttribute("aria-label")))))];
}

/** @param {Node} inside */
const row = (inside) => el("tr", {}, el("td", {}, inside));

/** @param {number} width @param {number} from @param {number} high @param {Node[]} inside */
function picture(width, from, high, inside) {
  const root = svg("svg", { class: "dg", viewBox: `0 ${from} ${width} ${high}`, width, height: high });
  root.append(...inside);
  return root;
}

/** The titles of the lifelines, once for every page; no status holds for all pages.
 * @param {Element} root */
function heads(root) {
  const lanes = [...root.querySelectorAll(".dg-lane")].map((lane) =>
    Number(/^M([\d.]+)/.exec(lane.getAttribute("d") ?? "")?.[1] ?? 0));
  const gap = Math.min(...lanes.slice(1).map((x, index) => x - lanes[index]));
  const words = [...root.querySelectorAll(".dg-title")].map((title, index) =>
    word(lanes[index] ?? 0, title.textContent ?? "", gap));
  return el("thead", {}, row(picture(size(root, "width"), 0, HEADS, words)));
}

/** Words that are too wide for their lane are drawn closer.
 * @param {number} x @param {string} text @param {number} room */
function word(x, text, room) {
  const wide = text.length * 7 > room - 6;
  const node = svg("text", { x, y: "1.1em", "text-anchor": "middle",
    textLength: wide ? room - 6 : null, lengthAdjust: "spacingAndGlyphs" });
  node.append(text);
  return node;
}
