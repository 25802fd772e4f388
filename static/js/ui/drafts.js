// The drafts of one kind of text in this browser: a protocol's code, an answer or a tour.
// A change replaces only the draft that the page shows, so no tab, example or link overwrites another one.
import { recall, remember } from "./dom.js";
import { askForPersistentStorage } from "./persistent-storage.js";

/** The storage's keys for the draft that was changed last, and for a JSON list of the others.
 * @typedef {{newest: string, others: string}} DraftKeys */
/** @typedef {ReturnType<typeof createDrafts>} Drafts */

/** Tabs cannot lock the storage, so one writes on its own only after the other has paused. */
const OTHER_TAB_PAUSE_MS = 500;

const distinct = (/** @type {string[]} */ texts) => [...new Set(texts)].filter((text) => text.trim() !== "");

/** @param {DraftKeys} keys @returns {string[]} the newest, which may be blank, then the others */
function read(keys) {
  const newest = recall(keys.newest, "");
  try {
    return [newest, ...JSON.parse(recall(keys.others, "[]")).map(String)];
  } catch {
    return [newest]; // the list is damaged
  }
}

/** Whether the storage took the value. @param {string} key @param {string} value */
function put(key, value) {
  remember(key, value);
  return recall(key, "") === value;
}

/** Stores all of the texts, or changes nothing. @param {DraftKeys} keys @param {string[]} texts as from `read` */
function write(keys, [newest, ...others]) {
  askForPersistentStorage();
  const before = recall(keys.others, "");
  const rest = distinct(others).filter((text) => text !== newest);
  if (!put(keys.others, rest.length > 0 ? JSON.stringify(rest) : "")) return false;
  if (put(keys.newest, newest)) return true;
  remember(keys.others, before);
  return false;
}

/**
 * @param {DraftKeys} keys @param {string} first the text that the page starts with @param {EventTarget} tab its window
 * @param {{isTyped?: boolean, isSecondary?: boolean, signal?: AbortSignal}} [options] `isTyped`: in this tab, before a
 *   reload. `isSecondary`: changes never become the newest draft. `signal` tells that the page's field is gone.
 */
export function createDrafts(keys, first, tab, { isTyped = false, isSecondary = false, signal } = {}) {
  let shown = first;
  /** The draft that the next change replaces. It differs from `shown` while the storage is full. */
  let stored = first;
  let keepTimer = 0;
  /** @type {(() => void)[]} */
  const watchers = [];

  const isSaved = () => stored === shown;
  const others = () => distinct(read(keys)).filter((text) => text !== stored && text !== shown);
  function tellWatchers() {
    for (const watcher of watchers) watcher();
  }

  /** @param {string} text the page's text after a change */
  function save(text) {
    const [newest, ...older] = read(keys);
    const isKept = (/** @type {string} */ draft) => draft !== stored;
    const texts = isSecondary ? [newest, text, ...older.filter(isKept)] : [text, ...[newest, ...older].filter(isKept)];
    [shown, isTyped] = [text, true];
    if (write(keys, texts)) stored = text;
    tellWatchers();
  }

  /** The page shows another text, and the present one stays a draft. @param {string} text
   * @returns {boolean} false, and nothing has changed, if the storage has no room for that */
  function switchTo(text) {
    if (!write(keys, [text, ...others(), shown])) return false;
    [shown, stored, isTyped] = [text, text, true];
    tellWatchers();
    return true;
  }

  /** The page shows a draft that another tab has saved. @param {string} text */
  function follow(text) {
    [shown, stored, isTyped] = [text, text, false];
  }

  /** @param {string} text */
  function remove(text) {
    write(
      keys,
      read(keys).map((draft) => (draft === text ? "" : draft)),
    );
    if (isSaved()) tellWatchers();
    else save(shown); // there may be room now
  }

  /** @param {string} text */
  function restore(text) {
    write(keys, [...read(keys), text]);
    tellWatchers();
  }

  /** Another tab may have changed the text that was typed here, which would then end with this tab. */
  function keepTyped() {
    if (isTyped && isSaved() && shown.trim() !== "" && !read(keys).includes(shown)) restore(shown);
  }

  // A page that the browser brings back from its history has missed the storage events.
  for (const type of ["storage", "pageshow"]) tab.addEventListener(type, tellWatchers, { signal });
  tab.addEventListener("pagehide", keepTyped, { signal });
  // A browser may also end a hidden tab without an event.
  tab.addEventListener(
    "storage",
    () => {
      clearTimeout(keepTimer);
      keepTimer = setTimeout(keepTyped, OTHER_TAB_PAUSE_MS);
    },
    { signal },
  );
  tab.addEventListener("beforeunload", (event) => isSaved() || event.preventDefault(), { signal });

  return {
    save,
    switchTo,
    follow,
    remove,
    restore,
    others,
    isSaved,
    shown: () => shown,
    isTyped: () => isTyped,
    newest: () => read(keys)[0],
    /** Calls the watcher now, and whenever a draft may have changed. @param {() => void} watcher */
    watch(watcher) {
      watchers.push(watcher);
      watcher();
    },
  };
}

/** The newest comes first. @param {DraftKeys} keys */
export const storedDrafts = (keys) => distinct(read(keys));
