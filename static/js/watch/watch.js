// Watch takes a reader through a run. Its screens are the list that a phone shows first, one moment of “Play from the
// start”, and one step of “Explain step by step”. Its card takes the place of the playback controls.
import { frameAfter } from "../player/playback.js";
import { stopsAt } from "../run/account.js";
import { CAPTION_KEYS, hidesCaptions } from "../run/captions.js";
import { shortVersionAt } from "../run/short-version.js";
import { button, byId, el, fill, icon, set, show } from "../ui/dom.js";
import { keyName } from "../ui/keyboard-layouts.js";
import { scrollToPlayhead } from "../ui/scroll-to-playhead.js";
import { listCard, momentCard, titleAndEnding } from "./cards.js";
import { closeUpFor } from "./close-up.js";
import { createMover } from "./move.js";
import { stepCard, stepDots } from "./step-cards.js";
import { createStepPlayer } from "./step-player.js";
import { numberAmong, stepsOf } from "./steps.js";
import { currentIndex, decisiveCount, endOf, stopsOf } from "./stops.js";

/** @typedef {import("./types.js").Parts} Parts */
/** @typedef {import("./types.js").Plan} Plan */
/** @typedef {"list" | "moment" | "step"} Screen */

/** A presenter's remote sends the page keys. */
const NEXT_KEYS = ["ArrowRight", "PageDown"];
const BACK_KEYS = ["ArrowLeft", "PageUp"];
/** If a note's picture takes longer, as in an outage, its author gets the ordinary diagram at its tick. */
const PICTURE_WAIT_MS = 700;
const OUTDATED = "The run has changed since you wrote this step. Check that it still fits.";

/** @param {import("../store.js").State} state @returns {Plan} */
function planOf(state) {
  const { trace, notes, count, playing } = state;
  const end = endOf(state, stopsAt(trace, trace.events.length, notes));
  const moments = stopsAt(trace, end, notes);
  const steps = stepsOf(state, end);
  return {
    events: trace.events,
    scenario: state.scenario,
    description: state.description,
    steps,
    moments,
    stops: stopsOf(moments, trace.events, end),
    end: steps.length > 0 ? Math.max(...steps.map((step) => step.count)) : end,
    origin: playing || count === 0 ? end : count,
  };
}

/** @param {Plan} plan @param {import("../wire.js").RoomCaptions} sent @returns {Plan} */
function ledPlan(plan, { steps, end }) {
  return { ...plan, steps, end, isLed: true };
}

