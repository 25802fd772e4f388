/**
 * The part of the diagram that is in sight: says when more must be drawn, and scrolls back to
 * the playhead when it leaves.
 *
 * @typedef {import("./draw/layers.js").Frame} Frame
 */

import { afterPaint } from "../ui/draw-order.js";
import { afterFirstFrame, isFirstFrame } from "../player/first-frame.js";
import { prefersLessMotion } from "../ui/reduced-motion.js";
import { FAST, frameAfter } from "../player/playback.js";

/** The paper is drawn in strips, so many to what is in sight; and some of the next ones is drawn
 * too. So the drawing depends on where the paper stands, and not on how it came there. */
const STRIPS = 2;
const MARGIN = 0.5;
/** Less than this beyond the edge is empty paper. */
const SLIGHT = 12;
/** After a jump, the surroundings are drawn only if no other jump follows within this time. */
const SETTLED_MS = 150;
/** The flag of the playhead, and the sentence at the end of a run, reach so far below the playhead. */
const BELOW_PLAYHEAD_PX = 36;
const ABOVE_FAULT_PX = 20;
/** Scrolling takes a moving playhead from one share of the height to another, and a resting one to a third.
 * In a hidden future there is nothing to see. */
const TURN = { usual: { from: 0.82, to: 0.3 }, hidden: { from: 0.96, to: 0.86 } };
const REST = 0.9;
/** A live playhead above this share of the height moves down, so that the room shows the past. */
const LIVE_HIGHEST = 0.8;

/** @param {Frame} frame @param {() => void} redraw
 * @param {(hadPlayhead: boolean) => void} remeasure on a new size; whether the resting playhead was in sight
 * @param {() => void} slide moves what stays in sight while the paper scrolls
 * @param {() => boolean} [led] whether something else brings the playhead into sight */
