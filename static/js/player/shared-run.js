// The run of the link that was opened, and the titles and notes of runs. Keeps `title` and `notes`
// in the store. Their author keeps them through every change. For a reader, a changed run hides the title and the notes
// after the change. They return with their run, or when the reader keeps them.
import { isComplete } from "../run/trace.js";
import { plural } from "../text/format.js";
import { NO_NOTES, readNotes, tickOfKey, writeNotes } from "../text/link-notes.js";
import { joinUntil, runOf, sameRun, splitUntil } from "../text/live-text.js";
import { interventionsOf } from "../text/run-names.js";
import { recallInTab, rememberInTab } from "../ui/dom.js";
import { sameSettings } from "./live.js";
import { countToShow, presetTick, readAim, readFragment, same } from "./opening-position.js";

/** @typedef {import("../text/link-notes.js").Notes} Notes */
/** @typedef {import("../types.js").WireEvent} WireEvent */
/** @typedef {import("./opening-position.js").Wanted} Wanted */
/** @typedef {{hasTitle: boolean, steps: number}} LeftOut */
/**
 * @typedef {object} Parts
 * @property {import("../store.js").Store} store
 * @property {{seek: (count: number) => void, expect: (wanted: Wanted) => void, noted: () => void}} session
 * @property {(text: string) => void} open shows another run
 * @property {import("../ui/toast.js").Toast} toast
 */

const PROBLEMS_SHOWN_MAX = 3;
/** After a reload, the words in the address are still those of their author. */
const OWN_WORDS_KEY = "parley.own-words";

/** Call it before the first frame arrives. @param {Parts} parts @param {string} fragment of the opened link
 * @param {boolean} [isOwn] the user has made this run, and has only reloaded the page */
