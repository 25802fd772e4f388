// Lets an author add, change and delete steps on the stage. Each change goes into the link at once, and Undo takes it back.
import { captionsOf } from "../run/captions.js";
import { CELLS_MAX, DECLARED_MAX_CHARS, declaredBy, freeKey, NOTES_MAX } from "../text/link-notes.js";
import { byId, show } from "../ui/dom.js";
import {
  copiesOf,
  leftOutOf,
  noteAfter,
  noteFor,
  replaced,
  withCellsToggled,
  withMessageToggled,
} from "./note-edits.js";
import { createStepForm } from "./step-form.js";
import { stepsOf } from "./steps.js";

/** @typedef {import("../text/link-notes.js").Note} Note */
/** @typedef {import("../wire.js").CaptionStep} Step */
/** @typedef {{notes: import("../text/link-notes.js").Notes["notes"], key: string}} Version with the step that was open */

/** More faint arrows than these would hide the step, so they show only on request. */
const LEFT_OUT_SHOWN_MAX = 16;
const CELL = '[data-group^="cell "]';

/**
 * @param {Required<Pick<import("./types.js").Parts, "store" | "author">>} parts @param {HTMLElement} card
 * @param {(key: string) => Promise<void>} showNote shows a note's step as it is now, or the nearest one if it is gone
 */
