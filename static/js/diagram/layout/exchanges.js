/**
 * Finds the exchanges, in which many nodes send one kind of message to many nodes in one tick, and gives
 * each a single label in the margin.
 *
 * @typedef {import("./layout-types.js").Marks} Marks
 * @typedef {import("./layout-types.js").Arrow} Arrow
 * @typedef {{arrows: Arrow[], text: string, details: string[]}} Summary one text for some arrows;
 *   `details`: who sends them, the best form first
 */

import { box } from "./boxes.js";
import { cheapest, labelAt, PAD, SMALLER, TEXT_LINE_PX } from "./label-placement.js";
import { groupBy, namesOf } from "./shared-labels.js";
import { wrap } from "../../text/format.js";

/** An exchange has at least so many senders, and so many receivers. */
const LEAST_NODES = 3;
/** Different texts are listed in one label up to this length. */
const LIST_MAX_CHARS = 24;
const MOST_LINES = 2;
/** From the axis to the label, as for the name of a phase; and from the label to the first lifeline. */
const MARGIN_PX = { indent: 13, clear: 2 };
/** The shares of the arrows' height at which the label may stand, the best first. */
const HEIGHTS = [0.5, 0.6, 0.4, 0.7, 0.8, 0.25, 0.9];

/** @param {Arrow[]} arrows @param {"from"|"to"} end */
const nodesAt = (arrows, end) => new Set(arrows.map(({ message }) => message[end]));

/** @param {Arrow[]} arrows */
export const exchangesAmong = (arrows) =>
  [...groupBy(arrows, ({ message }) => `${message.sentAt} ${message.kind}`).values()].filter(
    (group) => nodesAt(group, "from").size >= LEAST_NODES && nodesAt(group, "to").size >= LEAST_NODES,
  );

/** What most messages of an exchange say, or else the short text of each sender's broadcast.
 * Lies, and messages with a word for their fate, are left out.
 * @param {Marks} marks @param {Arrow[]} exchange @returns {Summary|undefined} */
export function summaryOf(marks, exchange) {
  const ordinary = exchange.filter(({ message, label, inBand }) => !message.lie && !label?.word && !inBand);
  const byText = [
    ...groupBy(
      [...ordinary].sort((a, b) => a.way.x0 - b.way.x0),
      ({ label }) => label?.text ?? "",
    ),
  ];
  const most = byText.find(([, equal]) => 2 * equal.length > ordinary.length);
  const [text, arrows] = most ?? [byText.map(([one]) => one).join(", "), ordinary];
  const senders = nodesAt(arrows, "from");
  const isList =
    senders.size >= LEAST_NODES &&
    byText.length === senders.size &&
    text.length <= LIST_MAX_CHARS &&
    byText.every(([, equal]) => equal.length > 1 && nodesAt(equal, "from").size === 1);
  if (senders.size < 2 || !(most || isList)) return undefined;
  const { size } = new Set([...senders, ...nodesAt(exchange, "to")]);
  const pairs = new Set(arrows.flatMap(({ message: { from, to } }) => (from === to ? [] : `${from} ${to}`)));
  // A liar has sent other nodes something else.
  const lies = exchange.filter(({ message }) => message.lie);
  const truthful = [...senders].filter((one) => !nodesAt(lies, "from").has(one));
  const named = namesOf(marks.nodes, truthful.length > 0 ? new Set(truthful) : senders);
  const details = pairs.size === size * (size - 1) ? ["all to all"] : named.map((who) => `from ${who}`);
  return { arrows, text, details };
}

/** @param {Marks} marks @param {Summary} summary
 * @returns {import("./label-placement.js").Label|undefined} nothing if the margin has no room */
export function labelInMargin({ lanes, ground, settings }, { arrows, text, details }) {
  const left = lanes.axis + MARGIN_PX.indent;
  const top = Math.min(...arrows.map(({ y0 }) => y0));
  const foot = Math.min(...arrows.map(({ y1 }) => y1));
  const room = lanes.start - MARGIN_PX.clear - left;
  const lines = wrap(text, room - PAD, settings.measure);
  if (lines.length > MOST_LINES) return undefined;
  for (const detail of [...details, ""]) {
    const w = Math.max(...lines.map((line) => settings.measure(line)), settings.measure(detail) * SMALLER) + PAD;
    if (w > room) continue;
    const h = TEXT_LINE_PX * (lines.length + (detail ? 1 : 0));
    const places = HEIGHTS.map((share, cost) => ({ box: box(left + w / 2, top + share * (foot - top), w, h), cost }));
    const label = labelAt(cheapest(ground, places, null, 0), arrows[0].label?.text ?? text, ground);
    if (!label.tight)
      return { ...label, margin: { lines, detail, mixed: arrows.some(({ hue }) => hue !== arrows[0].hue) } };
  }
  return undefined;
}
