// Puts a drawn diagram on the stage, in the place of the sequence diagram and its playback.
import { bind } from "../panels/shortcuts.js";
import { createStage } from "../stage/create-stage.js";
import { button, byId, el, fill, set, setText, show } from "../ui/dom.js";
import { lacks } from "../ui/site.js";
import { createAnswers } from "./answers.js";
import { createEditButtons, createEventButtons, createHeadline, createSwitches } from "./controls.js";
import { createEditor, figureIn, watchFigure } from "./editor.js";
import { openLabelDialog } from "./name-dialog.js";
import { createNaming } from "./naming.js";
import { createSheet } from "./sheet.js";
import { addProcess, deleteSelected, moveSelected } from "./sketch.js";

/** @typedef {import("../panels/shortcuts.js").Binding} Binding */
/** @typedef {import("./editor.js").Editor} Editor */

const KEYS_OF_STAGE = ["f", "Ctrl+z", "Ctrl+Shift+z", "?", "Escape"];
const HELP =
  "Drag between two lifelines for a message, and click a lifeline for a local event. Drag an event along its lifeline " +
  "to move it, or from a send to another lifeline for a multicast. With the keyboard, use “Add an event…”, select " +
  "an event with Tab and Enter, and move a handle of the cut with ↑ and ↓. Click a head to rename its process, and an arrow to label it. A selected local event can become a crash.";

/** @param {import("../stage/create-stage.js").StageOptions} [options] */
export function createDrawingStage(options = {}) {
  const [page, diagram] = [byId("stage").ownerDocument, byId("diagram")];
  set(page.body, { "data-drawn": true });
  // A saved page has the same markup for every protocol, but a drawn diagram has no faults.
  page.querySelector("#newest-fault > #sheet-open")?.setAttribute("class", "button sheet-open");
  page.getElementById("newest-fault")?.replaceWith(byId("sheet-open"));
  const stage = createStage({
    ...options,
    withoutKeys: [],
    changeKeys: (usual) => bindings(usual, () => editor, label),
  });
  const { store, session, history, toast } = stage;
  const requested = session.withSent;
  const naming = stage.inRoom.code ? undefined : createNaming(stage, options.fragment ?? stage.inRoom.fragment);
  stage.onReturn((fragment) => {
    naming?.visit(fragment);
    session.noted();
  });
  const editor = createEditor({ store, toast, requested, naming, open: stage.open, replaceUndoStep: history.settle });

  const headline = createHeadline(store, editor, diagram);
  const switches = createSwitches(store, editor, stage.inRoom.mode !== "viewer");
  headline.element.append(byId("watch"));
  const editButtons = createEditButtons(store, editor);
  // stage/connect-watch.js shows this button, and listens to it.
  const addStep = { class: "button", type: "button", title: "Explain the rows down to the selected event" };
  editButtons.firstElementChild?.after(el("button", { ...addStep, "data-add-step": true, hidden: true }, "Add a step"));
  const buttons = [editButtons, switches, createEventButtons(store, editor, diagram)];
  byId("transport").prepend(headline.element, ...buttons);
  set(byId("transport"), { "aria-label": "Controls" });
  createSheet(diagram, store, editor, headline.explainDrag);
  byId("why-panel").append(createAnswers(store, editor));
  diagram.after(el("div", { class: "od-presented" }, createAnswers(store, editor)));
  byId("protocol-drop").after(addProcessButton(store, editor));
  for (const one of page.querySelectorAll('#tab-why, #sheet-open[data-tab="tab-why"]')) setText(one, "Answers");
  fill(/** @type {Element} */ (byId("help-keys").previousElementSibling), HELP);

  // The figure always shows the whole run, so a class's questions must be asked at its end.
  store.watch(["trace", "offersActions", "step"], () => queueMicrotask(placePlayhead));
  return stage;

  function placePlayhead() {
    const { trace, offersActions, step, awaitedStep } = store.get();
    if (!trace.done || !trace.header?.figure || !offersActions || step || awaitedStep) return;
    session.seek(stage.inRoom.code ? Infinity : playheadFor(trace.header.figure, trace.events));
  }

  function label() {
    if (naming && store.get().offersActions && !store.get().step && store.get().trace.header)
      openLabelDialog(figureIn(store), editor);
  }
}

/** @param {Binding[]} usual @param {() => Editor} editor a function, because the editor needs the stage
 * @param {() => void} label */
function bindings(usual, editor, label) {
  const deselecting = (/** @type {Binding} */ binding) => ({
    ...binding,
    run: (/** @type {{key: string}} */ event) => {
      if (!byId("stage").closest("[data-presenting]")) editor().select(null);
      binding.run(event);
    },
  });
  const editing = [
    bind("Shift+ArrowUp", "Shift+↑", "move the selected event up", () => editor().edit((one) => moveSelected(one, -1))),
    bind("Shift+ArrowDown", "Shift+↓", "move it down", () => editor().edit((one) => moveSelected(one, 1))),
    bind("F2", "F2", "label it or its message", label),
    bind("Delete Backspace", "Delete", "delete it and its messages", () => editor().edit(deleteSelected)),
  ];
  const kept = usual.filter(({ keys }) => KEYS_OF_STAGE.includes(keys[0]));
  return [
    ...(lacks("python") ? [] : editing),
    ...kept.map((one) => (one.keys[0] === "Escape" ? deselecting(one) : one)),
  ];
}

/** A new step ends at the playhead. So that stands after the selected event, or where the messages of a selected
 * send are received or lost. @param {import("../wire.js").Figure} figure @param {import("../types.js").WireEvent[]} run */
function playheadFor({ events, messages }, run) {
  const index = events.findIndex(({ order }) => order === "selected");
  if (index < 0) return Infinity;
  const sent = messages.filter(({ send }) => send === index).map(({ seq }) => run[seq].message);
  return Math.max(events[index].seq, ...sent.map((name) => run.findLastIndex(({ message }) => message === name))) + 1;
}

/** @param {import("../store.js").Store} store @param {Editor} editor */
function addProcessButton(store, { edit }) {
  const most = Number(store.get().description.parameters.find(({ name }) => name === "n")?.hi);
  const attributes = { class: "bar-button od-add-process", "aria-label": "Add a process", hidden: true };
  const element = button(attributes, () => edit(addProcess), "+ ", el("span", {}, "Add a process"));
  watchFigure(store, ({ processes }, isEditable) => {
    const isFull = processes.length >= most;
    show(element, isEditable);
    set(element, { disabled: isFull, title: isFull && `A diagram has at most ${most} processes.` });
  });
  return element;
}
