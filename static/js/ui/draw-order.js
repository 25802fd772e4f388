// The order of the work after a change of the run: what the user sees is drawn once, and all else waits
// until the browser has painted that.

/** A frame that is scrolled out of sight is not painted. */
const PAINT_MAX_MS = 250;

/** While it is held, calls wait for the release, and each one replaces the earlier call of its function. */
function createQueue() {
  /** @type {Map<Function, unknown[]>} */
  const waiting = new Map();
  /** @type {Function | null} */
  let holder = null;
  return {
    /** @returns {() => void} releases it, unless it was held already */
    hold() {
      function release() {
        if (holder !== release) return;
        holder = null;
        for (const [act, given] of waiting) {
          waiting.delete(act);
          act(...given);
        }
      }
      holder ??= release;
      return release;
    },
    /** @template {unknown[]} Given @param {(...given: Given) => unknown} act @returns {(...given: Given) => void} */
    wrap(act) {
      return (...given) => {
        waiting.delete(act);
        if (holder) waiting.set(act, given);
        else act(...given);
      };
    },
  };
}

const [seen, unseen] = [createQueue(), createQueue()];

/** The same function, but within `drawTogether` it is called only at the end. */
export const drawnOnce = seen.wrap;

/** The same function, but after `paintFirst` it is called only when the page has been painted. */
export const afterPaint = unseen.wrap;

/** @param {() => void} change */
export function drawTogether(change) {
  const release = seen.hold();
  try {
    change();
  } finally {
    release();
  }
}

export function paintFirst() {
  if (typeof requestAnimationFrame === "undefined") return; // Node
  const release = unseen.hold();
  requestAnimationFrame(() => setTimeout(release, 0));
  setTimeout(release, PAINT_MAX_MS);
}
