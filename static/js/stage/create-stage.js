// The stage: creates the state of the page and its run, and connects the diagram and the panels to them.
import { createBranches } from "../branches/start.js";
import { createStatus } from "../connection/status.js";
import { openConnection } from "../connection/transport.js";
import { loadGlossary } from "../glossary/lazy-loading.js";
import { listenForImports } from "../import/drop-and-paste.js";
import { createLoadingNotice } from "../panels/loading-notice.js";
import {
  AFTER_START,
  beginsChallenge,
  describesRun,
  endOfTick,
  readAim,
  readOther,
  readSees,
  sharedPlace,
} from "../player/opening-position.js";
import { createRunCache } from "../player/run-cache.js";
import { createSession } from "../player/session.js";
import { followSharedRun } from "../player/shared-run.js";
import { addressOf, createHistory, entryOf } from "../player/undo-history.js";
import { createStageInRoom } from "../room/stage-in-room.js";
import { linkDigest } from "../run/trace.js";
import { createStore } from "../store.js";
import { fragmentOf } from "../text/link-text.js";
import { joinUntil, sameRun } from "../text/live-text.js";
import { byId, set } from "../ui/dom.js";
import { afterFirstFrame, beginFirstFrame, isFirstFrame } from "../player/first-frame.js";
import { isOwnLink } from "../ui/own-link.js";
import { pageHidden } from "../ui/page-visibility.js";
import { lacks, siteOrigin } from "../ui/site.js";
import { withToolStyles } from "../ui/style-sheet.js";
import { createToasts } from "../ui/toast.js";
import { connectDiagram } from "./connect-diagram.js";
import { connectPanels } from "./connect-panels.js";
import { connectSocket } from "./connect-socket.js";
import { initialState } from "./initial-state.js";
import { loadSidePanel } from "./load-side-panel.js";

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
 * @property {string[]} [withoutKeys] the first keys of shortcuts that this page does not have
 * @property {import("../panels/shortcuts.js").ChangeKeys} [changeKeys] for a page with mostly other shortcuts
 * @property {(fault: import("../connection/status.js").Fault) => void} [onFault] a run raised an error
 * @property {import("../state-view/state-views.js").ViewOptions["loadWhole"]} [loadWholeView]
 */
/** @typedef {ReturnType<typeof createStage>} Stage */

