// Creates the panels and controls around the diagram, and the keyboard shortcuts for them.
import { createAllowRequests } from "../panels/allow-requests.js";
import { createDrawer } from "../panels/drawer.js";
import { createFutureOption } from "../panels/future-option.js";
import { createHelp } from "../panels/help.js";
import { followAccount } from "../panels/account/follow.js";
import { createNarration } from "../panels/narration.js";
import { createRunSwitch } from "../panels/original-or-changed.js";
import { pauseBehindSheets } from "../panels/pause-behind-sheets.js";
import { createPlaybackControls, playOrReplay } from "../panels/playback-controls.js";
import { createPresenting } from "../panels/presenting.js";
import { createReplay } from "../panels/replay-and-clear.js";
import { createRequestButton } from "../panels/request-button.js";
import { createScenarioCard } from "../panels/scenario-card.js";
import { createScenarioList } from "../panels/scenario-list.js";
import { followShortVersion } from "../panels/short-version.js";
import { listenToKeys, stageShortcuts } from "../panels/shortcuts.js";
import { createSidePanel } from "../panels/side-panel.js";
import { createUndoButtons } from "../panels/undo-buttons.js";
import { createAxisOption, createCausalityOptions, createFoldOption } from "../panels/view-options.js";
import { createWayOut } from "../panels/way-out.js";
import { isLive } from "../player/live.js";
import { ALL_FOLDS } from "../run/folds.js";
import { entryOf } from "../player/undo-history.js";
import { letBackClose, NARROW } from "../ui/back-closes.js";
import { byId, set } from "../ui/dom.js";
import { createDropDowns } from "../ui/drop-down.js";
import { withToolStyles } from "../ui/style-sheet.js";
import { createToasts } from "../ui/toast.js";
import { createRunOpeners } from "./open-runs.js";

const SELECTED_IN_DIAGRAM = '.dg-arrow[data-chosen="true"] .dg-line, .dg-node[data-chosen="true"]';

/**
 * @param {import("./parts.js").Parts} parts
 * @param {import("./load-side-panel.js").Selecting} selection
 * @param {object} options
 * @param {import("../panels/shortcuts.js").Binding[]} [options.shortcuts] replace those with the same first key
 * @param {string[]} [options.withoutKeys] the first keys of shortcuts to leave out
 * @param {import("../panels/shortcuts.js").ChangeKeys} [options.changeKeys]
 * @param {object} [options.history] if Undo has a history of its own
 * @param {(tab: string) => void} options.onFirstOpen of a tab of the side panel, except the log
 */
