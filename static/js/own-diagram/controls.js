// The bar below a drawn diagram: the big sentence with its button, the switches, and the buttons that edit.
import { createSituationLine } from "../panels/situation.js";
import { button, el, fill, focused, icon, set, setText, show } from "../ui/dom.js";
import { openAddDialog } from "./add-dialog.js";
import { figureIn, watchFigure } from "./editor.js";
import { openLabelDialog } from "./name-dialog.js";
import {
  addRestart,
  crashSelected,
  deleteSelected,
  deliverSelected,
  dropSelected,
  emptied,
  moveSelected,
  showCut,
  withCutCounts,
} from "./sketch.js";

/** @typedef {import("../store.js").Store} Store */
/** @typedef {import("./editor.js").Editor} Editor */

const FIRST_HINT = "Click or tap a lifeline to add a local event.";

/** @param {Store} store @param {Editor} editor @param {HTMLElement} diagram gets the focus of a button that disappears */
export function createHeadline(store, { edit }, diagram) {
  const [large, small] = ["situation", "narrated"].map((name) => el("p", { class: name }));
  const repair = button({ class: "button button-main", hidden: true }, () => {
    edit((sketch) => withCutCounts(sketch, figureIn(store).repair?.cut ?? null));
  });
  const lines = el("div", { class: "narration-lines", "aria-live": "polite" }, large, small);
  const element = el("div", { class: "narration od-headline" }, icon("warning", "icon"), lines, repair);
  const drawSentence = createSituationLine(large);
  let usual = "";
  watchFigure(store, (figure, isEditable) => {
    const { headline, events, size } = figure;
    const selected = events.find(({ order }) => order === "selected");
    const isUselessHint = headline.is_hint && !isEditable;
    const { title } = store.get();
    drawSentence(headline.is_hint && (title || !isEditable) ? { word: "", text: title || size } : headline);
    usual = selected
      ? `${selected.letter}: ${selected.sentence}.`
      : isUselessHint
        ? ""
        : events.length > 0
          ? size
          : FIRST_HINT;
    setText(small, usual);
    setText(repair, figure.repair?.label ?? "");
    if (focused() === repair && !figure.repair) diagram.focus();
    show(repair, isEditable && figure.repair !== null);
  });
  return { element, explainDrag: (/** @type {string} */ sentence) => setText(small, sentence || usual) };
}

/** @param {Store} store @param {Editor} editor @param {boolean} mayReveal whether it has the switch “Answers” */
export function createSwitches(store, { edit, setOption }, mayReveal) {
  /** @type {Record<string, [label: string, change: (isOn: boolean) => unknown]>} */
  const switches = {
    lamport: ["Lamport clocks", (isOn) => setOption("lamport", isOn ? "1" : "0")],
    vector: ["Vector clocks", (isOn) => setOption("vector", isOn ? "1" : "0")],
    cut: ["Cut", (isOn) => edit((sketch) => showCut(sketch, isOn))],
    ...(mayReveal && { answers: ["Answers", (isOn) => setOption("answers", isOn ? "1" : "0")] }),
    letters: ["Letters by process", (isOn) => setOption("letters", isOn ? "process" : "time")],
  };
  const element = el("div", { class: "od-switches", role: "group", "aria-label": "Show" });
  show(element, false);
  element.append(el("span", { class: "muted", "aria-hidden": "true" }, "Show"));
  const boxes = Object.entries(switches).map(([name, [label, change]]) => {
    const box = el("input", { type: "checkbox", name });
    box.addEventListener("change", () => change(box.checked));
    element.append(el("label", {}, box, label));
    return box;
  });
  watchFigure(store, (figure, isEditable, parameters) => {
    /** @type {Record<string, unknown>} */
    const values = { ...parameters, cut: figure.cut, letters: parameters.letters === "process" };
    show(element, isEditable);
    for (const box of boxes) {
      box.checked = Boolean(values[box.name]);
      box.disabled = !parameters.answers && (box.name === "lamport" || box.name === "vector");
    }
  });
  return element;
}

/** @param {Store} store @param {Editor} editor */
export function createEditButtons(store, editor) {
  const element = el(
    "div",
    { class: "od-buttons" },
    button({ class: "button od-add" }, () => openAddDialog(figureIn(store), editor), "Add an event…"),
    button({ class: "button", title: "Remove all events" }, () => editor.edit(emptied), "Start again"),
  );
  show(element, false);
  watchFigure(store, (_, isEditable) => show(element, isEditable));
  return element;
}

/** The buttons for the selected event. @param {Store} store @param {Editor} editor @param {HTMLElement} diagram */
export function createEventButtons(store, editor, diagram) {
  const { edit } = editor;
  const element = el("div", { class: "od-event-buttons", role: "group", "aria-label": "Selected event" });
  /** @param {string} text @param {string} title @param {Parameters<typeof edit>[0]} change @param {string} [name] */
  const action = (text, title, change, name) =>
    button({ class: "button button-small", title, "data-key": title, "aria-label": name }, () => edit(change), text);
  watchFigure(store, (figure, isEditable) => {
    const { events, messages } = figure;
    const event = isEditable && events.find(({ order }) => order === "selected");
    if (!event && element.contains(focused())) diagram.focus();
    set(element, { "data-shown": Boolean(event) });
    if (!event) return fill(element);
    const isLast = !events.some(({ process, row }) => process === event.process && row > event.row);
    const restartPlace = { process: event.process, row: event.row + 2 };
    const label = { class: "button button-small", title: "Label the event or its message (F2)", "data-key": "label" };
    return fill(
      element,
      editor.canName && button(label, () => openLabelDialog(figure, editor), "Label…"),
      action("↑", "Move the event up (Shift+↑)", (sketch) => moveSelected(sketch, -1), "Up"),
      action("↓", "Move the event down (Shift+↓)", (sketch) => moveSelected(sketch, 1), "Down"),
      action("Delete", "Delete the event and its messages (Delete)", deleteSelected, `Delete ${event.letter}`),
      messages.some(({ send, receipt }) => receipt !== null && [events[send], events[receipt]].includes(event)) &&
        action("Drop", "Drop the message, so that it is never received", dropSelected),
      messages.some(({ send, receipt }) => events[send] === event && receipt === null) &&
        action("Deliver", "Deliver the lost message", deliverSelected),
      event.kind === "local" && action("Crash", "Turn the event into a crash", crashSelected),
      event.kind === "crash" &&
        isLast &&
        action("Restart", "Restart the process", (sketch) => addRestart(sketch, restartPlace)),
    );
  });
  return element;
}
