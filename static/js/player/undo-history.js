// Undo and redo are the browser's Back and Forward buttons: each change of the scenario is an entry
// of the history; moving the playhead only changes the current entry.
import { escapeMarkup } from "../text/link-text.js";
import { writeFragment } from "./opening-position.js";

/** @typedef {{index: number, text: string}} Entry */
/** @typedef {Pick<History, "state" | "pushState" | "replaceState" | "back" | "forward">} Browser */

/** The address of a run and a moment in it, of the run that it is compared with, and of what there
 * is to do to it. @param {string} text @param {number | null} count @param {string} digest
 * @param {string | null} [other] @param {string} [aim] */
export function addressOf(text, count, digest, other = null, aim = "") {
  return escapeMarkup(`/${text}${writeFragment(count, digest, other?.split("?")[1], aim)}`);
}

/** @param {any} state @returns {Entry | null} */
function entryOf(state) {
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

/** @param {Browser} browser @param {string} text the scenario the page was opened with
 * @param {typeof addressOf} [address] */
export function createHistory(browser, text, address = addressOf) {
  const first = entryOf(browser.state) ?? { index: 0, text };
  let { index } = first;
  let last = index;
  let current = first.text;

  /** @param {number | null} count @param {string} digest @param {string | null} [other]
   * @param {string} [aim] @returns {boolean} whether the browser allowed it */
  function write(count, digest, other, aim) {
    const place = address(current, count, digest, other, aim);
    return allowed(() => browser.replaceState({ parley: { index, text: current } }, "", place));
  }

  /** A new scenario after this one. @param {string} next @param {number | null} count */
  function push(next, count) {
    if (next === current) return;
    current = next;
    const entry = { index: index + 1, text: next };
    if (!allowed(() => browser.pushState({ parley: entry }, "", address(next, count, "")))) return;
    index += 1;
    last = index;
  }

  /** The canonical spelling of what was pushed. @param {string} text */
  function settle(text) {
    current = text;
  }

  /** Undo goes back no further than to this scenario. @param {string} text */
  function restart(text) {
    [index, last, current] = [0, 0, text];
  }

  /** The browser went to another entry. @param {any} state @returns {string | null} its scenario */
  function moved(state) {
    const entry = entryOf(state);
    if (!entry) return null;
    ({ index } = entry);
    last = Math.max(last, index);
    current = entry.text;
    return current;
  }

  return {
    push, write, settle, restart, moved,
    undo: () => index > 0 && browser.back(),
    redo: () => index < last && browser.forward(),
    canUndo: () => index > 0,
    canRedo: () => index < last,
    current: () => current,
  };
}

/** @param {() => boolean} may whether one may go now
 * @param {(state: any) => void} moved told after going to another entry */
export function memoryHistory(may, moved) {
  /** @type {any[]} */
  const entries = [null];
  let at = 0;

  /** @param {number} by */
  function go(by) {
    if (at + by < 0 || at + by >= entries.length || !may()) return;
    at += by;
    moved(entries[at]);
  }

  return {
    get state() { return entries[at]; },
    pushState: (/** @type {any} */ state) => {
      entries.splice(at + 1, Infinity, state);
      at += 1;
    },
    replaceState: (/** @type {any} */ state) => void (entries[at] = state),
    back: () => go(-1),
    forward: () => go(1),
  };
}