export function createStepEditor({ store, author }, card, showNote) {
  /** The key of the open note; empty while the editor is closed. */
  let key = "";
  /** @type {Step | undefined} */
  let step;
  /** @type {boolean | undefined} */
  let showsLeftOut;
  let isTyping = false;
  /** @type {{undone: Version[], done: Version[]}} */
  let history = { undone: [], done: [] };
  /** The open note as it was added, and what Undo had before. @type {{key: string, note: Note, history: typeof history} | null} */
  let added = null;
  const form = createStepForm({
    write(text) {
      commit(new Map(notes()).set(key, { ...note(), text }), isTyping);
      isTyping = true;
    },
    declare: ({ tick, ...part }) => declare({ ...note(), ...part }, tick),
    showView(shows) {
      const view = shows ? viewOf(byId("state-views").firstElementChild) : "";
      declare({ ...note(), view, cells: [] });
    },
    showLeftOut(shows) {
      showsLeftOut = shows;
      void showNote(key);
    },
    done: () => (isUntouched() || isWritten()) && done(),
    addNext: () => step && isWritten() && add(noteAfter(step, store.get().story)),
    remove,
  });
  const notes = () => store.get().notes;
  const note = () => notes().get(key) ?? { text: "" };
  card.append(form.root);
  for (const type of ["click", "keydown"]) byId("state-views").addEventListener(type, pickCell, true);
  // The button copies the link at once, so an empty step must go first.
  byId("share").addEventListener("click", () => isUntouched() && done(), true);
  // A change of the run is then the latest thing to undo.
  store.watch(["scenario"], () => remember({ undone: [], done: [] }));
  return { isOpen: () => key !== "", addForSelection, edit, done, close, withLeftOut, show: showStep };

  function addForSelection() {
    const { tick, note: made } = noteFor(store.get());
    // Without a selection, cells are linked only because the pointer has crossed them.
    const cells = store.get().selection ? [...byId("state-views").querySelectorAll(`${CELL}[data-linked="true"]`)] : [];
    const keys = cells.map((cell) => cell.getAttribute("data-group") ?? "").slice(0, CELLS_MAX);
    return add({
      tick,
      note: cells.length > 0 ? withCellsToggled(made, { view: "", cells: [] }, viewOf(cells[0]), keys) : made,
    });
  }

  /** @param {import("./note-edits.js").NewNote} made */
  function add({ tick, note: made }) {
    dropUntouched();
    if (notes().size >= NOTES_MAX)
      return author.toast(`A link holds ${NOTES_MAX} steps.`, { hint: "Delete one first.", bad: true });
    added = { key: freeKey(tick, notes()), note: made, history };
    commit(new Map(notes()).set(added.key, made));
    return open(added.key);
  }

  /** Whether the open note is new, and its author has neither written nor chosen anything in it. */
  function isUntouched() {
    if (added?.key !== key || !notes().has(key) || note().text) return false;
    return JSON.stringify(declaredBy(note())) === JSON.stringify(declaredBy(added.note));
  }

  /** The author leaves the open note. Tells whether that has removed it. */
  function dropUntouched() {
    const dropped = isUntouched() && added;
    added = null;
    if (!dropped) return false;
    remember(dropped.history);
    author.write({ title: store.get().title, notes: notesWithout(dropped.key) });
    return true;
  }

  /** Asks for the text if the open note has none. The whole story explains itself. */
  function isWritten() {
    if (note().text || note().whole) return true;
    form.say("Write a text for this step, or delete the step.");
    form.focus();
    return false;
  }

  /** @param {string} removed */
  function notesWithout(removed) {
    return new Map([...notes()].filter(([one]) => one !== removed));
  }

  /** The open note's step as far as the page knows it, which needs no answer from Python. */
  function knownStep() {
    return stepsOf(store.get(), store.get().count).find((one) => one.key === key);
  }

  /** A caption is changed in a copy of all captions, beside the notes that there are. @param {Step} shown */
  function edit(shown) {
    if (shown.key) return open(shown.key);
    const captions = captionsOf(store.get());
    const copies = copiesOf(captions);
    const all = new Map(copies);
    for (const [old, one] of notes()) all.set(all.has(old) ? freeKey(Number.parseInt(old, 10), all) : old, one);
    if (all.size > NOTES_MAX)
      return author.toast(`A link holds ${NOTES_MAX} steps.`, { hint: "Delete some of yours first.", bad: true });
    commit(all);
    return open(
      [...copies.keys()][captions.findIndex(({ count, text }) => count === shown.count && text === shown.text)],
    );
  }

  /** The form takes what is typed and chosen while the picture is still on its way. @param {string} next */
  function open(next) {
    [key, step, showsLeftOut, isTyping] = [next, undefined, undefined, false];
    store.set({ pickForStep: pickMessage, selection: null });
    form.fill(note());
    const known = knownStep();
    if (known) showStep(known);
    show(form.root, true);
    const shown = showNote(key);
    form.focus();
    return shown;
  }

  function close() {
    dropUntouched();
    key = "";
    store.set({ pickForStep: undefined });
    show(form.root, false);
  }

  /** The author has seen the step in this run, so it no longer counts as outdated. */
  function done() {
    const written = key;
    author.write({ title: store.get().title, notes: new Map(notes()).set(key, { ...note() }) });
    close();
    void showNote(written);
  }

  function remove() {
    const removed = key;
    commit(notesWithout(removed));
    close();
    void showNote(removed);
  }

  /** A note that has declared nothing keeps the ticks that its author sees. @param {Note} changed @param {number} [tick] */
  function declare(changed, tick = step?.tick) {
    if (!step || tick === undefined) return;
    if ((changed.messages ?? "").length > DECLARED_MAX_CHARS || (changed.cells ?? []).length > CELLS_MAX) {
      return form.say("This step cannot hold more choices. Give it fewer ticks, or add another step.");
    }
    const isPlain = Object.keys(note()).length === 1;
    const moved = {
      ...changed,
      ...(isPlain && { start: changed.start ?? step.start }),
      ...(tick !== step.tick && { end: "" }),
    };
    const next = replaced(notes(), key, { tick, note: moved });
    commit(next.notes);
    key = next.key;
    // The picture of the old ticks is still shown, so it tells what a further click on an arrow means.
    showStep({ ...step, ...knownStep(), tick, events: step.events });
    form.say("");
    void showNote(key);
  }

  /** @param {import("../types.js").Selection} picked */
  function pickMessage(picked) {
    const message = picked.type === "message" && store.get().story.byName.get(picked.name);
    if (!(message && step)) return;
    showsLeftOut ??= true;
    declare(withMessageToggled(note(), step, message));
  }

  /** @param {Event} event */
  function pickCell(event) {
    const cell = /** @type {Element} */ (event.target).closest(CELL);
    if (!(key && step && cell) || (event instanceof KeyboardEvent && !["Enter", " "].includes(event.key))) return;
    event.preventDefault();
    event.stopPropagation();
    declare(withCellsToggled(note(), step, viewOf(cell), [cell.getAttribute("data-group") ?? ""]));
  }

  /** Lists the messages that the diagram draws faintly, so that the author can add them. @param {Step} shown */
  function withLeftOut(shown) {
    const leftOut = key && shown.key === key ? leftOutOf(shown, store.get().story) : [];
    return (showsLeftOut ?? leftOut.length <= LEFT_OUT_SHOWN_MAX) ? leftOut : [];
  }

  /** Watch shows a step. If the author has gone to another note, the form goes there too. @param {Step} shown */
  function showStep(shown) {
    if (!shown.key) return close();
    if (shown.key !== key) {
      const isRenumbered = dropUntouched();
      [key, showsLeftOut, isTyping] = [shown.key, undefined, false];
      form.fill(note());
      if (isRenumbered) void showNote(key);
    }
    step = shown;
    const { story, trace, until, description } = store.get();
    form.update(shown, note(), {
      lastTick: Math.max(until, trace.events.at(-1)?.at ?? 0),
      leftOut: leftOutOf(shown, story).length,
      showsLeftOut: withLeftOut(shown).length > 0,
      hasViews: description.views.length > 0,
    });
  }

  /** @param {Version["notes"]} next @param {boolean} [joinsLast] Undo takes it back together with the last change */
  function commit(next, joinsLast = false) {
    if (!joinsLast) remember({ done: [...history.done, { notes: notes(), key }], undone: [] });
    isTyping = false;
    author.write({ title: store.get().title, notes: next });
  }

  /** @param {typeof history} next */
  function remember(next) {
    history = next;
    store.set({
      undoNotes: next.done.length > 0 ? () => travel("done", "undone") : undefined,
      redoNotes: next.undone.length > 0 ? () => travel("undone", "done") : undefined,
    });
  }

  /** @param {"done" | "undone"} from @param {"done" | "undone"} to */
  function travel(from, to) {
    const version = history[from][history[from].length - 1];
    remember({ ...history, [from]: history[from].slice(0, -1), [to]: [...history[to], { notes: notes(), key }] });
    author.write({ title: store.get().title, notes: version.notes });
    if (version.notes.has(version.key)) return void open(version.key);
    close();
    if (store.get().step) void showNote("");
  }
}

/** @param {Element | null} part of the state view that is shown */
const viewOf = (part) => part?.closest("[data-view]")?.getAttribute("data-view") ?? "";
