// A teacher's own title and steps in a class. The server gets them only at “Show my steps”. From then on, every host's
// Watch shows the stored steps, so that all pages count the same steps, also after a live run has grown.
import { keepWords, keptWords } from "./kept-words.js";
import { ownStepsKey } from "./state.js";
import { NO_NOTES, readNotes, writeNotes } from "../text/link-notes.js";
import { joinUntil } from "../text/live-text.js";

/** @typedef {import("./types.js").Place} Place */

/** What the server has sent of the steps that are in force. @param {Place} place */
const inForce = ({ state, ownSteps }) => (ownSteps?.key === ownStepsKey(state) ? ownSteps : null);

/** For students and the projector.
 * @param {Pick<import("./types.js").Parts, "stage" | "place">} parts @param {() => boolean} follows */
export function createOwnTitle({ stage, place }, follows) {
  function draw() {
    const { scenario, title, trace } = stage.store.get();
    const isOfRun = scenario === place.state?.scenario && place.state.curtain === null;
    const wanted = (isOfRun && inForce(place)?.title) || "";
    if (follows() && trace.header?.text === scenario && title !== wanted)
      stage.shared.write({ ...NO_NOTES, title: wanted });
  }

  stage.store.watch(["trace"], () => queueMicrotask(draw));
  return { draw };
}

/** For a host. @param {Omit<import("./types.js").PollParts, "reins">} parts
 * @param {import("./stage-in-room.js").WatchOffer} watch */
export function createOwnSteps({ stage, place, socket, put }, watch) {
  const { store } = stage;
  /** The key that this page has asked the room to show. Its steps begin when they are in force. */
  let awaited = "";
  let isSending = false;
  let lastKey = "";
  /** The key of the stored steps whose words the stage has taken. */
  let adopted = "";

  /** The steps in force, if the stage has their run. */
  const shown = () => (store.get().scenario === place.state?.scenario ? inForce(place) : null);

  /** Gives the stage the words that have come along, or else those that the class has stored. */
  function adoptWords() {
    const { scenario, trace } = store.get();
    if (!place.state || trace.header?.text !== scenario || scenario !== place.state.scenario) return;
    const [kept, stored, words] = [keptWords(place.code), shown(), writeNotes(store.get())];
    const hasArrived = kept.scenario === undefined && place.state.gathered > (kept.after ?? -1);
    let wanted = words;
    if (kept.words && (hasArrived || (!words && kept.scenario === scenario))) wanted = kept.words;
    else if (stored && stored.key !== adopted && !words) wanted = stored.words;
    adopted = stored?.key ?? adopted;
    const isWaiting = kept.words && kept.scenario === undefined && !hasArrived;
    if (wanted && !isWaiting && (wanted !== kept.words || scenario !== kept.scenario)) {
      keepWords(place.code, { words: wanted, scenario });
    }
    if (wanted !== words) stage.shared.write(readNotes(wanted));
  }

  function draw() {
    if (ownStepsKey(place.state) !== lastKey) {
      lastKey = ownStepsKey(place.state);
      if (store.get().step) watch.loaded?.close();
    }
    adoptWords();
    if (awaited && shown()?.key === awaited) begin();
    const { step, notes, title } = store.get();
    const isShowing = shown() && (step || shown()?.steps.length === 0);
    const hasWords = shown() || notes.size > 0 || title !== "";
    const myWords = isSending || awaited ? "sending" : isShowing ? "showing" : hasWords ? "ready" : "none";
    if (myWords !== place.myWords) put({ myWords });
  }

  function begin() {
    awaited = "";
    if (shown()?.steps.length) watch.loaded?.start();
  }

  async function upload() {
    const [{ post }, { ownStepsOf }] = await Promise.all([
      import("../lesson/load.js"),
      import("../watch/own-steps.js"),
      stage.notePictures.load(),
    ]);
    const state = store.get();
    const steps = ownStepsOf(state);
    const body = JSON.stringify({ scenario: joinUntil(state), title: state.title, steps, words: writeNotes(state) });
    const { key } = await post(`/room/${place.code}/steps`, body, { "Parley-Seat": place.me?.token ?? "" });
    return key;
  }

  async function show() {
    if (isSending || awaited) return;
    isSending = true;
    stage.playback.pause();
    draw();
    try {
      await watch.load?.();
      const [stored, words] = [shown(), writeNotes(store.get())];
      awaited = stored && (!words || words === stored.words) ? stored.key : await upload();
      if (awaited !== shown()?.key) socket.command({ own_steps: awaited });
    } catch (error) {
      stage.toast("Your steps could not be shown.", { hint: /** @type {Error} */ (error).message, bad: true });
    }
    isSending = false;
    draw();
  }

  watch.ownSteps = () => (shown()?.steps.length ? (shown()?.steps ?? null) : null);
  store.watch(["trace", "title", "notes", "step"], () => queueMicrotask(draw));
  return {
    draw,
    show,
    hide: () => socket.command({ own_steps: "" }),
    refused() {
      awaited = "";
      draw();
    },
  };
}
