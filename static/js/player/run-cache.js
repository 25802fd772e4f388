/**
 * Remembers runs that have completely arrived, so that going back to one takes no time. When
 * there are too many events, the run that was used longest ago is forgotten.
 *
 * @typedef {import("../types.js").Past} Past
 */

const EVENTS = 150_000;

/** @param {number} [most] events in all */
export function createRunCache(most = EVENTS) {
  /** @type {Map<string, Past>} the one used last stands last */
  const known = new Map();
  const weight = () => [...known.values()].reduce((sum, { trace }) => sum + trace.events.length, 0);

  /** @param {string} text @param {Past} past */
  function keep(text, past) {
    known.delete(text);
    known.set(text, past);
    for (const old of [...known.keys()].slice(0, -2)) {
      if (weight() > most) known.delete(old);
    }
  }

  /** @param {string} text @returns {Past | undefined} */
  function get(text) {
    const past = known.get(text);
    if (past) keep(text, past);
    return past;
  }

  return { keep, get, clear: () => known.clear(), has: (/** @type {string} */ text) => known.has(text) };
}

/** @typedef {ReturnType<typeof createRunCache>} RunCache */
