// “Explain step by step” in a class: Watch shows the step that the room's playhead names. A host has the captions with
// its own run. The others are sent them as the host reaches them. The same holds for the host's own steps; see own-steps.js.
import { ownStepsKey } from "./state.js";
import { hidesCaptions } from "../run/captions.js";
import { wholeFrom } from "../run/trace.js";
import { splitUntil } from "../text/live-text.js";

/**
 * @param {Omit<import("./types.js").Parts, "reins">} parts
 * @param {import("./stage-in-room.js").WatchOffer} watch
 * @param {{follows: () => boolean, shown: () => void, loadWhole: () => void}} room `shown`: the stage has gone to the
 *   room's step. `loadWhole` asks for the past that a newcomer has skipped
 */
export function createClassSteps({ stage: { store, toast }, place, socket }, watch, { follows, shown, loadWhole }) {
  /** @type {import("../wire.js").RoomCaptions | undefined} */
  let sent;
  /** The steps that Watch has of these. @type {typeof sent} */
  let drawn;
  let followed = follows();
  /** A host takes the room's step only after a reload, or when another host has moved. */
  let isAwaited = false;
  let isLoading = false;
  /** The room's step that this page has shown last, and when the host had gone to it. Null until it has followed.
   * @type {{caption: number, at: number} | null} */
  let seen = null;

  function hasCome() {
    const { trace, scenario } = store.get();
    return trace.header?.text === scenario && trace.done && !trace.explaining;
  }

  /** Whether the step of this number is here, and all events that it draws. @param {number} number */
  function hasStep(number) {
    const { scenario, trace } = store.get();
    const key = ownStepsKey(place.state);
    if (!followed) return !key || place.ownSteps?.key === key;
    if (!sent || (sent.own ?? "") !== key || splitUntil(sent.scenario).scenario !== scenario) return false;
    if (number > sent.steps.length || sent.end > trace.events.length) return false;
    if (wholeFrom(trace.events) > 0) loadWhole();
    return wholeFrom(trace.events) === 0;
  }

  function draw() {
    // Neither the class's steps nor a student's own go on in the other's run.
    if (followed !== follows()) watch.loaded?.close();
    followed = follows();
    if (!place.state || !(followed || isAwaited)) return;
    const state = store.get();
    const { caption = 0, count, at } = place.state.playhead;
    if (!caption || state.scenario !== place.state.scenario || hidesCaptions(state) || state.sees) {
      isAwaited = false;
      if (!caption) seen = { caption, at };
      if (state.step) show(() => watch.loaded?.close());
    } else if (!watch.loaded) load();
    else if (hasCome() && hasStep(caption)) showStep(watch.loaded, caption, count, at);
  }

  /** @param {import("./stage-in-room.js").Watch} loaded @param {number} number @param {number} count its playhead
   * @param {number} at when the host went to it, or played it again */
  function showStep(loaded, number, count, at) {
    const state = store.get();
    isAwaited = false;
    // While the run was arriving, the playhead may have stopped short of the room's. The step then moves it.
    const isShown = state.count === count && state.step?.number === number && drawn === sent;
    // Back shows a finished step, and so does a page that joins late.
    const plays = seen !== null && at !== seen.at && number >= seen.caption;
    [drawn, seen] = [sent, { caption: number, at }];
    show(() => {
      if (!isShown) loaded.showStep(number, followed ? sent : undefined);
      if (plays) loaded.playStep();
    });
  }

  /** @param {() => void} change */
  function show(change) {
    change();
    shown();
  }

  function load() {
    if (isLoading) return;
    isLoading = true;
    watch.load?.().then(draw, () => {
      isAwaited = false;
      toast("The explanation could not be loaded.", { hint: "Reload the page to see it.", bad: true });
    });
  }

  // The diagram and the playback learn of a change after the store does.
  store.watch(["trace", "sees", "hidesSituation"], () => queueMicrotask(draw));
  store.watch(["step"], ({ step }) => {
    // On phones and on the projector, the last answer would take the place of the caption.
    const { question } = place.state ?? {};
    if (step && place.mode === "host" && !place.idle && question?.phase === "reveal") {
      socket.command({ phase: { question: question.number, to: "done" } });
    }
  });
  return {
    draw,
    /** Until then, a host's stage must not tell the room that it shows no step. */
    isAwaited: () => isAwaited,
    /** The stage has the room's run and playhead. */
    arrived() {
      isAwaited = !follows() && Boolean(place.state?.playhead.caption || store.get().step);
      queueMicrotask(draw);
    },
    /** @param {import("../wire.js").RoomCaptions} captions */
    take(captions) {
      // After Back, a new connection is sent fewer steps than this page has seen.
      const isSame = sent && (captions.own || captions.scenario) === (sent.own || sent.scenario);
      if (sent && isSame && captions.steps.length <= sent.steps.length) return;
      sent = captions;
      draw();
    },
  };
}
