/**
 * Why nothing happens at a node: what it waits for, and which timer may still wake it.
 *
 * @typedef {import("../types.js").Trace} Trace
 * @typedef {import("../types.js").Story} Story
 * @typedef {import("../types.js").StoryMessage} StoryMessage
 * @typedef {import("../types.js").Description} Description
 * @typedef {import("../wire.js").Waiting} Waiting
 * @typedef {{trace: Trace, story: Story, count: number, now: import("../run/state.js").State,
 *   description: Description}} View
 */

import { labelOf, nodeTitle, plural } from "../text/format.js";
import { timerTitle } from "../text/titles.js";

const SHOWN = 3;

/** Such as "Waits for an Ok from Node 4, Node 5, since tick 3."
 * @param {import("../types.js").HeaderNode[]} nodes @param {Waiting|null|undefined} waits */
export function waitsWord(nodes, waits) {
  if (!waits) return "";
  const title = (/** @type {string} */ one) => nodes.find(({ id }) => id === one)?.title ?? one;
  const from = waits.of.length > SHOWN + 1 ? ` from ${waits.of.length} nodes`
    : waits.of.length > 0 ? ` from ${waits.of.map(title).join(", ")}` : "";
  return `Waits for ${waits.what}${from}, since tick ${waits.since}.`;
}

/** What a node waits for at the playhead, in sentences; nothing of one that is down, or has not
 * begun. @param {View} view @param {string} id @returns {string[]} */
export function waitingAt(view, id) {
  const { trace, story, count, now, description } = view;
  const node = now.nodes[id];
  if (!node?.started || !node.up || trace.events[count - 1]?.kind === "run-ended") return [];
  const coming = comingTo(story, now, id);
  const rounds = roundAhead(view);
  const wakes = [
    ...node.timers.map(({ name, due }) =>
      `Its ${timerTitle(description, trace.header?.nodes ?? [], name)} fires at tick ${due}.`),
    ...coming.slice(0, SHOWN).map((message) =>
      `On its way: ${labelOf(message, description)} from ${nodeTitle(trace, message.from)}.`),
    ...(coming.length > SHOWN ? [`And ${plural(coming.length - SHOWN, "more message")}.`] : []),
    ...(rounds ? [rounds] : []),
  ];
  const nothing = "It will not act again by itself: no timer is set, and no message is on its way.";
  return [waitsWord(trace.header?.nodes ?? [], node.waits), ...(wakes.length > 0 ? wakes : [nothing])].filter(Boolean);
}

/** @param {Story} story @param {import("../run/state.js").State} now @param {string} id
 * @returns {StoryMessage[]} */
const comingTo = (story, now, id) => [...now.inFlight].flatMap((name) => {
  const message = story.byName.get(name);
  return message?.to === id ? [message] : [];
});

/** Where all go in step, the next round wakes everybody. @param {View} view */
function roundAhead({ trace, story, count }) {
  const { rounds = 0, round_ticks: ticks = 0 } = trace.header ?? {};
  const round = story.rounds.findLast(({ fromSeq }) => fromSeq < count)?.round ?? 0;
  if (rounds === 0 || round > rounds) return "";
  return `Round ${round + 1} begins at tick ${round * ticks}.`;
}