export function createViewport({ root, scroller, heads, paper }, redraw, remeasure, slide, led = () => false) {
  let drawn = { from: 0, to: 0 };
  let width = 0;
  let tall = 0;
  /** @type {number | null} how far it is scrolled; null: not asked yet */
  let scrolled = null;
  /** @type {ReturnType<typeof setTimeout> | undefined} runs while the paper is jumping */
  let jumping;
  /** @type {ReturnType<typeof setTimeout> | undefined} runs until the paper rests */
  let scrolling;
  /** Withdraws a smooth scroll that has not begun. */
  let withdraw = () => {};
  let left = 0;
  let follows = true;
  /** The playhead, if it rests. @type {Parameters<typeof reveal> | null} */
  let resting = null;
  const ended = new AbortController();
  const on = (/** @type {string} */ type, /** @type {() => void} */ listener) =>
    scroller.addEventListener(type, listener, { signal: ended.signal, passive: true });
  const resized = new ResizeObserver(() => {
    const before = tall;
    tall = 0;
    // The heads can grow after the playhead has been brought into sight.
    const hadPlayhead = resting !== null && resting[0] > top() && resting[0] < top() + before;
    const wide = scroller.clientWidth || width;
    if (wide === width && high() === before) look();
    else {
      width = wide;
      remeasure(hadPlayhead);
      redraw();
    }
    edge();
  });
  for (const each of [scroller, paper, heads]) resized.observe(each);

  /** Asked at every frame, so it is measured only after something changed its size. */
  const high = () => (tall ||= Math.max(scroller.clientHeight - heads.offsetHeight, 120));

  /** To ask in the middle of drawing would make the browser lay out the page at once. */
  const top = () => (scrolled ??= scroller.scrollTop);

  /** Says whether the paper goes on beyond the right edge and the top of what is in sight. */
  function edge() {
    const { scrollWidth, clientWidth, scrollLeft, scrollTop } = scroller;
    root.toggleAttribute("data-more", scrollWidth - clientWidth - scrollLeft > SLIGHT);
    heads.toggleAttribute("data-covers", scrollTop > SLIGHT);
  }

  /** What is to be drawn, as places on the paper. */
  function wanted() {
    if (jumping || isFirstFrame()) return { from: top(), to: top() + high() };
    const strip = high() / STRIPS;
    const first = Math.floor(top() / strip);
    return { from: (first - MARGIN) * strip, to: (first + STRIPS + 1 + MARGIN) * strip };
  }

  const look = afterPaint(() => {
    const { from, to } = wanted();
    if (from !== drawn.from || to !== drawn.to) redraw();
  });
  if (isFirstFrame()) afterFirstFrame(look);

  /** @param {number} y @param {boolean} smooth */
  function scrollTo(y, smooth) {
    const near = Math.abs(y - top()) < high() * 1.5;
    withdraw();
    if (smooth && near && !prefersLessMotion()) {
      // Scrolling makes the browser lay out the page, which it does in the next frame anyway.
      withdraw = frameAfter(() => scroller.scrollTo({ top: Math.max(y, 0), behavior: "smooth" }), 0);
      return;
    }
    scroller.scrollTo({ top: Math.max(y, 0), behavior: "auto" });
    scrolled = scroller.scrollTop;
    if (near) return;
    clearTimeout(jumping);
    jumping = setTimeout(() => {
      jumping = undefined;
      look();
    }, SETTLED_MS);
  }

  on("scroll", edge);
  on("scroll", () => {
    scrolled = scroller.scrollTop;
    left = scroller.scrollLeft;
    look();
    slide();
    // The labels at the edges depend on exactly what is in sight.
    clearTimeout(scrolling);
    scrolling = setTimeout(() => {
      scrolling = undefined;
      redraw();
    }, SETTLED_MS);
  });
  for (const hand of ["wheel", "touchmove", "leaf"]) on(hand, () => { follows = false; });

  /** @param {number} now @param {number} rate @param {boolean} live
   * @param {boolean} spoilers whether the future shows
   * @param {number} [fault] the height of the last fault, which stays in sight if the playhead can too */
  function reveal(now, rate, live, spoilers, fault = now) {
    resting = rate === 0 ? [now, rate, live, spoilers] : null;
    const y = now - top();
    // A live run never pauses by itself, so scrolling back to its playhead follows it again.
    if (rate === 0 || (live && !scrolling && y > 0 && y < high())) follows = true;
    if (!follows || led()) return;
    const { from, to } = live || !spoilers ? TURN.hidden : TURN.usual;
    const highest = live && top() > 0 && !scrolling ? high() * LIVE_HIGHEST : 0;
    const lowest = high() - BELOW_PLAYHEAD_PX;
    const sinceFault = now - fault + ABOVE_FAULT_PX;
    const past = Math.max(high() * REST, sinceFault <= lowest ? sinceFault : 0);
    if (rate > FAST) scrollTo(now - high() * (live ? to : 0.6), false);
    else if (rate > 0 && (y < highest || y > high() * from)) scrollTo(now - high() * to, true);
    // At rest the user reads what led to the playhead, so most of the window shows the past.
    else if (y < highest / 2 || y > lowest) scrollTo(now - Math.min(past, lowest), false);
  }

  return {
    wanted,
    range: () => (drawn = wanted()),
    reveal,
    /** Measures the window again at once, after the diagram itself has changed its size. */
    measure() {
      [width, tall, scrolled] = [scroller.clientWidth, 0, null];
    },
    isJumping: () => jumping !== undefined,
    width: () => (width ||= scroller.clientWidth),
    height: high,
    sight: () => ({ from: top(), to: top() + high(), left, right: left + width }),
    /** @param {number} by what is in sight was drawn elsewhere */
    shift(by) {
      scrollTo(top() + by, false);
      redraw();
    },
    /** Jumps so that a height is at the lower edge. @param {number} y */
    showDownTo(y) {
      follows = true;
      scrollTo(y - high(), false);
    },
    /** @param {number} y */
    show(y) {
      const away = y - top();
      if (away < 40 || away > high() - 60) scrollTo(y - high() * 0.4, false);
    },
    /** Where not all lifelines fit. @param {number} x @param {number} room that it needs on each side */
    showAcross(x, room) {
      if (x - room < left || x + room > left + width) scroller.scrollTo({ left: x - width / 2 });
    },
    close() {
      clearTimeout(jumping);
      clearTimeout(scrolling);
      withdraw();
      ended.abort();
      resized.disconnect();
    },
  };
}
