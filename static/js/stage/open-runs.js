// The ways to put another run on the stage. They differ in what becomes of the original run.
import { createClearFaults } from "../panels/replay-and-clear.js";
import { restarted } from "../player/live.js";
import { hasEnd, joinUntil, splitUntil } from "../text/live-text.js";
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
      replay,
      inTurn: session.inTurn,
      open: (text) => openChanged(text, false),
      say: (sentence) => toast(sentence, { hint: "Undo reverses this." }),
    },
    () => store.get().description.free_play ?? "", // the editor has none until Python has started
  );
  return { open, openChanged, openWithParameters, beforeNewParameters, noteRepair, replay, startNewRun };

  /** @param {(text: string) => void} note */
  function beforeNewParameters(note) {
    noteLostChanges = note;
  }

  /** Opens a run, which becomes the original. @param {string} text */
  function open(text) {
    closeDrawer();
    session.inTurn({
      outcome: () => text,
      apply() {
        forgetRepair();
        // Each edit of a drawn diagram is opened.
        if (!store.get().description.drawn) store.set({ ownsWords: false });
        if (!inRoom.reins.held) branches.opening(text);
        session.open(text, true);
      },
    });
  }

  /** Shows a change of the original. @param {string} text */
  function openChanged(text, atResult = true) {
    session.change(text, (rebased) => showChanged(rebased, atResult));
  }

  /** @param {string} text @param {boolean} atResult */
  function showChanged(text, atResult) {
    if (!inRoom.reins.held) branches.changing(text);
    session.open(text, atResult);
  }

  /** Plays a changed run from a tick. A scenario stays the original, whatever the parameters.
   * @param {string} text @param {number} tick */
  function replay(text, tick) {
    if (!inRoom.reins.held && hasEnd(store.get().branches.root)) branches.changing(text);
    session.replay(text, tick);
  }

  /** The faults and requests are those of the text. Free play plays them again from tick 0, and stays as
   * long as it was, so that the report covers all of them.
   * @param {string} text @param {boolean} [atResult] outside free play */
  function openWithParameters(text, atResult = false) {
    session.change(text, (rebased) => showWithParameters(rebased, atResult));
  }

  /** @param {string} text @param {boolean} atResult */
  function showWithParameters(text, atResult) {
    const wanted = splitUntil(text);
    const until = Math.max(wanted.until, store.get().until);
    const next = joinUntil({ ...wanted, until });
    if (next === session.withSent()) return;
    forgetRepair();
    if (!inRoom.reins.held) noteLostChanges?.(next);
    if (until === 0 || hasEnd(store.get().branches.root)) return showChanged(next, atResult || until > 0);
    if (!inRoom.reins.held) branches.opening(next);
    return session.open(next, true);
  }

  /** The way on from a live run that has reached a limit. */
  function startNewRun() {
    open(restarted(store.get().scenario, store.get().description.free_play));
  }
}
