// Creates what the side panel shows at first: the state views, the overview, the comparison with the original, and
// the selection with its actions. It also adds dragging, causes and clocks to the diagram, and prepares printing.
// The skip links and the announcements for screen readers come with it.
// The first diagram needs none of it, so load-side-panel.js loads this file.
import { compareRuns } from "../branches/diff/diff.js";
import { drawCausality } from "../diagram/draw/causality.js";
import { drawGhosts } from "../diagram/draw/ghosts.js";
import { createDragging } from "../diagram/input/drag.js";
import { drawHandles } from "../diagram/input/drag-handles.js";
import { layoutGhosts } from "../diagram/layout/ghosts.js";
import { printPages } from "../diagram/print-pages.js";
import { createOverview } from "../panels/explanation/overview.js";
import { createNextFault } from "../panels/account/next-fault.js";
import { createAccountSection } from "../panels/account/section.js";
import { createAnnouncements } from "../panels/announcements.js";
import { createLostChangesNotice } from "../panels/lost-changes.js";
import { createPrintedParameters } from "../panels/printed-parameters.js";
import { createTryThis } from "../panels/try-this.js";
import { copyPictureAndLink } from "../share/copy-picture.js";
import { connectFocus } from "./connect-focus.js";
import { connectGuilt } from "./connect-guilt.js";
import { connectSees } from "./connect-sees.js";
import { connectViews } from "./connect-views.js";
import { createSelection } from "./selection.js";

/** @typedef {ReturnType<typeof import("./open-runs.js").createRunOpeners>} Openers */

/**
 * @param {import("./parts.js").Parts & {toast: import("../ui/toast.js").Toast, link: () => string,
 *   connect: import("../connection/lab-socket.js").Connect}} parts
 * @param {{actions: {closePanel: () => void, closeDrawer: () => void}
 *   & Pick<Openers, "open" | "openChanged" | "beforeNewParameters">,
 *   explain: (hasSelection: boolean) => void}} panels
 * @param {import("../state-view/state-views.js").ViewOptions["loadWhole"]} loadWholeView
 */
export function fillSidePanel(parts, { actions, explain }, loadWholeView) {
  const { store, session, diagram, branches } = parts;
  const selection = createSelection(parts, actions.open);
  createTryThis(store, { act: session.act, replay: session.replay, chosen: actions.closePanel });
  createOverview(store, { select: selection.take, visit: selection.visit });
  createAccountSection(store, {
    seek: session.seek,
    act: session.act,
    copy: document.getElementById("share") ? (button) => copyPictureAndLink(parts, button) : undefined,
    // A room offers no searches.
    loadHarmSearch: parts.inRoom.code
      ? undefined
      : async (showProgress) =>
          (await import("../lab/harm-search.js")).createHarmSearch({ ...parts, ...actions }, showProgress),
  });
  diagram.update({ ghostCode: { layoutGhosts, drawGhosts } });
  diagram.addTools({ createDragging, drawHandles, drawCausality });
  branches.startComparing(compareRuns);
  createNextFault(store, session.playTo);
  connectViews(store, diagram, loadWholeView);
  createPrintedParameters(store);
  actions.beforeNewParameters(createLostChangesNotice(store));
  printPages(window, () => diagram.update({ trace: store.get().trace }), parts.link);
  connectSees(parts);
  connectGuilt(parts, selection.take);
  connectFocus(parts, selection, actions);
  createAnnouncements(store);
  // Last, because it measures the panel with the explanation in it.
  store.watch(["selection"], (state) => explain(state.selection !== null));
  return selection;
}
