// Shows a drawn diagram. The lines are SVG; what the user can press or drag lies over them as HTML.
import { button, el, fill, focused, icon, set } from "../ui/dom.js";
import { setAttributes, svg } from "../ui/svg.js";
import { listenToDrags } from "./drags.js";
import { watchFigure } from "./editor.js";
import { gridOf, presentedZoom } from "./grid.js";
import { drawCut, drawLines, drawTicks } from "./lines.js";
import { openMessageDialog, openNameDialog } from "./name-dialog.js";
import { isolated } from "./names.js";
import { idOf, removeProcess, stepCut } from "./sketch.js";
import { markStep, scrollToStep } from "./step-view.js";

/** @typedef {import("../wire.js").Figure} Figure */
/** @typedef {import("./editor.js").Editor} Editor */
/** @typedef {import("./grid.js").Shown} Shown */

/** @type {Record<string, number>} */
const CUT_KEYS = { ArrowUp: -1, ArrowLeft: -1, ArrowDown: 1, ArrowRight: 1, Home: -Infinity, End: Infinity };

/** @param {HTMLElement} root @param {import("../store.js").Store} store @param {Editor} editor
 * @param {(sentence: string) => void} explainDrag told what releasing would do; empty after the drag */
export function createSheet(root, store, editor, explainDrag) {
  const layers = { cut: svg("g"), lines: svg("g"), preview: svg("g", { class: "od-preview" }) };
  const picture = svg("svg", { "aria-hidden": "true" }, Object.values(layers));
  const [heads, marks, legend] = ["od-heads", "od-marks", "od-legend"].map((name) => el("div", { class: name }));
  const paper = el("div", { class: "od-paper" }, picture, marks);
  const scroller = el("div", { class: "od-scroll", tabindex: 0, role: "group", "aria-label": "Events" }, heads, paper);
  root.append(el("div", { class: "od-sheet" }, scroller, legend));
  const fewest = Number(store.get().description.parameters.find(({ name }) => name === "n")?.lo);
  /** @type {Shown | null} */
  let shown = null;
  /** @type {Figure | null} */
  let latest = null;

  /** @param {Figure} whole */
  function draw(whole) {
    const { step, offersActions, pickForStep } = store.get();
    const isEditable = offersActions && !step;
    const figure = step ? withoutQuestions(whole) : whole;
    const isPresented = root.closest("[data-presenting]") !== null;
    const room = { width: scroller.clientWidth, height: scroller.clientHeight - 1 };
    const zoom = isPresented ? presentedZoom(figure, room) : 1;
    const grid = gridOf(figure, { width: room.width / zoom, height: room.height / zoom }, isEditable && !isPresented);
    shown = { figure, grid, zoom, isEditable };
    latest = whole;
    for (const [name, value] of Object.entries({ zoom, width: grid.width, height: grid.height })) {
      scroller.style.setProperty(`--${name}`, String(value));
    }
    set(scroller, {
      "data-compact": grid.isCompact,
      "data-editable": isEditable,
      "data-picking": Boolean(pickForStep),
    });
    setAttributes(picture, { viewBox: `0 0 ${grid.width} ${grid.height}` });
    layers.cut.replaceChildren(...drawCut(figure.cut_rows, grid));
    layers.lines.replaceChildren(...(step ? drawTicks(figure, grid) : []), ...drawLines(figure, grid));
    const hadFocus = scroller.contains(focused());
    fill(legend, ...legendOf(shown));
    fill(heads, ...headsOf(shown, editor, isEditable && figure.processes.length > fewest));
    fill(marks, ...marksOf(shown, editor, step && pickForStep ? pickAt : null));
    markStep(paper, figure, store.get());
    if (step) scrollToStep(scroller, heads.offsetHeight, step.whole);
    if (!hadFocus || scroller.contains(focused())) return;
    /** @type {HTMLElement} */ (marks.querySelector('[data-order="selected"]') ?? scroller).focus();
  }

  /** Adds a message to the step that is being written, or takes it out. @param {Figure["messages"][number]} message */
  function pick({ seq }) {
    const { trace, pickForStep, step } = store.get();
    if (step && seq < step.count) pickForStep?.({ type: "message", name: trace.events[seq].message ?? "" });
  }

  /** The keyboard reaches a message by its events. @param {number} index */
  function pickAt(index) {
    for (const one of latest?.messages ?? []) if (one.send === index || one.receipt === index) pick(one);
  }

  watchFigure(store, draw);
  store.watch(["step", "pickForStep"], () => latest && draw(latest));
  store.watch(["movingCount"], (state) => shown && markStep(paper, shown.figure, state));
  // The sequence diagram is hidden in the same element, and would take a click for one on its own parts.
  scroller.addEventListener("click", (event) => event.stopPropagation());
  // Drawing in the observer itself could change the scrollbars, and with them the observed size.
  const redraw = () => setTimeout(() => latest && draw(latest));
  new ResizeObserver(redraw).observe(scroller);
  listenToDrags({ paper, scroller, layers }, () => shown, editor, explainDrag);
  picture.addEventListener("click", ({ target }) => {
    const key = /** @type {Element} */ (target).closest(".od-message")?.getAttribute("data-of");
    const message = shown?.figure.messages.find((one) => one.key === key);
    if (message && shown?.isEditable && editor.canName) openMessageDialog(shown.figure, message, editor);
    else if (message) pick(message);
  });
}

