/**
 * Finds by name what the events of a run have made, such as messages. After a change, the index of
 * the new run refers to the old one instead of copying it, because a live run has many thousand names.
 */

/**
 * @template Value
 * @typedef {object} EventIndex
 * @property {(name: string) => Value | undefined} get
 * @property {(name: string) => boolean} has
 * @property {(name: string, value: Value) => void} set
 * @property {(count: number) => EventIndex<Value>} before a new index of what the first `count` events have made
 */

/**
 * @template Value
 * @param {(value: Value) => number} seqOf the number of the event that made a value
 * @param {{values: Map<string, Value>, from: number, to: number}[]} [inherited] of each earlier run, what its
 *   events from `from` up to `to` have made; the latest run first
 * @returns {EventIndex<Value>}
 */
export function createEventIndex(seqOf, inherited = []) {
  /** @type {Map<string, Value>} */
  const own = new Map();

  /** @param {string} name */
  function get(name) {
    if (own.has(name)) return own.get(name);
    for (const { values, to } of inherited) {
      const value = values.get(name);
      if (value !== undefined && seqOf(value) < to) return value;
    }
    return undefined;
  }

  /** @param {number} count */
  function before(count) {
    const parts = [{ values: own, from: inherited[0]?.to ?? 0, to: count }, ...inherited]
      .filter(({ from }) => from < count)
      .map((part) => ({ ...part, to: Math.min(part.to, count) }));
    return createEventIndex(seqOf, parts);
  }

  return { get, before, has: (name) => get(name) !== undefined, set: (name, value) => own.set(name, value) };
}

/** An index whose values are the numbers of events. */
export const seqIndex = () => createEventIndex((/** @type {number} */ seq) => seq);
