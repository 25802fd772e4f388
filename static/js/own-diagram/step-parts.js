// What a step shows of a drawn diagram. protocols/pictures/drawn/drawn_steps.py does the same for the storyboard.

/** A step is about some events and messages. Earlier ones are faint, and later ones are not shown.
 * @typedef {"own" | "earlier" | "later"} Part */

/** @param {import("../wire.js").Figure} figure
 * @param {Pick<import("../wire.js").CaptionStep, "events" | "count" | "start" | "whole" | "declared">} step
 * @returns {Map<string, Part>} by the keys of events and messages */
export function partsOf({ events, messages }, step) {
  const chosen = new Set(step.events);
  /** @param {number} seq @param {boolean} isOwn @returns {Part} */
  const part = (seq, isOwn) => (seq >= step.count ? "later" : isOwn || step.whole ? "own" : "earlier");
  const own = messages.filter(
    ({ seq, receipt }) => chosen.has(seq) || (receipt !== null && chosen.has(events[receipt].seq)),
  );
  const ends = new Set(own.flatMap(({ send, receipt }) => [send, receipt]));
  const parts = new Map(messages.map((one) => [one.key, part(one.seq, own.includes(one))]));
  for (const [index, { key, seq, kind, row }] of events.entries()) {
    const hasMessage = kind === "send" || kind === "receipt";
    parts.set(
      key,
      part(seq, hasMessage ? ends.has(index) : chosen.has(seq) || row >= (step.declared.start ?? step.start)),
    );
  }
  return parts;
}
