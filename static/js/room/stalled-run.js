// Notices that the room's live run should play but has no more events, because nobody extends it.
import { goesOn } from "../player/live.js";

/** A shorter wait is a slow connection. */
const STALLED_AFTER_MS = 4_000;

/** @param {import("../store.js").Store} store @param {(stalled: boolean) => void} tell at each change */
export function watchForStall(store, tell) {
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  let timer;
  let stalled = false;
  let until = 0;

  /** @param {boolean} next */
  function become(next) {
    if (next === stalled) return;
    stalled = next;
    tell(stalled);
  }

  store.watch(["trace", "count", "playing"], ({ trace, count, playing }) => {
    const waits = playing && goesOn(trace) && count >= trace.events.length;
    // An extension may bring no event.
    if (!waits || trace.header?.until !== until) {
      until = trace.header?.until ?? 0;
      clearTimeout(timer);
      timer = undefined;
      become(false);
    }
    if (waits) timer ??= setTimeout(() => become(true), STALLED_AFTER_MS);
  });
}
