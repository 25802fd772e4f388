// Plays a step. The playhead stays at the step's end, so the address and a class hear nothing of the motion.
import { frameAfter } from "../player/playback.js";
import { shownEvents } from "../run/short-version.js";
import { prefersLessMotion } from "../ui/reduced-motion.js";
import { momentAt, timelineOf } from "./timeline.js";

/** @param {Pick<import("./types.js").Parts, "store" | "diagram">} parts */
export function createStepPlayer({ store, diagram }) {
  let withdraw = () => {};

  /** @param {import("../diagram/layout/view.js").StepMoment | null} moment */
  function show(moment) {
    diagram.showMoment(moment);
    store.set({ movingCount: moment?.count });
  }

  /** Shows the finished step. */
  function finish() {
    withdraw();
    show(null);
  }

  /** @param {import("./types.js").Step} step which the stage shows already */
  function play(step) {
    withdraw();
    if (prefersLessMotion()) return show(null);
    const { trace, story } = store.get();
    const timeline = timelineOf(trace.events, shownEvents(step, story, step.count), step.count);
    // From the first frame, so that a slow device does not skip the beginning while it draws the step.
    let began = 0;
    const frame = (/** @type {number} */ now) => {
      began ||= now;
      const moment = momentAt(timeline, now - began);
      show(moment);
      if (moment) withdraw = frameAfter(frame, 0);
    };
    show(momentAt(timeline, 0));
    withdraw = frameAfter(frame, 0);
  }

  return { play, finish };
}
