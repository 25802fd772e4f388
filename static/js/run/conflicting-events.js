// Finds the events that contradict each other in a violation.

/** The events that a violation sets against each other, in order.
 * @param {import("../types.js").Story} story
 * @param {number} seq @returns {number[]} */
export const conflictingEvents = ({ events, causes }, seq) =>
  (events[seq]?.between ?? [])
    .flatMap((name) => causes.get(name) ?? [])
    .filter((at) => at < seq)
    .sort((a, b) => a - b);
