// Keeps a live run going while no host's page extends it, for example because its tab is hidden.
import { IDLE_MAX_MS } from "../../player/idle-pause.js";
import { AHEAD_TICKS, untilNeeded } from "../../player/live.js";
import { joinUntil } from "../../text/live-text.js";
import { byId } from "../../ui/dom.js";

/** @typedef {import("../../types.js").WireEvent} WireEvent */

const LOOK_MS = 250;
/** The server refuses an extension that comes too soon, so it is asked for again. */
const AGAIN_MS = 1_000;

/** A projector waits until half of the reserve is left at which a host's page extends the run, so that
 * a visible host comes first.
 * @param {WireEvent | undefined} last @param {WireEvent | undefined} shown @param {number} speed */
const isLate = (last, shown, speed) => (last?.at ?? 0) - (shown?.at ?? 0) < (AHEAD_TICKS * Math.max(speed, 1)) / 2;

/** The run that the projector must ask for now; null if none.
 * @param {Pick<import("../../store.js").State, "trace" | "count" | "speed">} stage
 * @param {import("../state.js").SplitState} room */
export function extensionNeeded({ trace, count, speed }, room) {
  if (!room.playhead.playing || trace.header?.text !== room.scenario || trace.header.until !== room.until) return null;
  const until = untilNeeded(trace, count, speed);
  return until !== null && isLate(trace.events.at(-1), trace.events[count - 1], speed)
    ? joinUntil({ ...room, until })
    : null;
}

/** A hidden host's page does not pause an idle run, so the projectors must stop extending it. */
export function createHostWatch() {
  /** @type {import("../state.js").SplitState | null} */
  let seen = null;
  let heardAt = 0;
  /** Whether only projectors have changed the room's playhead for too long.
   * @param {import("../state.js").SplitState} room @param {WireEvent[]} events @param {number} now milliseconds */
  return (room, events, now) => {
    if (room.playhead.at !== seen?.playhead.at) {
      if (!seen || !isByProjector(seen, room, events)) heardAt = now;
      seen = room;
    }
    return now - heardAt >= IDLE_MAX_MS;
  };
}

/** The room does not say who has extended its run, but only a projector waits so long.
 * @param {import("../state.js").SplitState} before @param {import("../state.js").SplitState} after
 * @param {WireEvent[]} events */
function isByProjector(before, after, events) {
  const { count, speed } = after.playhead;
  const known = events.findLastIndex(({ at }) => at <= before.until) + 1;
  // A playhead beyond the known run means that this page has missed changes, as a hidden tab does.
  return (
    after.scenario === before.scenario &&
    after.until > before.until &&
    count <= known &&
    isLate(events[known - 1], events[count - 1], speed)
  );
}

/** @param {Omit<import("../types.js").Parts, "reins">} parts */
export function extendRunForHost({ stage: { store, playback }, place, socket }) {
  const page = byId("stage").ownerDocument;
  const isHostAway = createHostWatch();
  let askedAt = -Infinity;
  setInterval(() => {
    const mayAsk = place.me?.role !== "viewer" && place.link === "open" && !place.over;
    if (!mayAsk || !place.state || !playback.playing || page.hidden) return;
    if (isHostAway(place.state, store.get().trace.events, performance.now())) return;
    const scenario = extensionNeeded(store.get(), place.state);
    if (!scenario || performance.now() - askedAt < AGAIN_MS) return;
    askedAt = performance.now();
    socket.command({ extend: { scenario, count: playback.count, fraction: playback.fraction } });
  }, LOOK_MS);
}
