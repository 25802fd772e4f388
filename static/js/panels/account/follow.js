// Keeps the store's `account` in step with the run and the playhead.
import { faultTick } from "../../interventions/intervention.js";
import { viewOf } from "../../player/session.js";
import { accountAt, isFault, lastCount, linesAt } from "../../run/account.js";
import { preparedChanges } from "../../run/original.js";
import { PERMISSION_KEYS, permissions } from "../../run/permissions.js";
import { isDrawn } from "../../ui/skip-unchanged.js";
import { parseIntervention } from "../../text/intervention-text.js";

/** @typedef {import("../../store.js").State} State */
/** @typedef {import("../../store.js").Store} Store */

/** How many events a shared story may tell of. @param {State} state */
export const toldCount = ({ trace, count, spoilers }) => (spoilers ? trace.events.length : count);

/** Resolves once the run on the stage and its account have come. @param {Store} store @returns {Promise<State["trace"]>} */
export const accountedTrace = async (store) =>
  (await store.when(["trace"], ({ trace }) => trace.done && !trace.explaining)).trace;

/** An earlier state, with the account that was still to come then. @param {Store} store @param {State} state */
export async function withAccount(store, state) {
  const trace = await accountedTrace(store);
  return trace.header?.text === state.trace.header?.text ? { ...state, trace } : state;
}

/** During a hold, only the names of the faults. @param {State} state */
function shownLines(state) {
  const { trace, count, notes, held, hidesSituation } = state;
  const prepared = preparedChanges(state);
  const lines = hidesSituation && !held ? [] : linesAt(trace, count, notes, (one) => !prepared.has(one));
  return held ? lines.filter(isFault).map((row) => ({ ...row, detail: "", warning: "", find_harm: false })) : lines;
}

/** @param {Store} store @param {(view: {faultRows: State["account"]["lines"]}) => void} updateDiagram */
export function followAccount(store, updateDiagram) {
  store.watch(["account"], ({ account }) => updateDiagram({ faultRows: account.lines.filter(isFault) }));
  store.watch([...PERMISSION_KEYS, "count", "notes", "branches"], (state) => {
    const { trace, count, notes, hidesSituation, held, branches } = state;
    const offersRepairs = permissions(state).repairs;
    // Where the run is over for good, a traitor has no lies left to stop.
    const isOver = offersRepairs && faultTick(viewOf(store)) < viewOf(store).next;
    const canRepair = (/** @type {State["account"]["lines"][number]} */ { repair }) =>
      offersRepairs && !(isOver && repair?.do.some((text) => parseIntervention(text).kind === "traitor"));
    const told = accountAt(trace, count);
    // Most moves of the playhead pass no line. A note may stand at any tick.
    const reached = notes.size > 0 ? count : told.lines.filter(({ seq }) => seq < count).length;
    const isAtLast = count >= lastCount(trace.events);
    if (isDrawn(store, trace, told, held, notes, branches, hidesSituation, offersRepairs, isOver, reached, isAtLast))
      return;
    const lines = shownLines(state).map((line) => (canRepair(line) ? line : { ...line, repair: null }));
    const account = { title: lines.some(isFault) && !held ? told.title : "", lines };
    if (JSON.stringify(account) !== JSON.stringify(state.account)) store.set({ account });
  });
}