/** A step shows neither the cut nor the selected event. @param {Figure} figure @returns {Figure} */
const withoutQuestions = (figure) => ({
  ...figure,
  events: figure.events.map((one) => ({ ...one, order: "" })),
  messages: figure.messages.map((one) => ({ ...one, crossing: "", label: "" })),
  cut_rows: [],
});

/** @param {HTMLElement} element @param {import("./grid.js").Point} point */
function placed(element, { x, y }) {
  element.style.setProperty("--x", String(x));
  element.style.setProperty("--y", String(y));
  return element;
}

/** @param {Shown} shown @param {Editor} editor @param {boolean} areRemovable */
function headsOf({ figure, grid, isEditable }, editor, areRemovable) {
  return figure.processes.map((title, process) => {
    const label = `Remove process ${title}`;
    const remove = () => editor.edit((sketch) => removeProcess(sketch, process));
    const control =
      areRemovable && button({ class: "od-remove", "aria-label": label, title: label }, remove, icon("close"));
    const rename = {
      class: "od-name",
      "aria-label": `Rename ${title}`,
      title: "Rename",
      "data-key": `name ${process}`,
    };
    const name =
      isEditable && editor.canName
        ? button(rename, () => openNameDialog(figure, process, editor), el("bdi", {}, title))
        : el("bdi", { class: "od-name" }, title);
    const head = el("div", { class: "od-head" }, name, control);
    head.style.setProperty("--head-width", String(grid.headWidth(title)));
    return placed(head, grid.point({ process, row: 0 }));
  });
}

/** @param {Shown} shown @param {Editor} editor @param {((index: number) => void) | null} pick while a step is written */
function marksOf({ figure, grid, isEditable }, editor, pick) {
  const strips = figure.processes.map((_, process) =>
    placed(el("div", { class: "od-strip", "data-process": process }), grid.point({ process, row: 0 })),
  );
  const handles = figure.cut_rows.map((row, process) =>
    placed(handleOf(figure, process, editor), grid.point({ process, row })),
  );
  const events = figure.events.map((event, index) => {
    const press = isEditable ? () => editor.select(idOf(event)) : pick && (() => pick(index));
    return placed(eventOf(event, press), grid.point(event));
  });
  return isEditable ? [...strips, ...handles, ...events] : events;
}

/** @param {import("../wire.js").FigureEvent} event @param {(() => void) | null} press */
function eventOf(event, press) {
  const { letter, sentence, lamport, vector, order } = event;
  const isSelected = order === "selected";
  const facts = [sentence, lamport && `Lamport clock ${lamport}`, vector && `vector clock ${vector}`];
  const attributes = {
    class: "od-event",
    "data-event": idOf(event),
    "data-key": isSelected ? order : idOf(event), // the selected event keeps the focus while it moves
    "data-order": order,
    "data-of": event.key,
    "data-kind": event.kind,
    "aria-pressed": String(isSelected),
    "aria-label": `${letter}: ${facts.filter(Boolean).join(", ")}`,
    "aria-disabled": !press && "true",
  };
  return button(attributes, () => press?.(), el("span", {}, letter));
}

/** @param {Figure} figure @param {number} process @param {Editor} editor */
function handleOf({ processes, events, cut }, process, { edit }) {
  const own = events.filter((one) => one.process === process);
  const count = cut?.[process] ?? 0;
  const handle = el("div", {
    class: "od-handle",
    "data-handle": process,
    "data-key": `cut ${process}`,
    tabindex: 0,
    role: "slider",
    "aria-label": `Cut at ${processes[process]}`,
    "aria-orientation": "vertical",
    "aria-valuemin": 0,
    "aria-valuemax": own.length,
    "aria-valuenow": count,
    "aria-valuetext": count ? `below ${own[count - 1].letter}` : "above all events",
  });
  handle.addEventListener("keydown", (event) => {
    if (!(event.key in CUT_KEYS) || event.shiftKey || event.altKey) return;
    event.preventDefault();
    edit((sketch) => stepCut(sketch, process, CUT_KEYS[event.key]));
  });
  return handle;
}

/** @param {Shown} shown */
function legendOf({ figure: { processes, events, messages }, grid: { isCompact }, isEditable }) {
  const entry = (/** @type {HTMLElement} */ sample, /** @type {string} */ text) =>
    el("span", { class: "od-key" }, sample, text);
  const order = (/** @type {string} */ name, /** @type {string} */ text) =>
    events.some((one) => one.order === name) && entry(el("i", { "data-order": name }), text);
  // Elsewhere the arrows have labels.
  const crossing = (/** @type {string} */ name, /** @type {string} */ text) =>
    isCompact && messages.some((one) => one.crossing === name) && entry(el("span", { "data-crossing": name }), text);
  return [
    Boolean(events[0]?.lamport) && entry(el("b", { class: "od-sample" }, events[0].lamport), "Lamport clock"),
    Boolean(events[0]?.vector) &&
      entry(el("span", { class: "od-sample" }, `(${processes.map(isolated).join(", ")})`), "vector clock"),
    order("selected", "selected"),
    order("concurrent", "concurrent with it"),
    crossing("orphan", "sent after the cut, received before it"),
    crossing("in transit", "in transit"),
    isEditable &&
      events.length > 0 &&
      el("p", {}, "Drag between lifelines for a message. Click a lifeline for a local event."),
  ];
}
