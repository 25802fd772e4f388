// Tells the diagram what to draw for a step.
import { shortVersionAt, shownEvents } from "../run/short-version.js";

/** @typedef {import("./types.js").Step} Step */
/** @typedef {import("../diagram/layout/view.js").CloseUp} CloseUp */

/** Up to so many nodes, each has its lifeline, even if no step uses it. */
const IDLE_LIFELINES_UP_TO = 5;

/** @param {import("../store.js").State} state @param {Step[]} steps @param {number} index
 * @param {import("../types.js").StoryMessage[]} [leftOut] messages to draw faintly, for the step's author
 * @returns {CloseUp | null} null: the ordinary diagram shows the step */
export function closeUpFor({ trace, story, watchEnd }, steps, index, leftOut = []) {
  const step = { ...steps[index], events: [...steps[index].events, ...leftOut.map(({ sent }) => sent)] };
  if (step.events.length === 0) return null;
  const { count, whole: isWhole } = step;
  const harm = shortVersionAt(trace, watchEnd ?? steps[steps.length - 1].count);
  const acts = harm?.bug ?? Infinity;
  const bug = acts < count && (isWhole || trace.events[acts].at >= step.start) ? acts : null;
  const first = Math.min(...step.events);
  const cuts = story.partitions.flatMap(({ fromSeq, toSeq }) =>
    fromSeq < first && first < (toSeq ?? Infinity) ? fromSeq : [],
  );

  /** @param {number[]} events */
  const versionOf = (events) => ({
    events: shownEvents({ events: bug === null ? events : [...events, bug] }, story, count),
    bug,
    count,
    isCloseUp: true,
  });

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
    versions: [...(cuts.length > 0 ? [[...cuts, ...step.events]] : []), step.events].map(versionOf),
    others: step.others,
    leftOut: leftOut.map(({ name }) => name),
    remarks: isWhole && harm ? { ...harm, quorums: [] } : remarks,
    sentences: step.remarks,
    lifelines: usedLifelines(trace, story, [...steps, step]),
    steps: isWhole ? steps.filter((one) => !one.whole) : [],
    isWhole,
  };
}

/** Lists the nodes that have a lifeline in all steps of a story.
 * @param {import("../types.js").Trace} trace @param {import("../types.js").Story} story @param {Step[]} steps */
function usedLifelines({ header, events }, { partitions, spans }, steps) {
  const ids = (header?.nodes ?? []).map(({ id }) => id);
  // The sides of a partition or of a twin are told by all their nodes.
  const hasSides = partitions.length > 0 || spans.some(({ type }) => type === "twins");
  if (ids.length <= IDLE_LIFELINES_UP_TO || hasSides) return ids;
  const drawn = steps.flatMap((step) => step.events.flatMap((seq) => events[seq] ?? []));
  const used = new Set([...drawn.flatMap(({ node, from, to }) => [node, from, to]), ...spans.map(({ node }) => node)]);
  return ids.some((id) => used.has(id)) ? ids.filter((id) => used.has(id)) : ids;
}
