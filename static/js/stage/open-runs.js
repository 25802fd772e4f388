// The ways to put another run on the stage. They differ in what becomes of the original run.
import { createLostChangesNotice } from "../panels/lost-changes.js";
import { beforeRepair, restarted } from "../player/live.js";
import { joinUntil, splitUntil } from "../text/live-text.js";

/** @param {import("./parts.js").Parts} parts @param {() => void} closeDrawer */
export function createRunOpeners({ store, session, branches, inRoom }, closeDrawer) {
  const noteLostChanges = createLostChangesNotice(store);
  /** @type {import("../player/live.js").Repair | null} */
  let repair = null;
  return { open, openChanged, openWithParameters, replayRepaired, startAgain };

  /** Opens a run, which becomes the original. @param {string} text */
  function open(text) {
    repair = null;
    closeDrawer();
    if (!inRoom.reins.held) branches.opening(text);
    session.open(text, true);
  }

  /** Shows a change of the original. @param {string} text */
  function openChanged(text, atResult = true) {
    if (!inRoom.reins.held) branches.changing(text);
    session.open(text, atResult);
  }

  /** The faults and requests are those of the text. Free play plays them again from tick 0, and stays as
   * long as it was, so that the report covers all of them.
   * @param {string} text @param {boolean} [atResult] outside free play */
  function openWithParameters(text, atResult = false) {
    const wanted = splitUntil(text);
    const until = Math.max(wanted.until, store.get().until);
    const next = joinUntil({ ...wanted, until });
    if (next === joinUntil(store.get())) return;
    repair = null;
    if (!inRoom.reins.held) noteLostChanges(next);
    if (until === 0) return openChanged(next, atResult);
    if (!inRoom.reins.held) branches.opening(next);
    return session.open(next, true);
  }

  /** A way out changes parameters, which “Start again” takes back. @param {string} text @param {number} tick */
  function replayRepaired(text, tick) {
    repair = { before: beforeRepair(store.get().scenario, repair), after: splitUntil(text).scenario };
    session.replay(text, tick);
  }

  function startAgain() {
    open(restarted(beforeRepair(store.get().scenario, repair), store.get().description.free_play));
  }
}
