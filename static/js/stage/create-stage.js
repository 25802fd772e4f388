// The stage: creates the state of the page, the run, the diagram and the panels around it.
import { createBranches } from "../branches/start.js";
import { createStageSocket } from "../connection/stage-socket.js";
import { createStatus } from "../connection/status.js";
import { openConnection } from "../connection/transport.js";
import { printPages } from "../diagram/print-pages.js";
import { loadGlossary } from "../glossary/lazy-loading.js";
import { listenForImports } from "../import/drop-and-paste.js";
import { dragAction } from "../interventions/drag-actions.js";
import { connectViews } from "./connect-views.js";
import { initialState } from "./initial-state.js";
import { createDiagramAndMap } from "../panels/diagram-or-map.js";
import { createDrawer } from "../panels/drawer.js";
import { createOverview } from "../panels/explanation/overview.js";
import { selectionOf } from "../panels/explanation/reasons.js";
import { createSelectedPanel } from "../panels/explanation/selected.js";
import { createFullScreen } from "../panels/full-screen.js";
import { createHelp } from "../panels/help.js";
import { createNarration } from "../panels/narration.js";
import { createNextStep } from "../panels/suggested-change.js";
import { createPlaybackControls } from "../panels/playback-controls.js";
import { createSelectionActions, isInDiagram } from "../panels/selection-actions.js";
import { createPrintedParameters } from "../panels/printed-parameters.js";
import { createRequestButton } from "../panels/request-button.js";
import { createScenarioList } from "../panels/scenario-list.js";
import { listenToKeys, stageShortcuts } from "../panels/shortcuts.js";
import { createSidePanel } from "../panels/side-panel.js";
import { createTranscript } from "../panels/log.js";
import { createUndoButtons } from "../panels/undo-buttons.js";
import { createAxisOption, createCausalityOptions, createFoldOption } from "../panels/view-options.js";
import { addressOf, createHistory } from "../player/undo-history.js";
import { isLive, restarted, untilOf, withUntil } from "../player/live.js";
import { createPlayback } from "../player/playback.js";
import { readAim } from "../player/opening-position.js";
import { createRunCache } from "../player/run-cache.js";
import { createSession, viewOf } from "../player/session.js";
import { createStageInRoom } from "../room/stage-in-room.js";
import { createStore } from "../store.js";
import { fragmentOf } from "../text/link-text.js";
import { byId, set } from "../ui/dom.js";
import { createDropDowns } from "../ui/drop-down.js";
import { createToasts } from "../ui/toast.js";

const CHANGED = "The protocol has changed since this link was made.";

/**
 * @typedef {object} StageOptions what differs from a protocol that runs on the server
 * @property {string} [scenario] the first run; by default from the page
 * @property {import("../store.js").Description} [description] by default from the page
 * @property {string} [fragment] of the opened address
 * @property {import("../connection/lab-socket.js").Connect} [connect]
 * @property {boolean} [idle] the stage does not connect until `own.retry()`
 * @property {typeof addressOf} [address] of a run, for the address bar and for links
 * @property {import("../player/undo-history.js").Browser} [history] for Undo, instead of the browser's
 * @property {import("../panels/shortcuts.js").Binding[]} [shortcuts] replace those with the same first key
 * @property {(fault: import("../connection/status.js").Fault) => void} [onFault] a run raised an error
 * @property {import("../state-view/state-views.js").ViewOptions["loadWhole"]} [loadWholeView]
 */
/** @typedef {ReturnType<typeof createStage>} Stage */

