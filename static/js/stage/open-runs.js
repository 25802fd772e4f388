// The ways to put another run on the stage. They differ in what becomes of the original run.
import { createClearFaults } from "../panels/replay-and-clear.js";
import { restarted } from "../player/live.js";
import { joinUntil, splitUntil } from "../text/live-text.js";
import { byId } from "../ui/dom.js";
import { createToasts } from "../ui/toast.js";

/** @param {import("./parts.js").Parts} parts @param {() => void} closeDrawer */
export function createRunOpeners({ store, session, branches, inRoom }, closeDrawer) {
  /** @type {((text: string) => void) | undefined} */
  let noteLostChanges;
  const toast = createToasts(byId("toasts"));
  const { noteRepair, forgetRepair } = createClearFaults(
    store,
    {
      replay: session.replay,
      open: (text) => openChanged(text, false),
      say: (sentence) => toast(sentence, { hint: "Undo reverses this." }),
    },
    () => store.get().description.free_play ?? "", // the editor has none until Python has started
  );
  return { open, openChanged, openWithParameters, beforeNewParameters, noteRepair, startNewRun };

  /** @param {(text: string) => void} note */
  function beforeNewParameters(note) {
    noteLostChanges = note;
  }

  /** Opens a run, which becomes the original. @param {string} text */
  function open(text) {
    forgetRepair();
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
    forgetRepair();
    if (!inRoom.reins.held) noteLostChanges?.(next);
    if (until === 0) return openChanged(next, atResult);
    if (!inRoom.reins.held) branches.opening(next);
    return session.open(next, true);
  }

  /** The way on from a live run that has reached a limit. */
  function startNewRun() {
    open(restarted(store.get().scenario, store.get().description.free_play));
  }
}
