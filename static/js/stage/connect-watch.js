// What a scenario and a received link get on the stage and in an embed: the button that starts Watch, a phone's first
// screen, and the way back to the shared run. The code in watch/ is loaded when it is first needed.
import { accountedTrace, toldCount } from "../panels/account/follow.js";
import { readFragment, readStep } from "../player/opening-position.js";
import { offerToKeep } from "../player/shared-run.js";
import { accountAt } from "../run/account.js";
import { CAPTION_KEYS, hasCaptions, hidesCaptions, watchLabel } from "../run/captions.js";
import { annotatedBefore } from "../run/latest-annotation.js";
import { suggestedFix } from "../run/original.js";
import { watchLoaders } from "../share/watch-loader.js";
import { isRequest } from "../text/intervention-text.js";
import { interventionsOf } from "../text/run-names.js";
import { byId, el, set, setText, show } from "../ui/dom.js";
import { lacks } from "../ui/site.js";
import { loadSheet } from "../ui/style-sheet.js";

/** @typedef {import("../watch/types.js").Parts} Parts */

/** Where the side panel is a sheet; see phone-sheets.css. */
const NARROW_STAGE = "(max-width: 54rem)";
/** After so long, the notes show without their pictures, which follow. */
const PICTURES_WAIT_MS = 1_500;

/**
 * What a link says of its sender. A scenario of the library has its own text, unless somebody has shared a moment of it.
 * @param {Pick<import("../store.js").State, "scenario" | "description" | "aim">} state as the page opens
 * @param {{isOpened: boolean, hasWords: boolean}} shared @param {string} fragment
 */
function readSender({ scenario, description, aim }, { isOpened, hasWords }, fragment) {
  // A drawn diagram shows its whole run, so it has no moments: only steps tell it.
  if (description.drawn) return { hasStory: false, isShared: false };
  const hasPosition = readFragment(fragment).wanted !== "best";
  const isPreset = description.presets.some(({ query }) => query === scenario);
  const hasFaults = !interventionsOf(scenario).every(isRequest);
  const hasStory = isOpened && !aim && (hasWords || (isPreset ? hasPosition : hasFaults));
  return { hasStory, isShared: hasStory || (isOpened && !aim && hasPosition) };
}

/** @param {import("./create-stage.js").Stage} stage
 * @param {string | null} fragment of the opened link; null where the user works on a protocol, and reads no link */
export function offerWatchOnStage(stage, fragment) {
  const { store, session, playback, diagram, shared, closePanel } = stage;
  const replay = () => byId("replay").click();
  const parts = { store, session, playback, diagram, closePanel, fixOf, openFreePlay };
  if (stage.inRoom.code) return offerWatchInClass(parts, stage.inRoom, replay);
  // The address of one's own run has a playhead too.
  const [navigation] = /** @type {PerformanceNavigationTiming[]} */ (performance.getEntriesByType("navigation"));
  const isAgain = navigation?.type === "reload" || navigation?.type === "back_forward";
  const hasCard =
    !(shared.hasWords || store.get().description.drawn) &&
    store.get().description.presets.some(({ query }) => query === store.get().scenario);
  const isOpened = shared.isOpened && fragment !== null && (shared.hasWords || !isAgain);
  const isPhone = matchMedia(NARROW_STAGE).matches;
  const author = lacks("python")
    ? undefined
    : { write: shared.write, isOutdated: shared.isOutdated, toast: stage.toast };
  const { load, showStep } = offerWatch({ ...parts, author }, { ...shared, isOpened }, fragment ?? "", {
    isPhone,
    hasCard,
  });
  watchLoaders.set(store, load);
  if (author) offerWriting(store, load);
  tellOfLeftOutWords(stage);
  byId("scenario-play").addEventListener("click", async () => (await load()).start() || replay());
  stage.onReturn((next) => showStep(readStep(next)));
  for (const opener of document.querySelectorAll("[data-introduction]")) {
    store.watch(["description"], ({ description }) => show(opener, Boolean(description.introduction)));
    opener.addEventListener("click", () => {
      const { introduction = "" } = store.get().description;
      stage.open(introduction);
      void showStep(1, true);
    });
  }

  function openFreePlay() {
    stage.open(store.get().description.free_play);
    byId("play").focus({ preventScroll: true });
  }

  /** The author's own fix comes with a text, and a saved page has recorded it. */
  function fixOf() {
    const state = store.get();
    const [suggestion, mended] = [suggestedFix(state), state.trace.header?.mutation?.mended];
    if (suggestion) return () => stage.openChanged(suggestion.query);
    return mended && state.offersActions ? () => stage.openWithParameters(mended, true) : null;
  }
}

/** @param {Parts["store"]} store @param {() => Promise<ReturnType<typeof import("../watch/watch.js").createWatch>>} load */
function offerWriting(store, load) {
  const add = async () => (await load()).addStep();
  for (const opener of document.querySelectorAll("[data-add-step]")) {
    opener.addEventListener("click", add);
    store.watch([...CAPTION_KEYS, "sees"], (state) => show(opener, !(hidesCaptions(state) || state.sees)));
  }
}

/** Nobody may lose a title or a step unawares. The share dialog repeats the offer.
 * @param {import("./create-stage.js").Stage} stage */
function tellOfLeftOutWords({ store, shared, toast }) {
  /** @type {string | undefined} */
  let told;
  let notice = new AbortController();
  store.watch(["trace", "title", "notes"], ({ trace }) => {
    const offer = offerToKeep(shared.leftOut());
    // While the changed run arrives, it is not known yet how many steps it leaves out.
    if (offer?.sentence === told || (offer && !trace.done)) return;
    notice.abort();
    [told, notice] = [offer?.sentence, new AbortController()];
    if (offer) toast(offer.sentence, { action: { label: offer.label, act: shared.keep }, until: notice.signal });
  });
}

