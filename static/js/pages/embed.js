// The page that other sites show in a frame. Its fragment gives the playhead (`e=12`), the theme
// (`theme=dark`), whether the reader may add faults (`faults=1`), and whether the state views are
// left out (`compact=1`). The front page adds `demo=1`, for fewer controls. A challenge (`goal=`) is only linked to.
import { createStageSocket } from "../connection/stage-socket.js";
import { createStatus } from "../connection/status.js";
import { createDiagram } from "../diagram/diagram.js";
import { createMenu } from "../interventions/menu.js";
import { nodesUpTo } from "../interventions/partition-names.js";
import { connectViews } from "../stage/connect-views.js";
import { placeViews } from "../stage/place-views.js";
import { offerWatch } from "../stage/connect-watch.js";
import { initialState } from "../stage/initial-state.js";
import { createLoadingNotice } from "../panels/loading-notice.js";
import { followShortVersion } from "../panels/short-version.js";
import { followAccount } from "../panels/account/follow.js";
import { createNewestFault } from "../panels/account/newest-fault.js";
import { rowButton } from "../panels/account/row-button.js";
import { createAllowRequests } from "../panels/allow-requests.js";
import { createAnnouncements } from "../panels/announcements.js";
import { createNarration } from "../panels/narration.js";
import { createPlaybackControls, playOrReplay } from "../panels/playback-controls.js";
import { createClearFaults, createReplay } from "../panels/replay-and-clear.js";
import { createRequestButton } from "../panels/request-button.js";
import { listenToKeys, playbackShortcuts } from "../panels/shortcuts.js";
import { createFoldOption } from "../panels/view-options.js";
import { createWayOut } from "../panels/way-out.js";
import { afterFirstFrame } from "../player/first-frame.js";
import { goesOn, isLive } from "../player/live.js";
import { isLong } from "../player/long-run.js";
import { readAim } from "../player/opening-position.js";
import { createPlayback } from "../player/playback.js";
import { createRunCache } from "../player/run-cache.js";
import { createSession, viewOf } from "../player/session.js";
import { followSharedRun } from "../player/shared-run.js";
import { addressOf, createHistory, memoryHistory } from "../player/undo-history.js";
import { linkDigest } from "../run/trace.js";
import { createStore } from "../store.js";
import { fragmentOf } from "../text/link-text.js";
import { joinUntil, splitUntil } from "../text/live-text.js";
import { byId, el, fill, set, show } from "../ui/dom.js";
import { pageHidden } from "../ui/page-visibility.js";
import { lacks, siteOrigin } from "../ui/site.js";
import { passSlideKeysToParent } from "../ui/slide-keys.js";
import { createToasts } from "../ui/toast.js";

/** A frame that has about the size of a phone's screen. */
const PHONE_FRAME = "(max-width: 30rem) and (min-height: 34rem)";

const fragment = byId("embed").dataset.fragment ?? fragmentOf(location); // a saved web page sets it
const options = new URLSearchParams(fragment.slice(1));
const allowsFaults = options.get("faults") === "1";
const aim = options.get("goal") ? readAim(fragment) : "";
const isDemo = options.get("demo") === "1";
const isCompact = options.get("compact") === "1";
document.documentElement.dataset.theme = options.get("theme") ?? "system";
byId("embed").toggleAttribute("data-faults", allowsFaults);
byId("embed").toggleAttribute("data-compact", isCompact);
byId("embed").toggleAttribute("data-demo", isDemo);
show(byId("faults"), allowsFaults);
show(byId("challenge-left-out"), aim !== "");

const original = byId("embed").dataset.scenario ?? "";
const description = JSON.parse(byId("description").textContent ?? "{}");
const store = createStore({ ...initialState(description, original), offersActions: allowsFaults });
const toast = createToasts(byId("toasts"));
const status = createStatus(toast, () => socket.retry());
let hasActed = false;
let resumesAfterAction = false;
let inSight = false;
let resumesInSight = false;

