// “Explain step by step” in a class: Watch shows the step that the room's playhead names. A host has the captions with
// its own run. The others are sent them as the host reaches them.
import { hidesCaptions } from "../run/captions.js";

/**
 * @param {Omit<import("./types.js").Parts, "reins">} parts
 * @param {import("./stage-in-room.js").WatchOffer} watch
 * @param {{follows: () => boolean, shown: () => void}} room `shown`: the stage has gone to the room's step
 */
export function createClassSteps({ stage: { store, toast }, place, socket }, watch, { follows, shown }) {
  /** @type {import("../wire.js").RoomCaptions | undefined} */
  let sent;
  /** The steps that Watch has of these. @type {typeof sent} */
  let drawn;
  let followed = follows();
  /** A host takes the room's step only after a reload, or when another host has moved. */
  let isAwaited = false;
  let isLoading = false;

  function hasCome() {
    const { trace, scenario } = store.get();
    return trace.header?.text === scenario && trace.done && !trace.explaining;
  }

  function draw() {
    // Neither the class's steps nor a student's own go on in the other's run.
    if (followed !== follows()) watch.loaded?.close();
    followed = follows();
    if (!place.state || !(followed || isAwaited)) return;
    const state = store.get();
    const { caption = 0, count } = place.state.playhead;
    if (!caption || state.scenario !== place.state.scenario || hidesCaptions(state) || state.sees) {
      isAwaited = false;
      if (state.step) show(() => watch.loaded?.close());
    } else if (!watch.loaded) load();
    else if (hasCome()) showStep(watch.loaded, caption, count);
  }

  /** @param {import("./stage-in-room.js").Watch} loaded @param {number} number @param {number} count its playhead */
  function showStep(loaded, number, count) {
    const state = store.get();
    isAwaited = false;
    // While the run was arriving, the playhead may have stopped short of the room's. The step then moves it.
    if (state.count === count && state.step?.number === number && drawn === sent) return;
    if (followed && !(sent?.scenario === state.scenario && number <= sent.steps.length)) return;
    drawn = sent;
    show(() => loaded.showStep(number, followed ? sent : undefined));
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
    if (step && place.mode === "host" && question?.phase === "reveal") {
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
      if (captions.scenario === sent?.scenario && captions.steps.length <= sent.steps.length) return;
      sent = captions;
      draw();
    },
  };
}
