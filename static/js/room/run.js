// The room's run as it comes over the room's socket, even while this stage shows another run.
import { joinUntil, runOf } from "../text/live-text.js";
import { applyTrace, emptyTrace, wholeFrom } from "../run/trace.js";

/** @typedef {import("../types.js").FrameTrace} FrameTrace */
/** @typedef {import("../types.js").Trace} Trace */
/** @typedef {import("../player/session.js").Beginning} Beginning */

/** @param {(trace: Trace, beginning: Beginning | null) => void} show what has come of it
 * @param {(how: "whole" | "present") => void} resend asks the server for the run from its first event */
export function createRoomRun(show, resend) {
  let trace = emptyTrace();
  let needsWhole = false;
  /** Frames that the server has sent before it read `resend` do not fit. */
  let awaitsStart = false;

  /** The frames of a room are the same for all, so each counts for itself: a header begins another
   * list than the one before. Whether nothing is missing.
   * @param {FrameTrace} frame @returns {boolean} */
  function hear(frame) {
    if (awaitsStart && !(frame.header && frame.keep === 0)) return true;
    const revision = trace.revision + (frame.header ? 1 : 0);
    const next = applyTrace(trace, { ...frame, revision });
    if (next.gap && (awaitsStart || wholeFrom(trace.events) > 0)) return beginAgain();
    awaitsStart = false;
    trace = next.gap ? emptyTrace() : next.trace;
    if (!next.gap) show(trace, frame.header ? frame : null);
    return !next.gap;
  }

  function beginAgain() {
    [trace, awaitsStart] = [emptyTrace(), true];
    resend(needsWhole ? "whole" : "present");
    return true;
  }

  /** All that is here of it, where it is this run. @param {string} text */
  function again(text) {
    if (trace.header?.text === text) show(trace, { keep: 0 });
  }

  /** What the server is told that we have. */
  function claim() {
    const { header, events, digest } = trace;
    return header ? { scenario: joinUntil(runOf(trace)), have: events.length, digest } : undefined;
  }

  return {
    hear,
    again,
    claim,
    /** Whether the server may skip the far past. */
    takesPresent: () => !needsWhole,
    /** The room's playhead is after so many events. @param {number} count */
    reach: (count) => count < wholeFrom(trace.events) && beginAgain(),
    loadWhole() {
      if (needsWhole) return;
      needsWhole = true;
      beginAgain();
    },
  };
}
