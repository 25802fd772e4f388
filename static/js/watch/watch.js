// Watch takes a reader through the account of a received run. It has two screens: the list that a phone shows first,
// and one moment of “Play from the start”. Its card takes the place of the playback controls.
import { frameAfter } from "../player/playback.js";
import { stopsAt } from "../run/account.js";
import { shortVersionAt } from "../run/short-version.js";
import { button, byId, el, fill, icon, set, show } from "../ui/dom.js";
import { keyName } from "../ui/keyboard-layouts.js";
import { scrollToPlayhead } from "../ui/scroll-to-playhead.js";
import { listCard, momentCard, titleAndEnding } from "./cards.js";
import { createMover } from "./move.js";
import { currentIndex, decisiveCount, endOf, stopsOf } from "./stops.js";

/** @typedef {import("./types.js").Parts} Parts */
/** @typedef {import("./types.js").Plan} Plan */
/** @typedef {"list" | "moment"} Screen */

const NEXT_KEYS = ["ArrowRight", "PageDown"];
const BACK_KEYS = ["ArrowLeft", "PageUp"];

/** @param {import("../store.js").State} state @returns {Plan} */
function planOf(state) {
  const { trace, notes, count, playing } = state;
  const end = endOf(state, stopsAt(trace, trace.events.length, notes));
  const moments = stopsAt(trace, end, notes);
  return {
    events: trace.events,
    moments,
    stops: stopsOf(moments, trace.events, end),
    end,
    origin: playing || count === 0 ? end : count,
  };
}

/** @param {Parts} parts @param {() => void} left the card has closed while it had the focus */
export function createWatch(parts, left) {
  const { store, diagram } = parts;
  const card = byId("watch-card");
  const page = card.ownerDocument;
  const mover = createMover(parts);
  const text = el("div", {
    class: "watch-text",
    "aria-live": "polite",
    tabindex: 0,
    role: "group",
    "aria-label": "Story",
  });
  const head = el("header", { class: "watch-head", hidden: true });
  byId("diagram").before(head);
  const buttons = el("div", { class: "watch-buttons" });
  const close = {
    class: "button button-icon button-quiet watch-close",
    "aria-label": "Stop watching",
    title: "Stop watching (Esc)",
  };
  card.append(text, buttons, button(close, leave, icon("close", "icon")));

  /** Null while the card is closed. @type {Plan | null} */
  let plan = null;
  /** @type {Screen | null} */
  let screen = null;
  let place = { index: 0, arrived: false };
  let usualSpoilers = true;

  store.watch(["trace", "playing"], ({ trace, playing }) => {
    if (plan && screen && (playing || trace.events !== plan.events)) closeCard();
  });
  store.watch(["selection"], ({ selection }) => selection && screen === "list" && closeCard());
  store.watch(["count"], followPlayhead);
  page.addEventListener("keydown", pressed, true);
  // The tab remembers whether the future shows.
  page.defaultView?.addEventListener("pagehide", closeCard);
  return { start, showList };

  function start() {
    plan = planOf(store.get());
    go(0);
  }

  function showList() {
    plan = planOf(store.get());
    if (plan.moments.length === 0) return closeCard();
    mover.jump(plan.origin);
    store.set({ showsWholeRun: false });
    turnTo("list");
  }

  /** @param {Screen | null} next */
  function turnTo(next) {
    const before = screen;
    screen = next;
    if (next === "moment" && before !== "moment") {
      usualSpoilers = store.get().spoilers;
      store.set({ watchEnd: plan?.end ?? null, spoilers: false });
    } else if (next !== "moment" && before === "moment") store.set({ watchEnd: null, spoilers: usualSpoilers });
    if (next && next !== before) parts.closePanel?.();
    diagram.update({ controls: next === null });
    set(page.body, { "data-watch": next });
    show(card, next !== null);
    show(head, next === "list");
    draw();
    // The diagram learns its new height in the next frame.
    if (next === "list" || before === "list") frameAfter(() => frameAfter(scrollDiagram, 0), 0);
    // The list comes with the page, and a page that opens takes no focus.
    if (next && next !== before && next !== "list") {
      /** @type {HTMLElement} */ (buttons.querySelector(".button-main") ?? text).focus({ preventScroll: true });
    }
  }

  /** The playhead stays where the link has it, so that the reader shares the same link. */
  function scrollDiagram() {
    const { count, trace } = store.get();
    const isAtHarm = shortVersionAt(trace, count)?.events.length;
    scrollToPlayhead(
      parts,
      plan && screen === "list" && !isAtHarm ? decisiveCount(plan.moments, plan.events, count) : count,
    );
  }

  /** Plays to a moment from the one before it. After the last, the reader gets the stage. @param {number} index */
  function go(index) {
    if (!plan) return;
    const { stops, end } = plan;
    if (index >= stops.length) {
      mover.jump(end);
      return closeCard();
    }
    place = { index, arrived: false };
    turnTo("moment");
    mover.move(stops[index - 1] ?? 0, stops[index], arrive);
  }

  function arrive() {
    // Drawing the card again would make a screen reader repeat it.
    card.querySelector("[data-early]")?.removeAttribute("data-early");
  }

  function next() {
    if (screen === "moment") go(place.index + 1);
  }

  function back() {
    if (!plan || place.index === 0) return;
    place = { index: place.index - 1, arrived: true };
    turnTo("moment");
    mover.jump(plan.stops[place.index]);
  }

  /** The reader can also move the playhead in the diagram and in the list. @param {import("../store.js").State} state */
  function followPlayhead({ count }) {
    if (!plan || !screen || mover.isSeeking()) return;
    mover.stop();
    if (screen === "list") return closeCard();
    const index = currentIndex(plan.moments, count);
    place = { index, arrived: count >= plan.stops[index] };
    draw();
  }

  function draw() {
    if (!plan || !screen) return;
    const state = store.get();
    if (screen === "moment") diagram.showLifeline(plan.moments[place.index].seq);
    else fill(head, ...titleAndEnding(state, plan));
    const contents =
      screen === "list" ? listCard(state, plan, { go, leave }) : momentCard(state, plan, place, { back, next });
    fill(text, ...contents.text);
    fill(buttons, ...contents.buttons);
  }

  function leave() {
    if (plan && screen === "moment") mover.jump(plan.origin);
    closeCard();
  }

  function closeCard() {
    const hadFocus = card.contains(page.activeElement);
    mover.stop();
    plan = null;
    turnTo(null);
    if (hadFocus) left();
  }

  /** The page's shortcuts leave a key alone once it is handled here. @param {KeyboardEvent} event */
  function pressed(event) {
    const target = /** @type {HTMLElement} */ (event.target);
    const isElsewhere = target.closest("input, textarea, select, dialog, .drop, .drawer, .menu, [role=tab]");
    if (!screen || event.defaultPrevented || isElsewhere) return;
    const key = keyName(event);
    // Space presses the button that has the focus, also after a click, where it usually plays.
    if (key === " " && buttons.contains(target)) return event.stopPropagation();
    if (key === "Escape" && !store.get().selection) leave();
    else if (NEXT_KEYS.includes(key) || (key === " " && screen === "moment" && !target.closest("button, summary"))) {
      if (screen === "list") go(0);
      else next();
    } else if (BACK_KEYS.includes(key)) back();
    else return;
    event.preventDefault();
  }
}
