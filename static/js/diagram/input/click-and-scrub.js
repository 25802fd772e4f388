/**
 * Mouse, touch and keyboard on the diagram: click, long press, Enter and the arrow keys on a
 * mark; a drag on the time axis or on an empty place moves the playhead, and a click on an empty
 * place deselects. Dragging arrows and partitions is in drag.js.
 *
 * @typedef {import("../../types.js").Selection} Selection
 * @typedef {object} Hands
 * @property {(selection: Selection|null) => void} select
 * @property {(selection: Selection, anchor: DOMRect) => void} open
 * @property {(button: Element) => void} part a click on the button between two lifelines
 * @property {(tick: number) => void} selectTick
 * @property {(seq: number) => void} selectViolation
 * @property {() => boolean} movesFocus whether the diagram is moving the focus itself
 * @property {(y: number) => void} scrub a height on the paper
 * @property {(x: number, y: number) => string|null} nearest the message under a place on the paper
 * @property {(selection: Selection) => DOMRect|null} anchor where a menu for it belongs
 * @property {(step: number) => void} rove to the next or the previous message
 * @property {(seq: number, anchor: DOMRect) => void} band
 * @property {() => ReturnType<typeof import("./drag.js").createDragging> | undefined} drag if its code is there
 */

import { paperPoint } from "./paper-point.js";
import { isSpaceAfterClick } from "../../ui/pointer-focus.js";

const PRESS_MS = 500;
const STRAY = 8;
const MESSAGE = "[data-name], [data-message]";
const NODE = ".dg-node, .dg-copy, .countdown";

/** @param {EventTarget|null} target @param {string} selector */
const inside = (target, selector) =>
  /** @type {Element|null} */ (target)?.closest?.(selector) ?? null;

/** @param {EventTarget|null} target @param {string} name of a data attribute on or around it */
const dataOf = (target, name) => inside(target, `[data-${name}]`)?.getAttribute(`data-${name}`) ?? null;

/** @param {PointerEvent|MouseEvent} event @param {Element} paper */
const place = (event, paper) => paperPoint(paper, { x: event.clientX, y: event.clientY });

/** @param {{clientX: number, clientY: number}} event */
const point = (event) => new DOMRect(event.clientX, event.clientY, 0, 0);

/** What lies under a pointer event: the nearest message there, or a node's head.
 * @param {PointerEvent|MouseEvent} event @param {Element} paper @param {Pick<Hands, "nearest">} hands
 * @returns {Selection|null} */
function under(event, paper, hands) {
  const head = inside(event.target, NODE);
  if (head) return { type: "node", id: head.getAttribute("data-id") ?? "" };
  const labelled = dataOf(event.target, "message");
  if (labelled !== null) return { type: "message", name: labelled };
  const mark = inside(event.target, "[data-name]");
  if (!mark) return null;
  const { x, y } = place(event, paper);
  const name = hands.nearest(x, y) ?? mark.getAttribute("data-name") ?? "";
  return { type: "message", name };
}

/** A menu for a head hangs below it, one for a message at the pointer.
 * @param {Selection} selection @param {MouseEvent|PointerEvent} event */
const anchorFor = (selection, event) =>
  (selection.type === "node"
    ? inside(event.target, NODE)?.getBoundingClientRect() : null) ?? point(event);

/**
 * @param {{root: HTMLElement, paper: Element}} ground
 * @param {Hands} hands
 * @param {AbortSignal} signal
 */
export function listenToPointer({ root, paper }, hands, signal) {
  const press = longPress(paper, hands);
  const on = (/** @type {string} */ type, /** @type {(event: any) => void} */ listener) =>
    root.addEventListener(type, listener, { signal });
  const { drag } = hands;
  on("click", (event) => {
    if (!press.used() && !drag()?.used()) click(event, paper, hands);
  });
  on("pointerdown", (event) => {
    const taken = drag()?.down(event) ?? false;
    press.start(event, taken);
    if (!taken) startScrub(event, root, paper, hands);
  });
  on("pointermove", press.move);
  on("pointerup", press.stop);
  on("pointercancel", press.stop);
  on("contextmenu", (event) => (press.used() || drag()?.busy()) && event.preventDefault());
  on("keydown", (event) => key(event, hands));
  // An element keeps the focus while its window is in the background; the return selects nothing.
  let kept = /** @type {Element|null} */ (null);
  on("focusout", () => { kept = root.ownerDocument.activeElement; });
  on("focusin", ({ target }) => {
    if (target !== kept && !hands.movesFocus() && target.matches(":focus-visible")) selectFocused(target, hands);
  });
}

/** @param {Element} target @param {Hands} hands */
function selectFocused(target, hands) {
  if (target.matches(".dg-arrow")) hands.select({ type: "message", name: dataOf(target, "name") ?? "" });
  if (target.matches(NODE)) hands.select({ type: "node", id: dataOf(target, "id") ?? "" });
  if (target.matches(".dg-edge")) band(target, hands);
}

