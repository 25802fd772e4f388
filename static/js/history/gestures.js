// Turns drags, taps and keys on the drawing into edits.
import { axisOf, hasTimes, spansOf, USUAL_STEPS } from "./axis.js";
import { nextSpan, placedAt, removed, shifted } from "./edits.js";

/**
 * @typedef {import("./types.js").History} History
 * @typedef {import("./axis.js").Span} Span
 * @typedef {object} Actions
 * @property {() => History} history
 * @property {(index: number | null) => void} select
 * @property {(client: string, span: Span, byTouch: boolean) => void} add
 * @property {(edit: import("./edits.js").Edit) => void} edit
 * @property {() => void} openForm
 * @typedef {{index: number | null, client: string, grip: string, time: number, x: number, y: number, moved: boolean}} Drag
 *   without an index, it draws a new operation
 */

const DRAG_MIN_PX = 5;
/** @type {Record<string, [number, number]>} */
const ARROW_KEYS = { ArrowLeft: [-1, 0], ArrowRight: [1, 0], ArrowUp: [0, -1], ArrowDown: [0, 1] };

/** The value of a data attribute at or around the event's target. @param {Event} event @param {string} name */
function dataAt({ target }, name) {
  return /** @type {Element} */ (target).closest(`[data-${name}]`)?.getAttribute(`data-${name}`) ?? null;
}

/** @param {History} history @param {number} row */
const clientIn = ({ clients }, row) => clients[Math.max(0, Math.min(clients.length - 1, row))];

/** @param {History} history @param {Drag} drag @param {{time: number, row: number}} point */
function destination(history, { index, client, grip, time }, point) {
  const { step } = axisOf(history);
  const snapped = (/** @type {number} */ value) => Math.round(value / step) * step;
  if (index === null) {
    const [start, end] = [time, point.time].map((one) => Math.max(0, snapped(one))).sort((a, b) => a - b);
    return { client, span: { start, end: end > start ? end : start + USUAL_STEPS * step } };
  }
  const by = hasTimes(history) ? snapped(point.time - time) : point.time - time;
  return {
    client: grip === "whole" ? clientIn(history, point.row) : client,
    span: shifted(spansOf(history)[index], grip, by),
  };
}

/** @param {import("./drawing.js").Drawing} drawing @param {Actions} actions */
export function listenToPointer({ sheet, pointAt, drawPreview, boxAt }, actions) {
  /** @type {Drag | null} */
  let drag = null;
  const stop = () => {
    drag = null;
    drawPreview(null);
  };

  // A second finger cancels the drag, wherever it lands.
  sheet.ownerDocument.addEventListener("pointerdown", (event) => drag && !event.isPrimary && stop());
  sheet.addEventListener("pointerdown", (event) => {
    if (event.button !== 0 || !event.isPrimary) return;
    const box = dataAt(event, "index");
    const index = box === null ? null : Number(box);
    const client = index === null ? dataAt(event, "line") : actions.history().operations[index].client;
    if (client === null) return actions.select(null);
    const grip = dataAt(event, "grip") ?? "whole";
    drag = { index, client, grip, time: pointAt(event).time, x: event.clientX, y: event.clientY, moved: false };
    /** @type {Element} */ (index === null ? sheet : boxAt(index)).setPointerCapture(event.pointerId);
  });
  sheet.addEventListener("pointermove", (event) => {
    if (!drag || !event.isPrimary) return;
    drag.moved ||= Math.hypot(event.clientX - drag.x, event.clientY - drag.y) >= DRAG_MIN_PX;
    if (drag.moved) drawPreview(destination(actions.history(), drag, pointAt(event)));
  });
  sheet.addEventListener("pointerup", (event) => {
    if (!drag || !event.isPrimary) return;
    const [history, { index, moved }] = [actions.history(), drag];
    const { client, span } = destination(history, drag, pointAt(event));
    stop();
    if (index === null) actions.add(client, span, event.pointerType === "touch");
    else if (moved) actions.edit(placedAt(history, index, { ...history.operations[index], client }, span));
    else actions.select(index);
  });
  sheet.addEventListener("pointercancel", stop);
  sheet.addEventListener("dblclick", (event) => dataAt(event, "index") !== null && actions.openForm());
}

/** @param {History} history @param {number} index @param {KeyboardEvent} event */
function afterArrowKey(history, index, { key, shiftKey }) {
  const [right, down] = ARROW_KEYS[key];
  const operation = history.operations[index];
  const span = spansOf(history)[index];
  const client = clientIn(history, history.clients.indexOf(operation.client) + down);
  if (hasTimes(history)) {
    const moved = shifted(span, shiftKey ? "end" : "whole", right * axisOf(history).step);
    return placedAt(history, index, { ...operation, client }, moved);
  }
  const pastNeighbour = right * (USUAL_STEPS + 2);
  return placedAt(
    history,
    index,
    { ...operation, client },
    { start: span.start + pastNeighbour, end: span.end + pastNeighbour },
  );
}

/** Also the buttons with the clients' names. @param {import("./drawing.js").Drawing} drawing @param {Actions} actions */
export function listenToKeys({ root }, actions) {
  root.addEventListener("click", (event) => {
    const [client, box] = [dataAt(event, "client"), dataAt(event, "index")];
    if (client !== null) actions.add(client, nextSpan(actions.history(), client), event.pointerType === "touch");
    if (box === null || event.detail > 0) return; // Enter and Space click without a count
    actions.select(Number(box));
    actions.openForm();
  });
  root.addEventListener("keydown", (event) => {
    const box = dataAt(event, "index");
    if (box === null || event.altKey || event.ctrlKey || event.metaKey) return;
    if (event.key in ARROW_KEYS) actions.edit(afterArrowKey(actions.history(), Number(box), event));
    else if (["Delete", "Backspace"].includes(event.key)) actions.edit(removed(actions.history(), Number(box)));
    else if (event.key === "Escape") actions.select(null);
    else return;
    event.preventDefault();
  });
}
