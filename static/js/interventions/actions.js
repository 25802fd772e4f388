// All actions for the selected thing, and what the menu says about it.
import { nextTick, tickOfChange, withinLimit } from "./intervention.js";
import { messageActions } from "./message-actions.js";
import { nodeActions } from "./node-actions.js";
import { bandActions, partitionAt, sideActions } from "./partition-actions.js";
import { partitionSpan, partitionTitle } from "./partition-names.js";
import { stateAt } from "../run/state.js";
import { labelOf, nodeTitle } from "../text/format.js";

/** @typedef {import("../types.js").StoryMessage} StoryMessage */
/** @typedef {import("./intervention.js").Action} Action */
/** @typedef {import("./intervention.js").Held} Held */
/** @typedef {import("./intervention.js").View} View */

/** A change happens right after the selected event; otherwise at the playhead.
 * @param {Held} held @param {View} view @returns {View} */
export function viewFor(held, view) {
  if (held.type !== "event") return view;
  const count = held.seq + 1;
  const now = stateAt(view.trace, count);
  return { ...view, count, now, next: nextTick(count, now) };
}

/** @param {Held} held @param {View} view @returns {Action[]} */
export const actionsFor = (held, view) => allActions(held, view).map((action) => withinLimit(action, view));

/** @param {Held} held @param {View} view @returns {Action[]} */
function allActions(held, view) {
  if (held.type === "gap") return sideActions(held.side, view).filter(({ id, reason }) => id === "cut" || !reason);
  if (held.type === "node") return nodeActions(held.id, view);
  const node = held.type === "event" && view.trace.events[held.seq]?.node;
  if (node) return nodeActions(node, viewFor(held, view)).filter(({ opens }) => !opens);
  const band = held.type === "band" ? partitionAt(view, held.seq) : undefined;
  if (band) return bandActions(band, view);
  const message = held.type === "message" ? view.story.byName.get(held.name) : undefined;
  return message ? messageActions(message, view) : [];
}

/** What the menu says of the thing in hand. @param {Held} held @param {View} view */
export function describeSelected(held, view) {
  const { trace, story, description } = view;
  if (held.type === "node") return { title: nodeTitle(trace, held.id), text: tickOfChange(view, held.id) };
  if (held.type === "gap") return { title: "Network", text: tickOfChange(view) };
  const band = held.type === "band" ? partitionAt(view, held.seq) : undefined;
  if (band) return { title: partitionTitle(band, trace), text: `Lasts ${partitionSpan(band)}.` };
  const message = held.type === "message" ? story.byName.get(held.name) : undefined;
  if (!message) return { title: "", text: "" };
  const title = labelOf(message, description);
  const way = `${nodeTitle(trace, message.from)} → ${nodeTitle(trace, message.to)}`;
  return { title, text: `${way}, ${fateOf(message)}` };
}

/** @param {StoryMessage} message */
export function fateOf({ fate, sentAt, endAt }) {
  if (fate === "withheld") return `withheld by the traitor at tick ${sentAt}`;
  const sent = `sent at tick ${sentAt}`;
  if (fate === "flying") return `${sent}, still on its way at the end`;
  if (fate === "delivered") return `${sent}, delivered at tick ${endAt}`;
  return `${sent}, dropped at tick ${endAt}`;
}
