// The run that the stage shows: takes in its frames, keeps the playhead in the right place when the run
// changes, and does what a person asks for: another moment, a change, another run, the way back.
import { actingIn } from "../interventions/intervention.js";
import { inSharedTick, latestActionsAfter } from "../interventions/shared-tick.js";
import { createActionQueue } from "./action-queue.js";
import { createAddress } from "./address.js";
import { hasEffectArrived, tickOf } from "./after-change.js";
import { CONSEQUENCE_TICKS, createConsequence } from "./consequence.js";
import { afterPaint, drawTogether, paintFirst } from "../ui/draw-order.js";
import { drawNow, takeFrame, takeTrace } from "./frame-buffer.js";
import { createIdlePause } from "./idle-pause.js";
import { AHEAD_TICKS, goesOn, isLive, limitOf, playbackOptions, sameSettings, untilNeeded } from "./live.js";
import { createLongRun, isFarFromWanted } from "./long-run.js";
import { createNotePictures } from "./note-pictures.js";
import { createPauseAtHarm } from "./pause-at-harm.js";
import { takeArrived, withSent } from "./sent-changes.js";
import { entryOf, rebase, sameParts, withChanges } from "./undo-history.js";
import {
  AFTER_START, countAfterChange, countToShow, countWhenUntouched, endOfTick, isAmong, presetTick, readAim,
  readFragment, sameMomentIn,
} from "./opening-position.js";
import { readStory } from "../run/messages-and-faults.js";
import { isFreePlay, PERMISSION_KEYS, permissions } from "../run/permissions.js";
import { stateAt } from "../run/state.js";
import { fractionAtTick, tickNow } from "../run/ticks.js";
import { commonCount, isComplete, wholeFrom } from "../run/trace.js";
import { roleOf } from "../text/intervention-text.js";
import { asFreePlay, hasEnd, joinUntil, runOf, sameRun, splitUntil } from "../text/live-text.js";
import { interventionsOf } from "../text/run-names.js";
import { prefersLessMotion } from "../ui/reduced-motion.js";

/** @typedef {import("../types.js").FrameTrace} FrameTrace */
/** @typedef {import("../types.js").Trace} Trace */
/** @typedef {import("../interventions/intervention.js").Change} Change */
/** @typedef {import("./opening-position.js").Wanted} Wanted */
/** @typedef {import("../store.js").Store} Store */
/** @typedef {import("./sent-changes.js").SentChange} SentChange */
/** @typedef {import("../connection/stage-socket.js").Refusal} Refusal */

/**
 * @typedef {object} Parts
 * @property {Store} store
 * @property {ReturnType<typeof import("../connection/stage-socket.js").createStageSocket>} socket
 * @property {ReturnType<typeof import("./undo-history.js").createHistory>} history
 * @property {ReturnType<typeof import("./playback.js").createPlayback>} playback
 * @property {{update: (view: Partial<import("../diagram/layout/view.js").View>) => void,
 *   times: () => number[]}} diagram
 * @property {import("./run-cache.js").RunCache} memory
 * @property {(text: string) => void} [returning] told before Undo or Redo shows this run
 * @property {() => boolean} isHidden whether the page is in a background tab, where a live run is not extended
 * @property {() => boolean} [hasTask] the run is judged, so an action shows its result and keeps `until`
 * @property {import("./long-run.js").Parts["inParts"]} [inParts]
 * @property {boolean} [isStudent] in a class, whose copy of the run stays paused after a fault
 * @property {(notice: string) => void} [toast]
 * @property {() => void} [acted] told when a person has asked for a change
 * @property {() => void} changed told once, when the link's digest is not this run's
 */

/**
 * @typedef {object} Hold
 * @property {(added: string[]) => string[] | null} act the interventions to send, if the run halts after them
 * @property {(added: string[]) => boolean} staysPaused after a request, so that a fault can meet its messages in flight
 * @property {(text: string) => boolean} change whether the run halts when it is changed to this one
 * @property {(text: string) => void} open another run; the hold stays only if that has a held fault and no new change
 * @property {(whole: Trace, isLatest: boolean) => Trace | null} visible null: the stage stays as it is for now
 * @property {() => boolean} isAwaited the changed run has yet to come, so the room must not be told of it
 * @property {() => boolean} isReached by the playhead
 * @property {() => void} release plays on to the consequence
 * @property {(held: import("../wire.js").RoomHold | null) => void} take that of the room
 */
/**
 * @typedef {object} Stand
 * @property {Parts} parts
 * @property {Wanted | null} wanted where the playhead is to go as the events arrive
 * @property {boolean} untouched nobody has moved the playhead yet
 * @property {string} digest what the link promised; empty once it was compared
 * @property {ReturnType<typeof createAddress>} address
 * @property {ReturnType<typeof createActionQueue>} queue
 * @property {boolean} follows the run comes by another way than the stage's own socket
 * @property {string} ignoresUntil the command until whose answer nothing the server says is meant for us
 * @property {SentChange[]} sent
 * @property {boolean} [hasFailed] the run that was last asked for has raised an error, and will not arrive
 * @property {boolean} plays playback is to start when the run is drawn
 * @property {boolean} [needsPast] a newcomer's copy of a class's run is to be replaced by all events
 * @property {boolean} stepped the last move of the playhead was a step
 * @property {ReturnType<typeof createConsequence>} consequence
 * @property {ReturnType<typeof createPauseAtHarm>} harm
 * @property {number} extendsAfter the time in milliseconds before which no extension is asked for
 * @property {ReturnType<typeof createLongRun>} long
 * @property {Hold} [hold] halts a teacher's run at a fault
 * @property {() => void} draw
 * @property {() => void} drawRest of a changed run, whose first frame has shown the effect
 */
