// Tells the diagram what to draw for a step.
import { shortVersionAt, shownEvents } from "../run/short-version.js";
import { hasWords } from "./steps.js";

/** @typedef {import("./types.js").Step} Step */
/** @typedef {import("../diagram/layout/view.js").CloseUp} CloseUp */

/** More faint arrows than these would hide the ones that matter. */
const FAINT_MESSAGES_MAX = 40;

/** @param {import("../store.js").State} state @param {Step[]} steps @param {number} index
 * @returns {CloseUp | null} null: the ordinary diagram shows the step */
export function closeUpFor({ trace, story }, steps, index) {
  const step = steps[index];
  if (step.events.length === 0) return null;
  const { count, isWhole } = step;
  const harm = shortVersionAt(trace, steps[steps.length - 1].count);
  const acts = harm?.bug ?? Infinity;
  const bug = acts < count && (isWhole || trace.events[acts].at >= step.start) ? acts : null;
  const own = shownEvents({ events: bug === null ? step.events : [...step.events, bug] }, story, count);
  const others = isWhole || step.others.length > FAINT_MESSAGES_MAX ? [] : step.others;
  const earlier = isWhole ? [] : endOf(steps[index - 1], step, trace.events);
  const first = Math.min(...own);
  const cuts = story.partitions.flatMap(({ fromSeq, toSeq }) =>
    fromSeq < first && first < (toSeq ?? Infinity) ? fromSeq : [],
  );

  /** @param {number[]} added */
  function withFaint(added) {
    const faint = new Set([...shownEvents({ events: added }, story, count)].filter((seq) => !own.has(seq)));
    return { events: new Set([...own, ...faint]), faint, bug, count };
  }

  const remarks = { seq: count - 1, harm: [], events: [], causes: [], sides: [], bug, quorums: step.quorums };
  return {
    versions: [[...others, ...cuts, ...earlier], [...others, ...cuts], others, cuts, []].map(withFaint),
    others: step.others,
    remarks: isWhole && harm ? harm : remarks,
    steps: (isWhole ? steps : steps.slice(Math.max(index - 1, 0), index + 1)).filter((one) => !one.isWhole),
    isWhole,
  };
}

/** Lists the labels of the last tick of the step before, which tell the reader where this one goes on.
 * @param {Step | undefined} before @param {Step} step @param {import("../types.js").WireEvent[]} events */
function endOf(before, step, events) {
  if (!before || before.tick >= step.start) return [];
  const isLabel = (/** @type {number} */ seq) => events[seq].node && !events[seq].arrow && hasWords(events[seq]);
  return before.events.filter((seq) => events[seq].at === before.tick && isLabel(seq));
}
