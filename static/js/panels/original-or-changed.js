// During a comparison, the switch between the two runs takes the place of the request buttons.
import { isOriginal } from "../run/original.js";
import { button, byId, el, fill, icon } from "../ui/dom.js";
import { isDrawn } from "../ui/skip-unchanged.js";

/** @param {import("../store.js").Store} store @param {{flip: () => void, dismiss: () => void}} comparison */
export function createRunSwitch(store, { flip, dismiss }) {
  const root = byId("next-step");
  const version = (/** @type {string} */ name, /** @type {boolean} */ isShown) =>
    button({ "data-key": name, "aria-pressed": String(isShown) }, () => isShown || flip(), name);

  function stop() {
    byId("play").focus({ preventScroll: true });
    dismiss();
  }

  store.watch(["branches", "compared", "whatif"], (state) => {
    const { compared, whatif } = state;
    const isFirst = isOriginal(state);
    // The run before an edit of the code cannot be shown again.
    const hasTwo = compared && (whatif.other !== null || whatif.past === null);
    if (isDrawn(root, compared, hasTwo, isFirst)) return;
    if (!compared) return fill(root);
    if (!hasTwo) return fill(root, button({ class: "button" }, stop, "Stop comparing"));
    return fill(
      root,
      el(
        "div",
        { class: "versions", role: "group", "aria-label": "Shown run" },
        version("Original", isFirst),
        version("Changed", !isFirst),
      ),
      button(
        {
          class: "button button-icon",
          "aria-label": "Stop comparing",
          title: "Stop comparing; the run that is shown stays",
        },
        stop,
        icon("close"),
      ),
    );
  });
}
