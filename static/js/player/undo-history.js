// Undo and Redo. A change of the scenario is usually an entry of the browser's history, so Back undoes it.
// A browser keeps few entries, so changes can also share one; the page then keeps them as its steps.
import { NO_NOTES, withNotes } from "../text/link-notes.js";
import { escapeMarkup } from "../text/link-text.js";
import { splitUntil } from "../text/live-text.js";
import { addressOfPath } from "../ui/site.js";
import { writeFragment } from "./opening-position.js";

/** @typedef {import("../text/link-notes.js").Notes & {sees?: string, stepNumber?: number}} Notes with the node whose view is
 * shown, and the step of Watch */
/** @typedef {{index: number, text: string, step?: number, tick?: number}} Entry the state of an entry of the browser's
 * history */
/** @typedef {{tick?: number, aim?: string, notes?: Notes}} Place `tick` stands for the playhead until the run has arrived */
/** @typedef {Place & {text: string, count: number | null, digest: string, other?: string | null, names?: string}} Step
 * `names` are those of a drawn diagram, as a fragment has them */
/** @typedef {{steps: Step[], at: number, isVoid?: boolean}} Steps those of one entry, and which of them it shows.
 * The change of a void entry was refused, so it repeats the entry before */
/** @typedef {Pick<History, "state" | "pushState" | "replaceState" | "forward" | "go">} Browser */

/** Chromium keeps 50 entries for a tab; the rest is left to the pages that were visited before. */
const ENTRIES_MAX = 25;

/** The address of a run and a moment in it, of the run that it is compared with, and of what there
 * is to do to it. @param {string} text @param {number | null} count @param {string} digest
 * @param {string | null} [other] @param {string} [aim] @param {Notes} [notes] */
export function addressOf(text, count, digest, other = null, aim = "", notes = NO_NOTES) {
  return withNotes(escapeMarkup(`/${text}${writeFragment(count, digest, other?.split("?")[1], aim, notes.sees, notes.stepNumber)}`), notes);
}

/** @param {any} state @returns {Entry | null} */
export function entryOf(state) {
  const held = state?.parley;
  return held && typeof held.text === "string" && Number.isInteger(held.index) ? held : null;
}

/**
 * The scenario's text without some interventions and with others. Only the parts of the text are
 * moved; what it means is for the server to say.
 * @param {string} text @param {string[]} remove @param {string[] | string | null} add
 */
export function withChanges(text, remove, add) {
  const [slug, query = ""] = text.split("?");
  const gone = new Set(remove.map((one) => `do=${one}`));
  const kept = query.split("&").filter((part) => part !== "" && !gone.has(part));
  kept.push(...[add ?? []].flat().map((one) => `do=${one}`));
  return kept.length ? `${slug}?${kept.join("&")}` : `${slug}`;
}

/** The scenario's text with other values. @param {string} text @param {string} parameters as in a link: `keys=1&n=3` */
export function withParameters(text, parameters) {
  const [slug, query = ""] = text.split("?");
  const changed = new URLSearchParams(parameters);
  const kept = query.split("&").filter((part) => part !== "" && !changed.has(part.split("=")[0]));
  return `${slug}?${[parameters, ...kept].join("&")}`;
}

/** @param {string} text */
const partsOf = (text) => text.split(/[?&]/).filter(Boolean);

/** As `sameRun`, in any order of the parts. @param {string} one @param {string} other */
export function sameParts(one, other) {
  const [first, second] = [one, other].map((text) => partsOf(splitUntil(text).scenario).sort().join());
  return first === second;
}

/** Makes the change that leads from `from` to `text` in a third scenario.
 * @param {string} text @param {string} from @param {string} onto */