/** @typedef {Pick<FrameTrace, "keep">} Beginning of another list of events */
/** @typedef {Stand & import("./frame-buffer.js").Intake} Session the store's trace may lag behind */

/** @param {Parts} parts @param {string} fragment */
export function createSession(parts, fragment) {
  const { wanted, digest } = readFragment(fragment);
  const isShown = () => session.sent.length === 0 && session.wanted === null;
  const harm = createPauseAtHarm(parts.store, {
    isShown,
    pause: () => {
      session.consequence.abandon();
      parts.playback.pause();
    },
  });
  /** @type {Session} */
  const session = {
    parts, wanted, untouched: wanted === "best", digest,
    address: createAddress(parts, {
      isUntouched: () => session.untouched,
      isPlaced: () => session.queue.isEmpty() && !isFarFromWanted(session) && !(session.sent.some(({ step }) => step)),
      isAtEnd: () => isAtEnd(parts.store.get()),
    }),
    queue: createActionQueue(parts.store, () => showWaitingActions(session)),
    trace: parts.store.get().trace, cost: 0, soon: undefined,
    sent: [], plays: false, extendsAfter: 0, long: createLongRun(parts, () => session),
    stepped: false, harm,
    consequence: createConsequence(parts, {
      isShown, harmCount: harm.stop,
      extend: (until) => extend(session, until),
      request: (texts) => {
        harm.expectRequest();
        send(session, { added: texts, removed: [] }, true);
        showWaitingActions(session);
      },
    }),
    follows: false, ignoresUntil: "", draw: () => drawNow(session, () => showEverywhere(session, session.trace)),
    drawRest: afterPaint(() => session.draw()),
  };
  // If playback went on until the server answers, an action would take effect in the past.
  parts.playback.holdAt(() =>
    Math.min(...session.sent.map(({ tick = Infinity }) => tick), session.queue.isEmpty() ? Infinity : parts.store.get().tick));
  const { address, queue } = session;
  const pictures = createNotePictures(parts);
  /** @type {(text: string, apply: (rebased: string) => void) => void} */
  const change = (text, apply) => {
    const shown = joinUntil(parts.store.get());
    const outcome = (/** @type {string} */ before) => rebase(text, shown, before);
    queue.add({ outcome, apply: () => apply(outcome(requested(session))) });
  };
  parts.store.watch(["playing", "account"], address.writeSoon);
  parts.store.watch(["playing"], ({ playing }) => playing && parts.store.set({ latestActions: null }));
  parts.store.watch(["missingViews", "missingShort", "whatif"], session.long.askForMissing);
  parts.store.watch(PERMISSION_KEYS, (state) => parts.diagram.update({ continues: permissions(state).continues }));
  const idle = createIdlePause(parts.store, {
    // A hidden page does not play. If a hidden host paused, the class would go back to the host's old playhead.
    mayPause: () => isLive(session.trace) && !isAtEnd(parts.store.get()) && !session.follows && !parts.isHidden(),
    pause: parts.playback.pause,
    resume: () => (session.plays = true),
  });
  return {
    hear: (/** @type {FrameTrace} */ frame) => (frame.steps ? pictures.hear(frame.steps) : takeFrames(session, frame)),
    loadNoteSteps: pictures.load,
    moved: (/** @type {number} */ count, fraction = 0) => playheadMoved(session, count, fraction),
    seek: (/** @type {number} */ count) => seek(session, count),
    step: (/** @type {number} */ by) => seek(session, parts.store.get().count + by, true),
    playTo: (/** @type {number} */ count) => {
      seek(session, Math.min(parts.store.get().count, count));
      harm.cancel();
      session.consequence.playTo(count);
    },
    stopLoading: () => stopLoading(session),
    toggle: () => toggle(session),
    act: (/** @type {Change} */ asked) => queue.add({
      apply: () => act(session, asked),
      outcome: (before) => withSent(before, [{ added: [asked.add ?? [], asked.also ?? []].flat(), removed: asked.remove }]),
    }),
    open: (/** @type {string} */ text, atResult = false) =>
      queue.add({ apply: () => open(session, text, atResult), outcome: () => text }),
    replay: (/** @type {string} */ text, /** @type {number} */ tick) =>
      change(text, (rebased) => replay(session, rebased, tick)),
    /** For a change of the run on the stage. `apply` gets it with the user's actions that are not shown yet. */
    change,
    inTurn: queue.add,
    undo: () => undo(session),
    back: (/** @type {any} */ state, /** @type {string} */ hash) => back(session, state, hash),
    revisit: (/** @type {string} */ hash) => revisit(session, hash),
    led: (/** @type {string} */ text, /** @type {number} */ count) => followHost(session, text, count),
    showOnly: (/** @type {string} */ text) => {
      parts.store.set({ fresh: true });
      showRun(session, text, true);
    },
    expect: (/** @type {Wanted} */ count) => expect(session, count),
    follow: (/** @type {Trace} */ trace, /** @type {Beginning | null} */ beginning) =>
      showRoomsRun(session, trace, beginning),
    own: () => stopFollowing(session),
    loadPast: () => loadPast(session),
    rerun: (/** @type {string} */ text) => {
      idle.acted();
      rerun(session, text);
    },
    redraw: session.draw,
    holdWith: (/** @type {Hold} */ hold) => (session.hold = hold),
    showConsequence: (/** @type {string[]} */ added) => {
      harm.expect({ isFault: true, isHeld: true });
      harm.update();
      session.consequence.expect(added, true);
      session.consequence.follow();
    },
    noted: address.writeSoon,
    writeAddress: address.write,
    visibilityChanged: () => {
      idle.restart();
      visibilityChanged(session);
    },
    flip: (/** @type {string} */ text) => flip(session, text),
    understood: (/** @type {{id: string, revision: number}} */ ack) => acknowledged(session, ack),
    /** @param {Refusal} [refusal] @param {{id: string}} [command] */
    refused: (refusal, command) => (command && "steps" in command ? pictures.giveUp() : refused(session, refusal, command)),
    opening: () => opening(session, withSent(joinUntil(parts.store.get()), session.sent.filter((one) => "revision" in one))),
    failed: () => {
      session.hasFailed = true;
      pictures.giveUp();
      noteAnswers(session);
    },
    withSent: () => requested(session),
    connected: () => {
      connected(session);
      pictures.askAgain();
    },
  };
}

