// What a mouse, a pen or a finger does on a drawn diagram: draw a message, add a local event, move
// an event, or move the cut.
import { svg } from "../ui/svg.js";
import { RADIUS_PX, ROW_PX } from "./grid.js";
import { drawArrow, drawCut } from "./lines.js";
import { addLocalEvent, addMessage, addRestart, idOf, isDown, moveCut, moveEvent } from "./sketch.js";

/** @typedef {import("./grid.js").Shown} Shown */
/** @typedef {import("./sketch.js").Sketch} Sketch */
/** @typedef {import("./sketch.js").Target} Target */
/** @typedef {Target & {isHandle: boolean}} Start */
/** @typedef {{sentence: string, preview?: Element[], cut?: number[], change?: (sketch: Sketch) => Sketch}} Outcome */

/** A press that moves less is a click. */
const DRAG_MIN_PX = 8;
/** A drag that is this near to the edge scrolls the diagram. */
const EDGE_PX = 24;

/** @param {{paper: HTMLElement, scroller: HTMLElement, layers: {cut: Element, preview: Element}}} parts
 * @param {() => Shown | null} shownNow @param {import("./editor.js").Editor} editor
 * @param {(sentence: string) => void} explain */
export function listenToDrags({ paper, scroller, layers }, shownNow, editor, explain) {
  /** @type {{start: Start, down: PointerEvent, isDrag: boolean} | null} */
  let press = null;
  let hasPressAddedEvent = false;

  /** @param {PointerEvent} event @param {Shown} shown @returns {Target} */
  function targetAt({ clientX, clientY }, { figure, grid, zoom }) {
    const { left, top } = paper.getBoundingClientRect();
    const place = grid.place({ x: (clientX - left) / zoom, y: (clientY - top) / zoom });
    const isNear = (/** @type {Target} */ one) => Math.abs(one.row - place.row) * ROW_PX <= RADIUS_PX + 1;
    const event = figure.events.find((one) => one.process === place.process && isNear(one));
    return event ? { ...place, id: idOf(event) } : place;
  }

  /** @param {Outcome} outcome @param {Shown} shown */
  function show({ sentence, preview = [], cut }, { figure, grid }) {
    explain(sentence);
    layers.preview.replaceChildren(...preview);
    layers.cut.replaceChildren(...drawCut(cut ?? figure.cut_rows, grid));
    scroller.toggleAttribute("data-moving-cut", Boolean(cut));
  }

  function end() {
    const shown = shownNow();
    if (press && shown) show({ sentence: "" }, shown);
    press = null;
  }

  paper.addEventListener("pointerdown", (event) => {
    const shown = shownNow();
    const pressed = /** @type {Element} */ (event.target).closest(".od-strip, .od-event, .od-handle");
    end(); // a second finger cancels the drag
    hasPressAddedEvent = false;
    if (!shown?.isEditable || !pressed || event.button !== 0 || !event.isPrimary) return;
    const start = { ...targetAt(event, shown), isHandle: pressed.matches(".od-handle") };
    press = { start: { ...start, id: pressed.getAttribute("data-event") ?? undefined }, down: event, isDrag: false };
  });
  paper.addEventListener("pointermove", (event) => {
    const shown = shownNow();
    if (!press || !shown) return;
    if (event.buttons === 0) return end(); // it was released outside
    const { clientX, clientY } = press.down;
    press.isDrag ||= Math.hypot(event.clientX - clientX, event.clientY - clientY) >= DRAG_MIN_PX;
    if (!press.isDrag) return;
    paper.setPointerCapture(event.pointerId);
    scrollAtEdge(scroller, event);
    show(outcomeOf(press.start, targetAt(event, shown), shown), shown);
  });
  paper.addEventListener("pointerup", (event) => {
    const [shown, ended] = [shownNow(), press];
    end();
    if (!ended || !shown) return;
    const { start, isDrag } = ended;
    const change = isDrag ? outcomeOf(start, targetAt(event, shown), shown).change : undefined;
    if (change) editor.edit(change);
    hasPressAddedEvent = !isDrag && !start.id && !start.isHandle;
    if (hasPressAddedEvent)
      editor.edit((sketch) => (isDown(sketch, start) ? addRestart : addLocalEvent)(sketch, start));
  });
  /** The click of a tap can come after the new event is drawn, and would select it. @param {MouseEvent} event */
  function ignoreLateClick(event) {
    if (hasPressAddedEvent && event.detail > 0) event.stopPropagation();
    hasPressAddedEvent = false;
  }
  paper.addEventListener("click", ignoreLateClick, true);
  paper.addEventListener("pointercancel", end);
  // Despite `touch-action: none`, Chromium takes a quick drag for a fling, and spends the next tap on stopping it.
  // A touch's events go to the element where it began, even after a redraw has removed that from the paper.
  /** @param {Event} event */
  const preventFling = (event) => press?.isDrag && event.preventDefault();
  /** @param {Event} event */
  const followTouch = ({ target }) => target?.addEventListener("touchmove", preventFling, { passive: false });
  paper.addEventListener("touchstart", followTouch, { passive: false });
  /** @param {KeyboardEvent} event */
  function cancel(event) {
    if (event.key !== "Escape" || !press) return;
    event.preventDefault();
    end();
  }
  paper.ownerDocument.addEventListener("keydown", cancel, true);
}

/** @param {HTMLElement} scroller @param {PointerEvent} event */
function scrollAtEdge(scroller, { clientX, clientY }) {
  const { left, right, top, bottom } = scroller.getBoundingClientRect();
  const beyond = (/** @type {number} */ at, /** @type {number} */ low, /** @type {number} */ high) =>
    Math.max(at - high + EDGE_PX, 0) + Math.min(at - low - EDGE_PX, 0);
  scroller.scrollBy(beyond(clientX, left, right), beyond(clientY, top, bottom));
}

/** What it does to release a drag at this target. @param {Start} start @param {Target} target
 * @param {Shown} shown @returns {Outcome} */
function outcomeOf(start, target, { figure, grid }) {
  const { id, process } = start;
  const pointOf = (/** @type {Target} */ place) => grid.point({ ...place, row: Math.max(Math.round(place.row), 1) });
  const circle = (/** @type {import("./grid.js").Point} */ { x, y }, r = RADIUS_PX) =>
    svg("circle", { cx: x, cy: y, r });
  if (start.isHandle) {
    const place = { process, row: target.row };
    return {
      sentence: `Release to move the cut at ${figure.processes[process]}.`,
      preview: [circle(grid.point(place), RADIUS_PX / 2)],
      cut: figure.cut_rows.map((row, other) => (other === process ? place.row : row)),
      change: (sketch) => moveCut(sketch, place),
    };
  }
  if (target.process !== process) {
    const [from, to] = [process, target.process].map((one) => figure.processes[one]);
    const isUpwards = Math.round(target.row) <= Math.round(start.row);
    const note = isUpwards ? " The receipt will move below the send." : "";
    return {
      sentence: `Release to add a message from ${from} to ${to}.${note}`,
      preview: [circle(pointOf(start), 4), ...drawArrow(pointOf(start), pointOf(target)), circle(pointOf(target))],
      change: (sketch) => addMessage(sketch, start, target),
    };
  }
  if (!id) return { sentence: "Drag to another lifeline to add a message.", preview: [circle(pointOf(start), 4)] };
  return {
    sentence: "Release to move the event. Drag to another lifeline to send a message from here.",
    preview: [circle(pointOf(target))],
    change: (sketch) => moveEvent(sketch, id, target.row),
  };
}
