// Finds the steps in which a scenario's author explains the run. Python makes them: see CaptionStep in wire.js.

/** @typedef {import("../store.js").State} State */

/** The parts of the state on which `captionsOf` depends, for `store.watch`. @type {import("../store.js").Key[]} */
export const CAPTION_KEYS = ["trace", "hidesSituation", "held", "aim"];

/** Tells whether a task, a question, a game or a hold is on, whose answer a caption could give away.
 * @param {Pick<State, "hidesSituation" | "held" | "aim">} state */
export const hidesCaptions = ({ hidesSituation, held, aim }) => Boolean(hidesSituation || held || aim);

/** Lists the steps that have come. The accounts of later ticks may still be those of another run.
 * @param {Pick<State, "trace" | "hidesSituation" | "held" | "aim">} state */
export function captionsOf(state) {
  const { accounts, accountedTick } = state.trace;
  if (hidesCaptions(state) || state.trace.header?.live) return [];
  return accounts.flatMap(({ tick, captions = [] }) => (tick <= accountedTick ? captions : []));
}

/** Tells whether the run has captions, or will have when its account has come. @param {State} state */
export function hasCaptions(state) {
  const { trace, description, scenario } = state;
  if (trace.done && !trace.explaining) return captionsOf(state).length > 0;
  return !hidesCaptions(state) && description.presets.some((one) => one.has_captions && one.query === scenario);
}

/** Names the button that starts Watch. @param {State} state */
export const watchLabel = (state) =>
  hasCaptions(state) || state.notes.size > 0 ? "Explain step by step" : "Play from the start";