export function followSharedRun({ store, session, open, toast }, fragment, isOwn = false) {
  /** By the text of their run, without a live run's `until`. @type {Map<string, Notes>} */
  const written = new Map();
  /** The last run on the stage that has notes of its own. @type {{notes: Notes, events: WireEvent[]}} */
  let source = { notes: read(fragment), events: [] };
  /** How many events a changed run is known to have in common with `source`. */
  let common = { events: source.events, count: 0 };
  /** Its text is "" until the server has said how the run is spelled. */
  let opened = { text: "", fragment };
  /** The words that the user has written, each as a link has them. */
  const authored = new Set([recallInTab(OWN_WORDS_KEY, "")]);
  const isAuthored = (/** @type {Notes} */ notes) => hasText(notes) && authored.has(writeNotes(notes));
  /** The events of the run for which each note was written. @type {WeakMap<object, WireEvent[]>} */
  const writtenFor = new WeakMap();
  let shownRun = "";

  show(source.notes);
  store.watch(["trace"], update);
  return {
    isOpened: !isOwn,
    hasWords: hasText(source.notes),
    isShown,
    hasOwnNotes,
    isOutdated,
    leftOut,
    /** Makes the words that are left out the user's own, on the run on the stage. */
    keep: () => write(source.notes),
    restore,
    write,
    visit,
  };

  /** What the run on the stage lacks of the words that were written for the run before. @returns {LeftOut} */
  function leftOut() {
    const { title, notes } = store.get();
    return { hasTitle: source.notes.title !== title, steps: source.notes.notes.size - notes.size };
  }

  /** Whether somebody has written notes for the run on the stage, and not for one before a change. */
  function hasOwnNotes() {
    return Boolean(written.get(store.get().scenario)?.notes.size);
  }

  /** Whether the run has changed up to a note's tick since the user wrote that note. @param {string} key */
  function isOutdated(key) {
    const { notes, trace, ownsWords } = store.get();
    const before = ownsWords && writtenFor.get(notes.get(key) ?? {});
    if (!before || before === trace.events) return false;
    const isSame = (/** @type {WireEvent} */ event, /** @type {number} */ seq) =>
      event.at > tickOfKey(key) ||
      event.kind === "run-ended" ||
      event.kind.startsWith("property-") ||
      same(event, trace.events[seq]);
    return !before.every(isSame);
  }

  /** Whether a run, by default that on the stage, is the link's. Playing on does not change it. */
  function isShown(text = store.get().scenario) {
    return opened.text === "" || sameRun(opened.text, text);
  }

  function update() {
    const { trace } = store.get();
    if (!trace.header) return;
    const { scenario } = splitUntil(trace.header.text);
    if (opened.text === "") {
      opened.text = joinUntil(runOf(trace));
      if (hasText(source.notes)) written.set(scenario, source.notes);
    }
    if (scenario !== shownRun) follow(scenario);
    const own = written.get(scenario);
    if (own) {
      source = { notes: own, events: trace.events };
      common = { events: [], count: 0 };
      for (const note of trace.done ? own.notes.values() : [])
        if (!writtenFor.has(note)) writtenFor.set(note, trace.events);
    }
    show(own ?? beforeChange(trace.events));
  }

  /** An author's words go on to the changed run. @param {string} scenario */
  function follow(scenario) {
    const known = written.get(scenario) ?? NO_NOTES;
    const inherits = store.get().ownsWords && (!hasText(known) || isAuthored(known));
    if (inherits) written.set(scenario, source.notes);
    // Selecting an event of a drawn diagram, or showing its clocks, changes no event.
    const isSameDrawing =
      store.get().description.drawn && `${interventionsOf(scenario)}` === `${interventionsOf(shownRun)}`;
    if (isSameDrawing && !hasText(known) && written.has(shownRun))
      written.set(scenario, written.get(shownRun) ?? NO_NOTES);
    store.set({ ownsWords: inherits || isAuthored(known) });
    shownRun = scenario;
  }

  /** @param {WireEvent[]} events of a changed run @returns {Notes} */
  function beforeChange(events) {
    if (source.notes.notes.size === 0) return NO_NOTES;
    let count = common.events === events ? common.count : 0;
    while (count < source.events.length && same(source.events[count], events[count])) count += 1;
    common = { events, count };
    const next = [source.events[count], events[count]];
    const isKnown = next[0] && (next[1] || isComplete(store.get().trace));
    const tick = isKnown ? Math.min(...next.map((event) => event?.at ?? Infinity)) : Infinity;
    const notes = new Map([...source.notes.notes].filter(([key]) => tickOfKey(key) < tick));
    return { title: "", notes };
  }

  /** A new map with the same notes would make the panels draw again. @param {Notes} next */
  function show({ title, notes }) {
    const shown = store.get().notes;
    const isSame = shown.size === notes.size && [...notes].every(([key, note]) => shown.get(key) === note);
    store.set({ title, notes: isSame ? shown : notes });
  }

  /** @param {string} text a fragment */
  function read(text) {
    const { problems, ...notes } = readNotes(text);
    const more = problems.length - PROBLEMS_SHOWN_MAX;
    const hint = problems.slice(0, PROBLEMS_SHOWN_MAX).join(" ") + (more > 0 ? ` And ${more} more.` : "");
    if (hint) toast("Some of the sender’s text is left out. The run is not affected.", { hint, bad: true });
    return notes;
  }

  /** Gives the run on the stage this title and these notes. @param {Notes} notes */
  function write(notes) {
    // What the user has deleted must not return with an earlier run.
    for (const [run, old] of written) if (old === source.notes && isAuthored(old)) written.set(run, notes);
    written.set(store.get().scenario, notes);
    authored.add(writeNotes(notes));
    rememberInTab(OWN_WORDS_KEY, writeNotes(notes));
    store.set({ ownsWords: hasText(notes) });
    update();
    session.noted();
  }

  /** The browser has gone to another address of this page, whose words replace those of its run.
   * @param {string | undefined} text the run of that entry of its history; none for a link that was just opened
   * @param {string} next its fragment */
  function visit(text, next) {
    const notes = read(next);
    const run = text ?? joinUntil(store.get());
    const { scenario } = splitUntil(run);
    // Other words on the link's run are those of another link that was opened in this tab.
    const hasOtherWords = writeNotes(notes) !== writeNotes(written.get(scenario) ?? NO_NOTES);
    if (text === undefined || (hasOtherWords && sameRun(run, opened.text))) opened = { text: run, fragment: next };
    // Undo takes back a change of the run, and not what its author has written since.
    const keepsOwn = store.get().ownsWords && text !== undefined && sameSettings(run, shownRun);
    if (!keepsOwn) store.set({ ownsWords: scenario === shownRun && isAuthored(notes) });
    written.set(scenario, keepsOwn && (!hasText(notes) || isAuthored(notes)) ? source.notes : notes);
    update();
  }

  /** Shows the link's run at the link's playhead. Undo reverses that. */
  function restore() {
    if (opened.text === "") return;
    const { trace, description } = store.get();
    const { wanted } = readFragment(opened.fragment);
    store.set({ aim: readAim(opened.fragment), selection: null });
    if (isShown()) {
      return session.seek(
        typeof wanted === "number" ? wanted : countToShow(wanted, trace.events, presetTick(description, opened.text)),
      );
    }
    open(opened.text);
    if (wanted !== "best") session.expect(wanted);
  }
}

/** The sentence about words that are left out, and the label of the button that keeps them; null if none are.
 * @param {LeftOut} leftOut */
export function offerToKeep({ hasTitle, steps }) {
  if (!hasTitle && steps <= 0) return null;
  const lost = hasTitle
    ? `the link’s title${steps > 0 ? ` and ${plural(steps, "step")}` : ""}`
    : `${steps} of the link’s steps`;
  return {
    sentence: `The run has changed, and goes on without ${lost}.`,
    label: Number(hasTitle) + steps > 1 ? "Keep them as mine" : "Keep it as mine",
  };
}

/** @param {Notes} notes */
const hasText = ({ title, notes }) => title !== "" || notes.size > 0;