export function rebase(text, from, onto) {
  if (from === onto) return text;
  const keyOf = (/** @type {string} */ part) => (part.startsWith("do=") ? part : part.split("=")[0]);
  const [[slug, ...after], [, ...before], [, ...others]] = [text, from, onto].map(partsOf);
  const added = after.filter((part) => !before.includes(part));
  const changed = new Set([...added, ...before.filter((part) => !after.includes(part))].map(keyOf));
  // text/live-text.js relies on this order, which is the server's.
  const rank = (/** @type {string} */ part) => ["live", "until", "do"].indexOf(part.split("=")[0]);
  const parts = [...others.filter((part) => !changed.has(keyOf(part))), ...added];
  return `${slug}?${parts.sort((one, other) => rank(one) - rank(other)).join("&")}`;
}

/** Safari refuses more than 100 changes of the history in 30 seconds. @param {() => void} change */
function allowed(change) {
  try {
    change();
    return true;
  } catch (error) {
    if (/** @type {Error} */ (error).name === "SecurityError") return false;
    throw error;
  }
}

/** @param {string} text @returns {Steps} */
const onlyStep = (text) => ({ steps: [{ text, count: null, digest: "" }], at: 0 });

/** @param {Browser} browser @param {string} text the scenario the page was opened with
 * @param {(state: any, fragment: string) => void} stepped told as by `popstate` when Undo or Redo stays
 *   within an entry; nothing changes until it calls `moved`
 * @param {typeof addressOf} [address] */