/** The scenario with all changes that were sent. @param {Session} session */
const requested = ({ parts, sent }) => withSent(joinUntil(parts.store.get()), sent);

/** @param {Session} session */
function noteAnswers({ parts: { store, history }, sent, trace, hasFailed, queue }) {
  const isDrawn = sameRun(store.get().trace.header?.text, trace.header?.text);
  const unanswered = !hasFailed && (sent.length > 0 || !isDrawn);
  store.set({ unanswered, canUndo: history.canUndo() || !queue.isEmpty(), canRedo: history.canRedo() });
}

/** A reload must not lose the actions that wait for their turn. @param {Session} session */
function showWaitingActions(session) {
  const { parts: { store, history }, address, queue } = session;
  if (queue.isEmpty()) history.endPreview();
  else history.preview(queue.outcome(requested(session)), address.placeAhead(store.get().tick + 1));
  address.writeSoon();
  noteAnswers(session);
}

/** A waiting action that changes nothing, such as a repeated one, is no step for Undo. @param {Session} session */
function undo(session) {
  const outcome = () => session.queue.outcome(requested(session));
  const before = outcome();
  while (session.queue.withdrawLast()) if (!sameParts(outcome(), before)) return;
  session.parts.history.undo();
}

/** Undo and the address get a change when it is sent, so neither depends on the server's answer.
 * @param {Session} session @param {string} text
 * @param {{tick?: number, count?: number | null, sameStep?: boolean}} place of the playhead in that run */
function remember({ parts: { store, history }, address }, text, { tick, count = null, sameStep }) {
  // Free play has so many changes that they would push earlier pages out of the browser's history.
  const sameEntry = !hasEnd(text) && !hasEnd(history.current());
  address.outdate();
  store.set({ awaitedStep: 0 });
  return history.push(text, count, { ...address.placeAhead(hasEnd(text) ? undefined : tick), sameEntry, sameStep });
}

/** The history has the scenario as the page has spelled it. @param {Session} session @param {Trace} trace */
function settleHistory({ parts: { history }, sent }, trace) {
  if (sent.length === 0 && trace.header) history.settle(joinUntil(runOf(trace)));
}

/** A live run goes on from where it was when the page was hidden. @param {Session} session */
function visibilityChanged({ trace, follows, parts: { playback } }) {
  if (isLive(trace) && playback.playing && !follows) playback.seek(playback.count, playback.fraction);
}

/** A new connection counts its revisions from the start. @param {Session} session */
function connected(session) {
  session.trace = { ...session.trace, revision: 0 };
  session.extendsAfter = 0;
  session.long.askAgain();
  for (const change of session.sent) change.revision &&= 0;
}

/** @param {Session} session @param {FrameTrace} frame */
function takeFrames(session, frame) {
  if (session.ignoresUntil || session.follows) return;
  const changes = frame.header ? takeArrived(session.sent, frame.revision) : [];
  if (frame.done) session.extendsAfter = 0;
  if (changes.length > 0 && frame.header?.live && session.trace.header && !session.parts.isHidden()) paintFirst();
  takeFrame(session, frame, {
    gap: () => {
      session.needsPast = true;
      request(session, withSent(joinUntil(session.parts.store.get()), [...changes, ...session.sent]));
    },
    began: (next) => startRun(session, next, frame, changes),
    draw: () => (frame.header ? showEverywhere(session, session.trace) : isFarFromWanted(session) || session.drawRest()),
  });
  if (changes.length > 0) settleHistory(session, session.trace);
  // “Start a new run” may bring the run that is here already, which `takeFrame` does not draw.
  if (frame.done && session.wanted !== null && isLive(session.trace)) session.drawRest();
  else if (session.hold?.isAwaited()) session.draw();
  session.long.heard();
  noteAnswers(session);
  session.consequence.follow();
}

