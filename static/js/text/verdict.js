// Whether a property holds at the playhead, in one word.

/** @typedef {{sort: "holds" | "broken" | "waiting" | "occurred", word: string, at: number | null, reason?: string}} Verdict */

export const NOT_JUDGED = "not judged";
const NOT_REACHED = "not reached";

/** Replaces “holds” if the property has nothing to judge.
 * @param {Verdict} verdict @param {string | null | undefined} reason why it has nothing @returns {Verdict} */
export const unlessUnjudged = (verdict, reason) =>
  (reason && verdict.sort === "holds" ? { sort: "waiting", word: NOT_JUDGED, at: null, reason } : verdict);

/**
 * What is seen so far, and from the report what is still to come.
 * @param {{type: string}} property @param {{status: string, seq: number | null} | undefined} seen
 * @param {boolean} over whether nothing more will happen
 * @param {boolean} [live] the user can always go on, so a liveness property is never given up
 * @returns {Verdict}
 */
export function verdictOf({ type }, seen, over, live = false) {
  const at = seen?.seq ?? null;
  if (seen?.status === "violated") return { sort: "broken", word: "broken", at };
  if (type === "safety") return { sort: "holds", word: over ? "holds" : "holds so far", at: null };
  const reached = seen?.status === "holds" || seen?.status === "witnessed";
  // A possible situation, such as blocking, is neither good nor bad: it gets no check mark.
  if (reached) return type === "witness" ? { sort: "occurred", word: "occurred", at } : { sort: "holds", word: "holds", at };
  const never = type === "witness" ? "did not occur" : live ? "not yet" : NOT_REACHED;
  return { sort: "waiting", word: over ? never : "not yet", at: null };
}
