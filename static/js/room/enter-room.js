// The stage in a room: connects the stage, the room's socket and the panels, as the person's part
// (host, viewer or screen) requires.
import { NOBODY } from "./audience-texts.js";
import { countAfterStart } from "./class-positions.js";
import { createClassSteps } from "./class-steps.js";
import { createRoomHeader, whyClosed } from "./header.js";
import { createFutureSwitch } from "./hidden-future.js";
import { createHold, restoreUndo, wantsHold } from "./hold.js";
import { drawHold } from "./hold-panel.js";
import { sameHold } from "./hold-position.js";
import { createHostPanel } from "./host-panel.js";
import { forgetHostedRoom, rememberHostedRoom } from "./hosted-room.js";
import { loadGameLazily, loadGameSetupLazily, loadLessonLazily, loadPollsLazily } from "./lazy-loading.js";
import { createLeader, hasReached, playsAlong, shownIn } from "./lead-and-follow.js";
import { loadPastWhenNeeded } from "./load-past.js";
import { createLobby } from "./lobby.js";
import { createLostButton } from "./lost-button.js";
import { createMapSwitch } from "./map-switch.js";
import { createOwnSteps, createOwnTitle } from "./own-steps.js";
import { keepPlayheadInSight } from "./playhead-in-sight.js";
import { createRevealingFollower } from "./polls/played-reveal.js";
import { extendRunForHost } from "./projector/extend-run.js";
import { createProjector } from "./projector/view.js";
import { createRoomRun } from "./run.js";
import { createRoomSocket } from "./socket.js";
import { watchForStall } from "./stalled-run.js";
import { isOpen, isPlayed } from "./state.js";
import { createRunSwitch } from "./switch-run.js";
import { createStudent } from "./viewer.js";
import { createTokens } from "./tokens.js";
import { onUserInput } from "./user-input.js";
import { closeDeadConnections } from "../connection/idle-connections.js";
import { continues, joinUntil, splitUntil } from "../text/live-text.js";
import { showInDialog } from "../ui/dialog-message.js";
import { byId, set } from "../ui/dom.js";
import { onWake } from "../ui/page-visibility.js";

/** @typedef {import("./state.js").SplitState} RoomState */
/** @typedef {import("../wire.js").RoomChange} RoomChange */
/** @typedef {import("./socket.js").Me} Me */
/** @typedef {import("./stage-in-room.js").InRoom} InRoom */
/** @typedef {import("./types.js").Place} Place */
/** @typedef {import("./types.js").Stage} Stage */

const ABOUT_THE_RUN = new Set([
  "show", "playhead", "gather", "ask", "play", "act", "late", "unmask", "endgame"]);

/** Whether any of these is about what is on the stage, by somebody else; not knowing counts.
 * @param {RoomChange[] | null} changes @param {number} [seat] */
export const changedByOthers = (changes, seat) => changes === null || changes.some(
  ({ kind, actor }) => ABOUT_THE_RUN.has(kind) && actor !== seat);

/** Whether the server has chosen the run or the playhead, as it does for a lesson's step and for the
 * evidence of an answer. The host who asked for it must follow too.
 * @param {RoomChange[] | null} changes */
const shownByServer = (changes) =>
  Boolean(changes?.some(({ kind, body }) => body.evidence || ((body.position || kind === "ask") && body.scenario)));

/** @param {RoomChange[] | null} changes */
const opensVote = (changes) => changes?.some(({ body }) => body.options || body.to === "vote2");

/** The seat that has last chosen what the class sees, if any of these changes says so.
 * @param {RoomChange[] | null} changes */
const lastToLead = (changes) =>
  changes?.findLast((one) => ABOUT_THE_RUN.has(one.kind) || one.kind === "lobby" || shownByServer([one]))?.actor;

/** While the class plays the run, the host's stage has it as the class has it.
 * @param {Stage} stage @param {boolean} played */
function yieldTo({ own, session }, played) {
  if (played) return own.rest();
  session.own();
  own.retry();
}

