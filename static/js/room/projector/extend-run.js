// Keeps a live run going while no host's page extends it, for example because its tab is hidden.
import { IDLE_MAX_MS } from "../../player/idle-pause.js";
import { AHEAD_TICKS, untilNeeded } from "../../player/live.js";
import { joinUntil } from "../../text/live-text.js";
import { byId } from "../../ui/dom.js";

const LOOK_MS = 250;
/** The server refuses an extension that comes too soon, so it is asked for again. */
const AGAIN_MS = 1_000;

/** The run that the projector must ask for now; null if none. It waits until half of the reserve is
 * left at which a host's page extends the run, so that a visible host comes first.
 * @param {Pick<import("../../store.js").State, "trace" | "count" | "speed">} stage
 * @param {import("../state.js").SplitState} room */
export function extensionNeeded({ trace, count, speed }, room) {
  if (!room.playhead.playing || trace.header?.text !== room.scenario || trace.header.until !== room.until) return null;
  const until = untilNeeded(trace, count, speed);
  const left = (trace.events.at(-1)?.at ?? 0) - (trace.events[count - 1]?.at ?? 0);
  return until !== null && left < (AHEAD_TICKS * Math.max(speed, 1)) / 2 ? joinUntil({ ...room, until }) : null;
}

/** A hidden host's page does not pause an idle run, so the projector must stop extending it. */
export function createHostWatch() {
  let [changedAt, heardAt, isOwn] = [NaN, 0, false];
  return {
    /** The room's next change is taken for the projector's own. */
    asked: () => {
      isOwn = true;
    },
    /** Whether only this projector has moved the room's playhead for too long.
     * @param {{at: number}} playhead the room's @param {number} now milliseconds */
    isAway: ({ at }, now) => {
      if (at !== changedAt) {
        if (!isOwn) heardAt = now;
        [changedAt, isOwn] = [at, false];
      }
      return now - heardAt >= IDLE_MAX_MS;
    },
  };
}

/** @param {Omit<import("../types.js").Parts, "reins">} parts */
export function extendRunForHost({ stage: { store, playback }, place, socket }) {
  const page = byId("stage").ownerDocument;
  const host = createHostWatch();
  let askedAt = -Infinity;
  setInterval(() => {
    const mayAsk = place.me?.role !== "viewer" && place.link === "open" && !place.over;
    if (!mayAsk || !place.state || !playback.playing || page.hidden) return;
    if (host.isAway(place.state.playhead, performance.now())) return;
    const scenario = extensionNeeded(store.get(), place.state);
    if (!scenario || performance.now() - askedAt < AGAIN_MS) return;
    askedAt = performance.now();
    host.asked();
    socket.command({ extend: { scenario, count: playback.count, fraction: playback.fraction } });
  }, LOOK_MS);
}
