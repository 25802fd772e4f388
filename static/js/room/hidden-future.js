// "Hide the future" in a room: the host's choice applies to all who follow, and an open question
// always hides the future.
import { isOpen } from "./state.js";

/** @param {Pick<import("./types.js").Place, "state" | "exploring" | "over" | "mode">} place */
export function showsFuture({ state, exploring, over, mode }) {
  if (over) return mode !== "screen";
  return state !== null && !isOpen(state) && (exploring || state.future !== false);
}

/** @param {Omit<import("./types.js").Parts, "reins">} parts */
export function createFutureSwitch({ stage: { store, diagram }, place, socket }) {
  /** @type {boolean | null} */
  let applied = null;
  let drawing = false;

  function draw() {
    diagram.update({ curtain: place.state?.curtain });
    if (showsFuture(place) === applied) return;
    applied = showsFuture(place);
    drawing = true;
    store.set({ spoilers: applied });
    drawing = false;
  }

  store.watch(["spoilers"], ({ spoilers }) => {
    const chosenByHost = !drawing && place.mode === "host" && place.state && !place.over;
    if (chosenByHost && !isOpen(place.state)) socket.command({ future: spoilers });
  });
  return { draw };
}
