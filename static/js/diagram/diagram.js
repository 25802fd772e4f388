/**
 * The sequence diagram: holds the state to show, draws the part in sight, and reports clicks and
 * drags.
 *
 * @typedef {import("../types.js").Selection} Selection
 * @typedef {import("./layout/layout-types.js").Marks} Marks
 *
 * @typedef {import("./layout/view.js").View} View
 * @typedef {import("./layout/view.js").Spot} Spot
 *
 * @typedef {import("../interventions/drag-actions.js").DragAction} Aim
 * @typedef {import("../interventions/drag-actions.js").Want} Want
 *
 * @typedef {object} Callbacks
 * @property {(from: number) => void} [onFold] a stretch is to be folded or unfolded
 * @property {(selection: Selection|null) => void} [onSelect]
 * @property {(selection: Selection, anchor: DOMRect) => void} [onOpen]
 * @property {(change: import("../interventions/intervention.js").Change) => void} [onChange] without it there are no controls
 * @property {(message: string|null) => void} [onHover]
 * @property {(count: number, y: number) => void} [onScrub]
 * @property {(left: string, anchor: DOMRect) => void} [onGap]
 * @property {(seq: number, anchor: DOMRect) => void} [onBand] a partition, by its first event
 * @property {(grip: import("../interventions/drag-actions.js").Grip, want: Want) => Aim|null} [onAim] what a drag would do
 * @property {(aim: Aim) => void} [onDrop]
 * @property {(showsWholeRun: boolean) => void} [onWholeRun] the user has chosen between it and the short version
 * @property {() => void} [onDrag] a drag begins
 * @property {(trace: View["trace"]) => void} [onTimes] the events of this run have other heights. The store may
 *   have the next run already
 * @property {boolean} [alwaysShowControls] even on a phone and in a low window
 * @property {number} [narrowest] distance of two lifelines
 * @property {() => boolean} [led] whether something else scrolls it to the playhead
 *
 * @typedef {object} Tools code that a first diagram does not need, and that a page adds if it offers them
 * @property {typeof import("./draw/causality.js").drawCausality} [drawCausality]
 * @property {typeof import("./input/drag-handles.js").drawHandles} [drawHandles]
 * @property {typeof import("./input/drag.js").createDragging} [createDragging]
 */

import { pressGap, showPointedGap } from "./input/gap-controls.js";
import { createMessageControls } from "./controls/message-controls.js";
import { createNodeControls } from "./controls/node-controls.js";
import { drawView, movingParts } from "./draw/draw.js";
import { animateEvents } from "./draw/event-animations.js";
import { drawQuietNotice, listenToFolds } from "./draw/folds.js";
import { currentEvent } from "./draw/highlights.js";
import { createLayers } from "./draw/layers.js";
import { placeOnHead, sizeHeads } from "./draw/lifeline-heads.js";
import { drawFaultNumbers, listenToFaultNumbers } from "./draw/fault-numbers.js";
import { drawPaper, paperHeight, sizePaper } from "./draw/paper.js";
import { drawPhases } from "./draw/phases.js";
import { createPlayheadAnimation } from "./draw/playhead-animation.js";
import { createStepMotion } from "./draw/step-motion.js";
import { drawShortNotice } from "./draw/short-notice.js";
import { listenToPointer, messageAt } from "./input/click-and-scrub.js";
import { fitOf, UNFITTED } from "./layout/fit.js";
import { bandOver } from "./layout/folds.js";
import { lanesOf, layout, nowAt } from "./layout/layout.js";
import { AROUND_STORY_PX, shortSettings, storyFits, topOfStory } from "./layout/short-fit.js";
import { ROUND_PX } from "./layout/time-scale.js";
import { blankView } from "./layout/view.js";
import { anchorOf, elementOf, nearest } from "./lookup.js";
import { createCloseUpZoom } from "./close-up-zoom.js";
import { createFoldOpening } from "./fold-opening.js";
import { isPrinted } from "./before-and-after-print.js";
import { createViewport } from "./scrolling.js";
import { nodeControlCount } from "./controls/quick-actions.js";
import { drawnOnce } from "../ui/draw-order.js";
import { countAt, keepPace } from "../player/playback.js";
import { flagOf, shiftOf } from "../run/causal-steps.js";
import { ALL_FOLDS, rangeAt } from "../run/folds.js";
import { stateAt } from "../run/messages-and-faults.js";
import { isBackground } from "../run/quiet-messages.js";
import { textMeasure } from "../ui/svg.js";