/** @param {import("../wire.js").RoomState} state @returns {RoomState} */
const split = (state) => ({ ...state, ...splitUntil(state.scenario) });

/** @param {string} code @param {string} mode @param {string} shown @returns {Place} */
const outside = (code, mode, shown) => ({
  code, mode, shown, me: null, state: null, crowd: NOBODY, people: [], told: {}, game: null,
  known: new Set(), exploring: false, mine: "", offered: "", over: "", link: "connecting", stalled: false,
});

/** @param {Stage} stage @param {InRoom} inRoom */
export function enterRoom(stage, inRoom) {
  const { code, mode, fragment } = inRoom;
  const page = byId("stage").ownerDocument;
  const keys = createTokens(code, mode, fragment);
  const place = outside(code, mode, stage.store.get().scenario);
  let ready = false;
  let yielded = false;
  /** A host's stage has gone to the room's place since it last told its own, which may still be on its way. */
  let isOvertaken = false;
  /** The events of a hold lack their verdicts, which their digest does not show. */
  let lacksVerdicts = false;
  /** The notice that a vote did not count would be untrue beside the next vote. */
  let nextVote = new AbortController();
  const socket = createRoomSocket({
    origin: stage.origin,
    hello: () => {
      const claim = lacksVerdicts ? undefined : run.claim();
      return { code, ...keys.credentials(), screen: mode === "screen", run: claim, present: run.takesPresent() };
    },
    onWelcome: (me, state) => welcomed(me, split(state)),
    onRestored: () => page.location.reload(),
    onState: (state, changes) => changed(split(state), changes), onRole: becomes,
    onTrace: (frame) => {
      lacksVerdicts = !frame.done && (lacksVerdicts || Boolean(place.state?.held));
      return run.hear(frame);
    },
    onCaptions: (captions) => steps.take(captions),
    onOwnSteps: (ownSteps) => put({ ownSteps }),
    onFault: stage.broke,
    onCrowd: counted, onPeople: (people) => put({ people }),
    onTold: (told) => put({ told: { ...place.told, ...told } }), onGame: (game) => put({ game }),
    onLink: (link, loss) => put({ link, checking: false, lostBy: link === "open" ? undefined : loss?.code ?? place.lostBy }),
    onChecking: checks,
    onSecret: (kind, fresh) => {
      keys.put({ [kind === "host" ? "secret" : kind]: fresh });
      if (kind === "projector") put({});
      else desk?.linked(kind);
    },
    onRefusal: ({ sentence, hint }, command) => {
      if ([game, gameSetup].some((form) => form.showsRefusal(command, { sentence, hint }))) return;
      if (command && "extend" in command) return; // usually somebody else was first
      const dialog = [...page.querySelectorAll("dialog")].findLast(({ open }) => open);
      if (dialog && mode === "host") showInDialog(dialog, `${sentence} ${hint}`.trim());
      else stage.toast(sentence, { hint, bad: true, until: command?.vote && nextVote.signal });
      desk?.draw(place);
      runSwitch?.refused();
      mine?.refused();
      questions.refused(command);
    },
    onOut: (end, refusal) => {
      takeHold(null);
      student.free();
      if (mode === "host") forgetHostedRoom(code);
      if (mode !== "viewer") keys.awaitNewSecret(/** @type {Window} */ (page.defaultView));
      put({ over: whyClosed(end, refusal, mode) });
    },
  });
  const leads = () => mode === "host" && !isPlayed(place.state);
  const follows = () => !leads() && !place.exploring && !place.over;
  const run = createRoomRun((...shown) => follows() && stage.session.follow(...shown), (resend) => socket.command({ resend }));
  const follower = createRevealingFollower(stage, socket.now, bring, arrived, (revealing) => put({ revealing }));
  const steps = createClassSteps({ stage, place, socket }, inRoom.watch, { follows, loadWhole: run.loadWhole, shown: () => leader?.known(stage.store.get()) });
  const hold = mode === "host" ? createHold(stage, () => !place.over && wantsHold(place)) : null;
  const leader = mode === "host"
    ? createLeader(stage.store, lead,
      () => !place.over && leads() && follower.settled() && !runSwitch?.isSwitching() && !hold?.isAwaited() && !steps.isAwaited(),
      () => stage.playback.fraction, () => (place.idle ? place.state : null)) : null;
  const runSwitch = mode === "host" ? createRunSwitch({ stage, place, socket }, switched) : null;
  const mine = mode === "host" ? createOwnSteps({ stage, place, socket, put }, inRoom.watch) : null;
  const ownTitle = mode === "host" ? null : createOwnTitle({ stage, place }, follows);
  const student = createStudent({ stage, place, put, socket, follower, reins: inRoom.reins });
  const desk = mode === "host"
    ? createHostPanel({ place, socket, keys, stage, showAsFound }) : null;
  const projectorLink = () => desk?.projectorLink() ?? "";
  const lobby = mode === "viewer" ? null : createLobby({ stage, place, socket }, projectorLink);
  const lost = mode === "viewer" ? createLostButton({ stage, place, socket }) : null;
  const future = createFutureSwitch({ stage, place, socket });
  const map = createMapSwitch({ stage, place, socket });
  const projector = mode === "screen" ? createProjector(place) : null;
  const questions = loadPollsLazily({ stage, place, socket, reins: inRoom.reins, put });
  const game = loadGameLazily({ stage, place, socket, reins: inRoom.reins });
  const gameSetup = loadGameSetupLazily({ stage, place, socket });
  const lesson = loadLessonLazily({ stage, place, socket, reins: inRoom.reins, explore: student.explore }, fragment);
  const strip = createRoomHeader({ ...student, desk: () => desk?.open(), projectorLink,
    game: gameSetup.open, showSteps: () => mine?.show(), hideSteps: () => mine?.hide(),
    ask: questions.open, lesson: lesson.open, gather: () => socket.command({ gather: true }),
    takeBack: () => socket.command({ takeback: true }) });

  /** @param {Partial<Place>} patch */
  function put(patch) {
    Object.assign(place, patch);
    if (patch.state) place.known.add(patch.state.scenario);
    if (patch.state) run.reach(patch.state.playhead.count);
    if (!ready) return;
    const stance = place.over ? "over" : leader ? "lead" : place.exploring ? "explore" : "follow";
    set(page.body, { "data-room": stance });
    strip.draw(place);
    desk?.draw(place);
    for (const part of [steps, mine, ownTitle, future, map, lobby, lost, projector]) part?.draw();
    lesson.draw();
    questions.draw();
    game.draw();
  }

  /** @param {import("../connection/reconnecting-socket.js").What} update */
  function lead(update) {
    isOvertaken = false;
    socket.command(update);
  }

  function takeOver() {
    if (place.idle) leader?.takeOver();
    place.idle = false;
  }

  /** The stage has the room's run and playhead. */
  function arrived() {
    leader?.known(stage.store.get());
    steps.arrived();
  }

  /** @param {RoomState["held"]} held */
  function takeHold(held) {
    if (hold) hold.take(held);
    else stage.store.set({ held });
  }

  /** Asks for the names if somebody new has joined. @param {Place["crowd"]} crowd */
  function counted(crowd) {
    const named = new Set(place.people.map(({ seat }) => seat));
    if (crowd.seats.some((seat) => !named.has(seat))) socket.command({ people: true });
    put({ crowd });
  }

  function showAsFound() {
    stage.store.set({ showsWholeRun: false });
    const shown = stage.store.get();
    const { count, playing, speed } = shown;
    leader?.known(shown);
    lead({ show: { scenario: joinUntil(shown), playhead: { count, playing, speed }, found: true } });
  }

  /** Who leads opens it; to the others it comes. @param {RoomState} state */
  function bring({ scenario, until, playhead: { count } }, onlyRest = false) {
    if (onlyRest) return void stage.own.extend(until);
    if (leads()) return stage.session.led(joinUntil({ scenario, until }), count);
    stage.session.expect(count);
    run.again(scenario);
  }

  /** @param {Me} me @param {RoomState} state */
  function welcomed(me, state) {
    const first = place.me === null;
    const skipsChanges = state.revision !== place.state?.revision;
    place.idle ??= me.role === "cohost";
    keys.seated(me);
    if (reloadsFor(state)) return;
    if (!sameHold(state.held, place.state?.held)) takeHold(state.held);
    put({ me, state });
    if (becomes(me.role)) return;
    if (leads() && stage.store.get().link === "lost") stage.own.retry(); // the welcome has the pass for a full server
    if (mode === "host" && me.creator) rememberHostedRoom(code);
    if (hold && first) restoreUndo(stage, state);
    student.greet();
    // The page was left while the dialog “Traitor game” was open.
    if (leader && first && !place.idle && state.rules && !state.lobby) socket.command({ rules: false });
    if (leader && state.revision === 0) begin(state);
    else if (first && hasPressedPlay(state)) leadFrom(state);
    else if (skipsChanges || !leader) changed(state, null);
    else keepUp(state);
    if (leader && first) skipStart(); // the run may have come before the room's answer
    runSwitch?.seated();
  }

  /** Nobody has done anything yet: what this stage shows is what the room shall see.
   * @param {RoomState} state */
  function begin(state) {
    socket.command({ lobby: true });
    if (/[#&]game\b/.test(fragment)) socket.command({ rules: true });
    stage.store.set({ spoilers: false });
    leadFrom(state);
  }

  /** The host has chosen a run of the protocol that the page shows. @param {RoomState} state */
  function switched(state) {
    follower.follow(state);
    skipStart();
  }

  /** Tells the room how this stage differs from it. @param {RoomState} state */
  function leadFrom(state) {
    leader?.known(shownIn(state));
    leader?.look();
  }

  /** The stage works before the room has answered. Following the room would then pause it again.
   * @param {RoomState} state */
  function hasPressedPlay({ scenario, playhead, held, question, lesson: tour }) {
    const shown = stage.store.get();
    return leads() && shown.playing && shown.scenario === scenario && !(playhead.playing || held || question || tour);
  }

  /** Before its nodes have started, a new or changed run shows nothing. A tour chooses its own moments. */
  function skipStart() {
    const { state } = place;
    const awaitsTour = /[#&]teach=/.test(fragment) && (state?.revision === 0 || state?.lobby);
    if (!state || state.lesson || state.question || awaitsTour) return;
    const { trace, count, playing } = stage.store.get();
    const started = countAfterStart(trace.events);
    if (leads() && !place.idle && follower.settled() && !playing && count < started) stage.session.seek(started);
  }

  /** @param {RoomState} state @param {RoomChange[] | null} changes */
  function changed(state, changes) {
    if (reloadsFor(state)) return;
    const actions = changes?.filter(({ body }) => !body.longer) ?? null; // each host extends a live run itself
    const actor = lastToLead(actions);
    if (actor !== undefined) place.idle = actor !== place.me?.seat;
    // The room has put this host's action after the one that the stage has followed meanwhile.
    const isLateEcho = isOvertaken && actions?.some(({ kind }) => kind === "show" || kind === "playhead") && !leader?.hasNews();
    const parted = state.curtain !== place.state?.curtain;
    const played = isPlayed(state) || isPlayed(place.state);
    const stepped = shownByServer(changes);
    if (stepped) stage.select(null);
    if (stepped && state.lesson?.since !== place.state?.lesson?.since) stage.branches.opening(state.scenario);
    // A game's run is no change of the run before it, and no original of the run after it.
    const leavesGame = (played && !isPlayed(state)) || changes?.some(({ kind }) => kind === "endgame");
    if (leavesGame && !place.exploring) stage.branches.opening(state.scenario);
    const answered = place.state?.question && !state.question && !state.lesson && !place.game;
    if (answered && mode === "viewer") stage.closePanel(); // on a phone, the empty tab covers the narration
    if (opensVote(changes)) {
      nextVote.abort();
      nextVote = new AbortController();
    }
    const gatheredBefore = place.state?.gathered;
    // The stage may be further already than what it has told the room.
    const isEcho = hold && !isLateEcho && !runSwitch?.isSwitching() && changes?.every(({ kind, actor }) =>
      actor === place.me?.seat && ["show", "playhead", "holds"].includes(kind));
    if (!isEcho && !sameHold(state.held, place.state?.held)) takeHold(state.held);
    put({ state });
    // The room has reset this with the question, so that its answer comes with the short version.
    if (isOpen(state)) stage.store.set({ showsWholeRun: false });
    if (leader && isPlayed(state) !== yielded) yieldTo(stage, yielded = !yielded);
    if (leader && (stepped || isLateEcho || (parted && played) || changedByOthers(actions, place.me?.seat))) {
      isOvertaken = true;
      follower.follow(leads() ? { ...state, curtain: state.held?.count ?? null } : state); // a question hides no events from a host
    } else if (leader) keepUp(state);
    // A question ends the step and the hold in the room as on this stage.
    if (changes?.some(({ kind }) => kind === "ask")) leader?.known(stage.store.get());
    leader?.look();
    runSwitch?.hear(state, gatheredBefore);
    if (!leader) student.hear(state, stepped || parted || changedByOthers(changes));
  }

  /** A projector or another host has extended the run before this host did, so the class is ahead.
   * A hidden page only loads the events: after minutes, loading all of them at once would take seconds.
   * @param {RoomState} state */
  function keepUp(state) {
    const shown = stage.store.get();
    if (!playsAlong(shown, state) || !continues(state, shown)) return;
    if (page.hidden) bring(state, true);
    else if (hasReached(shown.trace, state)) follower.follow(state);
    else follower.catchUp(state);
  }

  /** A hidden tab does not play, but the class has played on. */
  function woke() {
    if (page.hidden || place.over) return;
    closeDeadConnections();
    if (leads() && place.state && playsAlong(stage.store.get(), place.state)) follower.catchUp(place.state);
  }

  /** A class that plays on sends no change, so a page that was suspended must move its playhead itself.
   * @param {boolean} checking */
  function checks(checking) {
    put({ checking });
    if (!checking && follows() && place.state?.playhead.playing) follower.follow(place.state);
  }

  /** The server renders a page for one protocol, and a lesson may go on to another one.
   * @param {RoomState} state */
  function reloadsFor({ scenario }) {
    if (scenario.startsWith(`${stage.store.get().description.slug}/`)) return false;
    socket.close();
    page.location.reload();
    return true;
  }

  /** Another page is the right one for what one has become.
   * @param {import("./state.js").Role} role */
  function becomes(role) {
    const { location } = /** @type {Window} */ (page.defaultView);
    const modeOfRole = role === "cohost" ? "host" : role;
    const wrong = mode !== "screen" && mode !== modeOfRole;
    if (wrong) location.replace(role === "viewer" ? `/j/${code}` : `/room/${code}/${modeOfRole}`);
    else if (place.me) put({ me: { ...place.me, role } });
    return wrong;
  }

  ready = true;
  drawHold(stage, hold && { ask: questions.open, release: hold.release });
  stage.store.watch(["held"], ({ held }) => {
    future.draw();
    // An open “Share” would make a picture or a file of the whole run.
    if (held && mode === "viewer") for (const dialog of page.querySelectorAll("dialog")) dialog.close();
    // The last answer would pass for the verdict on the new fault.
    const { question } = place.state ?? {};
    if (hold && held && !place.idle && question?.phase === "reveal") socket.command({ phase: { question: question.number, to: "done" } });
  });
  keepPlayheadInSight(stage, follows);
  if (mode !== "host") loadPastWhenNeeded(stage, () => (follows() ? run.loadWhole() : stage.session.loadPast()), follows);
  if (mode === "screen") extendRunForHost({ stage, place, socket });
  if (mode !== "host") watchForStall(stage.store, (stalled) => put({ stalled }));
  onWake(woke);
  if (leader) onUserInput(takeOver);
  if (leader) stage.store.watch(["trace"], () => queueMicrotask(skipStart));
  stage.store.watch(["scenario"], ({ scenario }) => put({ shown: scenario }));
}
