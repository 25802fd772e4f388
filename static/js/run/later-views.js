// The state views that come after their events. They are kept beside the list, because a changed run
// may reuse an event at a place where the views differ.

/** @typedef {import("../types.js").WireEvent} WireEvent */
/**
 * @typedef {object} LaterViews
 * @property {Map<number, WireEvent["views"]>} bySeq what replaces the `views` of an event
 * @property {number[]} starts the first event of each part, in the order of arrival
 */

/** @type {WeakMap<WireEvent[], LaterViews>} */
const received = new WeakMap();

/** @param {WireEvent[]} events */
export const laterViews = (events) => received.get(events);

/** @param {WireEvent[]} events @param {import("../wire.js").LaterViews} part */
export function addLaterViews(events, { start, changes }) {
  /** @type {LaterViews} */
  const later = received.get(events) ?? { bySeq: new Map(), starts: [] };
  received.set(events, later);
  later.starts.push(start);
  for (const [offset, views] of changes.entries()) later.bySeq.set(start + offset, views);
}

/** @param {WireEvent[]} events @param {WireEvent[]} origin @param {number} keep the events that both begin with */
export function inheritLaterViews(events, origin, keep) {
  const later = received.get(origin);
  if (later) received.set(events, { bySeq: new Map([...later.bySeq].filter(([seq]) => seq < keep)), starts: [] });
}
