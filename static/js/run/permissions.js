// What the run on the stage permits. Controls ask here, and not whether the run is live.

/** @typedef {import("../store.js").State} State */

/** The parts of the state on which `permissions` depends, for `store.watch`. @type {import("../store.js").Key[]} */
export const PERMISSION_KEYS = ["description", "trace", "offersActions", "aim", "compared", "hidesSituation", "held"];

/** @param {State} state */
export function permissions({ description, trace, offersActions, aim, compared, hidesSituation, held }) {
  const repairs = offersActions && aim === "";
  // In such a protocol, `live=1` would set the parameter.
  const canBeLive = !description.drawn && !description.parameters?.some(({ name }) => name === "live");
  const continues = repairs && canBeLive && !compared;
  return {
    /** Repairs and searches. A task, a recording and a student who follows a class have none. */
    repairs,
    /** An action continues a run with an end as free play. */
    continues,
    wayOut: repairs && !hidesSituation,
    tryThis: repairs && isFreePlay({ trace }) && (!hidesSituation || Boolean(held)),
  };
}

/** Whether the run is free play after an action. It then has request buttons, and lies begin at the playhead.
 * @param {{trace: Pick<State["trace"], "header">, continues?: boolean}} view */
export const isFreePlay = ({ trace, continues }) => Boolean(trace.header?.live || continues);
