// Finds the faults and repairs of a run from a tick on, which a replay removes.
import { isRequest, parseIntervention } from "../text/intervention-text.js";
import { interventionsOf } from "../text/run-names.js";

/** @typedef {Pick<import("../store.js").State, "scenario" | "story" | "count" | "tick">} Playhead */

/** One that names something counts at the last event of that before the playhead, or else at the first.
 * @param {string} intervention @param {Playhead} playhead */
function tickOfEffect(intervention, { story, count, tick }) {
  const { kind, message: name, occurrence, tick: written } = parseIntervention(intervention);
  if (kind === "choose") return story.events.findLast(({ coin }) => coin === occurrence)?.at ?? tick;
  if (!name) return written ?? 0;
  const message = story.byName.get(name);
  if (!message) return tick;
  return message.endAt !== null && Number(message.end) < count ? message.endAt : message.sentAt;
}

/** @param {Playhead} playhead @param {number} first tick */
export const faultsSince = (playhead, first) =>
  interventionsOf(playhead.scenario).filter((text) => !isRequest(text) && first <= tickOfEffect(text, playhead));