/** The playhead goes to the last event that has come. @param {Session} session */
function stopLoading(session) {
  session.long.cancel();
  expect(session, session.trace.events.length);
  session.draw();
}

/** Another's run, as far as it has come.
 * @param {Session} session @param {Trace} trace @param {Beginning | null} beginning */
function showRoomsRun(session, trace, beginning) {
  Object.assign(session, { follows: true, ignoresUntil: "", sent: [], needsPast: false });
  session.harm.cancel();
  session.wanted ??= session.parts.store.get().count;
  const begin = beginning && (() => startRun(session, trace, beginning));
  takeTrace(session, trace, begin, () => showEverywhere(session, session.trace));
}

/** From here on it is one's own: a list that nobody else adds to. @param {Session} session */
function stopFollowing(session) {
  if (!session.follows) return;
  const { trace } = session;
  Object.assign(session, { follows: false, trace: { ...trace, events: [...trace.events] } });
  session.draw();
}

/** @param {Session} session */
function loadPast(session) {
  if (session.needsPast) return;
  session.needsPast = true;
  session.wanted ??= session.parts.store.get().count;
  request(session, requested(session));
}

/** A run comes again from its first event if it has become free play, or if its past was skipped. The stage must not
 * go back meanwhile. A short past comes in several frames, and is of no use before the last.
 * @param {Session} session @param {Trace} trace */
function isBehindPlayhead({ wanted, parts }, trace) {
  const shown = parts.store.get().trace;
  if (trace.events.length < wholeFrom(trace.events)) return true;
  if (wanted === null || !isLive(trace) || trace.done || isAmong(wanted, trace.events)) return false;
  if (isLive(shown)) return wholeFrom(shown.events) > 0 && commonCount(trace.events, shown.events) === 0;
  return typeof wanted === "object" && "tick" in wanted;
}

/** The run as it is now, everywhere on the page. @param {Session} session @param {Trace} whole */
function showEverywhere(session, whole) {
  if (isBehindPlayhead(session, whole)) return;
  const trace = session.hold ? session.hold.visible(whole, session.sent.length === 0) : whole;
  if (trace) drawTogether(() => showTrace(session, trace));
}

/** @param {Session} session @param {Trace} trace */
function showTrace(session, trace) {
  const { store, diagram, playback } = session.parts;
  const before = store.get();
  const story = readStory(trace, before.story);
  if (isLive(trace)) prepareLive(session, trace);
  const { count, fraction, tick } = placeIn(session, trace, before.count);
  const { selection } = before;
  const lost = selection?.type === "message" && trace.done && !story.byName.has(selection.name);
  const held = lost ? null : selection;
  const hidden = isLive(trace) && !isLive(before.trace) && !session.follows && { spoilers: false };
  store.set({ trace, story, count, now: stateAt(trace, count), selection: held, ...hidden });
  diagram.update({ trace, story, count, selection: held, ...hidden });
  playback.setTimes(diagram.times(), playbackOptions(trace));
  const onlyGrew = isLive(trace) && trace.events === before.trace.events && count === before.count;
  const moves = playback.playing ? count !== before.count && !session.follows : !onlyGrew;
  const displaced = tick !== undefined && tick !== tickNow(trace, playback.count, playback.fraction);
  if (moves || displaced) playback.seek(count, fraction);
  else if (count !== playback.count) playheadMoved(session, playback.count);
  session.harm.update();
  if (session.plays && session.wanted === null) {
    session.plays = false;
    if (!prefersLessMotion() && (isLive(trace) || !isAtEnd(store.get()))) playback.play();
  }
  if (isComplete(trace)) compareDigest(session, trace);
  session.address.writeSoon();
  noteAnswers(session);
}

/** A live run grows without a new revision. Without a position, it plays from its start.
 * In a given state it waits at the end of tick 0, so that the user can choose what happens first.
 * @param {Session} session @param {Trace} trace */
function prepareLive(session, trace) {
  session.parts.store.set(runOf(trace));
  if (session.wanted !== "best" || session.follows || isReplaced(session)) return;
  const plays = !trace.header?.starts_paused || trace.header.do.length > 0;
  Object.assign(session, { wanted: plays ? 0 : AFTER_START, untouched: false, plays });
}

/** Whether another run was asked for; `wanted` is then a position in that run. @param {Session} session */
const isReplaced = ({ sent }) => sent.some(({ added, removed }) => added.length + removed.length === 0);

/** @param {Pick<SentChange, "added" | "removed">[]} changes */
const isAction = (changes) => changes.some(({ added, removed }) => added.length + removed.length > 0);

/** A new revision: where to stand in it, and the address it has.
 * @param {Session} session @param {Trace} next @param {Beginning} frame @param {SentChange[]} [changes] */
function startRun(session, next, { keep }, changes = []) {
  const { trace: old, parts: { store, history } } = session;
  const text = joinUntil(runOf(next));
  const isFree = isLive(old) || (isLive(next) && isAction(changes));
  session.wanted ??= (isFree ? positionInFreePlay(session, old, changes) : positionBeforeEnd(session, old, changes, keep));
  const isNews = old.header && changes.length + session.sent.length === 0 && !sameRun(text, history.current());
  if (isNews) {
    session.address.write();
    remember(session, text, { count: store.get().count });
  } else settleHistory(session, next);
  store.set({ ...runOf(next), canUndo: history.canUndo(), canRedo: history.canRedo(), full: false });
}

