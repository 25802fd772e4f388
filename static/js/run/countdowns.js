// The timeouts that run down at the playhead.

/** @typedef {import("../wire.js").Countdown & {node: string, timer: string}} NodeCountdown */

/** The earliest countdown of each node that has one.
 * @param {import("./state.js").State} state @returns {NodeCountdown[]} */
export function countdownsOf({ nodes }) {
  return Object.entries(nodes).flatMap(([node, { timers, paused }]) =>
    timers
      .flatMap(({ name, countdown }) => (countdown && !paused ? [{ ...countdown, node, timer: name }] : []))
      .sort((a, b) => a.deadline - b.deadline)
      .slice(0, 1),
  );
}

/** The whole ticks that are left, and the share of the ring that is.
 * @param {import("../wire.js").Countdown} countdown @param {number} tick with its fraction */
export function timeLeft({ deadline, longest }, tick) {
  const left = Math.max(deadline - tick, 0);
  return { ticks: Math.ceil(left), share: Math.min(left / Math.max(longest, 1), 1) };
}