const socket = createStageSocket({
  origin: siteOrigin(), idle: true,
  opening: () => session.opening(),
  onTrace: (frame) => session.hear(frame),
  onAck: (ack) => session.understood(ack),
  onRefusal: (refusal, command) => {
    session.refused(refusal, command);
    toast(refusal.sentence, { hint: refusal.hint, bad: true });
  },
  onFault: (fault) => {
    store.set({ arrived: null });
    session.failed();
    status.broke(fault, session.rerun);
  },
  onLink: (link, loss) => {
    if (link === "open") session.connected();
    status.link(link, loss);
  },
  onSilence: status.silence,
});

const diagram = createDiagram(byId("diagram"), {
  onSelect: (selection) => store.set({ selection }),
  onHover: (hovered) => store.set({ hovered }),
  onOpen: openMenu,
  onChange: allowsFaults ? act : undefined,
  alwaysShowControls: true, // a tap on a head opens the menu, which would cover them
  onGap: (left, anchor) => openMenu({ type: "gap", side: nodesUpTo(store.get().trace, left) }, anchor),
  onScrub: (count) => session.seek(count),
  onFold: (from) => fold(from),
  onWholeRun: (showsWholeRun) => store.set({ showsWholeRun, asksForShort: !showsWholeRun }),
});
diagram.update({ description, recorded: lacks("python") });
if (isDemo) diagram.update({ faults: ["traitor", "drop", "partition"] }); // without Crash, the switch fits a phone
if (!isCompact) {
  placeViews(byId("state-views"), store);
  afterFirstFrame(() => connectViews(store, diagram));
}

const playback = createPlayback({
  onMove: (count, fraction, rate) => {
    session.moved(count, fraction);
    diagram.move(count, fraction, rate);
  },
  onState: (playing) => store.set({ playing }),
});

// A frame shares the browser's history with the page around it, so this history is in memory.
const history = createHistory(memoryHistory(() => false, () => {}), original, () => {});
const session = createSession({
  store, socket, playback, diagram, toast, history, memory: createRunCache(),
  isHidden: pageHidden,
  inParts: () => "any",
  changed: () => toast("The protocol has changed since this run was embedded.", { bad: true }),
}, fragment);
document.addEventListener("visibilitychange", session.visibilityChanged);
const shared = followSharedRun({ store, session, toast, open }, fragment);
store.watch(["scenario"], ({ scenario }) => store.set({ branches: { root: splitUntil(original).scenario, current: scenario } }));
followAccount(store, diagram.update);
followShortVersion(store, diagram.update);

const menu = createMenu(byId("menu"), () => viewOf(store), {
  act,
  back: (held) => (held.type === "node" || held.type === "message") && diagram.focus(held),
});
const fold = createFoldOption(store, { diagram, playback });
const player = { toggle: playOrReplay(store, session.toggle), seek: session.seek, step: session.step, speed: setSpeed };
createPlaybackControls(store, player);
createNarration(store, allowsFaults ? shared.restore : undefined);
createReplay(store, session, playback.crossFoldsUntil);
// An embed has no Undo, so the author's faults stay.
const { noteRepair } = createClearFaults(store, { inTurn: session.inTurn, replay, open: (text) => connected().open(text, false), say: toast }, () => original);
createWayOut(store, { act, replay, open, noteRepair });
createAllowRequests(store, replay, toast);
createAnnouncements(store);
createRequestButton(store, act);
if (!isCompact && !isDemo) createNewestFault(store, (row) => [row.repair && rowButton(store, act, row)]);
if (description.drawn) {
  void import("../own-diagram/in-embed.js").then(({ drawInEmbed }) => drawInEmbed({ store, toast, open, history, requested: session.withSent }, fragment));
} else listenToKeys(document, playbackShortcuts(store, player), { single: () => true, busy: () => false });
passSlideKeysToParent();

