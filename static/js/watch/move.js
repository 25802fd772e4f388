// Moves the playhead to a stop. Unlike playback, a move never passes its stop, never extends a live run,
// and has a longest duration. It goes by the heights in the diagram, so a folded band takes almost no time.
import { countAt, fractionAt, frameAfter, PACE } from "../player/playback.js";
import { prefersLessMotion } from "../ui/reduced-motion.js";
import { scrollToPlayhead } from "../ui/scroll-to-playhead.js";

const LONGEST_MOVE_MS = 3_000;
/** Places on the axis in a millisecond, if the move is short enough for that. */
const RATE = (1.5 * PACE) / 1000;

/** Where a move is after some time. @param {ArrayLike<number>} times of the events on the axis
 * @param {number} from @param {number} to @param {number} elapsedMs */
export function positionAfter(times, from, to, elapsedMs) {
  const start = times[from - 1] ?? 0;
  const distance = (times[to - 1] ?? 0) - start;
  const travelled = elapsedMs * Math.max(RATE, distance / LONGEST_MOVE_MS);
  if (travelled >= distance) return { count: to, fraction: 0 };
  const count = Math.max(countAt(times, start + travelled), from);
  return { count, fraction: fractionAt(times, count, start + travelled) };
}

/** @param {import("./types.js").Parts} parts */
export function createMover({ store, session, playback, diagram }) {
  let stop = () => {};
  let isSeeking = false;

  /** @param {() => void} seek */
  function asOwn(seek) {
    isSeeking = true;
    seek();
    isSeeking = false;
  }

  /** @param {number} count */
  function jump(count) {
    stop();
    asOwn(() => session.seek(count));
    scrollToPlayhead({ store, diagram }); // or a jump back would leave mostly the hidden future in sight
  }

  /** @param {number} from @param {number} to @param {() => void} arrived */
  function move(from, to, arrived) {
    jump(prefersLessMotion() ? to : from);
    const start = playback.count;
    const began = performance.now();
    const frame = () => {
      const { count, fraction } = positionAfter(diagram.times(), start, to, performance.now() - began);
      asOwn(() => playback.seek(count, fraction));
      if (count === to) arrived();
      else stop = frameAfter(frame, 0);
    };
    frame();
  }

  return { jump, move, stop: () => stop(), isSeeking: () => isSeeking };
}
