// The steps of a run with its notes, for a class or a tour that keeps them.
import { stopsAt } from "../run/account.js";
import { stepsOf } from "./steps.js";
import { endOf } from "./stops.js";

/** @param {import("../store.js").State} state with the pictures of its notes */
export function ownStepsOf(state) {
  const { trace, notes } = state;
  return notes.size > 0 ? stepsOf(state, endOf(state, stopsAt(trace, trace.events.length, notes))) : [];
}
