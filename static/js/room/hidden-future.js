// "Hide the future" in a room: the host's choice applies to all who follow, and an open question
// always hides the future. Questions, holds and games also hide the timeouts and the situation.
import { isOpen, isPlayed } from "./state.js";

/** @param {Pick<import("./types.js").Place, "state" | "exploring" | "over" | "mode">} place */
export function showsFuture({ state, exploring, over, mode }) {
  const live = Boolean(state?.until);
  if (over) return mode !== "screen" && !live;
  return state !== null && !isOpen(state) && ((exploring && !live) || state.future !== false);
}

/** @param {Omit<import("./types.js").Parts, "reins">} parts */
export function createFutureSwitch({ stage: { store, diagram, toast }, place, socket }) {
  /** @type {boolean | null} */
  let applied = null;
  let drawing = false;

  function draw() {
    const { state, over, exploring, mode } = place;
    const free = Boolean(over) || (!isOpen(state) && !isPlayed(state));
    // A lesson has a curtain before it asks its question.
    const { held, watchEnd } = store.get(); // a host has the hold before the room does
    const curtain = held && free ? held.count : state?.curtain;
    const countdowns = Boolean(over) || curtain === null;
    const controls = free && (mode === "host" || exploring || (mode === "viewer" && Boolean(over)));
    diagram.update({ curtain, countdowns, controls: controls && watchEnd === null, marksCurrent: free, hidesHonest: !free });
    store.set({ hidesSituation: !(free && countdowns), offersActions: controls && (Boolean(over) || !state?.lesson) });
    const shown = showsFuture(place) && !held;
    if (shown === applied) return;
    applied = shown;
    drawing = true;
    store.set({ spoilers: applied });
    drawing = false;
  }

  /** A host has the whole run, and the host's screen may be mirrored. */
  function hideDuringQuestion() {
    if (place.over || !isOpen(place.state) || !store.get().spoilers) return;
    store.set({ spoilers: false });
    if (place.mode === "host") toast("A question is open: the future stays hidden.");
  }

  store.watch(["spoilers"], ({ spoilers }) => {
    const chosenByHost = !drawing && place.mode === "host" && !place.idle && place.state && !place.over;
    if (chosenByHost && !isOpen(place.state)) socket.command({ future: spoilers });
    // The store must first tell all its watchers.
    if (spoilers) queueMicrotask(hideDuringQuestion);
  });
  store.watch(["watchEnd"], () => applied !== null && draw());
  return { draw };
}
