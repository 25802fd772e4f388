// What the user can do with the selected thing, and the panel that explains it.
import { dragAction } from "../interventions/drag-actions.js";
import { createMenu } from "../interventions/menu.js";
import { selectionOf } from "../panels/explanation/reasons.js";
import { createSelectedPanel } from "../panels/explanation/selected.js";
import { createSelectionActions, isInDiagram } from "../panels/selection-actions.js";
import { viewOf } from "../player/session.js";
import { byId, el } from "../ui/dom.js";
import { withToolStyles } from "../ui/style-sheet.js";

/** @typedef {ReturnType<typeof createSelection>} SelectionActions */

/** @param {Pick<import("./parts.js").Parts, "store" | "session" | "diagram">
 *   & {toast: import("../ui/toast.js").Toast}} parts @param {(text: string) => void} open another scenario */
export function createSelection({ store, session, diagram, toast }, open) {
  const panel = createSelectedPanel(store, {
    select: (selection) => actions.select(selection),
    act: (change) => actions.perform(change),
    desk: editTraitor,
    visit,
    open,
    mark: (cause) => diagram.update({ cause }),
    back: (held) => (isInDiagram(held) ? diagram.focus(held) : byId("diagram").focus()),
  });
  const actions = createSelectionActions({ store, panel, toast, act: session.act, desk: editTraitor });
  /** @type {ReturnType<typeof createMenu> | undefined} */
  let menu;
  return { ...actions, aim, offerPartition, selectPartition, visit, close: panel.close };

  /** What a drag would do.
   * @param {import("../interventions/drag-actions.js").Grip} grip
   * @param {import("../interventions/drag-actions.js").Want} want */
  function aim(grip, want) {
    return dragAction(grip, want, viewOf(store));
  }

  /** Opens the menu of a place between nodes. @param {string[]} side @param {DOMRect} anchor */
  function offerPartition(side, anchor) {
    if (!menu) {
      const root = el("div", {
        id: "menu",
        class: "menu",
        hidden: true,
        popover: "manual",
        role: "dialog",
        "aria-labelledby": "menu-title",
      });
      byId("stage").append(root);
      menu = createMenu(root, () => viewOf(store), { act: actions.perform, back: () => byId("diagram").focus() });
      store.watch(["tick"], menu.updateText);
    }
    menu.open({ type: "gap", side }, anchor);
  }

  /** The keyboard's focus only selects a partition; Enter then goes on to its actions. @param {number} seq */
  function selectPartition(seq) {
    const { selection } = store.get();
    const again = selection?.type === "band" && selection.seq === seq;
    (again ? actions.take : actions.select)({ type: "band", seq });
  }

  /** Goes to an event and selects it. @param {number} seq */
  function visit(seq) {
    session.seek(seq + 1);
    actions.take(selectionOf(store.get().trace.events[seq], seq));
  }

  /** Loads and opens the editor of what a traitor sends. @param {string} id */
  async function editTraitor(id) {
    const { openTraitorPanel } = await withToolStyles(import("../interventions/traitor/panel.js"));
    openTraitorPanel(id, store, { act: session.act, undo: session.undo, view: () => viewOf(store) });
  }
}
