// Halts the teacher's run at a fault, so that the class can predict what follows. Keeps `held` in the store, from
// where the room is told. The teacher's screen may be mirrored, so it shows no more of the run than the class gets.
import { sameSettings } from "../player/live.js";
import { withChanges } from "../player/undo-history.js";
import { canRepair, isRequest, parseIntervention } from "../text/intervention-text.js";
import { joinUntil } from "../text/live-text.js";
import { interventionsOf } from "../text/run-names.js";
import { joinedCount, NOBODY } from "./audience-texts.js";
import { causesFault, heldPart, holdAfter } from "./hold-position.js";

/** @typedef {import("../types.js").Trace} Trace */
/** @typedef {import("../player/session.js").Hold} Hold */

/** Students whose phones sleep still see the projector. Until the server has counted them, there may be some.
 * A lesson has its own questions. @param {Pick<import("./types.js").Place, "state" | "crowd">} place */
export const wantsHold = ({ state, crowd }) =>
  Boolean(state?.holds && !state.lesson && (crowd === NOBODY || joinedCount(crowd) > 0));

/** @param {Pick<import("./types.js").Stage, "store" | "session" | "playback">} stage
 * @param {() => boolean} isWanted whether a fault begins a hold now @returns {Hold} */
export function createHold({ store, session, playback }, isWanted) {
  /** The stage before the changes that are on their way. @type {import("../store.js").State | null} */
  let before = null;
  let leaves = false;
  const isReached = () => store.get().count >= (store.get().held?.count ?? Infinity);

  /** @param {string[]} added */
  function halts(added) {
    const { held, description } = store.get();
    if (!(held || before || (isWanted() && !description.drawn && added.some(causesFault)))) return false;
    before ??= store.get();
    playback.pause();
    return true;
  }

  /** @param {import("../store.js").State} old @param {Trace} whole the changed run */
  function settle({ scenario, trace, count, tick, held: earlier }, { header, events }) {
    const text = header?.text ?? "";
    const kept = earlier?.changes.filter((one) => interventionsOf(text).includes(one)) ?? [];
    const position = { events: trace.events, count, tick };
    const moved = text === scenario ? earlier : holdAfter(position, events, kept, addedTo(scenario, text));
    // A fault without an event of its own, such as a slow link, is not found again in the changed run.
    const held = moved && !leaves ? { ...moved, since: Math.min(moved.since, earlier?.since ?? Infinity) } : null;
    [before, leaves] = [null, false];
    if (held) session.expect(held.count);
    store.set({ held });
  }

  /** @type {Hold} */
  const hold = {
    act(added) {
      if (!halts(added)) return null;
      // Further faults share the tick of the first, but a repair must come after its fault.
      const { faultTick: tick = NaN } = store.get().trace;
      return added.map((text) => {
        const change = parseIntervention(text);
        return canRepair(text) && change.tick === tick ? `${change.withoutTick}@${tick + 1}` : text;
      });
    },
    staysPaused: (added) => added.length > 0 && added.every(isRequest),
    change(text) {
      const { scenario } = store.get();
      if (sameSettings(text, scenario)) return halts(addedTo(scenario, text));
      hold.open(text);
      return before !== null;
    },
    open(text) {
      const { scenario, description } = store.get();
      const added = addedTo(scenario, text);
      const isSuggested = description.presets.some(({ query, action }) => query === scenario && action?.query === text);
      if (isSuggested) halts(added);
      else leaves = halts([]) && added.length > 0;
    },
    visible(whole, isLatest) {
      if (before && !(isLatest && whole.done)) return null;
      if (before) settle(before, whole);
      const { held } = store.get();
      return held ? heldPart(whole, held) : whole;
    },
    isAwaited: () => before !== null,
    isReached,
    release() {
      const { held } = store.get();
      if (!held || before) return;
      session.seek(held.count);
      store.set({ showsWholeRun: false }); // the harm may come without any playing
      hold.take(null);
      session.showConsequence(held.changes);
    },
    take(held) {
      store.set({ held });
      session.redraw();
    },
  };
  session.holdWith(hold);
  // The playback must finish its move before it is paused.
  store.watch(["count"], () => isReached() && queueMicrotask(() => isReached() && playback.pause()));
  return hold;
}

/** Lets Undo take back the held changes on a page that has just opened. The browser keeps no steps of a live run.
 * @param {Pick<import("./types.js").Stage, "store" | "history">} stage
 * @param {Pick<import("./types.js").RoomState, "scenario" | "until" | "held">} state */
export function restoreUndo({ store, history }, { scenario, until, held }) {
  if (!held || (until === 0 && history.canUndo())) return;
  const withFirst = (/** @type {number} */ kept) =>
    joinUntil({ scenario: withChanges(scenario, held.changes.slice(kept), null), until });
  history.settle(withFirst(0));
  history.write(held.since, "");
  for (const place of held.changes.keys()) history.push(withFirst(place + 1), held.count, { sameEntry: true });
  store.set({ canUndo: history.canUndo() });
}

/** @param {string} scenario @param {string} changed */
function addedTo(scenario, changed) {
  const known = new Set(interventionsOf(scenario));
  return interventionsOf(changed).filter((one) => !known.has(one));
}
