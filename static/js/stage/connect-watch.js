// What a received link gets on the stage and in an embed: “Play from the start”, a phone's first screen, and the way
// back to the shared run. The code in watch/ is loaded when it is first needed.
import { accountedTrace, toldCount } from "../panels/account/follow.js";
import { readFragment } from "../player/opening-position.js";
import { accountAt } from "../run/account.js";
import { annotatedBefore } from "../run/latest-annotation.js";
import { isRequest } from "../text/intervention-text.js";
import { interventionsOf } from "../text/run-names.js";
import { byId, el, set, show } from "../ui/dom.js";
import { loadSheet } from "../ui/style-sheet.js";

/** @typedef {import("../watch/types.js").Parts} Parts */

/** Where the side panel is a sheet; see phone-sheets.css. */
const NARROW_STAGE = "(max-width: 54rem)";

/**
 * What a link says of its sender. A scenario of the library has its own text, unless somebody has shared a moment of it.
 * @param {Pick<import("../store.js").State, "scenario" | "description" | "aim">} state as the page opens
 * @param {{isOpened: boolean, hasWords: boolean}} shared @param {string} fragment
 */
function readSender({ scenario, description, aim }, { isOpened, hasWords }, fragment) {
  const hasPosition = readFragment(fragment).wanted !== "best";
  const isPreset = description.presets.some(({ query }) => query === scenario);
  const hasFaults = !interventionsOf(scenario).every(isRequest);
  const hasStory = isOpened && !aim && (hasWords || (hasFaults && (hasPosition || !isPreset)));
  return { hasStory, isShared: hasStory || (isOpened && !aim && hasPosition) };
}

/** @param {import("./create-stage.js").Stage} stage
 * @param {string | null} fragment of the opened link; null where the user works on a protocol, and reads no link */
export function offerWatchOnStage(stage, fragment) {
  const { store, session, playback, diagram, shared, closePanel } = stage;
  if (stage.inRoom.code || store.get().description.drawn) return;
  const parts = { store, session, playback, diagram, closePanel };
  // The address of one's own run has a playhead too.
  const [navigation] = /** @type {PerformanceNavigationTiming[]} */ (performance.getEntriesByType("navigation"));
  const isAgain = navigation?.type === "reload" || navigation?.type === "back_forward";
  const hasCard = store.get().description.presets.some(({ query }) => query === store.get().scenario);
  const isOpened = shared.isOpened && fragment !== null && (shared.hasWords || !(isAgain || hasCard));
  offerWatch(parts, { ...shared, isOpened }, fragment ?? "", matchMedia(NARROW_STAGE).matches);
}

/** @param {Parts} parts @param {ReturnType<typeof import("../player/shared-run.js").followSharedRun>} shared
 * @param {string} fragment of the opened link @param {boolean} isPhone */
export function offerWatch(parts, shared, fragment, isPhone) {
  const { store } = parts;
  const opener = byId("watch");
  const { hasStory, isShared } = readSender(store.get(), shared, fragment);
  // An embed has no Undo, and “Clear faults” does not give a run its end back.
  const needsWayBack = isShared || (opener.matches(".embed:not([data-demo]) *") && store.get().until === 0);
  /** @type {ReturnType<typeof import("../watch/watch.js").createWatch> | undefined} */
  let watch;

  /** Resolves once the whole run and its account are there too. */
  async function load() {
    const [{ createWatch }] = await Promise.all([
      import("../watch/watch.js"),
      loadSheet(byId("watch-card").dataset.sheet ?? ""),
      accountedTrace(store),
    ]);
    watch ??= createWatch(parts, focusControls);
    return watch;
  }

  function focusControls() {
    (opener.offsetParent ? opener : byId("play")).focus({ preventScroll: true });
  }

  opener.addEventListener("click", async () => (await load()).start());
  const waysBack = document.querySelectorAll("#shared-run, #shared-run-bar");
  for (const one of waysBack) {
    one.addEventListener("click", () => {
      shared.restore();
      parts.closePanel?.();
      byId("play").focus({ preventScroll: true });
    });
  }
  store.watch(["scenario", "trace", "count", "account", "spoilers", "hidesSituation", "watchEnd", "aim"], (state) => {
    const { trace, account, hidesSituation, watchEnd, aim } = state;
    const hasStops =
      !hidesSituation &&
      account.lines.length +
        accountAt(trace, toldCount(state)).lines.length +
        annotatedBefore(trace.events, "moment", toldCount(state)) >
        0;
    const isChanged = trace.header !== null && !shared.isShown();
    show(opener, isShared && !isChanged && hasStops && watchEnd === null && !aim);
    for (const one of waysBack) show(one, needsWayBack && isChanged && !aim);
  });

  if (!hasStory || !isPhone) return;
  // The usual controls must not show while the list loads, but they must if it cannot.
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
