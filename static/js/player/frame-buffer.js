// Adds the server's frames to the events of a run and decides when to draw them. Frames can come
// faster than they can be drawn; those between a run's first and last are then drawn together, so
// that the page keeps responding.
import { applyTrace } from "../run/trace.js";

/** @typedef {import("../types.js").FrameTrace} FrameTrace */
/** @typedef {import("../types.js").Trace} Trace */
/**
 * @typedef {object} Intake
 * @property {Trace} trace all that has come
 * @property {number} cost what showing it took last, in milliseconds
 * @property {ReturnType<typeof setTimeout> | undefined} soon
 */
/**
 * @typedef {object} Hands
 * @property {() => void} gap frames are missing
 * @property {(next: Trace) => void} began a frame of another run; the intake still has the old one
 * @property {() => void} draw
 */

const SHARE = 3;

/** @param {Intake} intake @param {FrameTrace} frame @param {Hands} hands */
export function takeFrame(intake, frame, { gap, began, draw }) {
  const next = applyTrace(intake.trace, frame);
  if (next.gap) return gap();
  if (next.trace === intake.trace) return;
  const { accounts, explaining } = intake.trace;
  if (frame.views || !known(intake.trace, next.trace)) takeTrace(intake, next.trace, frame.header ? began : null, draw);
  else if (accounts === next.trace.accounts && explaining === next.trace.explaining) intake.trace = next.trace;
  else takeTrace(intake, next.trace, null, draw);
}

/** Whether a frame, such as the first of a new connection, leaves the events as they are.
 * @param {Trace} old @param {Trace} next */
const known = (old, next) => old.header?.text === next.header?.text && old.header?.until === next.header?.until
  && old.done === next.done && old.partial === next.partial && old.digest === next.digest;

/** What has come of a run, by frames or all at once.
 * @param {Intake} intake @param {Trace} trace @param {Hands["began"] | null} began where it is the
 *   beginning of another list @param {() => void} draw */
export function takeTrace(intake, trace, began, draw) {
  began?.(trace);
  intake.trace = trace;
  if (began || trace.done) return drawNow(intake, draw);
  intake.soon ??= setTimeout(() => drawNow(intake, draw), SHARE * intake.cost);
}

/** @param {Intake} intake @param {() => void} draw */
export function drawNow(intake, draw) {
  const started = performance.now();
  clearTimeout(intake.soon);
  intake.soon = undefined;
  draw();
  intake.cost = performance.now() - started;
}