/** @param {Session} session @param {Trace} old @param {SentChange[]} changes @returns {Wanted} */
function positionInFreePlay(session, { events }, changes) {
  const { count, tick, latestActions } = session.parts.store.get();
  const added = changes.flatMap((one) => one.added);
  // The kernel may put an action before an earlier one of the same tick, and the playhead is to show both.
  if (latestActions?.added.some((one) => added.includes(one))) added.push(...latestActions.added);
  if (isAction(changes)) session.untouched = false;
  return { events, count, tick, ...(added.length > 0 && { added }) };
}

/** In a run that keeps its end. It shows the result in a lesson, and when the past of the paused run was edited.
 * @param {Session} session @param {Trace} old @param {SentChange[]} changes @param {number} keep @returns {Wanted} */
function positionBeforeEnd(session, old, changes, keep) {
  const { store, hasTask } = session.parts;
  const { count, description, playing, aim, latestActions } = store.get();
  const ticksNow = [viewOf(store).next, latestActions?.tick];
  const isNow = changes.some(({ added }) => added.some((one) => playing || ticksNow.includes(tickOf(one))));
  if (isNow && (aim || !hasTask?.())) {
    session.plays = !showsConsequence(session) && isAtEnd(store.get());
    return positionInFreePlay(session, old, changes);
  }
  if (playing) return count;
  if (session.untouched || count > keep) session.consequence.abandon(); // the result is shown immediately
  if (!session.untouched) return countAfterChange(old.events, keep, count);
  const asked = presetTick(description, old.header?.text);
  session.untouched = asked === 0;
  return countWhenUntouched(old.events, count, asked);
}

/** Where the playhead goes. A changed live run keeps its tick if it can, also one without events.
 * @param {Session} session @param {Trace} trace @param {number} count
 * @returns {{count: number, fraction?: number, tick?: number}} */
function placeIn(session, trace, count) {
  const { wanted } = session;
  if (wanted === null || (isLive(trace) && isReplaced(session))) return { count: Math.min(count, trace.events.length) };
  const action = typeof wanted === "object" && "added" in wanted ? wanted : null;
  const arrived = typeof wanted === "number" ? trace.events.length >= wanted
    : action && hasEffectArrived(action, trace.events, action.added);
  const keepsTick = !action && typeof wanted === "object" && "tick" in wanted && isAmong(wanted, trace.events);
  if (arrived || keepsTick || (trace.partial ? isAmong(wanted, trace.events) : trace.done)) session.wanted = null;
  const { description } = session.parts.store.get();
  const shown = countToShow(wanted, trace.events, presetTick(description, trace.header?.text));
  const before = typeof wanted === "object" && "events" in wanted ? wanted.tick : undefined;
  if (!isLive(trace) || before === undefined) return { count: shown };
  const fraction = fractionAtTick(trace.events, shown, before + 0.5);
  return { count: shown, fraction, tick: tickNow(trace, shown, fraction) };
}

/** @param {Session} session @param {Trace} trace */
function compareDigest(session, trace) {
  const promised = session.digest;
  session.digest = "";
  if (promised && !trace.digest.startsWith(promised)) session.parts.changed();
}

/** The playback stands somewhere else. @param {Session} session @param {number} count */
function playheadMoved(session, count, fraction = 0) {
  const { store } = session.parts;
  const { trace } = store.get();
  const tick = tickNow(trace, count, fraction);
  extendAhead(session, count);
  if (count === store.get().count) return store.set({ tick });
  store.set({ count, tick, now: stateAt(trace, count), latestActions: null });
  session.long.askForMissing();
  session.address.writeSoon();
}

/** Asks for more of a live run that is being watched. @param {Session} session @param {number} count */
function extendAhead(session, count) {
  const { playback, isHidden } = session.parts;
  if (!playback.playing || session.follows || isHidden() || performance.now() < session.extendsAfter) return;
  const until = untilNeeded(session.trace, count, playback.speed);
  if (until !== null) extend(session, until);
}

/** @param {Session} session @param {number} until */
function extend(session, until) {
  if (session.sent.length > 0 || session.extendsAfter === Infinity) return;
  session.extendsAfter = Infinity;
  session.parts.socket.extend(until);
}

/** Whether nothing but the end of the run follows the playhead.
 * @param {{trace: Trace, count: number}} state */
export const isAtEnd = ({ trace, count }) => trace.done && !goesOn(trace) && count >= trace.events.length - 1;

/** What the actions are judged by. @param {Store} store @returns {import("../interventions/intervention.js").View} */
export function viewOf(store) {
  const { trace, story, description, count, now, tick, hidesTwins, hidesLies, latestActions } = store.get();
  const { continues } = permissions(store.get());
  return { ...actingIn(trace, count, tick), story, description, count, now, continues, hidesTwins, hidesLies, latestActions };
}

/** A person moved the playhead.
 * @param {Session} session @param {number} count Infinity: the end of the run, also if it has yet to arrive */