/** As diagram.css draws the label of a request. */
const LABEL_STYLE = "600 13px";
/** A live run is laid out from at least so many events above what is drawn. */
const PAST_EVENTS = 16;
/** Such as a phone on its side, where the heads are lower. */
const LOW_WINDOW = "(max-height: 27rem)";
/** A close-up has only what its caption is about. @type {Partial<View>} */
const WITHOUT_OVERLAYS = { previousRun: null, causality: false, clocks: "none", marksCurrent: false };

/** @param {HTMLElement} root @param {Callbacks} callbacks */
export function createDiagram(root, callbacks = {}) {
  const measure = textMeasure(LABEL_STYLE); // first, while no new element needs its style
  const frame = createLayers(root);
  const motion = createPlayheadAnimation();
  const stepMotion = createStepMotion(frame);
  /** Of the step that plays. @type {import("./layout/view.js").StepMoment | null} */
  let moment = null;
  const eye = createViewport(frame, () => draw(), resize, slideNames, callbacks.led);
  const zoom = createCloseUpZoom(frame, makeRoomInHeads, eye.measure);
  const view = blankView();
  let marks = layout(view.trace, view.story, { ...view, width: 0, measure });
  /** The layout of all events. It is the one that is drawn, `marks`, unless the short version or a close-up replaces it. */
  let whole = marks;
  /** What the diagram is moving the focus to. */
  let focusing = /** @type {Selection|null} */ (null);
  /** Whether the user has asked for the quiet messages that `view.hideQuiet` leaves out. */
  let quietShown = false;
  let fit = UNFITTED;
  let tools = /** @type {Tools} */ ({});
  /** @type {ReturnType<NonNullable<Tools["createDragging"]>> | undefined} */
  let drag;
  /** While a drawing is due: the count of the last one, and whether the playback has placed the playhead since.
   * @type {{count: number, isPlaced?: boolean} | null} */
  let due = null;
  const drawDue = drawnOnce(() => {
    const { count, isPlaced } = due ?? { count: view.count };
    due = null;
    draw(isPlaced ? now() : present());
    animateEvents(frame, marks, count, view.count);
  });
  const ended = new AbortController();
  const opening = createFoldOpening(view, () => advance(view.count, view.fraction, view.rate, view.spot ?? undefined), ended.signal);

  const now = () => view.spot?.place ?? nowAt(marks.scale.times, view.count, marks === whole ? view.fraction : 0);
  const isBehind = () => root.hasAttribute("data-behind");
  const hidesQuiet = () => view.hideQuiet && !quietShown;
  /** The jump with which a link opens is none. @param {number} count */
  const isStep = (count) => view.rate === 0 && view.trace.done && (view.count > 0 || count === 1);
  const present = () => (view.rate > 0 ? motion.present() : now());
  const anchor = (/** @type {Selection} */ selection) => anchorOf(frame, selection);
  /** @param {number} x @param {number} y */
  const nearestShown = (x, y) => nearest(marks, x, y, view.spoilers ? Infinity : view.count);
  const lowWindow = matchMedia(LOW_WINDOW);
  const messageControls = createMessageControls(root, view, {
    ...callbacks, focus, highlight: hover, signal: ended.signal,
    messageAt: (event) => messageAt(event, frame.paper, { nearest: nearestShown }),
  });
  const nodeControls = createNodeControls(frame.nodes, view, callbacks.onChange);

  /** Each change makes a new layout, which would be slow with all the past of a long live run. */
  function firstNeeded() {
    if (!view.trace.header?.live) return 0;
    if (marks !== whole) return whole.settings.first ?? 0;
    const top = Math.min(countAt(marks.scale.times, eye.wanted().from), view.trace.events.length);
    return Math.max(top - PAST_EVENTS, 0);
  }

  /** @param {number} [first] the first event that is laid out */
  function measureUp(first = firstNeeded(), printed = isPrinted(root)) {
    if (printed) zoom.leave();
    // The zoom of a close-up changes the window, but not the whole run, which is not in sight.
    const isZoomed = root.hasAttribute("data-close-up");
    const width = printed ? frame.scroller.clientWidth || marks.settings.width : isZoomed ? whole.settings.width : eye.width();
    const settings = {
      ...view, width, printed, measure, narrowest: callbacks.narrowest, first: printed ? 0 : first, hideQuiet: hidesQuiet(),
      behind: isBehind(), opening: opening.take(),
    };
    if (marks.nodes.length === 0) prepareHeads(settings);
    // While a changed run arrives, its length is not known.
    if ((view.trace.done && !isZoomed) || printed) fit = settings.behind ? UNFITTED : fitOf(view.trace, settings, eye.height());
    whole = layout(view.trace, view.story, { ...settings, spread: fit.spread }, whole);
    keepPace(whole.scale.times, view.trace.done ? fit.paces : null);
    if (!isZoomed) makeRoomInHeads(whole);
    chooseVersion(settings);
  }

  /** The short version, if it is offered and the whole run has no room for its causes and its harm. */
  function neededShortVersion() {
    const { short, offersShort, count, ruler, steps, rows, previousRun } = view;
    const isUsual = !(whole.settings.printed || isBehind() || hidesQuiet() || ruler || steps || rows === "events" || previousRun?.shown);
    const isLaidOut = short !== null && short.seq < count && count <= whole.scale.y.length && whole.events === view.trace.events;
    return offersShort && isUsual && isLaidOut && !storyFits(whole, short, count, eye.height()) ? short : null;
  }

  /** @param {Marks["settings"]} [settings] of the whole run */
  function chooseVersion(settings = whole.settings) {
    const { trace, story, closeUp } = view;
    const short = view.wantsShort ? neededShortVersion() : null;
    const isClose = closeUp && !settings.printed && closeUp.versions[0].count <= trace.events.length;
    if (isClose) marks = zoom.fit(view, closeUp, settings);
    else if (zoom.leave()) measureAgain();
    else marks = short ? layout(trace, story, shortSettings(view, short, settings, eye.height())) : whole;
  }

  /** Scrolls to the playhead after a change of the version. If the causes fit above it, it brings them into sight too.
   * @param {boolean} wasShort */
  function revealStory(wasShort) {
    const { short, wantsShort, count } = view;
    const fits = marks === whole && short && wantsShort && storyFits(whole, short, count, eye.height());
    const isCauseAway = fits && topOfStory(whole, short) < eye.sight().from;
    if (wasShort !== (marks !== whole) || isCauseAway || view.closeUp) eye.showDownTo(now() + AROUND_STORY_PX.below);
  }

  /** The heads get their height before the free height is measured, or the first run would be laid out and drawn twice.
   * @param {Marks["settings"]} settings */
  function prepareHeads(settings) {
    if (!view.trace.header) return;
    const lanes = lanesOf(view.trace, settings);
    makeRoomInHeads({ lanes });
  }

  /** The run is the same, so only the diagram can tell that its events have moved. */
  function measureAgain() {
    const { times } = whole.scale;
    measureUp();
    if (times.length > 0 && whole.scale.times !== times) callbacks.onTimes?.(view.trace);
  }

  /** Another height can change how far a short run is spread. @param {boolean} hadPlayhead */
  function resize(hadPlayhead) {
    const wasShort = marks !== whole;
    measureAgain();
    if (!(hadPlayhead || wasShort || marks !== whole) || view.rate > 0) return;
    sizePaper(frame, marks, view);
    revealStory(wasShort);
    revealPlayhead();
  }

  /** The round below a band is in sight as a whole, so the paper stands still while the band counts up. */
  function revealPlayhead() {
    const part = rangeAt(marks.scale.folds, view.count - 1);
    const place = part?.sort === "round" ? marks.scale.y[part.from] + ROUND_PX : now();
    const fault = view.faultRows.findLast(({ seq }) => seq < view.count);
    eye.reveal(place, view.rate, marks.live, view.spoilers, fault && marks.scale.y[fault.seq]);
  }

  /** A selection that a band hides unfolds it. */
  function uncoverSelection() {
    const { selection, story } = view;
    const message = selection?.type === "message" ? story.byName.get(selection.name) : undefined;
    const seq = selection?.type === "event" ? selection.seq : message?.sent ?? -1;
    const band = bandOver(marks.scale, seq, message?.end);
    if (!band || !(view.spoilers || seq < view.count)) return;
    callbacks.onFold?.(band.fold);
    queueMicrotask(() => eye.show(marks.scale.y[seq]));
  }

  /** @param {number} at where the playhead is */
  function draw(at = present()) {
    // The list of events grows in place, and other news may come before the update that lays them out.
    if (marks.scale.y.length < marks.events.length) return;
    if (marks.settings.printed) return drawForPrint(at);
    const first = firstNeeded();
    // The further back, the more is added, so that scrolling up needs few layouts.
    const spare = Math.ceil((view.trace.events.length - first) / 4);
    if (first < (whole.settings.first ?? 0)) measureUp(Math.max(first - spare, 0));
    const range = eye.range();
    const sight = eye.sight();
    drawHeads();
    const shown = view.closeUp ? { ...view, ...WITHOUT_OVERLAYS } : view;
    drawView(frame, marks, shown, range, {
      pinned: messageOf(view.selection), cause: messageOf(view.cause), hovered: view.hovered, now: at,
      focused: messageOf(focusing) ?? focused(), current: marks.events[currentEvent(shown)]?.message ?? null,
      jumping: eye.isJumping(), sight: { ...sight, left: sight.left + marks.lanes.axis },
    });
    if (callbacks.onAim) tools.drawHandles?.(frame, marks, view, range);
    tools.drawCausality?.(frame, marks, shown, view.hovered, range);
    drawQuietNotice(frame.quiet, marks.hiddenLabel, view.hideQuiet && quietShown);
    drawShortNotice(frame.short, marks, view, neededShortVersion() !== null);
    move(at);
    messageControls.draw();
    stepMotion.redrawn();
    if (moment) stepMotion.show(marks, moment);
  }

  /** @param {typeof moment} next null: the step is finished */
  function showMoment(next) {
    const before = moment;
    moment = next;
    if (next?.count !== before?.count) drawHeads();
    if (next) stepMotion.show(marks, next);
    else if (before) stepMotion.finish();
  }

  function slideNames() {
    if (marks.settings.printed) return;
    for (const slide of [drawPhases, drawFaultNumbers]) slide(frame, marks, view, eye.wanted(), eye.sight().from);
  }

  function drawHeads() {
    const state = stateAt(view.trace, moment?.count ?? view.count);
    drawPaper(frame, marks, view, state);
    nodeControls.draw(state, (overlay, id) => placeOnHead(overlay, id, marks.lanes));
  }

  /** The controls can make the heads taller, so this comes before any scrolling.
   * @param {Pick<Marks, "lanes">} [heads] @param {boolean} [areLow] */
  function makeRoomInHeads(heads = marks, areLow = heads === marks && marks.settings.lowHeads) {
    const controls = callbacks.onChange ? nodeControlCount(view) : 0;
    sizeHeads(root, heads, { low: lowWindow.matches || Boolean(areLow), always: callbacks.alwaysShowControls, controls });
  }

  /** Paper shows the finished run, unless the future is hidden. @param {number} at */
  function drawForPrint(at) {
    const shown = view.spoilers && !view.spot ? { ...view, count: marks.events.length } : view;
    drawRange(shown, { from: 0, to: paperHeight(marks, view) }, at);
  }

  /** Copies of the elements, with one paper for each range of heights, and nothing after the playhead.
   * @param {{from: number, to: number}[]} ranges */
  function copyParts(ranges) {
    const copy = (/** @type {HTMLElement} */ one, deep = true) => /** @type {HTMLElement} */ (one.cloneNode(deep));
    measureUp(0, true);
    const papers = ranges.map((range) => {
      drawRange({ ...view, spoilers: false }, range, now());
      move(now());
      return copy(frame.paper);
    });
    const copies = { root: copy(root, false), heads: copy(frame.heads), papers };
    measureUp();
    draw();
    return copies;
  }

  /** @param {View} shown @param {{from: number, to: number}} range @param {number} at */
  function drawRange(shown, range, at) {
    drawPaper(frame, marks, shown, stateAt(shown.trace, shown.count));
    drawView(frame, marks, shown, range, {
      pinned: null, cause: null, hovered: null, focused: null, current: null, now: at,
      sight: { ...range, left: marks.lanes.axis, right: marks.lanes.width },
    });
    tools.drawCausality?.(frame, marks, view, null, range);
  }

  /** @param {number} at */
  function move(at) {
    motion.place(movingParts(frame, marks, view.count), at, view.rate);
    nodeControls.move();
  }

  /** @param {Partial<View>} next */
  function update(next) {
    const before = view.count;
    const known = Object.entries(next).filter(([, value]) => value !== undefined);
    // Panels repeat what the diagram already knows; only a run may have grown in place.
    if (!next.trace && known.every(([key, value]) => Reflect.get(view, key) === value)) return;
    if (next.hideQuiet === false) quietShown = false;
    const stood = now();
    const { selection, unfolded, short, wantsShort, closeUp } = view;
    const wasShort = marks !== whole;
    const moved = next.count !== undefined && next.count !== before && (view.rate === 0 || marks.live);
    if (moved) view.stepped = isStep(next.count ?? 0);
    Object.assign(view, Object.fromEntries(known), moved ? { fraction: 0 } : {});
    if (!view.trace.header) return; // the page would have to lay itself out for nothing
    const { times } = whole.scale;
    const retimed = view.rawFields !== marks.settings.rawFields || hidesQuiet() !== marks.settings.hideQuiet;
    const turned = retimed || view.unfolded.has(ALL_FOLDS) !== unfolded.has(ALL_FOLDS)
      || view.steps !== marks.settings.steps || view.rows !== marks.settings.rows;
    const tellsOtherStory = view.short !== short || view.wantsShort !== wantsShort || view.closeUp !== closeUp;
    if (turned || next.trace || next.story || next.description || next.ruler || next.unfolded || next.curtain) {
      measureUp();
    } else if (opening.isOutdated()) measureAgain();
    else if (tellsOtherStory || "previousRun" in next || (wasShort && view.count !== before)) chooseVersion();
    if ("controls" in next || "faults" in next || "hidesTwins" in next) makeRoomInHeads();
    // A changed run can move a resting playhead out of sight, although its count is the same.
    const displaced = !turned && !next.unfolded && view.rate === 0 && now() > stood && stood >= eye.sight().from && stood <= eye.sight().to;
    sizePaper(frame, marks, view);
    if (tellsOtherStory || wasShort !== (marks !== whole)) revealStory(wasShort);
    if (view.count !== before || displaced) revealPlayhead(); // now, or all would be drawn where nobody looks
    due ??= { count: before };
    drawDue();
    if (turned && times.length > 0 && !wasShort && marks === whole) eye.shift(shiftOf(times, marks.scale.times, Math.min(view.count, times.length), eye.sight()));
    if (retimed) callbacks.onTimes?.(view.trace);
    if (view.selection !== selection) uncoverSelection();
  }

  /** @param {number} count @param {number} fraction @param {number} rate @param {Spot} [spot] */
  function advance(count, fraction, rate, spot) {
    const before = view.count;
    const wasShort = marks !== whole;
    // After an action the playhead stops only until the consequences have arrived.
    const waits = rate === 0 && marks.live && !marks.done;
    const otherFlag = rate === 0 && flagOf(marks, view) !== flagOf(marks, { count, fraction, spot: spot ?? null });
    const turned = count !== before || (rate !== view.rate && !waits) || spot?.tick !== view.spot?.tick || otherFlag;
    const shifted = spot?.place !== view.spot?.place;
    if (count !== before || rate > 0) view.stepped = rate === 0 && isStep(count);
    Object.assign(view, { count, fraction, rate, spot: spot ?? null });
    if (count !== before) opening.moved();
    const refolds = marks.events.length > 0 && (isBehind() !== whole.settings.behind || opening.isOutdated());
    if (refolds) measureAgain();
    else if (view.wantsShort && count !== before) chooseVersion();
    if (refolds || (view.wantsShort && count !== before)) {
      sizePaper(frame, marks, view);
      revealStory(wasShort);
    }
    // Scrolling comes first, or a jump would draw the old place and then the new one.
    if (turned || refolds || shifted || rate > 0) revealPlayhead();
    if (!(turned || refolds || due)) return move(now());
    due = { count: before, ...due, isPlaced: true };
    drawDue();
  }

  /** Moves only the focus: neither the selection nor the paper. @param {Selection} selection */
  function focus(selection) {
    focusing = selection;
    draw();
    (selection.type === "event" ? root : elementOf(frame, selection))?.focus({ preventScroll: true });
    focusing = null;
  }

  /** @param {number} tick */
  function selectTick(tick) {
    const seq = marks.events.findIndex(({ at }) => at === tick);
    if (seq >= 0) callbacks.onSelect?.({ type: "event", seq });
  }

  /** @param {number} step */
  function rove(step) {
    const from = focused();
    const messages = view.story.messages.filter(({ look, by, sent, end }) =>
      !(hidesQuiet() && isBackground(look, by)) && !bandOver(marks.scale, sent, end) && (marks.scale.only?.events.has(sent) ?? true));
    const next = messages[messages.findIndex(({ name }) => name === from) + step];
    if (!next || (!view.spoilers && next.sent >= view.count)) return;
    eye.show(marks.scale.y[next.sent]);
    focus({ type: "message", name: next.name });
    callbacks.onSelect?.({ type: "message", name: next.name });
  }

  /** @param {string|null} name */
  function hover(name) {
    if (name === view.hovered) return;
    update({ hovered: name });
    callbacks.onHover?.(name);
  }

  /** @param {Tools} added */
  function addTools(added) {
    tools = added;
    drag ??= tools.createDragging?.(frame, dragCallbacks(callbacks, () => marks), ended.signal);
    if (view.trace.header) draw();
  }

  frame.quiet.children[1].addEventListener("click", (event) => {
    event.stopPropagation();
    quietShown = !quietShown;
    update({ trace: view.trace });
  }, { signal: ended.signal });
  frame.short.children[1].addEventListener("click", (event) => {
    event.stopPropagation();
    callbacks.onWholeRun?.(marks !== whole);
  }, { signal: ended.signal });
  listenToFolds(frame.folds, (from) => callbacks.onFold?.(from), ended.signal);
  listenToFaultNumbers(frame, (count) => callbacks.onScrub?.(count, marks.scale.times[count - 1]), ended.signal);
  showPointedGap(frame, view, ended.signal);
  listenToPointer(frame, {
    drag: () => drag, anchor, rove, selectTick,
    selectViolation: (seq) => callbacks.onSelect?.({ type: "property", name: marks.events[seq].property ?? "" }),
    movesFocus: () => focusing !== null,
    band: (seq, rect) => callbacks.onBand?.(seq, rect),
    select: (selection) => callbacks.onSelect?.(selection),
    open: (selection, rect) => callbacks.onOpen?.(selection, rect),
    part: (button) => pressGap(button, view, callbacks),
    scrub: (y) => callbacks.onScrub?.(Math.min(countAt(marks.scale.times, y), marks.scale.only?.count ?? Infinity), y),
    nearest: nearestShown,
  }, ended.signal);

  return {
    update, addTools, copyParts, showMoment,
    move: advance,
    times: () => whole.scale.times,
    focus, anchor,
    showEvent: (/** @type {number} */ seq) => eye.show(marks.scale.y[seq]),
    /** @param {number} seq brings the lifeline of its node into sight */
    showLifeline(seq) {
      const x = marks.lanes.x.get(marks.events[seq]?.node ?? "");
      if (x !== undefined) eye.showAcross(x, marks.lanes.gap / 2);
    },
    destroy() {
      messageControls.hide();
      ended.abort();
      eye.close();
      motion.stop();
      root.replaceChildren();
    },
  };
}

/** @param {Selection|null} selection */
const messageOf = (selection) => (selection?.type === "message" ? selection.name : null);

/** The message that has the focus: it stays drawn. */
const focused = () => document.activeElement?.getAttribute("data-name") ?? null;

/** @param {Callbacks} callbacks @param {() => Marks} marks
 * @returns {import("./input/drag.js").Ways} */
const dragCallbacks = ({ onAim, onDrop, onDrag, onGap, onBand, onOpen }, marks) => ({
  marks,
  able: onAim !== undefined,
  aim: (grip, want) => onAim?.(grip, want) ?? null,
  drop: (aim) => onDrop?.(aim),
  begin: () => onDrag?.(),
  menu(grip, rect) {
    if (grip.type === "gap") onGap?.(grip.left, rect);
    else if (grip.type === "band") onBand?.(grip.seq, rect);
    else onOpen?.(grip, rect);
  },
});
