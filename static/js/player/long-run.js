// A long run comes only as far as the playhead needs it, and with state views and short versions only near it.
// This tells the server where that is, and asks for what is missing.
import { splitUntil } from "../text/live-text.js";
import { COUNT_MAX, LONG_TICKS } from "../wire.js";
import { isLive, isNearEnd } from "./live.js";
import { isAmong } from "./opening-position.js";

/**
 * @typedef {object} Session
 * @property {import("../types.js").Trace} trace
 * @property {import("./opening-position.js").Wanted | null} wanted
 * @property {unknown[]} sent commands whose runs have yet to come
 * @property {boolean} follows
 *
 * @typedef {object} Parts
 * @property {import("../store.js").Store} store
 * @property {{move: (count: number) => unknown, views: (seq: number) => unknown, short: (tick: number) => unknown}} socket
 * @property {{speed: number}} playback
 * @property {() => "live" | "any" | false} [inParts] which long runs need to come only as far as the playhead
 */

/** Between two requests for views and a short version. The server limits the rate of commands, and scrubbing would exceed it. */
const VIEWS_PAUSE_MS = 120;
const AFTER_REFUSAL_MS = 1_000;
/** While so many events before the wanted one are missing, drawing the run would only delay them. */
const UNDRAWN_MIN_EVENTS = 500;

/** @param {string} text of a run */
export const isLong = (text) => Number(/[?&]until=(\d+)/.exec(text)?.[1]) > LONG_TICKS;

/** @param {Session} session */
export const isFarFromWanted = ({ wanted, trace }) =>
  isLive(trace) && !trace.done && typeof wanted === "number" && wanted - trace.events.length > UNDRAWN_MIN_EVENTS;

/** @param {Parts} parts @param {() => Session} session */
export function createLongRun({ store, socket, playback, inParts }, session) {
  /** The playhead as the server knows it. */
  let near = 0;
  let [askedMove, askedViews, askedShort] = ["", "", ""];
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  let pause;

  /** The playhead to send with a command that leads to this run; undefined if the page needs all of it.
   * @param {string} text */
  function nearIn(text) {
    const { wanted } = session();
    const isPossible = splitUntil(text).until > 0 ? inParts?.() : inParts?.() === "any" && wanted !== "best";
    near = typeof wanted === "number" ? Math.min(wanted, COUNT_MAX) : wanted === "best" ? 0 : store.get().count;
    return isPossible && isLong(text) ? near : undefined;
  }

  /** Up to which event the run is needed; null if enough of it is here. */
  function needed() {
    const { wanted, trace } = session();
    const { count, whatif } = store.get();
    if (typeof wanted === "number") return Math.min(wanted, COUNT_MAX);
    if (whatif.other) return COUNT_MAX;
    if (wanted !== null && !isAmong(wanted, trace.events)) return Math.min(2 * trace.events.length, COUNT_MAX);
    return isNearEnd(trace.events, count, playback.speed) ? trace.events.length : null;
  }

  /** @param {number} count */
  function move(count) {
    const { trace } = session();
    const request = `${trace.revision} ${trace.events.length} ${count}`;
    store.set({ arrived: store.get().arrived ?? progress() });
    if (request === askedMove) return;
    [askedMove, near] = [request, count];
    socket.move(count);
  }

  function progress() {
    const { wanted, trace } = session();
    const tick = trace.events.at(-1)?.at ?? 0;
    const ofWanted = typeof wanted === "number" ? trace.events.length / Math.max(wanted, 1) : 0;
    const until = trace.header?.until ?? Infinity;
    const canStop = until > LONG_TICKS && Boolean(inParts?.());
    // Most runs with an end have it long before their `until`.
    const ofUntil = canStop || isLive(trace) ? tick / until : 0;
    return { tick, share: Math.max(ofWanted, ofUntil) || null, canStop };
  }

  function askForMissing() {
    const { trace, sent, wanted, follows } = session();
    if (follows) return store.set({ arrived: null });
    if (sent.length > 0) return;
    const count = trace.partial ? needed() : null;
    if (count !== null) move(count);
    if (wanted !== null || pause) return;
    const { missingViews, missingShort } = store.get();
    const [views, short] = [missingViews, missingShort].map((one) => `${trace.revision} ${one}`);
    const asksForViews = missingViews !== null && views !== askedViews;
    const asksForShort = missingShort !== null && short !== askedShort;
    if (asksForViews) socket.views(missingViews);
    if (asksForShort) socket.short(missingShort);
    [askedViews, askedShort] = [asksForViews ? views : askedViews, short];
    if (!asksForViews && !asksForShort) return;
    pause = setTimeout(() => {
      pause = undefined;
      askForMissing();
    }, VIEWS_PAUSE_MS);
  }

  return {
    nearIn,
    askForMissing,
    /** A frame has come. */
    heard() {
      store.set({ arrived: session().trace.done ? null : progress() });
      askForMissing();
    },
    /** The user has moved the playhead. If it is among the events that are here, later ones can wait. */
    sought() {
      const { wanted, trace } = session();
      const { arrived, whatif } = store.get();
      if (arrived?.canStop && wanted === null && near > trace.events.length && !whatif.other) move(trace.events.length);
      askForMissing();
    },
    cancel: () => move(session().trace.events.length),
    /** The connection is new, or the server has refused a command. */
    askAgain() {
      [askedMove, askedViews, askedShort] = ["", "", ""];
      const { missingViews, missingShort } = store.get();
      if (session().trace.partial || (missingViews ?? missingShort) !== null)
        setTimeout(askForMissing, AFTER_REFUSAL_MS);
    },
  };
}