function seek(session, count, stepped = false) {
  const { playback, store } = session.parts;
  const { trace } = store.get();
  const arriving = !session.follows && (!isComplete(trace) || session.sent.length > 0);
  session.wanted = (count === Infinity && arriving) || (trace.partial && count > trace.events.length) ? count : null;
  Object.assign(session, { untouched: false, plays: false, stepped });
  session.consequence.abandon();
  store.set({ showsWholeRun: true, latestActions: null });
  playback.pause();
  playback.seek(Math.min(Math.max(count, 0), trace.events.length));
  session.long.sought();
  session.address.writeSoon();
}

/** Plays from the playhead. Only a recording or a run with an end begins again at its end.
 * @param {Session} session */
function toggle(session) {
  if (session.hold?.isReached()) return session.hold.release();
  const { playback, store } = session.parts;
  const rewinds = !isLive(session.trace) || limitOf(session.trace) === "recording";
  if (!playback.playing && rewinds && isAtEnd(store.get())) playback.seek(0);
  // An action that is arriving still has to move the playhead to its effect.
  if (typeof session.wanted !== "object") session.wanted = null;
  Object.assign(session, { untouched: false, stepped: false });
  playback.toggle();
  session.consequence.keepPlaying();
  session.long.sought();
}

/** A task and a drawn diagram show their result immediately. @param {Session} session */
const showsConsequence = ({ parts: { store, hasTask, isStudent } }) =>
  !(isStudent || hasTask?.() || store.get().description.drawn);

/** @param {Session} session @param {Change} change */
function act(session, { add, remove, also = [], plays = false, notice, needsNoRequest }) {
  const view = viewOf(session.parts.store);
  const asked = inSharedTick(add === null ? also : [add, ...also], remove, view);
  // A teacher's run has a rule of its own for faults that share a tick.
  const mayShareTick = !session.hold && !session.parts.playback.playing;
  session.parts.store.set({ latestActions: mayShareTick ? latestActionsAfter(asked, view) : null });
  const held = session.hold?.act(asked);
  const added = held ?? asked;
  session.digest = "";
  session.parts.store.set({ fresh: false, showsWholeRun: session.stepped });
  if (held) session.harm.cancel();
  else expectHarm(session, added);
  // The run that is on its way would begin at its start, and hide the action.
  if (isReplaced(session) && session.wanted === "best" && permissions(session.parts.store.get()).continues) {
    Object.assign(session, { wanted: endOfTick(session.parts.store.get().tick), untouched: false });
  }
  if (held || session.hold?.staysPaused(added)) session.consequence.abandon();
  else if (showsConsequence(session)) session.consequence.expect(added, plays || !session.stepped, needsNoRequest);
  else if (plays && isFreePlay(view)) session.plays = true;
  send(session, { added, removed: remove });
  if (notice) session.parts.toast?.(notice);
  session.parts.acted?.();
}

/** Lets the run pause at the harm that a change may do. A lesson decides itself where its run stops.
 * @param {Session} session @param {string[]} added */
function expectHarm({ harm, parts: { store, hasTask } }, added) {
  const { aim, scenario } = store.get();
  const all = [...interventionsOf(scenario), ...added];
  if (aim || !hasTask?.()) harm.expect({ isFault: added.some((text) => roleOf(text, all) === "fault") });
}

/** @param {Session} session @param {Pick<SentChange, "added" | "removed">} asked
 * @param {boolean} [sameStep] one Undo takes it back together with the change before */
function send(session, asked, sameStep = false) {
  const { tick } = session.parts.store.get();
  const { added, removed } = asked;
  const latest = Math.max(...added.map(tickOf));
  const until = untilForAction(session, latest);
  const changed = withChanges(requested(session), [...removed, ...added], added);
  const text = until === 0 && added.length + removed.length === 1 ? undefined : lasting(session, changed, until);
  const change = transmit(session, { ...asked, tick, text });
  // In free play, Undo does not go back in time, so it needs no place.
  if (!isLive(session.trace)) session.address.write();
  change.step = remember(session, text ?? changed, { tick: Math.max(latest, tick), sameStep });
  noteAnswers(session);
}

/** @param {Session} session @param {Omit<SentChange, "id">} change @returns {SentChange} */
function transmit(session, change) {
  const { socket, store } = session.parts;
  const { text, added, removed } = change;
  const near = session.long.nearIn(joinUntil(store.get()));
  const sendOne = () => (added.length > 0 ? socket.add(added[0], near) : socket.remove(removed[0], near));
  // Each action needs its own answer, or the last one would be refused for a mistake in an earlier one.
  const sent = { ...change, id: text === undefined ? sendOne() : socket.open(opening(session, text), isAction([change])) };
  session.sent.push(sent);
  session.hasFailed = false;
  return sent;
}

/** An action at the end of a compared run gets so many ticks, if it has less than half of them. */
const AFTER_ACTION_TICKS = 100;

/** The `until` that an action needs; 0 if the run is long enough.
 * @param {Session} session @param {number} tick of the action; negative if it has none */
