/**
 * Keeps track of the original, the run that was opened. On request it compares the run that is shown with
 * that: finds what the changes did, and gives it to the diagram and the panel.
 *
 * @typedef {import("../types.js").Past} Past
 * @typedef {import("../store.js").Store} Store
 * @typedef {import("../store.js").State} State
 * @typedef {import("../player/run-cache.js").RunCache} Memory
 * @typedef {import("./diff/diff.js").Comparison} Comparison
 * @typedef {object} Parts
 * @property {Store} store
 * @property {Memory} memory
 * @property {(previous: import("../diagram/layout/ghosts.js").PreviousRun | null) => void} showGhosts
 * @property {() => void} noted the address has something else to say
 * @property {() => boolean} comparesAlways as a tour does
 * @property {(text: string) => string | null} sibling the run that a preset is shown beside
 * @property {(text: string) => Promise<Past>} bring a run that is not in memory
 * @property {(sentence: string) => void} sorry it cannot be had
 */

import { isLive, sameSettings } from "../player/live.js";
import { isComplete } from "../run/trace.js";
import { realNodes } from "../run/twins.js";
import { hasEnd, joinUntil, runOf, sameRun, splitUntil } from "../text/live-text.js";

/** @type {Comparison} */
export const NO_COMPARISON = { other: null, past: null, result: null, ghosts: true };
/** @type {State["branches"]} */
export const NO_BRANCHES = { root: "", current: "" };

