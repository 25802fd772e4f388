// Tells the diagram what to draw for a step.
import { shortVersionAt, shownEvents } from "../run/short-version.js";
import { hasWords } from "./note-picture.js";

/** @typedef {import("./types.js").Step} Step */
/** @typedef {import("../diagram/layout/view.js").CloseUp} CloseUp */

/** More faint arrows than these would hide the ones that matter. */
const FAINT_MESSAGES_MAX = 40;

/** @param {import("../store.js").State} state @param {Step[]} steps @param {number} index
 * @returns {CloseUp | null} null: the ordinary diagram shows the step */
export function closeUpFor({ trace, story, watchEnd }, steps, index) {
  const step = steps[index];
  if (step.events.length === 0) return null;
  const { count, isWhole } = step;
  const harm = shortVersionAt(trace, watchEnd ?? steps[steps.length - 1].count);
  const acts = harm?.bug ?? Infinity;
  const bug = acts < count && (isWhole || trace.events[acts].at >= step.start) ? acts : null;
  const others = isWhole || step.others.length > FAINT_MESSAGES_MAX ? [] : step.others;
  const earlier = isWhole ? [] : endOf(steps[index - 1], step, trace.events);
  const first = Math.min(...step.events);
  const cuts = story.partitions.flatMap(({ fromSeq, toSeq }) =>
    fromSeq < first && first < (toSeq ?? Infinity) ? fromSeq : [],
  );

  /** @param {number[]} added @param {number[]} events in full colour */
  function withFaint(added, events = step.events) {
    const own = shownEvents({ events: bug === null ? events : [...events, bug] }, story, count);
    const faint = new Set([...shownEvents({ events: added }, story, count)].filter((seq) => !own.has(seq)));
    return { events: new Set([...own, ...faint]), faint, bug, count };
  }

  // An author has seen that a caption's events fit. Those of a note give way, the earliest first.
  const { least = step.events } = step;
  const spare = step.events.filter((seq) => !least.includes(seq));
  const spareTicks = [...new Set(spare.map((seq) => trace.events[seq].at))];
  const fewer = spareTicks.map((tick) => [...least, ...spare.filter((seq) => trace.events[seq].at > tick)]);
  const before = steps[index - 1]?.count <= count ? [steps[index - 1]] : [];
  const remarks = {
    seq: count - 1,
    harm: [],
    events: [],
    causes: [],
    sides: [],
    bug,
    without_bug: harm?.without_bug,
    quorums: step.quorums,
  };
  return {
    versions: [
      ...[[...others, ...cuts, ...earlier], [...others, ...cuts], others, cuts, []].map((added) => withFaint(added)),
      ...fewer.map((events) => withFaint([], events)),
    ],
    others: [...step.others, ...spare.filter((seq) => trace.events[seq].arrow)],
    remarks: isWhole && harm ? { ...harm, quorums: [] } : remarks,
    steps: (isWhole ? steps : [...before, step]).filter((one) => !one.isWhole),
    isWhole,
  };
}

/** Lists the labels of the last tick of the step before, which tell the reader where this one goes on.
 * @param {Step | undefined} before @param {Step} step @param {import("../types.js").WireEvent[]} events */
function endOf(before, step, events) {
  if (!before || step.subject || before.tick >= step.start) return [];
  const isLabel = (/** @type {number} */ seq) => events[seq].node && !events[seq].arrow && hasWords(events[seq]);
  return before.events.filter((seq) => events[seq].at === before.tick && isLabel(seq));
}
