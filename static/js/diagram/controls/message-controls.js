/**
 * “Drop” for the message that is hovered, focused or tapped. A tap does not select it, so a finger also gets “More…”.
 * The buttons lie outside the
 * scrolling area and keep their message, so they stay at the pointer while the run plays.
 *
 * @typedef {import("../../types.js").Selection} Selection
 * @typedef {{name: string, x: number, y: number}} Target a message, and a place in the window
 * @typedef {object} Options
 * @property {(event: MouseEvent) => string | null} messageAt
 * @property {(name: string | null) => void} highlight
 * @property {(selection: Selection) => void} focus
 * @property {(change: import("../../interventions/intervention.js").Change) => void} [onChange]
 * @property {(selection: Selection) => void} [onSelect]
 * @property {(selection: Selection, anchor: DOMRect) => void} [onOpen]
 * @property {AbortSignal} [signal]
 */

import { actionView, messageControl } from "./quick-actions.js";
import { messageName } from "../../text/format.js";
import { html, setAttributes, write } from "../../ui/svg.js";

/** The pointer rests so long before the buttons appear, or before they leave their message. */
const REST_MS = { show: 100, leave: 350 };
/** Between the pointer and the buttons. */
const GAP_PX = 12;
/** A pointer further from the buttons is not on its way to them. */
const REACH_PX = 48;
const FOCUS_KEYS = new Set(["Tab", "ArrowUp", "ArrowDown"]);

/** @param {HTMLElement} root @param {import("../layout/view.js").View} view which its owner changes in place
 * @param {Options} options */
export function createMessageControls(root, view, { messageAt, highlight, focus, onChange, onSelect, onOpen, signal }) {
  const drop = html("button", { type: "button" });
  const more = html("button", { type: "button" }, ["More…"]);
  const box = html("div", { class: "message-controls", role: "group", "aria-label": "This message", hidden: true }, [
    drop,
    more,
  ]);
  let shown = /** @type {Target | null} */ (null);
  /** A message in flight may have moved on by the time the finger lifts. */
  let touched = /** @type {Target | null} */ (null);
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  let resting;
  root.append(box);

  /** @param {Target | null} target */
  function actionOf(target) {
    const now = target && onChange && actionView(view);
    if (!target || !now) return null;
    const sent = view.story.byName.get(target.name)?.sent ?? Infinity;
    return view.spoilers || sent < view.count ? messageControl(target.name, now) : null;
  }

  function draw() {
    if (!shown) return;
    const action = actionOf(shown);
    if (!action) return hide();
    const message = view.story.byName.get(shown.name);
    write(drop, action.label);
    setAttributes(drop, {
      "aria-label": message && `${action.label}: ${messageName(message, view)}`,
      "data-control": action.id,
      disabled: Boolean(action.reason),
      title: action.reason && `Not possible: ${action.reason}.`,
    });
  }

  /** @param {Target | null} target */
  function show(target) {
    if (!target || !actionOf(target)) return hide();
    shown = target;
    box.hidden = false;
    more.hidden = !onOpen || target !== touched;
    draw();
    const { left, top, width } = root.getBoundingClientRect();
    box.style.left = `${Math.max(Math.min(target.x - left - drop.offsetWidth / 2, width - box.offsetWidth), 0)}px`;
    box.style.top = `${Math.max(target.y - top - GAP_PX - box.offsetHeight, 0)}px`;
    highlight(target.name);
  }

  function hide() {
    clearTimeout(resting);
    if (!shown) return;
    const { name } = shown;
    shown = null;
    if (box.querySelector(":focus-visible")) focus({ type: "message", name });
    box.hidden = true;
    highlight(null);
  }

  /** @param {MouseEvent} event @returns {Target | null} */
  function targetOf(event) {
    const name = messageAt(event);
    return name === null ? null : { name, x: event.clientX, y: event.clientY };
  }

  /** @param {PointerEvent} event */
  function follow(event) {
    if (event.pointerType === "touch" || event.buttons) return;
    clearTimeout(resting);
    const away = shown ? distance(box.getBoundingClientRect(), event) : Infinity;
    if (away <= GAP_PX * 1.5) return;
    if (away > REACH_PX) hide();
    const target = targetOf(event);
    if (shown) resting = setTimeout(show, REST_MS.leave, target);
    else {
      highlight(target?.name ?? null);
      if (target) resting = setTimeout(show, REST_MS.show, target);
    }
  }

  /** @param {MouseEvent} event */
  function click(event) {
    if (shown && box.contains(/** @type {Node} */ (event.target))) {
      event.stopPropagation();
      choose(shown, event.target);
    } else if (actionOf(touched)) {
      event.stopPropagation();
      show(touched);
    }
    touched = null;
  }

  /** @param {Target} target @param {EventTarget | null} button */
  function choose(target, button) {
    const action = actionOf(target);
    const anchor = box.getBoundingClientRect();
    hide();
    if (button === drop && action) onChange?.(action.change({}));
    if (button !== more) return;
    onSelect?.({ type: "message", name: target.name });
    onOpen?.({ type: "message", name: target.name }, anchor);
  }

  /** @param {EventTarget} target @param {string} type @param {(event: any) => void} listener */
  const on = (target, type, listener) =>
    target.addEventListener(type, listener, { signal, capture: true, passive: true });
  on(root, "pointermove", follow);
  on(root, "click", click);
  on(root, "wheel", hide);
  on(root, "pointerleave", ({ target, pointerType }) => {
    if (target !== root || pointerType === "touch") return;
    hide();
    highlight(null);
  });
  on(root.ownerDocument, "pointerdown", (event) => {
    touched = event.pointerType === "touch" && root.contains(event.target) ? targetOf(event) : null;
    if (!box.contains(event.target)) hide();
  });
  on(root.ownerDocument, "focusin", ({ target }) => root.contains(target) || hide());
  on(root.ownerDocument, "keydown", ({ key }) => key === "Escape" && hide());
  on(root, "keyup", ({ key, target }) => {
    if (!FOCUS_KEYS.has(key) || box.contains(target)) return;
    const { x, y, width, height } = target.getBoundingClientRect();
    const { name } = target.dataset;
    show(name ? { name, x: x + width / 2, y: y + height / 2 } : null);
  });
  return { draw, hide };
}

/** @param {DOMRect} rect @param {MouseEvent} event */
const distance = ({ left, right, top, bottom }, { clientX: x, clientY: y }) =>
  Math.max(left - x, x - right, top - y, y - bottom);
