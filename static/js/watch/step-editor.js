// Lets an author add, change and delete steps on the stage. Each change goes into the link at once, and Undo takes it back.
import { captionsOf } from "../run/captions.js";
import { CELLS_MAX, DECLARED_MAX_CHARS, freeKey, NOTES_MAX } from "../text/link-notes.js";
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
    done,
    addNext: () => step && add(noteAfter(step, store.get().story)),
    remove,
  });
  const notes = () => store.get().notes;
  const note = () => notes().get(key) ?? { text: "" };
  card.append(form.root);
  for (const type of ["click", "keydown"]) byId("state-views").addEventListener(type, pickCell, true);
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
    if (notes().size >= NOTES_MAX)
      return author.toast(`A link holds ${NOTES_MAX} steps.`, { hint: "Delete one first.", bad: true });
    const added = freeKey(tick, notes());
    commit(new Map(notes()).set(added, made));
    return open(added);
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

  /** The field takes what is typed while the picture is still on its way. @param {string} next */
  function open(next) {
    [key, step, showsLeftOut, isTyping] = [next, undefined, undefined, false];
    store.set({ pickForStep: pickMessage, selection: null });
    form.fill(note());
    show(form.root, true);
    const shown = showNote(key);
    form.focus();
    return shown;
  }

  function close() {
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
    commit(new Map([...notes()].filter(([one]) => one !== removed)));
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
    [key, step] = [next.key, { ...step, tick }];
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
      [key, showsLeftOut, isTyping] = [shown.key, undefined, false];
      form.fill(note());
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
