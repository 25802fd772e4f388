// The layout of Present and of the projector view: the diagram or the map, one large state view, and
// the situation. See present.css.
import { scrollToPlayhead } from "../ui/scroll-to-playhead.js";
import { button, byId, el, focused } from "../ui/dom.js";
import { diagramScale } from "./scaling.js";

/** @typedef {{store: import("../store.js").Store, diagram: {times: () => number[]}}} Parts */

/** @param {Parts} parts @param {() => void} leave */
export function createLayout({ store, diagram }, leave) {
  const { body } = byId("stage").ownerDocument;
  /** The controls that move into Present's bar, each with the element before which it usually stands. */
  const borrowed = [byId("view-switch"), /** @type {HTMLElement} */ (byId("play").parentElement)].map((control) => ({
    control,
    next: /** @type {Element} */ (control.nextElementSibling),
  }));
  const leaveButton = button({ class: "button", id: "present-leave" }, leave, "Leave", el("kbd", {}, "Esc"));
  const title = el("h1", { class: "visually-hidden" }, store.get().description.title);
  const bar = el("div", { class: "present-bar" }, title, leaveButton);
  byId("diagram").before(bar);
  let shown = false;

  function resize() {
    const nodes = store.get().trace.header?.nodes.length ?? 1;
    const scale = shown ? diagramScale(body.getBoundingClientRect(), byId("diagram").clientWidth, nodes) : 1;
    byId("diagram").style.setProperty("--scale", String(scale));
  }

  /** @param {boolean} on */
  function show(on) {
    if (on === shown) return;
    shown = on;
    const hadFocus = bar.contains(focused());
    for (const { control, next } of borrowed) (on ? leaveButton : next).before(control);
    resize();
    // Space must play and pause, and not press “Present” again.
    if (on) byId(byId("map").hidden ? "diagram" : "map").focus({ preventScroll: true });
    else if (hadFocus) byId(byId("present-open").offsetParent ? "present-open" : "diagram").focus();
  }

  new ResizeObserver(resize).observe(byId("diagram"));
  // The diagram shows fewer ticks when it is enlarged, or when its heads grow.
  const resized = new ResizeObserver(() => shown && scrollToPlayhead({ store, diagram }));
  for (const part of byId("diagram").querySelectorAll(".dg-scroll, .dg-heads")) resized.observe(part);
  store.watch(["trace"], resize);
  return { show };
}
