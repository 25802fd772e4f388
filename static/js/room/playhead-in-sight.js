// In a room, questions take space from the diagram, and a projector cannot be scrolled by hand.
import { byId } from "../ui/dom.js";

/** The playhead stands at this share of the visible height, so most of the diagram shows the past. */
const PAST_SHARE = 0.8;

/** Scrolls to the playhead whenever the diagram of a follower changes its size.
 * @param {import("./types.js").Stage} stage @param {() => boolean} follows */
export function keepPlayheadInSight({ store, diagram }, follows) {
  const [scroller, heads] = [".dg-scroll", ".dg-heads"].map((part) => byId("diagram").querySelector(part));
  if (!scroller || !heads) return;
  new ResizeObserver(() => {
    const { count, selection } = store.get();
    if (!follows() || selection) return;
    const height = scroller.clientHeight - heads.clientHeight;
    scroller.scrollTop = (diagram.times()[count - 1] ?? 0) - PAST_SHARE * height;
  }).observe(scroller);
}
