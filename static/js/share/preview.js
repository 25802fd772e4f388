// Shows the sender the steps as a reader will see them, with a bar that leads back to the share dialog.
import { linkedPlace } from "../player/opening-position.js";
import { joinUntil } from "../text/live-text.js";
import { button, byId, el } from "../ui/dom.js";
import { watchLoaders } from "./watch-loader.js";

/** @typedef {import("./types.js").Shared} Shared */

/** @param {Pick<Shared, "stage" | "state">} shared */
export const canPreview = ({ stage, state }) =>
  watchLoaders.has(stage.store) && !(state.aim || state.sees || state.hidesSituation);

/** Shows a step of the link, or for 0 the stage at the link's playhead. Where the steps end depends on that playhead.
 * @param {Shared} shared @param {number} number */
export async function showLinkedStep({ stage, state }, number) {
  const watch = await watchLoaders.get(stage.store)?.();
  watch?.close();
  stage.playback.pause();
  stage.session.seek(linkedPlace(state).count);
  if (number) watch?.showStep(number);
}

/** Resolves when the sender wants the dialog back, and the stage is as it was. @param {Shared} shared */
export async function preview(shared) {
  const { stage, state } = shared;
  const isChanged = () => stage.store.get().scenario !== state.scenario;
  await showLinkedStep(shared, 1);
  await untilBack(stage.store, isChanged);
  if (!isChanged()) return showLinkedStep(shared, shared.place().stepNumber);
  // The sender has tried what a reader may try, such as “Fix the bug”.
  stage.session.open(joinUntil(state), false);
  stage.session.expect(linkedPlace(state).count);
}

/** @param {import("../store.js").Store} store @param {() => boolean} isChanged @returns {Promise<void>} */
function untilBack(store, isChanged) {
  return new Promise((resolve) => {
    const listening = new AbortController();
    const back = () => {
      listening.abort();
      bar.remove();
      resolve();
    };
    const bar = el(
      "section",
      { class: "share-way-back", "aria-label": "Preview" },
      el("p", {}, el("strong", {}, "Preview"), " of what your reader sees"),
      button({ class: "button button-main" }, back, "Back to Share"),
    );
    byId("share").ownerDocument.body.prepend(bar);
    // Share would copy a link to the step that the sender happens to look at.
    const instead = (/** @type {Event} */ event) => {
      event.stopImmediatePropagation();
      back();
    };
    byId("share").addEventListener("click", instead, { capture: true, signal: listening.signal });
    // Watch must finish closing before the playhead moves again.
    const backIfLeft = () => listening.signal.aborted || store.get().step || isChanged() || back();
    store.watch(["step"], () => void setTimeout(backIfLeft));
  });
}
