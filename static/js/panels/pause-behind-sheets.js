// In a narrow window a sheet covers the playhead and Pause, so the run waits until the sheet is closed.
import { NARROW } from "../ui/back-closes.js";
import { byId } from "../ui/dom.js";

const OPEN = ":not(.tour)[data-sheet], [data-open-drawer]";

/** @param {import("../store.js").Store} store @param {() => void} toggle plays or pauses */
export function pauseBehindSheets(store, toggle) {
  const { body, defaultView: page } = byId("stage").ownerDocument;
  let wasOpen = false;
  /** The run and the place at which a sheet has paused it. */
  let pausedAt = "";
  const place = () => `${store.get().branches.current} ${store.get().count}`;

  function follow() {
    const isOpen = body.matches(OPEN) && Boolean(page?.matchMedia(NARROW).matches);
    if (isOpen === wasOpen) return;
    wasOpen = isOpen;
    const { playing, aim } = store.get();
    // A challenge opens its sheet by itself, to say what the run is about to show.
    if (isOpen && playing && !aim) {
      toggle();
      pausedAt = place();
    } else if (!isOpen) {
      if (!playing && pausedAt === place()) toggle();
      pausedAt = "";
    }
  }

  new MutationObserver(follow).observe(body, { attributeFilter: ["data-sheet", "data-open-drawer"] });
}
