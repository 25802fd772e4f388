// Undo in the top bar, and Redo in its menu.
import { byId } from "../ui/dom.js";

/** @param {import("../store.js").Store} store @param {{undo: () => void, redo: () => void}} hands */
export function createUndoButtons(store, hands) {
  listenToUndoButtons(hands);
  store.watch(["canUndo", "canRedo", "undoNotes", "redoNotes"], ({ canUndo, canRedo, undoNotes, redoNotes }) => {
    byId("undo").toggleAttribute("disabled", !(canUndo || undoNotes));
    byId("redo").toggleAttribute("disabled", !(canRedo || redoNotes));
  });
}

/** @param {{undo: () => void, redo: () => void}} history */
export function listenToUndoButtons({ undo, redo }) {
  byId("undo").addEventListener("click", undo);
  byId("redo").addEventListener("click", redo);
}