function untilForAction(session, tick) {
  const { trace, parts: { store, hasTask } } = session;
  const coming = isReplaced(session) && permissions(store.get()).continues && splitUntil(requested(session));
  if (coming) return Math.max(coming.until, Math.max(tick, store.get().tick + 1) + CONSEQUENCE_TICKS);
  const left = (trace.header?.until ?? Infinity) - tick;
  if (!isLive(trace) && permissions(store.get()).continues) {
    // The page announces the scenario's later faults, so the run must reach them.
    const rows = trace.accounts.at(-1)?.lines.filter(({ number }) => number) ?? [];
    return Math.max(Math.max(tick, store.get().tick + 1) + CONSEQUENCE_TICKS, ...rows.map((row) => row.tick));
  }
  if (tick < 0) return 0;
  if (isLive(trace)) return left < 1 ? tick + 2 * AHEAD_TICKS : 0;
  const atEnd = isAtEnd(store.get()) && tick >= store.get().tick;
  return !hasTask?.() && left < (atEnd ? AFTER_ACTION_TICKS / 2 : 1) ? tick + AFTER_ACTION_TICKS : 0;
}

/** The changed run, as free play if that is permitted. @param {Session} session @param {string} text
 * @param {number} until see `untilForAction` */
const lasting = ({ parts }, text, until) =>
  (permissions(parts.store.get()).continues ? asFreePlay(text, until) : joinUntil({ scenario: text, until }));

/** Asks for a run in place of all that was asked for. @param {Session} session @param {string} text */
function request(session, text) {
  session.consequence.abandon();
  session.parts.store.set({ latestActions: null });
  session.sent = [];
  const change = transmit(session, { text, added: [], removed: [] });
  noteAnswers(session);
  return change;
}

/** As `request`, for a run that the user has chosen. @param {Session} session @param {string} text
 * @param {Parameters<typeof remember>[2]} place */
function requestAndRemember(session, text, place) {
  request(session, text).step = remember(session, text, place);
  noteAnswers(session);
}

/** Another run altogether: a preset, or other parameters.
 * @param {Session} session @param {string} text
 * @param {boolean} atResult whether the playhead goes to where most is to be seen */
function open(session, text, atResult) {
  const { store, playback } = session.parts;
  playback.pause();
  session.address.write();
  session.hold?.open(text);
  session.harm.cancel();
  if (atResult) Object.assign(session, { wanted: "best", untouched: true, stepped: false });
  if (atResult) store.set({ fresh: true, selection: null, showsWholeRun: false });
  requestAndRemember(session, text, { count: session.untouched ? null : store.get().count });
}

/** Plays a changed run from the end of a tick. @param {Session} session @param {string} text @param {number} tick */
function replay(session, text, tick) {
  const { store } = session.parts;
  const pausesAgain = !store.get().playing && showsConsequence(session);
  const isHeld = session.hold?.change(text);
  session.address.write();
  expect(session, endOfTick(tick));
  session.plays = !(pausesAgain || isHeld);
  store.set({ fresh: false, showsWholeRun: false });
  const until = untilForAction(session, Math.max(...interventionsOf(text).map(tickOf)));
  requestAndRemember(session, lasting(session, text, until), { tick });
  if (!isHeld) expectHarm(session, interventionsOf(text));
  if (pausesAgain && !isHeld) session.consequence.expect([], true);
}

/** The protocol's code has changed. A digest does not cover texts, so no event is reused; a new
 * connection has none either. @param {Session} session @param {string} text */
function rerun(session, text) {
  const { socket, history, memory, playback } = session.parts;
  if (!isLive(session.trace)) playback.pause();
  session.consequence.abandon();
  memory.clear();
  history.settle(text);
  Object.assign(session, { trace: { ...session.trace, digest: "" }, ignoresUntil: "", sent: [] });
  noteAnswers(session);
  socket.rest();
  socket.open({ scenario: text, have: 0, digest: "" });
  socket.retry();
}

/** Somebody else says which run it is to be, and where in it to stand.
 * @param {Session} session @param {string} text @param {number} count */
function followHost(session, text, count) {
  session.address.write();
  expect(session, count);
  remember(session, text, { count });
  showRun(session, text);
}

/** Where to stand in the run that comes. @param {Session} session @param {Wanted} count */
function expect(session, count) {
  session.parts.playback.pause();
  Object.assign(session, { wanted: count, untouched: false, digest: "" });
}

/** The browser went back or on in its history.
 * @param {Session} session @param {any} state @param {string} hash */
function back(session, state, hash) {
  const { history, store } = session.parts;
  const tick = entryOf(state)?.tick;
  const wanted = tick === undefined ? readFragment(hash).wanted : endOfTick(tick);
  const text = history.moved(state);
  session.queue.withdrawAll();
  const aim = readAim(hash);
  store.set({ canUndo: history.canUndo(), canRedo: history.canRedo() });
  if (aim || text !== null) store.set({ aim }); // else a link within the page was followed
  const { trace, scenario, until } = store.get();
  const target = splitUntil(text ?? "");
  const isLonger = target.until > until;
  if (text === null || (target.scenario === scenario && !isLonger && session.sent.length === 0)) {
    if (wanted !== "best") seek(session, typeof wanted === "number" ? wanted : countToShow(wanted, trace.events));
    return;
  }
  // In a live run only the change is taken back, not the time. A longer run is from before “Start a new run”.
  const keepsTime = isLive(trace) && !hasEnd(text) && sameSettings(text, scenario) && !isLonger;
  if (isLive(trace) && hasEnd(text)) session.parts.playback.pause();
  Object.assign(session, keepsTime ? { wanted: null } : { wanted, untouched: wanted === "best" });
  session.hold?.change(text);
  session.parts.returning?.(target.scenario);
  session.address.outdate();
  showRun(session, keepsTime ? joinUntil({ ...target, until }) : text, isLive(trace));
}