/** A click on anything but a message, a node or a partition.
 * @param {EventTarget|null} target @param {Hands} hands */
function clickPaper(target, hands) {
  const [tick, violation, seq] = ["tick", "violation", "event"].map((name) => dataOf(target, name));
  if (tick !== null) hands.selectTick(Number(tick));
  else if (violation !== null) hands.selectViolation(Number(violation));
  else if (seq !== null) hands.select({ type: "event", seq: Number(seq) });
  else if (inside(target, ".dg-scroll") && !inside(target, ".dg-axis")) hands.select(null);
}

/** @param {PointerEvent} event @param {Element} paper @param {Hands} hands */
function click(event, paper, hands) {
  const gap = inside(event.target, ".dg-part");
  // The first half of a double click on the paper brings the button under the pointer.
  if (gap) return event.detail > 1 && event.pointerType === "mouse" ? undefined : hands.part(gap);
  const edge = inside(event.target, ".dg-edge");
  if (edge) return band(edge, hands);
  const selection = under(event, paper, hands);
  if (!selection) return clickPaper(event.target, hands);
  hands.select(selection);
  const byKey = event.detail === 0 && event.clientX === 0;
  const rect = byKey ? inside(event.target, ".dg-node")?.getBoundingClientRect() : null;
  return hands.open(selection, rect ?? anchorFor(selection, event));
}

/** @param {Element} edge @param {Hands} hands */
const band = (edge, hands) =>
  hands.band(Number(edge.getAttribute("data-seq")), edge.getBoundingClientRect());

/** @param {Element} paper @param {Hands} hands */
function longPress(paper, hands) {
  /** @type {ReturnType<typeof setTimeout>|undefined} */
  let timer;
  let used = false;
  let from = { x: 0, y: 0 };
  const stop = () => clearTimeout(timer);
  return {
    used: () => used,
    stop,
    start(/** @type {PointerEvent} */ event, /** @type {boolean} */ taken) {
      used = false;
      stop();
      const selection = event.pointerType === "touch" ? under(event, paper, hands) : null;
      if (!selection && !taken) return;
      from = { x: event.clientX, y: event.clientY };
      const anchor = selection && anchorFor(selection, event);
      timer = setTimeout(() => {
        if (hands.drag()?.hold() || !selection || !anchor) return;
        used = true;
        hands.select(selection);
        hands.open(selection, anchor);
      }, PRESS_MS);
    },
    move(/** @type {PointerEvent} */ event) {
      if (Math.hypot(event.clientX - from.x, event.clientY - from.y) > STRAY) stop();
    },
  };
}

/** By mouse a drag scrubs anywhere on empty paper; by touch only on the axis, for elsewhere it
 * scrolls. @param {PointerEvent} event @param {HTMLElement} root @param {Element} paper
 * @param {Hands} hands */
function startScrub(event, root, paper, hands) {
  const axis = inside(event.target, ".dg-axis");
  const empty = inside(event.target, ".dg-paper") && !inside(event.target, MESSAGE);
  if (event.button !== 0 || !(axis || (empty && event.pointerType !== "touch"))) return;
  event.preventDefault();
  // Only the bare axis scrubs at once: elsewhere the press may still become a click.
  let scrubs = axis !== null && !inside(event.target, "[data-tick], .dg-pointer");
  const move = (/** @type {PointerEvent} */ next) => {
    scrubs ||= Math.abs(next.clientY - event.clientY) > STRAY;
    if (!scrubs) return;
    root.setPointerCapture(event.pointerId);
    hands.scrub(place(next, paper).y);
  };
  const ended = new AbortController();
  root.addEventListener("pointermove", move, { signal: ended.signal });
  for (const end of ["pointerup", "pointercancel"]) {
    root.ownerDocument.addEventListener(end, () => ended.abort(), { signal: ended.signal });
  }
  move(event);
}

/** @param {MouseEvent} event @param {Element} paper @param {Pick<Hands, "nearest">} hands */
export function messageAt(event, paper, hands) {
  const selection = under(event, paper, hands);
  return selection?.type === "message" ? selection.name : null;
}

/** @param {KeyboardEvent} event @param {Hands} hands */
function key(event, hands) {
  const edge = inside(event.target, ".dg-edge");
  const mark = edge ?? inside(event.target, ".dg-arrow");
  if (!mark || event.ctrlKey || event.metaKey || event.altKey || isSpaceAfterClick(event.key)) return;
  const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
  const opens = event.key === "Enter" || event.key === " ";
  if (!step && !opens) return;
  event.preventDefault();
  event.stopPropagation();
  if (edge) return step ? undefined : band(edge, hands);
  if (step) return hands.rove(step);
  /** @type {Selection} */
  const selection = { type: "message", name: mark.getAttribute("data-name") ?? "" };
  hands.select(selection);
  hands.open(selection, hands.anchor(selection) ?? mark.getBoundingClientRect());
}