export function createHistory(browser, text, stepped, address = addressOf) {
  const first = entryOf(browser.state) ?? { index: 0, text };
  let { index } = first;
  let last = index;
  let here = onlyStep(first.text);
  /** By their index; a reload loses all but the step that an entry shows. @type {Steps[]} */
  let entries = [];
  entries[index] = here;
  let isPreviewed = false;
  /** The names that the next step with a text gets. @type {Map<string, string>} */
  const expectedNames = new Map();

  const shown = () => here.steps[here.at];
  const names = () => shown().names ?? "";
  const addressFor = (/** @type {Step} */ step) =>
    addressOfPath(address(step.text, step.count, step.digest, step.other, step.aim, { ...NO_NOTES, ...step.notes, names: step.names }));
  const stateFor = (/** @type {number} */ step, { text, tick } = here.steps[step]) => ({ parley: { index, text, step, tick } });

  function replace() {
    isPreviewed = false;
    return allowed(() => browser.replaceState(stateFor(here.at), "", addressFor(shown())));
  }

  /** Shows a scenario in the address that is no step yet. @param {string} text @param {Place} place */
  function preview(text, place) {
    const step = { ...place, text, count: null, digest: "", names: expectedNames.get(text) ?? names() };
    isPreviewed = allowed(() => browser.replaceState(stateFor(here.at, step), "", addressFor(step)));
  }

  /** @param {number | null} count @param {string} digest @param {string | null} [other]
   * @param {string} [aim] @param {Notes} [notes] @returns {boolean} whether the browser allowed it */
  function write(count, digest, other, aim, notes) {
    here.steps[here.at] = { text: shown().text, count, digest, other, aim, notes, names: names() };
    return replace();
  }

  /** A new scenario after this one. @param {string} next @param {number | null} count
   * @param {Place & {sameEntry?: boolean, sameStep?: boolean}} [more]
   * @returns {Step | null} null if Undo has got no further step */
  function push(next, count, { sameEntry = false, sameStep = false, ...place } = {}) {
    const step = { ...place, text: next, count, digest: "", names: expectedNames.get(next) ?? names() };
    expectedNames.delete(next);
    if (sameParts(next, shown().text) && step.names === names()) return null;
    const state = { parley: { index: index + 1, text: next, tick: place.tick } };
    const needsEntry = !(sameEntry || sameStep || here.isVoid) && index < ENTRIES_MAX;
    here.steps.length = here.at + (sameStep || here.isVoid ? 0 : 1);
    if (needsEntry && isPreviewed) replace();
    if (needsEntry && allowed(() => browser.pushState(state, "", addressFor(step)))) {
      index += 1;
      here = { steps: [step], at: 0 };
      entries[index] = here;
    } else {
      Object.assign(here, { at: here.steps.push(step) - 1, isVoid: false });
      replace();
    }
    last = index;
    return sameStep ? null : step;
  }

  /** The server has refused a change, so Undo must not stop at it, and no later step may contain it.
   * @param {Step | null | undefined} step as `push` returned it @param {(text: string) => string} without */
  function withdraw(step, without) {
    const position = step ? here.steps.indexOf(step) : -1;
    for (const one of here.steps.slice(position < 0 ? here.at : position)) one.text = without(one.text);
    if (position >= 0 && here.steps.length > 1) {
      here.steps.splice(position, 1);
      here.at = Math.max(here.at - 1, 0);
    } else if (position === 0 && index > 0) {
      const before = entries[index - 1];
      [here.isVoid, last, shown().names] = [true, index - 1, before?.steps[before.at].names];
    }
    replace();
  }

  /** The canonical spelling of what was pushed, or a live run's text with its latest `until`.
   * @param {string} text */
  function settle(text) {
    if (text !== shown().text) here.steps[here.at] = { ...shown(), text, digest: "" };
  }

  /** Undo goes back no further than to this scenario. @param {string} text */
  function restart(text) {
    here = onlyStep(text);
    [index, last, entries] = [0, 0, [here]];
  }

  /** Goes to another entry or step. @param {any} state @returns {string | null} its scenario */
  function moved(state) {
    const entry = entryOf(state);
    if (!entry) return null;
    const { step = 0 } = entry;
    ({ index } = entry);
    last = Math.max(last, index);
    const known = step < entries[index]?.steps.length;
    here = known ? entries[index] : onlyStep(entry.text);
    entries[index] = here;
    if (known && step !== here.at) {
      here.at = step;
      replace();
    }
    return shown().text;
  }

  /** @param {number} at */
  function stepTo(at) {
    const { count, digest, aim, notes, names } = here.steps[at];
    stepped(stateFor(at), withNotes(writeFragment(count, digest, "", aim, "", notes?.stepNumber), { ...NO_NOTES, names }));
  }

  const entriesBack = () => (here.isVoid ? 2 : 1);
  const canUndo = () => here.at > 0 || index >= entriesBack();

  const hasLaterStep = () => here.at + 1 < here.steps.length;
  return {
    push, withdraw, preview, write, settle, restart, moved, canUndo, names,
    setNames: (/** @type {string} */ fields) => void (shown().names = fields),
    expectNames: (/** @type {string} */ next, /** @type {string} */ fields) => void expectedNames.set(next, fields),
    endPreview: () => isPreviewed && replace(),
    undo: () => (here.at > 0 ? stepTo(here.at - 1) : canUndo() && browser.go(-entriesBack())),
    redo: () => (hasLaterStep() ? stepTo(here.at + 1) : index < last && browser.forward()),
    canRedo: () => hasLaterStep() || index < last,
    current: () => shown().text,
    index: () => index,
  };
}

/** @param {() => boolean} may whether one may go now
 * @param {(state: any, fragment: string) => void} moved told after going to another entry */
export function memoryHistory(may, moved) {
  /** @type {{state: any, fragment: string}[]} */
  const entries = [{ state: null, fragment: "" }];
  let at = 0;
  /** @param {any} state @param {string} [_title] @param {string | URL | null} [address] */
  const entry = (state, _title, address) => ({ state, fragment: /#.*/.exec(String(address))?.[0] ?? "" });

  function go(by = 0) {
    if (at + by < 0 || at + by >= entries.length || !may()) return;
    at += by;
    moved(entries[at].state, entries[at].fragment);
  }

  return {
    get state() { return entries[at].state; },
    pushState: (/** @type {Parameters<typeof entry>} */ ...given) => {
      entries.splice(at + 1, Infinity, entry(...given));
      at += 1;
    },
    replaceState: (/** @type {Parameters<typeof entry>} */ ...given) => void (entries[at] = entry(...given)),
    go,
    forward: () => go(1),
  };
}