/** Needs the elements of templates/stage.html; call it once per page. @param {StageOptions} [options] */
export function createStage(options = {}) {
  const {
    scenario = byId("stage").dataset.scenario ?? "",
    description = JSON.parse(byId("description").textContent ?? "{}"),
    connect = (path, busy) => openConnection(siteOrigin(), path, busy),
  } = options;
  // One of our own scenarios comes with its run; the socket then has nothing to add.
  const forerun = document.getElementById("forerun")?.textContent;
  if (forerun) putDiagramFirst();
  const toast = createToasts(byId("toasts"));
  const inRoom = createStageInRoom(window, toast);
  const { fragment = inRoom.fragment, idle = inRoom.led } = options;
  const store = createStore(initialState(description, scenario, readAim(fragment)));
  // A room decides what is hidden once it is entered. In a tour or an exercise, the reader has a task.
  store.set({
    sees: readSees(fragment),
    ...(inRoom.code && { hidesSituation: true, spoilers: false }),
    offersActions: !lacks("python") && !document.querySelector(".in-room, .tour, #exercise"),
  });
  store.watch(["sees"], ({ sees }) => set(document.body, { "data-sees": sees !== "" }));
  const status = createStatus(toast, () => socket.retry());

  // First of all: the answer travels while the rest of the page is put together. If the run is here
  // already, connecting would only compete with the first diagram.
  const waits = Boolean(forerun) && !(idle || options.connect || inRoom.code);
  if (waits) afterFirstFrame(() => socket.retry());
  const socket = connectSocket(
    { store, toast, status, connect, idle: idle || waits, onFault: options.onFault },
    () => session,
  );
  const { diagram, playback, setSpeed } = connectDiagram(store, () => ({
    session,
    selection,
    fold: panels.fold,
  }));

  const reloaded = entryOf((options.history ?? inRoom.browser).state);
  const address = options.address ?? inRoom.address;
  const history = createHistory(options.history ?? inRoom.browser, scenario, returnTo, address);
  const memory = createRunCache();
  const isLesson = () => document.body.matches(".tour, [data-lesson]");
  const hasTask = () => store.get().aim !== "" || isLesson();
  const unguardedSession = createSession(
    {
      store,
      socket,
      playback,
      diagram,
      memory,
      toast,
      history,
      isHidden: pageHidden,
      hasTask,
      inParts: () => !(inRoom.code || hasTask()) && "live",
      returning: (text) => branches.returning(text),
      isStudent: inRoom.led,
      acted: closeSheet,
      changed: () => toast(CHANGED, { hint: "You see the run as it is now.", bad: true }),
    },
    fragment,
  );
  const session = inRoom.guard(unguardedSession);
  if (beginsChallenge(store.get(), fragment)) session.expect(AFTER_START);
  if (reloaded?.tick !== undefined && !inRoom.code) session.expect(endOfTick(reloaded.tick));
  /** @type {((fragment: string) => void)[]} */
  const returnListeners = [];

  const selection = loadSidePanel(store, toast, ({ fillSidePanel }) =>
    fillSidePanel({ ...parts, toast, link, connect }, panels, options.loadWholeView),
  );
  const branches = createBranches(
    {
      store,
      memory,
      toast,
      session,
      comparesAlways: isLesson,
      showGhosts: (previousRun) => diagram.update({ previousRun }),
    },
    () => {
      if (waits && isFirstFrame()) socket.retry(); // the stage's own run comes first
      return connect("");
    },
    fragment,
  );
  const shared = followSharedRun(
    { store, session, toast, open: (text) => panels.actions.open(text) },
    fragment,
    inRoom.code !== "" || Boolean(reloaded?.index || reloaded?.step) || isOwnLink(location.href),
  );
  const parts = { store, session, diagram, playback, setSpeed, history, branches, inRoom, shared };
  const panels = connectPanels(parts, selection, { ...options, onFirstOpen: loadTab });
  const stage = {
    ...parts,
    ...panels.actions,
    session: unguardedSession,
    toast,
    origin: siteOrigin(),
    connect,
    memory,
    notePictures: { load: unguardedSession.loadNoteSteps },
    link,
    own: socket,
    broke: status.broke,
    seek: session.seek,
    select: selection.select,
    /** @param {(fragment: string) => void} listener told after Undo, Redo, Back and Forward */
    onReturn: (listener) => void returnListeners.push(listener),
  };
  if (!lacks("pages")) listenForImports(document);

  if (forerun) unguardedSession.hear(JSON.parse(forerun));

  status.follow(store);
  createLoadingNotice(store, () => {
    branches.dismiss(); // a comparison needs the whole run
    session.stopLoading();
  });
  store.watch(["selection"], ({ selection }) => diagram.update({ selection }));
  store.watch(["trace"], ({ trace: { header } }) => header && loadGlossary([header.slug]));
  window.addEventListener("popstate", ({ state }) => {
    const [text, next] = [entryOf(state)?.text, fragmentOf(location)];
    // A class and an exercise write nothing of the run into the fragments of their entries.
    if (describesRun(text === undefined ? next : address(text, 0, ""))) followFragment(text, next);
    returnTo(state, next);
  });
  window.addEventListener("pagehide", session.writeAddress);
  // The visitor may be about to copy the address, which does not follow a run that plays.
  window.addEventListener("blur", () => store.get().playing && session.writeAddress());
  document.addEventListener("visibilitychange", session.visibilityChanged);
  return stage;

  /** @param {any} state of an entry of the history @param {string} next its fragment */
  function returnTo(state, next) {
    session.back(state, next);
    for (const listener of returnListeners) listener(next);
  }

  /** Every part of a fragment belongs to its entry of the browser's history, so none stays from the entry before.
   * @param {string | undefined} text the entry's run; none for a link that was just opened @param {string} next */
  function followFragment(text, next) {
    store.set({ sees: readSees(next) });
    shared.visit(text, next);
    const shown = joinUntil(store.get());
    if (!sameRun(text ?? shown, shown)) return; // `session.back` opens that run, and does the rest
    store.set({ aim: readAim(next) });
    const other = readOther(next, shown);
    if (other !== store.get().whatif.other) branches.linked(shown, other);
    session.revisit(next);
  }

  /** A sheet would cover the result of an action, and a selected message would hide the account. */
  function closeSheet() {
    const isOpen = document.body.hasAttribute("data-sheet") && byId("sheet-close").offsetParent !== null;
    if (isOpen) panels.actions.closePanel();
    else if (store.get().selection?.type === "message") selection.close();
  }

  /** Few people open these tabs, so their scripts are loaded at first use. @param {string} tab */
  async function loadTab(tab) {
    if (tab === "tab-statistics") (await withToolStyles(import("../lab/statistics-tab.js"))).createMeasure(stage);
    if (tab === "tab-counterexample") {
      (await withToolStyles(import("../lab/counterexample-tab.js"))).createAttack(stage);
    }
  }

  /** The canonical link to this run at this event. A saved web page has no origin to offer, so it gives the rest. */
  function link() {
    const { trace, whatif, aim, title, notes, names, sees } = store.get();
    const { count, stepNumber } = sharedPlace(store.get());
    const text = joinUntil(store.get());
    const digest = linkDigest(trace);
    const path = (options.address ?? addressOf)(text, count, digest, whatif.other, aim, {
      title,
      notes,
      names,
      sees,
      stepNumber,
    });
    return lacks("pages") ? path.slice(1) : siteOrigin() + path;
  }
}

/** The browser lays out and paints the side panel one frame after the diagram. */
function putDiagramFirst() {
  const { style } = byId("side-panel");
  beginFirstFrame();
  style.setProperty("content-visibility", "hidden");
  afterFirstFrame(() => style.removeProperty("content-visibility"));
}
