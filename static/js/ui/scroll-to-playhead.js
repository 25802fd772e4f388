// Scrolls the stage's diagram so that the playhead is at its foot, and the rest shows the past.
import { byId } from "./dom.js";

/** Space below the playhead, for its flag and for the question marks of a class. */
const BELOW_PX = 40;

/** @param {{store: import("../store.js").Store, diagram: {times: () => ArrayLike<number>}}} parts
 * @param {number} [count] an earlier place to show instead @param {number} [below] px */
export function scrollToPlayhead({ store, diagram }, count = store.get().count, below = BELOW_PX) {
  const [scroller] = byId("diagram").getElementsByClassName("dg-scroll");
  const [heads] = scroller.getElementsByClassName("dg-heads");
  const height = scroller.clientHeight - heads.clientHeight;
  scroller.scrollTop = (diagram.times()[count - 1] ?? 0) + below - height;
}
