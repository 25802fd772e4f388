// Prints the whole of a run, not only the part in sight: while the page is printed, the diagram is as
// high as the run is long.
import { byId, setText } from "../ui/dom.js";

const WHOLE = "whole";
const nothing = () => undefined;

/** @param {Element} root of a diagram */
export const isPrinted = (root) => root.classList.contains(WHOLE);

/** @param {EventTarget} page @param {() => void} redraw the diagrams, in their present size
 * @param {() => string} link that is printed below them
 * @param {HTMLElement[]} roots of the diagrams
 * @param {() => void} [prepare] what else the paper shows, once the diagrams are drawn
 * @param {() => void} [remove] takes it away */
export function printWhole(page, redraw, link, roots, prepare = nothing, remove = nothing) {
  /** @type {{scroller: Element, top: number, left: number}[]} */
  let scrolled = [];
  page.addEventListener("beforeprint", () => {
    scrolled = roots.flatMap((root) => [...root.querySelectorAll(".dg-scroll")])
      .map((scroller) => ({ scroller, top: scroller.scrollTop, left: scroller.scrollLeft }));
    for (const root of roots) root.classList.add(WHOLE);
    redraw();
    prepare();
    setText(byId("print-link"), link());
  });
  page.addEventListener("afterprint", () => {
    for (const root of roots) root.classList.remove(WHOLE);
    remove();
    redraw();
    for (const { scroller, top, left } of scrolled) scroller.scrollTo({ top, left });
  });
}