/** Needs the elements of templates/stage.html; call it once per page. @param {StageOptions} [options] */
export function createStage(options = {}) {
  const {
    scenario = byId("stage").dataset.scenario ?? "",
    description = JSON.parse(byId("description").textContent ?? "{}"),
    connect = (path, busy) => openConnection(location.origin, path, busy),
  } = options;
  const toast = createToasts(byId("toasts"));
  const inRoom = createStageInRoom(window, toast);
  const { fragment = inRoom.fragment } = options;
  const store = createStore(initialState(description, scenario, readAim(fragment)));
  const states = createStatus(toast, () => socket.retry());

  // First of all: the answer travels while the rest of the page is put together.
  const socket = createStageSocket({
    origin: location.origin, connect: () => connect(""), idle: options.idle ?? inRoom.led,
    opening: () => session.opening(),
    onTrace: (frame) => session.hear(frame),
    onAck: (ack) => session.understood(ack),
    onRefusal: (refusal, command) => {
      session.refused(refusal, command);
      if (!(refusal.full && store.get().full)) toast(refusal.sentence, { hint: refusal.hint, bad: true });
    },
    onFault: options.onFault ?? states.broke,
    onLink: (link, loss) => {
      if (link === "open") session.connected();
      states.link(link, loss);
      store.set({ link });
    },
  });

  const diagram = createDiagramAndMap({
    onSelect: (selection) => hands.select(selection),
    onHover: (hovered) => store.set({ hovered }),
    onOpen: (held) => hands.take(held),
    onScrub: (count) => session.seek(count),
    onFold: (from) => fold(from),
    onGap: (left) => hands.part(left),
    onBand: (seq) => selectPartition(seq),
    onAim: (grip, want) => dragAction(grip, want, viewOf(store)),
    onChange: (change) => session.act(change),
    onDrop: (aim) => hands.drop(aim),
    onDrag: () => playback.pause(),
  });
  diagram.update({ description });
  connectViews(store, diagram, options.loadWholeView);

  const playback = createPlayback({
    onMove: (count, fraction, rate) => {
      session?.moved(count, fraction);
      diagram.move(count, fraction, rate);
    },
    onState: (playing) => store.set({ playing }),
  });

  const browser = createHistory(options.history ?? inRoom.browser, scenario, options.address ?? inRoom.address);
  const memory = createRunCache();
  const led = createSession({
    store, socket, playback, diagram, memory, history: browser,
    hasTask: () => store.get().aim !== "" || document.body.matches(".tour, [data-lesson]"),
    returning: (text) => beside.returning(text),
    changed: () => toast(CHANGED, { hint: "You see the run as it is now.", bad: true }),
  }, fragment);
  const session = inRoom.guard(led);

  const panel = createSelectedPanel(store, {
    select: (selection) => hands.select(selection),
    act: (change) => hands.perform(change), desk, visit,
    mark: (cause) => diagram.update({ cause }),
    back: (held) => (isInDiagram(held) ? diagram.focus(held) : byId("diagram").focus()),
  });
  const hands = createSelectionActions({ store, panel, toast, act: session.act, desk });

  const beside = createBranches({
    store, memory, toast, session, showGhosts: (previousRun) => diagram.update({ previousRun }),
  }, () => connect(""), fragment);
  const presenting = createFullScreen(store, diagram.update, () => side.close());
  const reach = {
    toggle: session.toggle, seek: session.seek, step: session.step, speed: inRoom.hands(setSpeed),
    byKey: hands.byKey, request: createRequestButton(store, session.act),
    undo: browser.undo, redo: browser.redo, full: presenting.toggle, future: presenting.future,
    byKeyEvent: presenting.byKeyEvent, help: () => help.open(), release,
    ghosts: beside.toggle, flip: beside.flip, map: diagram.turn,
    axis: createAxisOption(store, { diagram, playback }),
  };
  const table = stageShortcuts(store, reach)
    .map((usual) => options.shortcuts?.find(({ keys }) => keys[0] === usual.keys[0]) ?? usual);
  const help = createHelp(table);
  listenToKeys(document, table, {
    single: help.single, busy: (key) => presenting.ignores(key) || document.querySelector("dialog[open]") !== null,
  });

  const fold = createFoldOption(store, { diagram, playback });
  const player = { toggle: session.toggle, seek: session.seek, step: session.step, speed: inRoom.hands(setSpeed) };
  const redraw = createTranscript(store, session.seek, (from) => fold(from));
  const side = createSidePanel({
    drawn: (tab) => (tab === "tab-log" ? redraw() : loadTab(tab)),
    closed: panel.close,
  });
  const stage = {
    store, session: led, playback, diagram, setSpeed, toast, origin: location.origin, connect, inRoom,
    own: socket, broke: states.broke, seek: session.seek, open: openRun, openChanged, openWithParameters, link,
    openTab: side.open, closePanel: side.close, select: hands.select, memory, branches: beside, history: browser,
    closeDrawer: () => drawer.close(),
  };
  const loadedTabs = new Set();
  const drawer = createDrawer(side.close);
  createDropDowns(document.body);
  createPlaybackControls(store, player);
  createNarration(store, startAgain);
  byId("start-again").addEventListener("click", startAgain);
  store.watch(["trace"], ({ trace }) => set(document.body, { "data-live": isLive(trace) }));
  createScenarioList(store, openRun);
  createPrintedParameters(store);
  createOverview(store, {
    select: hands.take, visit, open: openChanged,
    remove: (texts) => session.act({ add: null, remove: texts }),
  });
  createNextStep(store, { perform: openChanged, show: session.flip, dismiss: beside.dismiss });
  createUndoButtons(store, { undo: browser.undo, redo: browser.redo });
  createCausalityOptions(store, diagram.update);
  listenForImports(document);
  printPages(window, () => diagram.update({ trace: store.get().trace }), link, store.get);

  // One of our own scenarios comes with its run; the socket then has nothing to add.
  const forerun = document.getElementById("forerun")?.textContent;
  if (forerun) led.hear(JSON.parse(forerun));

  states.follow(store);
  store.watch(["selection"], ({ selection }) => {
    diagram.update({ selection });
    side.explain(selection !== null);
    if (selection) side.uncover(byId("diagram").querySelector('.dg-arrow[data-chosen="true"] .dg-line, .dg-node[data-chosen="true"]'));
  });
  store.watch(["trace"], ({ trace: { header } }) => header && loadGlossary([header.slug]));
  window.addEventListener("popstate", ({ state }) => session.back(state, fragmentOf(location)));
  window.addEventListener("online", socket.retry);
  return stage;

  /** Few people open these tabs, so their scripts are loaded at first use. @param {string} tab */
  async function loadTab(tab) {
    if (loadedTabs.has(tab)) return;
    loadedTabs.add(tab);
    if (tab === "tab-statistics") (await import("../lab/statistics-tab.js")).createMeasure(stage);
    if (tab === "tab-counterexample") (await import("../lab/counterexample-tab.js")).createAttack(stage);
  }

  /** Opens a run, which becomes the original. @param {string} text */
  function openRun(text) {
    drawer.close(true);
    if (!inRoom.reins.held) beside.opening(text);
    session.open(text, true);
  }

  function startAgain() {
    openRun(restarted(store.get().scenario, store.get().description.free_play));
  }

  /** Free play starts again, because the user's changes were made for another history.
   * @param {string} text from the parameter form */
  function openWithParameters(text) {
    const { trace, scenario: shown, description: { parameters, free_play } } = store.get();
    const live = /&live=1(&|$)/.test(text) && !parameters.some(({ name }) => name === "live");
    if (!live && !isLive(trace)) return openChanged(text, false);
    const next = !isLive(trace) ? text : live ? restarted(text, free_play) : withUntil(text, untilOf(shown));
    if (!inRoom.reins.held) beside.opening(next);
    return session.open(next, true);
  }

  /** Shows a change of the original. @param {string} text */
  function openChanged(text, atResult = true) {
    if (!inRoom.reins.held) beside.changing(text);
    session.open(text, atResult);
  }

  /** The keyboard's focus only selects a partition; Enter then goes on to its actions.
   * @param {number} seq */
  function selectPartition(seq) {
    const { selection } = store.get();
    const again = selection?.type === "band" && selection.seq === seq;
    (again ? hands.take : hands.select)({ type: "band", seq });
  }

  /** Goes to an event and selects it. @param {number} seq */
  function visit(seq) {
    session.seek(seq + 1);
    hands.take(selectionOf(store.get().trace.events[seq], seq));
  }

  /** Loads and opens the editor of what a traitor sends. @param {string} id */
  async function desk(id) {
    const { openTraitorPanel } = await import("../interventions/traitor/panel.js");
    openTraitorPanel(id, store, { act: session.act, undo: browser.undo, view: () => viewOf(store) });
  }

  /** @param {number} speed */
  function setSpeed(speed) {
    playback.setSpeed(speed);
    store.set({ speed });
  }

  function release() {
    presenting.leave();
    drawer.close();
    side.close();
  }

  /** The canonical link to this run at this event. */
  function link() {
    const { scenario: text, count, trace: held, whatif } = store.get();
    const digest = held.done ? held.digest : "";
    return location.origin + (options.address ?? addressOf)(text, count, digest, whatif.other);
  }
}
