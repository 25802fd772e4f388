// Brings the moments of a lesson onto the stage.
import { bestCount, presetTick } from "../player/opening-position.js";
import { PACE } from "../player/playback.js";
import { joinUntil, runOf, splitUntil } from "../text/live-text.js";

/** @typedef {import("../wire.js").LessonMoment} LessonMoment */

/** An answer that would play longer than this plays faster. */
const PLAY_SECONDS = 3;

/** @param {import("../stage/create-stage.js").Stage} stage @param {() => boolean} reducedMotion
 * @param {() => void} arrived told when a moment's run is on the stage */
export function createMoments({ store, session, playback, diagram, branches, history }, reducedMotion, arrived) {
  /** @type {{moment: LessonMoment, playFrom: number | null} | null} */
  let awaited = null;
  let stopAt = Infinity;

  /** @param {LessonMoment} moment @param {number | null} [playFrom] the count from which to play up to it */
  function show(moment, playFrom = null) {
    const isOther = awaited !== null || moment.scenario !== joinUntil(store.get());
    awaited = { moment, playFrom };
    store.set({ selection: null, sees: moment.sees ?? "", ...splitUntil(moment.scenario) }); // a reconnect asks for this scenario
    session.expect(playFrom ?? moment.count ?? 0);
    if (isOther) session.showOnly(moment.scenario);
    arrive();
  }

  function arrive() {
    const { trace } = store.get();
    if (!awaited || !trace.done || joinUntil(runOf(trace)) !== awaited.moment.scenario) return;
    const { moment: { scenario, versus, count }, playFrom } = awaited;
    awaited = null;
    history.restart(scenario);
    store.set({ canUndo: false, canRedo: false });
    branches.linked(scenario, versus);
    if (!versus) branches.dismiss(); // some presets are compared with another one by default
    session.seek(0); // scrolls to the top, so that the diagram then shows as much of the past as fits
    playTo(count, playFrom);
    arrived();
  }

  /** @param {number | null} count null: to the run's result @param {number | null} playFrom null: jump */
  function playTo(count, playFrom) {
    const { trace, description, speed } = store.get();
    // An answer may come after the tick at which its scenario opens.
    const opensAt = playFrom === null ? presetTick(description, joinUntil(store.get())) : 0;
    const target = count ?? bestCount(trace.events, opensAt);
    const from = reducedMotion() ? target : Math.min(playFrom ?? target, target);
    session.seek(from);
    if (from < target) {
      const times = diagram.times();
      stopAt = target;
      playback.setSpeed(Math.max(speed, (times[target - 1] - times[from]) / PACE / PLAY_SECONDS));
      store.set({ playsToMoment: true });
      playback.play();
    }
  }

  // Both wait until the session has finished the update that it reports.
  store.watch(["trace"], () => queueMicrotask(arrive));
  store.watch(["count", "playing"], ({ count, playing, speed }) => {
    const target = stopAt;
    if (target === Infinity || (playing && count < target)) return;
    stopAt = Infinity;
    store.set({ playsToMoment: false });
    playback.setSpeed(speed);
    if (playing) queueMicrotask(() => session.seek(target));
  });
  return { show, playTo, isLoading: () => awaited !== null };
}
