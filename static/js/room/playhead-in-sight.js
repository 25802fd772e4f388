// In a room, questions take space from the diagram, and a projector cannot be scrolled by hand.
import { byId } from "../ui/dom.js";

/** Space below the playhead, for the question marks. The rest of the diagram shows the past. */
const BELOW_PX = 40;

/** Scrolls a follower's diagram to the playhead when its size changes, and, while the future is
 * hidden, whenever the playhead comes to rest.
 * @param {import("./types.js").Stage} stage @param {() => boolean} follows */
export function keepPlayheadInSight({ store, diagram }, follows) {
  const [scroller] = byId("diagram").getElementsByClassName("dg-scroll");
  const [heads] = scroller.getElementsByClassName("dg-heads");

  function scroll() {
    const { count, selection, playing } = store.get();
    if (!follows() || selection || playing) return;
    const height = scroller.clientHeight - heads.clientHeight;
    scroller.scrollTop = (diagram.times()[count - 1] ?? 0) + BELOW_PX - height;
  }

  new ResizeObserver(scroll).observe(scroller);
  // The diagram learns of a change after the store does.
  store.watch(["trace", "count", "playing"], ({ spoilers }) => spoilers || queueMicrotask(scroll));
}
