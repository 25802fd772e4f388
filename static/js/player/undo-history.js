// Undo and Redo. A change of the scenario is usually an entry of the browser's history, so Back undoes it.
// A browser keeps few entries, so changes can also share one; the page then keeps them as its steps.
import { NO_NOTES, withNotes } from "../text/link-notes.js";
import { escapeMarkup } from "../text/link-text.js";
import { addressOfPath } from "../ui/site.js";
import { writeFragment } from "./opening-position.js";

/** @typedef {import("../text/link-notes.js").Notes & {sees?: string, stepNumber?: number}} Notes with the node whose view is
 * shown, and the step of Watch */
/** @typedef {{index: number, text: string, step?: number}} Entry the state of an entry of the browser's history */
/** @typedef {{text: string, count: number | null, digest: string, other?: string | null, aim?: string,
 *   notes?: Notes}} Step */
/** @typedef {{steps: Step[], at: number}} Steps those of one entry, and which of them it shows */
/** @typedef {Pick<History, "state" | "pushState" | "replaceState" | "back" | "forward">} Browser */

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

  const shown = () => here.steps[here.at];
  const addressFor = (/** @type {Step} */ step) =>
    addressOfPath(address(step.text, step.count, step.digest, step.other, step.aim, step.notes));
  const stateFor = (/** @type {number} */ step) => ({ parley: { index, text: here.steps[step].text, step } });
  const replace = () => allowed(() => browser.replaceState(stateFor(here.at), "", addressFor(shown())));

  /** @param {number | null} count @param {string} digest @param {string | null} [other]
   * @param {string} [aim] @param {Notes} [notes] @returns {boolean} whether the browser allowed it */
  function write(count, digest, other, aim, notes) {
    here.steps[here.at] = { text: shown().text, count, digest, other, aim, notes };
    return replace();
  }

  /** A new scenario after this one. @param {string} next @param {number | null} count
   * @param {{sameEntry?: boolean, aim?: string, sees?: string}} [more] */
  function push(next, count, { sameEntry = false, aim = "", sees = "" } = {}) {
    if (next === shown().text) return;
    const step = { text: next, count, digest: "", aim, notes: { ...NO_NOTES, sees } };
    const state = { parley: { index: index + 1, text: next } };
    here.steps.length = here.at + 1;
    if (!sameEntry && index < ENTRIES_MAX && allowed(() => browser.pushState(state, "", addressFor(step)))) {
      index += 1;
      here = { steps: [step], at: 0 };
      entries[index] = here;
    } else {
      here.at = here.steps.push(step) - 1;
      replace();
    }
    last = index;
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
    const { count, digest, aim } = here.steps[at];
    stepped(stateFor(at), writeFragment(count, digest, "", aim));
  }

  const hasLaterStep = () => here.at + 1 < here.steps.length;
  return {
    push, write, settle, restart, moved,
    undo: () => (here.at > 0 ? stepTo(here.at - 1) : index > 0 && browser.back()),
    redo: () => (hasLaterStep() ? stepTo(here.at + 1) : index < last && browser.forward()),
    canUndo: () => here.at > 0 || index > 0,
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

  /** @param {number} by */
  function go(by) {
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
    back: () => go(-1),
    forward: () => go(1),
  };
}
