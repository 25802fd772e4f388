/**
 * Compares the run that is shown with the original, the run that was opened: each time the run
 * changes, finds what the changes did, and gives it to the diagram and the panel. A live run is
 * compared only when the user asks for it.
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
 * @property {(text: string, original: string, other: string | null) => void} turned
 * @property {(text: string) => string | null} sibling the run that a preset is shown beside
 * @property {(text: string) => Promise<Past>} bring a run that is not in memory
 * @property {(sentence: string) => void} sorry it cannot be had
 */

import { isLive, sameSettings } from "../player/live.js";
import { isComplete } from "../run/trace.js";
import { realNodes } from "../run/twins.js";
import { joinUntil, runOf, sameRun, splitUntil } from "../text/live-text.js";

/** @type {Comparison} */
export const NO_COMPARISON = { other: null, past: null, result: null, ghosts: true };

/** @param {Parts} parts */
export function createComparison(parts) {
  const { store, memory } = parts;
  let shown = "";
  /** What the changed runs are compared with. */
  let original = "";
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
    if (differs) store.set({ whatif: { ...whatif, ...patch } });
  }

  /** @param {State} state */
  function heard({ trace, story }) {
    const text = trace.header?.text;
    if (text === undefined) return;
    if (text !== shown) turned(text);
    if (isComplete(trace) && !isLive(trace)) memory.keep(text, { trace, story });
    if (pending) return;
    pending = true;
    queueMicrotask(settle);
  }

  /** The stage shows another run. @param {string} text */
  function turned(text) {
    const related = store.get().branches.texts.includes(text) || sameSettings(text, shown);
    const named = splitUntil(announced ?? text);
    if (announced !== undefined || !related) original = named.scenario;
    announced = undefined;
    shown = text;
    if (beforeEdit?.text !== text) beforeEdit = null;
    originals.set(text, original);
    const usual = text === original ? parts.sibling(text) : original;
    // Only a link names a live original with its length.
    const other = beforeEdit ? null : named.until > 0 ? joinUntil(named) : isLive(store.get().trace) ? null : usual;
    put({ ...NO_COMPARISON, ghosts: store.get().whatif.ghosts, other });
    parts.turned(text, original, other);
  }

  /** @param {string} text the run that comes @param {string | null} its original */
  function announce(text, its) {
    announced = its;
    if (!sameRun(text, shown)) return;
    turned(shown);
    settle();
  }

  function settle() {
    pending = false;
    const { whatif, trace, story, description, sees } = store.get();
    const { other } = whatif;
    // A class's run stops at its question, where a node's view still needs the other run.
    if (!isComplete(trace) && !sees) return draw();
    const past = other === null ? beforeEdit?.past : memory.get(other);
    if (!past) return other === null ? draw() : seekOut(other);
    if (!sameNodes(past.trace, trace)) return change({ other: null, past: null, result: null });
    if (!isComplete(trace)) return change({ past });
    if (compareRuns && (whatif.past !== past || judged !== trace.events || !whatif.result)) {
      judged = trace.events;
      put({ past, result: compareRuns({ trace, story }, past, description) });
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
    else if (text === original || (real && sameRun(text, original))) announce(shown, real);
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

  function toggle() {
    const { trace, until, whatif } = store.get();
    if (!isLive(trace)) return change({ ghosts: !whatif.ghosts });
    put({ ...NO_COMPARISON, other: whatif.other || shown === original ? null : joinUntil({ scenario: original, until }) });
    return settle();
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
    changing: (text) => announce(text, original),
    /** @param {string} text a run that Undo or Redo returns to */
    returning: (text) => announce(text, originals.get(text) ?? (sameSettings(text, original) ? original : null)),
    /** @param {string} text the run that comes @param {Past | null} past the run before the edit */
    edited: (text, past) => {
      beforeEdit = past && !isLive(past.trace) ? { text, past } : null;
      if (!sameRun(text, shown)) announced = null;
      if (past || !store.get().whatif.other) change({ other: null, past: null, result: null });
    },
    dismiss: () => change({ ...NO_COMPARISON, ghosts: store.get().whatif.ghosts }),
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
