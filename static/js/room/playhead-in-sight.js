// In a room, questions take space from the diagram, and a projector cannot be scrolled by hand.
import { partitionsAt } from "../run/cut-links.js";
import { scrollToPlayhead } from "../ui/scroll-to-playhead.js";
import { byId } from "../ui/dom.js";

/** Space below the playhead for the wall of a held partition. */
const WALL_PX = 80;

/** Scrolls a follower's diagram to the playhead when its size changes, and, while the future is
 * hidden, whenever the playhead comes to rest. At a held partition, the host's diagram scrolls too.
 * @param {import("./types.js").Stage} stage @param {() => boolean} follows */
export function keepPlayheadInSight({ store, diagram }, follows) {
  const [scroller] = byId("diagram").getElementsByClassName("dg-scroll");

  function scroll() {
    const { selection, playing, held, story, count } = store.get();
    if (selection || playing) return;
    const showsWall = count === held?.count && partitionsAt(story, count).length > 0;
    if (showsWall) scrollToPlayhead({ store, diagram }, count, WALL_PX);
    else if (follows()) scrollToPlayhead({ store, diagram });
  }

  new ResizeObserver(scroll).observe(scroller);
  // The diagram learns of a change after the store does.
  store.watch(["trace", "count", "playing", "held"], ({ spoilers }) => spoilers || queueMicrotask(scroll));
}
