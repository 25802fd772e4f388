// Finds the faults and repairs of a run from a tick on, which a replay removes.
import { interventionsOf } from "../text/run-names.js";

/** @typedef {Pick<import("../store.js").State, "scenario" | "story" | "count" | "tick">} Playhead */

/** The message, timer or random choice that an intervention names. */
const NAMED = /^(?:(?:drop|delay|deliver|copy|say|fire|choose):([^:@]+)|(?:crash|powerloss):[^@]+@(.+~.+))/;

/** One that names something counts at the last event of that before the playhead, or else at the first.
 * @param {string} intervention @param {Playhead} playhead */
function tickOfEffect(intervention, { story, count, tick }) {
  const name = NAMED.exec(intervention)?.slice(1).find(Boolean);
  const written = /@(\d+)/.exec(intervention)?.[1];
  if (!name) return Number(written ?? 0);
  const message = story.byName.get(name);
  if (message) return message.endAt !== null && Number(message.end) < count ? message.endAt : message.sentAt;
  if (intervention.startsWith("fire:")) return Number(written);
  if (!intervention.startsWith("choose:")) return tick;
  return story.events.findLast(({ coin }) => coin === name)?.at ?? tick;
}

/** @param {Playhead} playhead @param {number} first tick */
export const faultsSince = (playhead, first) =>
  interventionsOf(playhead.scenario).filter(
    (one) => !one.startsWith("request:") && first <= tickOfEffect(one, playhead),
  );
