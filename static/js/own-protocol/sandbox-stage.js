// A stage whose protocol runs in this browser. Its page extends templates/sandbox-stage.html.
import { loadRun } from "../branches/load-run.js";
import { openConnection } from "../connection/transport.js";
import { readOther } from "../player/opening-position.js";
import { joinUntil, sameRun } from "../text/live-text.js";
import { RUN_SECONDS } from "../sandbox/limits.js";
import { createSandbox, mistakeOf } from "../sandbox/sandbox.js";
import { createStage } from "../stage/create-stage.js";
import { rerun, shownRun } from "../stage/rerun.js";
import { byId, crossButton, el, fill, set, setText, show } from "../ui/dom.js";
import { siteOrigin } from "../ui/site.js";
import { followDescription } from "./described-parts.js";
import { declarationMistake, viewMistake } from "./display-mistakes.js";
import { createDescribedForm } from "./parameter-form.js";
import { scenarioAfterEdit } from "./scenario-after-edit.js";

/** @typedef {import("../sandbox/sandbox.js").Source} Source */
/** @typedef {import("../sandbox/sandbox.js").Mistake} Mistake */
/**
 * @typedef {object} Options
 * @property {typeof import("../player/undo-history.js").addressOf} address
 * @property {string} [scenario] without a query: the first scenario
 * @property {string} [fragment]
 * @property {boolean} [startsOnServer] shows the library's run until Python is ready
 * @property {boolean} [accumulatesEdits] compares with the run before the first edit, not the last
 * @property {(mistake: Mistake | null) => void} onMistake null: a run of the newest code has ended
 * @property {(mistake: Mistake) => void} [onViewMistake] that run is complete, but a view or the button failed
 * @property {(text: string) => void} [onOutput]
 * @property {() => void} [onNewRun] the output from now on belongs to another run
 * @property {(sentence: string) => void} [onProgress]
 */

const NOTHING_POSTPONED = { wanted: "", shown: "" };

/** @param {Options} options */
export function createSandboxStage({ address, scenario, fragment, startsOnServer, accumulatesEdits, onMistake, onViewMistake, onOutput, onNewRun, onProgress }) {
  let loaded = false;
  /** Whether the newest source has failed to load, so that older code is running. */
  let outdated = false;
  /** The last source that has loaded. @type {Source | undefined} */
  let running;
  let requests = 0;
  let queue = Promise.resolve(false);
  /** @type {import("../types.js").Past | null} */
  let lastGood = null;
  /** A scenario that the code could not run, and the one shown instead. The next edit tries again. */
  let postponed = NOTHING_POSTPONED;

  const loadingText = /** @type {Element} */ (byId("loading").lastElementChild);
  const sandbox = createSandbox({
    onOutput, onNewRun, onMistake: report, onStopped: (sentence, mayRetry) => report({ sentence, file: "", line: 0, mayRetry }),
    onProgress: (sentence) => {
      if (loaded) return; // the second worker starts, for a search
      setText(loadingText, sentence);
      onProgress?.(sentence);
    },
  });
  const stage = createStage({
    address, scenario, fragment, idle: !startsOnServer, onFault: keepLastGoodRun,
    loadWholeView: (text, options) => queue.then(() => sandbox.call("view", { scenario: text, ...options }, { seconds: RUN_SECONDS })),
    connect: (path) => (startsOnServer && !loaded && path === "" ? openConnection(siteOrigin(), "") : sandbox.connect(path)),
  });
  const { store } = stage;
  /** @type {import("./parameter-form.js").Nearest} */
  const nearest = (text) => sandbox.call("nearest", { scenario: text });

  /** @param {Mistake | null} mistake */
  function report(mistake) {
    set(byId("situation"), { "data-prefix": mistake && lastGood && "Run before the error:" });
    if (mistake) setText(loadingText, mistake.file ? "The run appears here when the code has no error." : "There is no run to show.");
    onMistake(mistake);
  }

  /** The sandbox has already reported the error. @param {{scenario: string}} fault */
  function keepLastGoodRun(fault) {
    if (lastGood && !store.get().trace.done) {
      stage.session.follow(lastGood.trace, { keep: 0 });
      stage.session.own();
    }
    postponed = { wanted: fault.scenario, shown: store.get().scenario };
  }

  /** @param {Source} source @param {string | undefined} text */
  async function loadAndRun(source, text) {
    const result = await sandbox.load(source);
    outdated = "mistake" in result;
    if ("mistake" in result) {
      report(result.mistake);
      return false;
    }
    running = source;
    const description = /** @type {import("../store.js").Description} */ (result.description);
    const state = store.get();
    const current = sameRun(state.scenario, postponed.shown) ? postponed.wanted : loaded ? joinUntil(state) : stage.session.withSent();
    // A link names its run exactly, even if the library has that run as a preset.
    const wanted = text ?? scenarioAfterEdit(current, loaded ? state.description : null, description);
    const { scenario: possible, problems } = await nearest(wanted);
    const edited = loaded || Object.keys(source.files).length > 0;
    const earliest = accumulatesEdits && state.whatif.other === null ? state.whatif.past : null;
    const linkedOriginal = !loaded && readOther(fragment ?? stage.inRoom.fragment, possible);
    loaded = true;
    postponed = { wanted, shown: problems.length > 0 ? possible : "" };
    rerun(stage, description, possible, edited && !text ? earliest ?? shownRun(stage) : null);
    if (linkedOriginal) stage.branches.linked(possible, linkedOriginal);
    showMisfits(problems, () => (postponed = NOTHING_POSTPONED));
    return true;
  }

  /** Loads the source and runs a scenario, by default the one on the stage.
   * @param {Source} source @param {string} [text]
   * @returns {Promise<boolean>} false after a mistake, or if a newer source came before its turn */
  function run(source, text) {
    const request = ++requests;
    queue = queue.then(() => request === requests && loadAndRun(source, text)).catch((error) => {
      report(mistakeOf(error));
      return false;
    });
    return queue;
  }

  /** A run of the library's code, for a page without a server. Python has that code meanwhile, so no edit runs.
   * @param {string} main @param {string} text */
  function runOriginal(main, text) {
    const past = queue.then(async () => {
      const result = await sandbox.load({ main, files: {} });
      if ("mistake" in result) throw new Error(result.mistake.sentence);
      return loadRun("", text, { connect: () => sandbox.connect("") }).finally(() => running && sandbox.load(running));
    });
    queue = past.then(() => true, () => false);
    return past;
  }

  followDescription(stage, address);
  createDescribedForm(stage, nearest);
  store.watch(["scenario"], (state) => sameRun(state.scenario, postponed.shown) || show(byId("misfits"), false));
  store.watch(["trace"], ({ trace }) => {
    if (!trace.done || trace.report === lastGood?.trace.report) return;
    lastGood = shownRun(stage);
    if (!loaded || outdated) return;
    report(null);
    const stop = viewMistake(trace.events) ?? declarationMistake(trace.events);
    if (stop) onViewMistake?.(stop);
  });
  return { stage, sandbox, run, runOriginal };
}

/** @param {string[]} problems @param {() => void} onDismiss */
function showMisfits(problems, onDismiss) {
  const dismiss = crossButton("Dismiss", () => {
    show(byId("misfits"), false);
    onDismiss();
  });
  fill(byId("misfits"), el("p", {},
    el("strong", {}, "Parts of the scenario do not fit this code and were left out. "), problems.join(" ")), dismiss);
  show(byId("misfits"), problems.length > 0);
}