/** A class has no sender and no links to steps. room/class-steps.js shows the host's steps to the others.
 * @param {Parts} parts @param {import("../room/stage-in-room.js").InRoom} inRoom @param {() => void} replay */
function offerWatchInClass(parts, { mode, watch }, replay) {
  const opener = byId("scenario-play");
  const returnFocus = () => (opener.offsetParent ? opener : byId("play")).focus({ preventScroll: true });
  /** @type {ReturnType<typeof import("../watch/watch.js").createWatch> | undefined} */
  let own;

  async function load() {
    const createWatch = await loadWatch(parts.store);
    own ??= createWatch({ ...parts, isInClass: true, classSteps: () => watch.ownSteps() }, returnFocus);
    watch.loaded = own;
    return own;
  }

  watch.load = load;
  opener.addEventListener("click", async () => {
    // The class cannot follow the moments of a run without captions, so its host plays that run.
    const mayWatch = mode !== "host" || watch.ownSteps() || hasCaptions(parts.store.get());
    if (!(mayWatch && (await load()).start())) replay();
  });
}

/** Resolves once the whole run and its account are there too. @param {Parts["store"]} store */
async function loadWatch(store) {
  const [{ createWatch }] = await Promise.all([
    import("../watch/watch.js"),
    loadSheet(byId("watch-card").dataset.sheet ?? ""),
    accountedTrace(store),
  ]);
  return createWatch;
}

/** @param {Parts} parts @param {ReturnType<typeof import("../player/shared-run.js").followSharedRun>} shared
 * @param {string} fragment of the opened link
 * @param {{isPhone: boolean, hasCard?: boolean}} page `hasCard`: a scenario's card has the buttons for this run */
export function offerWatch(parts, shared, fragment, { isPhone, hasCard = false }) {
  const { store } = parts;
  const opener = byId("watch");
  const sender = readSender(store.get(), shared, fragment);
  const isShared = sender.isShared && !hasCard;
  const isEmbed = opener.matches(".embed:not([data-demo]) *");
  // An embed has no Undo, and “Clear faults” does not give a run its end back.
  const needsWayBack = isShared || (isEmbed && store.get().until === 0 && !store.get().description.drawn);
  /** @type {ReturnType<typeof import("../watch/watch.js").createWatch> | undefined} */
  let watch;
  let stepsAskedFor = 0;

  async function load() {
    const createWatch = await loadWatch(store);
    await Promise.race([parts.session.loadNoteSteps(), new Promise((late) => setTimeout(late, PICTURES_WAIT_MS))]);
    watch ??= createWatch(parts, focusControls);
    return watch;
  }

  function focusControls() {
    /** @type {(HTMLElement | null)[]} */
    const buttons = [opener, document.getElementById("scenario-play"), document.querySelector(".od-scroll")];
    (buttons.find((one) => one?.offsetParent) ?? byId("play")).focus({ preventScroll: true });
  }

  /** Shows a step of the run that was last asked for, once that has come. @param {number} number or 0 for none */
  async function showStep(number, plays = false) {
    const turn = ++stepsAskedFor;
    store.set({ awaitedStep: number });
    if (!number) return store.get().step && watch?.close();
    try {
      await store.when(["unanswered"], ({ unanswered }) => !unanswered);
      const loaded = await load();
      const isShown = turn === stepsAskedFor && store.get().awaitedStep && loaded.showStep(number);
      if (isShown && plays) loaded.playStep();
    } finally {
      if (turn === stepsAskedFor) store.set({ awaitedStep: 0 });
    }
  }

  // Until then, the run's end would give its verdict away.
  store.watch(["awaitedStep"], ({ awaitedStep }) => set(document.body, { "data-awaits-step": Boolean(awaitedStep) }));
  opener.addEventListener("click", async () => (await load()).start());
  const waysBack = document.querySelectorAll("#shared-run, #shared-run-bar");
  for (const one of waysBack) {
    one.addEventListener("click", () => {
      shared.restore();
      parts.closePanel?.();
      byId("play").focus({ preventScroll: true });
    });
  }
  store.watch(
    ["scenario", "trace", "count", "account", "spoilers", "hidesSituation", "watchEnd", "aim", "notes"],
    (state) => {
      const { trace, account, hidesSituation, watchEnd, aim } = state;
      const hasStops =
        !hidesSituation &&
        account.lines.length +
          accountAt(trace, toldCount(state)).lines.length +
          annotatedBefore(trace.events, "moment", toldCount(state)) >
          0;
      const isChanged = trace.header !== null && !shared.isShown();
      const isOffered = (isShared && hasStops) || ((isShared || isEmbed) && hasCaptions(state));
      const isNoted = shared.hasOwnNotes() && !hidesSituation && (isChanged || !hasCard);
      show(opener, ((isOffered && !isChanged) || isNoted) && watchEnd === null && !aim);
      setText(/** @type {Element} */ (opener.lastElementChild), watchLabel(state));
      for (const one of waysBack) show(one, needsWayBack && isChanged && !aim);
    },
  );

  if (readStep(fragment)) void showStep(readStep(fragment));
  else if (sender.hasStory && isPhone) showListWhenLoaded(load);
  return { load, showStep };
}

/** The usual controls must not show while the list loads, but they must if it cannot.
 * @param {() => Promise<{showList: () => void}>} load */
function showListWhenLoaded(load) {
  set(document.body, { "data-watch": "list" });
  const notice = el("p", { class: "watch-loading", role: "status" }, "Loading what happened…");
  byId("watch-card").before(notice);
  void load()
    .finally(() => notice.remove())
    .then(
      ({ showList }) => showList(),
      () => set(document.body, { "data-watch": null }),
    );
}