/** @param {Parts} parts @param {() => void} returnFocus the card has closed while it had the focus */
export function createWatch(parts, returnFocus) {
  const { store, diagram } = parts;
  const card = byId("watch-card");
  const page = card.ownerDocument;
  const mover = createMover(parts);
  const player = createStepPlayer(parts);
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
  const dots = el("ol", { class: "step-dots", "aria-label": "Steps", hidden: true });
  card.append(text, dots, buttons, button(close, leave, icon("close", "icon")));

  /** Null while the card is closed. @type {Plan | null} */
  let plan = null;
  /** @type {Screen | null} */
  let screen = null;
  let place = { index: 0, arrived: false };
  let usualSpoilers = true;
  /** The furthest step that the reader has seen, and the one at which the reader has left. */
  let visited = { scenario: "", furthest: 0, left: 0 };
  /** The first note that the reader has seen. Its step says who has written the notes. */
  let firstNote = "";
  /** @type {ReturnType<typeof import("./step-editor.js").createStepEditor> | undefined} */
  let editor;
  let notesAskedFor = 0;

  store.watch([...CAPTION_KEYS, "scenario", "playing", "description", "sees"], (state) => {
    if (!plan || !screen) return;
    // After Undo, the server sends the run that the page has kept once more.
    const isEdited = state.scenario !== plan.scenario || state.description !== plan.description;
    const isOther = screen === "step" ? isEdited : state.trace.events !== plan.events;
    const isHidden = screen === "step" && (hidesCaptions(state) || state.sees);
    if (state.playing || isOther || isHidden) closeCard();
  });
  store.watch(["selection"], ({ selection }) => selection && screen === "list" && closeCard());
  store.watch(["count"], followPlayhead);
  // On a slow connection, a note's text shows before its picture has come.
  store.watch(
    ["noteSteps"],
    () => plan && screen === "step" && !plan.isLed && !editor?.isOpen() && showAgain(plan.steps[place.index]),
  );
  page.addEventListener("keydown", pressed, true);
  // The tab remembers whether the future shows.
  page.defaultView?.addEventListener("pagehide", closeCard);
  return { start, showList, showStep, playStep, addStep, editStep, close: closeCard };

  async function loadEditor() {
    const { createStepEditor } = await import("./step-editor.js");
    editor ??= parts.author && createStepEditor({ store, author: parts.author }, card, showNote);
    return editor;
  }

  async function addStep() {
    parts.playback.pause();
    await (await loadEditor())?.addForSelection();
  }

  /** Opens the step that is shown, or else the first note. */
  async function editStep() {
    const step = plan && screen === "step" ? plan.steps[place.index] : newPlan().steps.find(({ key }) => key);
    if (step) await (await loadEditor())?.edit(step);
  }

  /** Shows a note's step once its picture has come. If the note is gone, it shows a step near it. @param {string} key */
  async function showNote(key) {
    const turn = ++notesAskedFor;
    const showIt = () => {
      const number = newPlan().steps.find((step) => key && step.key === key)?.number ?? place.index + 1;
      if (!(store.get().notes.size > 0 && showStep(number))) closeCard();
    };
    if (screen !== "step" || !editor?.isOpen()) showIt();
    if (!editor?.isOpen()) mainButtonOf(buttons)?.focus({ preventScroll: true });
    const showInEditor = () => turn === notesAskedFor && editor?.isOpen() && showIt();
    const late = setTimeout(showInEditor, PICTURE_WAIT_MS);
    await parts.session.loadNoteSteps();
    clearTimeout(late);
    showInEditor();
  }

  /** @param {import("./types.js").Step} step */
  function showAgain(step) {
    showStep(numberAmong(step, newPlan().steps) || step.number);
  }

  function newPlan() {
    const usual = planOf(parts.isInClass ? { ...store.get(), notes: new Map() } : store.get());
    const steps = hidesCaptions(store.get()) ? null : parts.classSteps?.();
    return steps ? { ...usual, steps, end: Math.max(...steps.map((step) => step.count)) } : usual;
  }

  /** Begins, or goes on at the step at which the reader has left. Tells whether the run has anything to stop at. */
  function start() {
    plan = newPlan();
    const left = visited.scenario === plan.scenario ? plan.steps[visited.left] : undefined;
    const hasStops = plan.steps.length + plan.moments.length > 0;
    if (hasStops) go(left && left.number < left.total && left.count === store.get().count ? visited.left : 0);
    return hasStops;
  }

  /** Shows a step by its number, or the last one if there are fewer. Tells whether the run has steps.
   * It is shown finished. @param {number} number
   * @param {import("../wire.js").RoomCaptions} [sent] to a reader who follows a class */
  function showStep(number, sent) {
    const next = sent ? ledPlan(newPlan(), sent) : newPlan();
    if (next.steps.length === 0) return false;
    plan = next;
    goToStep(plan, Math.min(Math.max(number, 1), plan.steps.length) - 1);
    return true;
  }

  function playStep() {
    if (plan && screen === "step") player.play(plan.steps[place.index]);
  }

  function repeat() {
    store.set({ stepRepeats: (store.get().stepRepeats ?? 0) + 1 });
    playStep();
  }

  function showList() {
    plan = newPlan();
    if (plan.moments.length + plan.steps.length === 0) return closeCard();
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
    if (next !== "step" && before === "step") showCloseUp(null);
    if (next !== "step") editor?.close();
    if (next && next !== before) parts.closePanel?.();
    if (!parts.isInClass) diagram.update({ controls: next === null });
    set(page.body, { "data-watch": next });
    set(card, { "data-led": Boolean(plan?.isLed) });
    show(card, next !== null);
    show(head, next === "list");
    show(dots, next === "step");
    draw();
    // The diagram learns its new height in the next frame.
    if (next === "list" || before === "list") frameAfter(() => frameAfter(scrollDiagram, 0), 0);
    // The list comes with the page, and a page that opens takes no focus.
    if (next && next !== before && next !== "list" && !plan?.isLed && !editor?.isOpen()) {
      (mainButtonOf(buttons) ?? text).focus({ preventScroll: true });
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

  /** Plays a step, or plays to a moment from the one before it. After the last moment, the reader gets the stage.
   * @param {number} index */
  function go(index) {
    if (!plan) return;
    // One press too many on a presenter's remote must not end the steps.
    if (plan.steps.length > 0 && index >= plan.steps.length) return;
    if (plan.steps.length > 0) {
      const isBack = screen === "step" && index < place.index;
      goToStep(plan, index);
      return isBack || editor?.isOpen() ? undefined : playStep();
    }
    const { stops, end } = plan;
    if (index >= stops.length) {
      mover.jump(end);
      return closeCard();
    }
    place = { index, arrived: false };
    turnTo("moment");
    mover.move(stops[index - 1] ?? 0, stops[index], arrive);
  }

  /** @param {Plan} plan @param {number} index */
  function goToStep({ steps, scenario, end }, index) {
    place = { index, arrived: true };
    const furthest = visited.scenario === scenario ? visited.furthest : 0;
    visited = { scenario, furthest: Math.max(furthest, index), left: index };
    player.finish();
    store.set({ selection: null, watchEnd: end });
    mover.jump(steps[index].count);
    if (editor?.isOpen()) editor.show(steps[index]);
    const closeUp = closeUpFor(store.get(), steps, index, editor?.withLeftOut(steps[index]));
    showCloseUp({ ...steps[index], story: steps, closeUp });
    turnTo("step");
  }

  /** @param {import("../store.js").State["step"]} step */
  function showCloseUp(step) {
    set(page.body, { "data-step-view": Boolean(step?.view) });
    const { trace } = store.get();
    if (!step) player.finish();
    diagram.turnForStep?.(step?.picture === "map");
    diagram.update({ stepMessages: step && new Set(step.events.flatMap((seq) => trace.events[seq].message ?? [])) });
    store.set({ step, ...(!step && { watchEnd: null }) });
    parts.session.noted();
  }

  function arrive() {
    // Drawing the card again would make a screen reader repeat it.
    card.querySelector("[data-early]")?.removeAttribute("data-early");
  }

  function next() {
    if (screen === "moment" || screen === "step") go(place.index + 1);
  }

  function back() {
    if (!plan || place.index === 0) return;
    if (screen === "step") return go(place.index - 1);
    place = { index: place.index - 1, arrived: true };
    turnTo("moment");
    mover.jump(plan.stops[place.index]);
  }

  /** The reader can also move the playhead in the diagram and in the list. @param {import("../store.js").State} state */
  function followPlayhead({ count }) {
    if (!plan || plan.isLed || !screen || mover.isSeeking()) return;
    mover.stop();
    if (screen === "list") return closeCard();
    if (screen === "step") {
      const step = plan.steps.findIndex((one) => one.count === count);
      // The playhead is still on its way, and must arrive before it is moved again.
      return step < 0 ? closeCard() : queueMicrotask(() => plan && goToStep(plan, step));
    }
    const index = currentIndex(plan.moments, count);
    place = { index, arrived: count >= plan.stops[index] };
    draw();
  }

  function draw() {
    if (!plan || !screen) return;
    const state = store.get();
    let contents;
    if (screen === "list") {
      fill(head, ...titleAndEnding(state, plan));
      contents = listCard(state, plan, { go, leave });
    } else if (screen === "moment") {
      diagram.showLifeline(plan.moments[place.index].seq);
      contents = momentCard(state, plan, place, { back, next });
    } else {
      const step = plan.steps[place.index];
      const listed = state.tellsFuture || state.ownsWords ? plan.steps : plan.steps.slice(0, visited.furthest + 1);
      card.style.setProperty("--dots", String(listed.length));
      diagram.showLifeline(step.events.findLast((seq) => state.trace.events[seq].node) ?? -1);
      fill(dots, ...stepDots(listed, step.number, plan.isLed ? null : go, warningOf));
      const edit = parts.author && (step.key || step.text) ? editStep : undefined;
      const hands = { back, next, leave, repeat, edit, fix: parts.fixOf(), openFreePlay: parts.openFreePlay };
      contents = stepCard(state, step, hands, { author: authorOf(step, plan), warning: warningOf(step) });
    }
    set(card, { "data-writing": Boolean(editor?.isOpen()) });
    fill(text, ...contents.text);
    fill(buttons, ...(plan.isLed ? [] : contents.buttons));
  }

  /** A reader must not take a sender's words for Parley's. @param {import("./types.js").Step} step @param {Plan} plan */
  function authorOf({ key }, { steps }) {
    if (!key || store.get().ownsWords || parts.isInClass) return "";
    firstNote ||= key;
    if (steps.some((one) => one.text && !one.key)) return "The link’s sender wrote this step.";
    return key === firstNote ? "The link’s sender wrote these steps." : "";
  }

  /** @param {import("./types.js").Step} step */
  function warningOf({ key, misfit }) {
    return misfit || (parts.author?.isOutdated(key) ? OUTDATED : "");
  }

  /** A reader of steps goes on from the step, and one of moments from where Watch began. */
  function leave() {
    if (plan && screen === "moment") mover.jump(plan.origin);
    if (screen === "step") store.set({ showsWholeRun: false });
    closeCard();
  }

  function closeCard() {
    const hadFocus = card.contains(page.activeElement);
    mover.stop();
    plan = null;
    turnTo(null);
    if (hadFocus) returnFocus();
  }

  /** The page's shortcuts leave a key alone once it is handled here. @param {KeyboardEvent} event */
  function pressed(event) {
    const target = /** @type {HTMLElement} */ (event.target);
    const isElsewhere = target.closest("input, textarea, select, dialog, .drop, .drawer, .menu, [role=tab]");
    const key = keyName(event);
    if (editor?.isOpen()) return key === "Escape" && !target.closest("dialog, .drop") ? endWriting(event) : undefined;
    if (!screen || plan?.isLed || event.defaultPrevented || isElsewhere) return;
    // Space presses the button that has the focus, also after a click, where it usually plays.
    if (key === " " && (buttons.contains(target) || dots.contains(target))) return event.stopPropagation();
    if (key === "Escape" && !store.get().selection) leave();
    else if (NEXT_KEYS.includes(key) || (key === " " && screen !== "list" && !target.closest("button, summary"))) {
      if (screen === "list") go(0);
      else next();
    } else if (BACK_KEYS.includes(key)) back();
    else return;
    event.preventDefault();
  }

  /** @param {KeyboardEvent} event */
  function endWriting(event) {
    event.preventDefault();
    editor?.done();
  }
}

/** @param {HTMLElement} buttons */
const mainButtonOf = (buttons) => /** @type {HTMLElement | null} */ (buttons.querySelector(".button-main"));