const forerun = document.getElementById("forerun")?.textContent;
if (forerun) session.hear(JSON.parse(forerun));
offerWatch({ store, session, playback, diagram, fixOf }, shared, fragment, { isPhone: !isCompact && matchMedia(PHONE_FRAME).matches });

// A worker accepts a limited number of sockets. Readers who only watch must not use them up.
function connectIfNeeded() {
  const { trace, playing, arrived, missingViews, missingShort, awaitsNoteSteps } = store.get();
  // A new connection simulates from the start, so a reader who browses a long run keeps this one.
  if ((missingViews ?? missingShort) !== null && trace.done && inSight) connected();
  if (hasActed || awaitsNoteSteps) return;
  const isIncomplete = !trace.done || trace.explaining || arrived !== null;
  if (isIncomplete ? inSight || !isLong(original) : playing && inSight && goesOn(trace)) socket.retry();
  else socket.rest();
}
store.watch(["trace", "playing", "arrived", "missingViews", "missingShort", "awaitsNoteSteps"], connectIfNeeded);
const sight = new IntersectionObserver((entries) => {
  inSight = Boolean(entries.at(-1)?.isIntersecting);
  if (inSight && resumesInSight) playback.play();
  resumesInSight = !inSight && playback.playing;
  if (resumesInSight) playback.pause();
  connectIfNeeded();
});
sight.observe(byId("embed"));
// Playback may also start out of sight. An observer reports at once when it begins.
store.watch(["playing"], ({ playing }) => {
  if (!playing) return;
  resumesAfterAction = false;
  sight.disconnect();
  sight.observe(byId("diagram"));
});
store.watch(["trace"], ({ trace, watchEnd, step }) => store.set({ spoilers: !isLive(trace) && (watchEnd === null || Boolean(step)) }));
status.follow(store);
createLoadingNotice(store, session.stopLoading);
store.watch(["selection", "spoilers"], ({ selection, spoilers }) => diagram.update({ selection, spoilers }));
store.watch(["scenario", "trace", "count", "title", "notes", "names", "step"], ({ scenario, until, trace, count, watchEnd, title, notes, names, step }) => {
  const digest = linkDigest(trace);
  const href = addressOf(joinUntil({ scenario, until }), watchEnd ?? count, digest, null, aim, { title, notes, names, stepNumber: step?.number });
  if (trace.header) set(byId("open-stage"), { href });
});
store.watch(["title", "notes"], ({ title, notes }) => {
  // Without a playhead, so that the challenge opens at its start.
  if (aim) set(byId("open-challenge"), { href: addressOf(original, null, "", null, aim, { title, notes }) });
});
store.watch(["title"], ({ title }) => {
  fill(byId("embed-title"), title && el("bdi", {}, title), title && " · ", description.title);
  set(byId("embed-title"), { "data-by-sender": title !== "" });
});
// The browser does not load a frame again when only the fragment of its `src` changes.
window.addEventListener("hashchange", () => location.reload());

/** @param {import("../interventions/intervention.js").Held} held @param {DOMRect} anchor */
function openMenu(held, anchor) {
  if (!allowsFaults) return;
  resumesAfterAction ||= playback.playing;
  playback.pause();
  menu.open(held, anchor);
}

/** The session, with a socket that stays open from now on. */
function connected() {
  hasActed = true;
  socket.retry();
  return session;
}

/** @param {import("../interventions/intervention.js").Change} change */
function act(change) {
  if (resumesAfterAction) playback.play();
  connected().act(change);
}

/** Shows the result of another run. @param {string} text */
function open(text) {
  connected().open(text, true);
}

function fixOf() {
  const mended = store.get().trace.header?.mutation?.mended;
  return allowsFaults && mended ? () => open(mended) : null;
}

/** @param {string} text @param {number} tick */
function replay(text, tick) {
  connected().replay(text, tick);
}

/** @param {number} speed */
function setSpeed(speed) {
  playback.setSpeed(speed);
  store.set({ speed });
}