/** Another link to the run that is shown: its playhead and its digest count, as when the page opens.
 * @param {Session} session @param {string} hash */
function revisit(session, hash) {
  const { wanted, digest } = readFragment(hash);
  session.parts.playback.pause();
  // A live run may have grown since the link was written, and then has another digest.
  Object.assign(session, { wanted, untouched: wanted === "best", digest: isLive(session.trace) ? "" : digest });
  session.draw();
}

const AGAIN_MS = 1_000;

/** What to open, and how much of it is here. @param {Session} session @param {string} scenario */
function opening({ trace, long, wanted, needsPast, parts }, scenario) {
  const near = long.nearIn(scenario);
  const stays = trace.header && !hasEnd(scenario) && wanted === null && { tick: parts.store.get().tick };
  // A digest does not cover what is shown beside the events, and that differs in free play.
  const isUseless = hasEnd(scenario) === isLive(trace) || (needsPast && wholeFrom(trace.events) > 0);
  const held = isUseless ? { have: 0, digest: "" } : { have: trace.events.length, digest: trace.digest };
  return { scenario, ...held, ...stays, ...(near !== undefined && { near }) };
}

/** Shows a run: from memory where it is there, else as the server brings it. Until the server has
 * understood which run that is, what it says belongs to another.
 * @param {Session} session @param {string} text
 * @param {boolean} [only] runs that were asked for earlier are not shown meanwhile */
function showRun(session, text, only = false) {
  const { store, history, memory } = session.parts;
  const past = hasEnd(text) ? memory.get(text) : undefined;
  if (past) {
    session.trace = past.trace;
    store.set({ ...runOf(past.trace), canUndo: history.canUndo(), canRedo: history.canRedo() });
    session.draw();
  }
  const { id } = request(session, text);
  session.ignoresUntil = past || only ? id : "";
}

/** Goes to the original or the changed run, at the same tick. @param {Session} session
 * @param {string} text */
export function flip(session, text) {
  const { store, memory, playback } = session.parts;
  const { trace, count } = store.get();
  playback.pause();
  session.address.write();
  session.hold?.open(text);
  const stand = { events: trace.events, count };
  const past = hasEnd(text) ? memory.get(text) : undefined;
  const wanted = past ? sameMomentIn(stand, past.trace.events) : stand;
  Object.assign(session, { wanted, untouched: false, digest: "" });
  remember(session, text, { count });
  showRun(session, text);
}

/** The server has understood a command. @param {Session} session
 * @param {{id: string, revision: number}} ack */
export function acknowledged(session, { id, revision }) {
  const change = session.sent.find((one) => one.id === id);
  if (change) change.revision = revision;
  // A command that changes nothing brings no frame.
  if (change && !change.text && revision === session.trace.revision) {
    takeArrived(session.sent, revision);
    settleHistory(session, session.trace);
    noteAnswers(session);
  }
  if (session.hold?.isAwaited()) session.draw();
  session.consequence.follow();
  if (id !== session.ignoresUntil) return;
  session.ignoresUntil = "";
  session.trace = { ...session.trace, revision: revision - 0.5 };
}

/** The server has refused a command. What the page needs is asked for again in a moment.
 * @param {Session} session @param {Refusal} [refusal] @param {{id: string}} [command] */
export function refused(session, refusal, command) {
  const { socket, store, playback } = session.parts;
  session.wanted = null;
  session.consequence.abandon();
  const change = session.sent.find(({ id }) => id === command?.id);
  if (change) withdraw(session, change);
  else if (!command) session.sent = [];
  settleHistory(session, session.trace);
  showWaitingActions(session);
  session.extendsAfter = performance.now() + AGAIN_MS;
  session.long.askAgain();
  if (session.hold?.isAwaited()) session.draw();
  if (refusal?.full && isLive(session.trace)) {
    playback.pause();
    store.set({ full: true });
  }
  if (session.ignoresUntil) setTimeout(() => (session.ignoresUntil = socket.reopen()), AGAIN_MS);
}

/** The other unanswered changes still apply, also those that were sent together with the refused one.
 * @param {Session} session @param {SentChange} change */
function withdraw(session, change) {
  const { sent, parts: { store, history, socket } } = session;
  const position = sent.indexOf(change);
  const [before, after] = [position, position + 1].map((end) => withSent(joinUntil(store.get()), sent.slice(0, end)));
  const without = (/** @type {string} */ text) => rebase(text, after, before);
  const later = sent.slice(position + 1).map((one) => ({ ...one, text: one.text && without(one.text) }));
  const others = [...sent.slice(0, position), ...later];
  const needsResend = sent.some(({ text, revision }) => text && revision === undefined);
  history.withdraw(change.step, without);
  session.sent = others.filter(({ revision }) => !needsResend || revision !== undefined);
  for (const one of others.filter((other) => !session.sent.includes(other))) {
    socket.withdraw(one.id);
    transmit(session, one);
  }
}
