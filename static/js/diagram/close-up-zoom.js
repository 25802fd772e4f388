/**
 * Measures the window of a close-up, and enlarges the diagram by the zoom that fits it.
 *
 * @typedef {import("./layout/layout-types.js").Marks} Marks
 * @typedef {import("./layout/view.js").View} View
 */

import { fitCloseUp } from "./layout/close-up-fit.js";

/** The screen for which the zooms are made. */
const LAPTOP_PX = { width: 1366, height: 768 };
/** The line that says what is left out. watch-close-up.css knows it too. */
const NOTICE_PX = 20;

/** @param {import("./draw/layers.js").Frame} frame @param {(marks: Pick<Marks, "lanes">, areLow?: boolean) => void} sizeHeads
 * @param {() => void} onZoom the window has another size in the diagram's own pixels */
export function createCloseUpZoom({ root, scroller, heads }, sizeHeads, onZoom) {
  /** @type {{inputs: unknown[], marks: Marks} | null} */
  let last = null;

  /** @param {import("./layout/view.js").CloseUp} closeUp @returns {import("./layout/close-up-fit.js").Window} */
  function measureWindow({ isWhole, others }) {
    const screen = Math.min(innerWidth / LAPTOP_PX.width, innerHeight / LAPTOP_PX.height);
    const enlarged = root.closest("[data-presenting]") ? Math.max(screen, 1) : 1;
    return {
      width: root.clientWidth,
      height: root.clientHeight - (isWhole || others.length > 0 ? Math.ceil(NOTICE_PX * enlarged) : 0),
      scrollbar: scroller.offsetWidth - scroller.clientWidth,
      enlarged,
      headsOf(lanes, areLow) {
        sizeHeads({ lanes }, areLow);
        return heads.offsetHeight;
      },
    };
  }

  return {
    /** Gives the same layout while a step plays.
     * @param {View} view @param {import("./layout/view.js").CloseUp} closeUp @param {Marks["settings"]} usual */
    fit(view, closeUp, usual) {
      const window = measureWindow(closeUp);
      const { trace, description, rawFields, controls, explains } = view;
      const size = [window.width, window.height, window.enlarged];
      const inputs = [closeUp, trace.events, trace.events.length, description, rawFields, controls, explains, ...size];
      if (last?.inputs.every((input, index) => input === inputs[index])) return last.marks;
      const { marks, zoom } = fitCloseUp(view, closeUp, usual, window);
      last = { inputs, marks };
      root.toggleAttribute("data-close-up", true);
      root.style.setProperty("--close-up-zoom", String(zoom));
      root.style.setProperty("--enlarged", String(window.enlarged));
      sizeHeads(marks, marks.settings.lowHeads);
      onZoom();
      return marks;
    },
    /** @returns {boolean} whether a close-up was shown */
    leave() {
      if (!last) return false;
      last = null;
      root.removeAttribute("data-close-up");
      onZoom();
      return true;
    },
  };
}