/** @param {Parts} parts */
export function createComparison(parts) {
  const { store, memory } = parts;
  let shown = "";
  /** What the changed runs are compared with. */
  let original = "";
  /** The latest of them that was shown. */
  let changed = { scenario: "", until: 0 };
  /** The original as the user or a link has asked to compare with it. @type {string | null} */
  let asked = null;
  let pending = false;
  let sought = "";
  let drawn = store.get().whatif;
  let judged = store.get().trace.events;
  /** The original of the next run. Null: that run itself; undefined: nobody has said.
   * @type {string | null | undefined} */
  let announced;
  /** The original of each run that was shown, for Undo and Redo. @type {Map<string, string>} */
  const originals = new Map();
  /** After an edit of the protocol, the run `text` is compared with what the earlier code did.
   * @type {{text: string, past: Past} | null} */
  let beforeEdit = null;
  /** It loads after the first diagram. @type {typeof import("./diff/diff.js").compareRuns | undefined} */
  let compareRuns;

  /** @param {Partial<Comparison>} patch */
  function put(patch) {
    const { whatif } = store.get();
    const differs = Object.entries(patch).some(([key, value]) => Reflect.get(whatif, key) !== value);
    const next = differs ? { ...whatif, ...patch } : whatif;
    store.set({ whatif: next, compared: Boolean(asked || next.other || next.past) });
  }

  /** @param {State} state */
  function heard({ trace, story }) {
    const text = trace.header?.text;
    if (text === undefined) return;
    if (text !== shown) turned(text);
    if (text !== original) changed = runOf(trace);
    if (isComplete(trace) && !isLive(trace)) memory.keep(text, { trace, story });
    if (pending) return;
    pending = true;
    queueMicrotask(settle);
  }

  /** For a run that nobody has announced, such as the next one of a class. @param {string} text */
  function isChange(text) {
    const { presets } = store.get().description;
    const suggested = presets.find(({ query }) => query === original)?.action?.query;
    if ([original, changed.scenario, suggested].includes(text)) return true;
    const isOtherScenario = !store.get().compared && presets.some(({ query }) => query === text);
    return sameSettings(text, shown) && (parts.comparesAlways() || !isOtherScenario);
  }

  /** The stage shows another run. @param {string} text */
  function turned(text) {
    const before = original;
    if (announced !== undefined || !isChange(text)) original = splitUntil(announced ?? text).scenario;
    // A comparison goes on after an action. Free play has so many that the original would soon say nothing.
    if (announced === undefined && text !== original && text !== changed.scenario) {
      asked = store.get().compared && hasEnd(text) ? original : null;
    }
    if (original !== before) changed = { scenario: "", until: 0 };
    if (asked && !sameRun(asked, original)) asked = null;
    announced = undefined;
    shown = text;
    if (beforeEdit?.text !== text) beforeEdit = null;
    originals.set(text, original);
    const unasked = parts.comparesAlways() && hasEnd(text) ? original : null;
    const other = beforeEdit ? null : text === original ? parts.sibling(text) : asked ?? unasked;
    put({ ...NO_COMPARISON, ghosts: store.get().whatif.ghosts, other });
    store.set({ branches: { root: original, current: text, original: memory.get(original) } });
  }

  /** @param {string} text the run that comes @param {string | null} its original
   * @param {boolean} [compares] whether the two are to be compared */
  function announce(text, its, compares = false) {
    [announced, asked] = [its, compares ? its : null];
    if (!sameRun(text, shown)) return;
    turned(shown);
    settle();
  }

  function settle() {
    pending = false;
    const { whatif, trace, story, sees } = store.get();
    const { other } = whatif;
    // A class's run stops at its question, where a node's view still needs the other run.
    if (!isComplete(trace) && !sees) return draw();
    const past = other === null ? beforeEdit?.past : memory.get(other);
    if (!past) return other === null ? draw() : seekOut(other);
    if (!sameNodes(past.trace, trace)) return change({ other: null, past: null, result: null });
    if (!isComplete(trace)) return change({ past });
    if (compareRuns && (whatif.past !== past || judged !== trace.events || !whatif.result)) {
      judged = trace.events;
      put({ past, result: compareRuns({ trace, story }, past) });
    }
    draw();
  }

  /** Has a run that is not in memory; a link may spell it otherwise than the server does.
   * @param {string} text */
  async function seekOut(text) {
    if (sought === text) return;
    sought = text;
    const past = await parts.bring(text).catch((/** @type {Error} */ { message }) => {
      parts.sorry(message);
      return null;
    });
    sought = "";
    const real = past && joinUntil(runOf(past.trace));
    if (past && real !== null) memory.keep(real, past);
    if (store.get().whatif.other !== text) return;
    if (real === text) settle();
    // A recording of a live run may end at another tick than was asked for.
    else if (text === original || (real && sameRun(text, original))) announce(shown, real, true);
    else change({ other: null });
  }

  function draw() {
    const { whatif } = store.get();
    if (whatif !== drawn) parts.showGhosts(previousRunOf(store.get()));
    drawn = whatif;
    parts.noted();
  }

  /** @param {Partial<Comparison>} patch */
  function change(patch) {
    put(patch);
    draw();
  }

  /** The other one of the original and the changed run; null if there is only one. */
  function counterpart() {
    const { until } = store.get();
    if (shown !== original) return hasEnd(original) ? original : joinUntil({ scenario: original, until });
    return changed.scenario ? joinUntil({ ...changed, until: changed.until && Math.max(changed.until, until) }) : parts.sibling(shown);
  }

  function dismiss() {
    [asked, beforeEdit] = [null, null];
    change({ ...NO_COMPARISON, ghosts: store.get().whatif.ghosts });
  }

  /** Begins or ends the comparison. One that the page has begun only loses its arrows.
   * @returns {boolean} false if there is nothing to compare with */
  function toggle() {
    const { whatif, compared } = store.get();
    if (compared && (beforeEdit || parts.comparesAlways())) change({ ghosts: !whatif.ghosts });
    else if (compared) dismiss();
    else {
      asked = shown === original ? null : counterpart();
      put({ ...NO_COMPARISON, other: asked ?? parts.sibling(shown) });
      settle();
    }
    return compared || store.get().compared;
  }

  store.watch(["trace"], heard);
  return {
    announce,
    /** @param {NonNullable<typeof compareRuns>} compare */
    start(compare) {
      compareRuns = compare;
      if (shown) settle();
    },
    /** @param {string} text a change of the original */
    changing: (text) => announce(text, original, store.get().compared && hasEnd(text)),
    /** @param {string} text a run that Undo or Redo returns to */
    returning(text) {
      const its = originals.get(text) ?? (sameSettings(text, original) ? original : null);
      announce(text, its, its === asked && its !== text && hasEnd(text));
    },
    /** @param {string} text the run that comes @param {Past | null} past the run before the edit */
    edited: (text, past) => {
      beforeEdit = past && !isLive(past.trace) ? { text, past } : null;
      if (!sameRun(text, shown)) announced = null;
      if (past) asked = null;
      if (past || !store.get().whatif.other) change({ other: null, past: null, result: null });
    },
    counterpart,
    dismiss,
    toggle,
  };
}

/** Runs with other nodes cannot be laid over each other.
 * @param {State["trace"]} one @param {State["trace"]} other */
const sameNodes = (one, other) => realNodes(one.header).map(({ id }) => id).join()
  === realNodes(other.header).map(({ id }) => id).join();

/** What the diagram is to draw of it. @param {State} state
 * @returns {import("../diagram/layout/ghosts.js").PreviousRun | null} */
function previousRunOf({ trace, whatif }) {
  const { past, result, ghosts } = whatif;
  if (!past || !result) return null;
  const split = result.divergence
    && { seq: result.divergence.seq, text: result.divergence.what };
  // Only the other run may have a twin's second copy, which then has no lifeline here.
  const ids = new Set(trace.header?.nodes.map(({ id }) => id));
  const drawn = result.ghosts.filter(({ from, to }) => ids.has(from) && ids.has(to));
  return { events: trace.events, before: past, ghosts: drawn, split, shown: ghosts };
}
