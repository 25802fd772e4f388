/**
 * The button between two lifelines that partitions the network there, or heals it. It comes to a pointer that rests
 * near the middle of the gap, and to a click or a tap anywhere in it. So a stray click changes nothing.
 */

import { actionView, healControl, partitionControl } from "../controls/quick-actions.js";
import { paperPoint } from "./paper-point.js";
import { faultTick } from "../../interventions/intervention.js";
import { watchPlainClicks } from "../../ui/plain-click.js";
import { html } from "../../ui/svg.js";

const REST_MS = 250;
/** No pointer moves away after a tap, so the button goes by itself. */
const AFTER_TAP_MS = 4_000;
/** From the middle of a gap. */
const POINTED_PX = 40;
/** A pointer that moves further up or down is not on its way to the button. */
const REACH_PX = 24;
const NOT_EMPTY = '[data-name], [data-message], [data-event], [data-violation], [role="button"], button, .dg-axis';

/** @param {import("../draw/layers.js").Frame} frame @param {import("../layout/view.js").View} view
 * @param {AbortSignal} signal */
export function showPointedGap({ root, paper, heads, gaps, layers, now: nowLine }, view, signal) {
  const isPlainClick = watchPlainClicks(root, signal);
  let shown = /** @type {{button: HTMLElement, y: number} | null} */ (null);
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  let resting;
  let isTouched = false;
  const wall = html("div", { class: "dg-wall-preview", "aria-hidden": "true" });

  /** @param {MouseEvent} event */
  function buttonAt({ target, clientX }) {
    if (!(target instanceof Element) || !paper.contains(target) || target.closest(NOT_EMPTY)) return undefined;
    const right = [...layers.lanes.children].findIndex((lane) => lane.getBoundingClientRect().x > clientX);
    return /** @type {HTMLElement | undefined} */ (gaps.children[right - 1]);
  }

  /** @param {HTMLElement} button @param {MouseEvent} event */
  function show(button, event) {
    shown = { button, y: event.y };
    button.style.top = `${paperPoint(heads, event).y}px`;
    // The pointer may be at an earlier tick, so the button says when it acts, and a wall shows where.
    const now = actionView(view);
    const replays = now && faultTick(now) < now.next && !button.hasAttribute("data-walled");
    button.setAttribute("data-pointed", replays ? " from tick 0" : " now");
    wall.style.left = `${button.offsetLeft}px`;
    if (button.offsetParent && !button.hasAttribute("data-walled")) (replays ? paper : nowLine).append(wall);
  }

  function hide() {
    clearTimeout(resting);
    shown?.button.removeAttribute("data-pointed");
    shown?.button.style.removeProperty("top");
    wall.remove();
    shown = null;
  }

  /** While something is selected, a click on the paper is meant to deselect it. @param {PointerEvent} event */
  function rest(event) {
    const button = root.querySelector("[data-chosen]") ? undefined : buttonAt(event);
    if (button && Math.abs(paperPoint(heads, event).x - button.offsetLeft) <= POINTED_PX) show(button, event);
  }

  /** @param {PointerEvent} event */
  function follow(event) {
    if (event.pointerType === "touch" || event.target === shown?.button) return;
    if (shown && Math.abs(event.y - shown.y) <= REACH_PX && buttonAt(event) === shown.button) return;
    hide();
    if (!event.buttons) resting = setTimeout(rest, REST_MS, event);
  }

  /** @param {PointerEvent} event */
  function press({ pointerType }) {
    clearTimeout(resting);
    isTouched = pointerType === "touch";
  }

  /** @param {MouseEvent} event */
  function click(event) {
    const button = isPlainClick(event) && buttonAt(event);
    const again = button === shown?.button;
    hide();
    if (button && !again) show(button, event);
    if (isTouched) resting = setTimeout(hide, AFTER_TAP_MS);
  }

  root.addEventListener("pointermove", follow, { signal });
  root.addEventListener("pointerdown", press, { signal });
  root.addEventListener("pointercancel", hide, { signal }); // the finger scrolls
  root.addEventListener("pointerleave", ({ pointerType }) => pointerType === "touch" || hide(), { signal });
  root.ownerDocument.addEventListener("keydown", ({ key }) => key === "Escape" && hide(), { signal });
  root.ownerDocument.addEventListener("click", click, { signal });
}

/** A click on the button. Where it cannot change the run, the page opens a menu.
 * @param {Element} button @param {import("../layout/view.js").View} view
 * @param {{onChange?: (change: import("../../interventions/intervention.js").Change) => void,
 *   onGap?: (left: string, anchor: DOMRect) => void}} callbacks */
export function pressGap(button, view, { onChange, onGap }) {
  const left = button.getAttribute("data-left") ?? "";
  const now = onChange && actionView(view);
  const action = now && (button.hasAttribute("data-walled") ? healControl(now) : partitionControl(left, now));
  if (action && !action.reason) onChange(action.change({}));
  else onGap?.(left, button.getBoundingClientRect());
}
