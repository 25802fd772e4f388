// The buttons “From the start” and “Clear faults”, on the stage and in an embed.
import { viewOf } from "../player/session.js";
import { faultsOf, repairOf, withoutFaults } from "../player/without-faults.js";
import { isFreePlay } from "../run/permissions.js";
import { joinUntil, splitUntil } from "../text/live-text.js";
import { byId, focused } from "../ui/dom.js";

/** @typedef {import("../store.js").Store} Store */
/**
 * @typedef {object} Hands
 * @property {(action: import("../player/action-queue.js").Action) => void} inTurn
 * @property {(text: string, tick: number) => void} replay plays another run from a tick
 * @property {(text: string) => void} open shows another run, paused at the same tick
 * @property {(sentence: string) => void} say
 */

/** @param {Store} store @param {{seek: (count: number) => void, toggle: () => void}} player
 * @param {(count: number) => void} crossFoldsUntil */
export function createReplay(store, player, crossFoldsUntil) {
  byId("replay").addEventListener("click", () => {
    const { count } = store.get();
    player.seek(0);
    crossFoldsUntil(count);
    player.toggle();
  });
}

/** The playhead keeps its tick, so the user sees the same moment with and without the faults.
 * @param {Store} store @param {Hands} hands
 * @param {() => string} start the run whose interventions stay */
export function createClearFaults(store, { inTurn, replay, open, say }, start) {
  // A tour has no such button.
  const element = byId("play").ownerDocument.getElementById("clear-faults");
  /** @type {import("../player/without-faults.js").Repair | null} */
  let repair = null;

  // It waits for the user's earlier actions, because their faults are to go too.
  element?.addEventListener("click", () =>
    inTurn({ prepare: async () => {}, apply: clear, outcome: (text) => withoutFaults(text, start(), repair).text }),
  );

  function clear() {
    const { scenario, until, playing, tick } = store.get();
    const { text, said } = withoutFaults(scenario, start(), repair);
    const next = joinUntil({ scenario: text, until });
    store.set({ fresh: false });
    if (playing && isFreePlay(viewOf(store))) replay(next, tick);
    else open(next);
    say(said);
  }

  store.watch(["scenario"], ({ scenario }) => {
    const isClear = faultsOf(scenario, start()).length === 0;
    if (isClear && focused() === element) byId("play").focus({ preventScroll: true });
    element?.toggleAttribute("disabled", isClear);
  });

  return {
    /** Call this before a way out changes parameters. @param {string} text the run with the new ones */
    noteRepair(text) {
      const { scenario, trace } = store.get();
      const first = repairOf(scenario, repair) ?? {
        before: scenario,
        nodes: trace.header?.nodes.map(({ id }) => id) ?? [],
      };
      repair = { ...first, after: splitUntil(text).scenario };
    },
    /** The user has chosen the parameters, so they stay. */
    forgetRepair() {
      repair = null;
    },
  };
}