export function connectPanels(parts, selection, options) {
  const { shortcuts = [], withoutKeys = [], changeKeys, onFirstOpen } = options;
  const { store, session, diagram, playback, history, branches, inRoom, shared } = parts;
  const player = {
    toggle: playOrReplay(store, session.toggle),
    seek: session.seek,
    step: session.step,
    speed: inRoom.hands(parts.setSpeed),
  };
  const presenting = createPresenting(parts, () => {
    drawer.close();
    sidePanel.close();
  });
  connectKeyboard();
  const fold = createFoldOption(store, { diagram, playback });
  /** @type {(() => void) | undefined} */
  let drawLog;
  const openedTabs = new Set();
  const sidePanel = createSidePanel({ drawn: showTab, closed: selection.close });
  const drawer = createDrawer(sidePanel.close);
  const { startNewRun, noteRepair, replay, ...openers } = createRunOpeners(parts, () => drawer.close(true));

  byId("step-controls").addEventListener("click", () => {
    set(byId("step-controls"), { "aria-pressed": String(document.body.toggleAttribute("data-step-controls")) });
  });
  byId("show-all").addEventListener("click", () => fold(ALL_FOLDS));
  store.watch(["unfolded"], ({ unfolded }) =>
    set(byId("show-all"), { "aria-pressed": String(unfolded.has(ALL_FOLDS)) }),
  );
  sidePanel.explain(false);
  const menus = createDropDowns(document.body);
  letBackClose(window, {
    closerOfTopmost,
    isPrevious: (state) => entryOf(state)?.index === history.index() - 1,
    isOnlyEntry: () => Boolean(options.history) || (history.index() === 0 && !history.canRedo()),
  });
  if (!inRoom.code) pauseBehindSheets(store, session.toggle);
  createPlaybackControls(store, player);
  createNarration(store, startNewRun);
  createWayOut(store, { act: session.act, replay, open: openers.openChanged, noteRepair });
  createAllowRequests(store, replay, createToasts(byId("toasts")));
  // The students' pages play a live run at its usual speed, so a host who crossed folds would leave them behind.
  createReplay(store, session, (count) => inRoom.code || playback.crossFoldsUntil?.(count));
  store.watch(["trace"], ({ trace }) => set(document.body, { "data-live": isLive(trace) }));
  store.watch(["aim"], ({ aim }) => set(document.body, { "data-challenge": aim !== "" }));
  createScenarioList(store, openers.open);
  followAccount(store, diagram.update);
  followShortVersion(store, diagram.update, () => document.body.dataset.room === "follow");
  createScenarioCard(store, {
    ...openers,
    hasSender: (text) => !inRoom.code && shared.hasWords && shared.isShown(text),
  });
  createRunSwitch(store, branches);
  createUndoButtons(store, { undo, redo });
  createCausalityOptions(store, diagram.update);

  const actions = {
    ...openers,
    openTab: sidePanel.open,
    closePanel: sidePanel.close,
    closeDrawer: () => drawer.close(),
  };
  return { actions, fold, explain };

  function connectKeyboard() {
    const offered = stageShortcuts(store, {
      ...player,
      byKey: selection.byKey,
      request: createRequestButton(store, session.act),
      wayOut: () => byId("way-out").offsetParent && !store.get().sees && byId("way-out").click(),
      undo,
      redo,
      present: presenting.toggle,
      future: createFutureOption(store, diagram.update),
      byKeyEvent: presenting.byKeyEvent,
      help: () => help.open(),
      release: closeAll,
      ghosts: branches.toggle,
      flip: branches.flip,
      map: diagram.turn,
      axis: createAxisOption(store, { diagram, playback }),
    })
      .filter(({ keys }) => !withoutKeys.includes(keys[0]))
      .map((usual) => shortcuts.find(({ keys }) => keys[0] === usual.keys[0]) ?? usual);
    const bindings = changeKeys?.(offered) ?? offered;
    const help = createHelp(bindings);
    listenToKeys(document, bindings, {
      single: help.single,
      busy: (key) =>
        presenting.ignores(key) || document.querySelector("dialog[open], #protocol-menu:not([hidden])") !== null,
    });
  }

  /** @param {string} tab */
  function showTab(tab) {
    if (tab === "tab-log") void showLog();
    else if (!openedTabs.has(tab)) onFirstOpen(tab);
    openedTabs.add(tab);
  }

  async function showLog() {
    const { createTranscript } = await withToolStyles(import("../panels/log.js"));
    drawLog ??= createTranscript(store, session.seek, fold);
    drawLog();
  }

  /** Shows the explanation of the selection without covering it, or ends that. @param {boolean} hasSelection */
  function explain(hasSelection) {
    sidePanel.explain(hasSelection);
    if (hasSelection) sidePanel.uncover(byId("diagram").querySelector(SELECTED_IN_DIAGRAM));
  }

  function closerOfTopmost() {
    if (menus.isOpen()) return () => menus.close(true);
    if (drawer.isOpen()) return () => drawer.close(true);
    return byId("sheet-close").offsetParent === null ? null : sidePanel.close;
  }

  /** Undo goes back in the browser's history, which would only close an open sheet. */
  function undo() {
    const { undoNotes } = store.get();
    if (undoNotes) return undoNotes();
    if (matchMedia(NARROW).matches && store.get().canUndo) {
      drawer.close();
      sidePanel.close();
    }
    session.undo();
  }

  function redo() {
    (store.get().redoNotes ?? history.redo)();
  }

  function closeAll() {
    presenting.leave();
    drawer.close();
    sidePanel.close();
  }
}
