// The strip above the stage in a room: the code of the room, the person's part in it, and what that
// person can do.
import { reasonOf } from "../connection/status.js";
import { sameRun } from "../text/live-text.js";
import { crowdWords, exploredRuns, joinedCount, lostWords, NOBODY, offersWords } from "./audience-texts.js";
import { isOpen, isPlayed } from "./state.js";
import { button, byId, el, focused, icon, set, setText } from "../ui/dom.js";
import { fillChanged } from "../ui/refill.js";
import { CLOSE_CODES } from "../wire.js";

/** @typedef {import("./types.js").Place} Place */
/** @typedef {{code: string, sentence: string, hint: string}} Refusal */
/**
 * @typedef {object} Hands
 * @property {() => void} explore
 * @property {() => void} resume
 * @property {() => void} back
 * @property {() => void} offer
 * @property {() => void} withdraw
 * @property {() => void} gather
 * @property {() => void} desk
 * @property {() => void} ask
 * @property {() => void} game
 * @property {() => void} lesson
 * @property {() => void} showSteps
 * @property {() => void} hideSteps
 * @property {() => string} projectorLink
 * @property {() => void} takeBack
 */

/** The server says the same if the page misses the close code and connects again. */
const REMOVED = "The teacher removed you from this class.";
const GONE = "This class is over.";
const STAYS = "The run stays here for you to play with.";
/** A shorter check of the connection changes no text, so a screen reader says nothing. */
const QUIET_CHECK_MS = 500;

/** Why it is over. @param {number} code of the close @param {Refusal | null} refusal at the door
 * @param {string} [mode] of the page */
export function whyClosed(code, refusal, mode) {
  if (refusal) return `${refusal.sentence} ${refusal.hint}`.trim();
  if (mode === "screen") return GONE;
  return `${code === CLOSE_CODES.forbidden ? REMOVED : GONE} ${STAYS}`;
}

/** Why the page is not in its class although it keeps trying; "" for an ordinary loss. @param {Place} place */
export function whyOutside({ me, lostBy }) {
  if (lostBy === CLOSE_CODES.full || lostBy === CLOSE_CODES.address) return reasonOf(lostBy).join(" ");
  return me || lostBy === undefined ? "" : "The server does not answer. Trying again…";
}

/** @param {Hands} hands */
export function createRoomHeader(hands) {
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  let checkTimer;

  /** During a check, the old sentence fades out and keeps its space. @param {Place} place */
  function drawWords(place) {
    const words = byId("room-say");
    const isChecking = place.checking && place.link === "open" && place.mode !== "host" && !place.over;
    if (isChecking && checkTimer) return;
    clearTimeout(checkTimer);
    checkTimer = isChecking ? setTimeout(() => say("Checking the connection…"), QUIET_CHECK_MS) : undefined;
    words.style.minHeight = isChecking ? `${words.getBoundingClientRect().height}px` : "";
    if (isChecking) set(words, { "aria-busy": "true" });
    else say(wordsOf(place));
  }

  /** @param {Place} place */
  function draw(place) {
    const [words, buttons] = [byId("room-say"), byId("room-hands")];
    const reached = buttons.contains(focused());
    drawWords(place);
    fillChanged(buttons, place.over || !place.me ? overHands(place)
      : place.mode === "host" ? hostHands(place, hands)
        : place.mode === "viewer" ? viewerHands(place, hands) : []);
    // The pressed button may be gone: the focus stays here, so the key does not press another one.
    if (reached && !buttons.contains(focused())) words.focus();
    if (place.mode !== "host") return;
    setText(byId("room-count"), place.crowd === NOBODY ? "" : crowdWords(place.crowd));
    setText(byId("room-lost-count"), place.over ? "" : lostWords(place.crowd));
  }
  return { draw };
}

/** @param {string} text */
function say(text) {
  set(byId("room-say"), { "aria-busy": null });
  setText(byId("room-say"), text);
}

/** @param {Place} place */
function wordsOf(place) {
  const { over, me, link, mode, exploring, crowd, state, stalled } = place;
  const why = over || whyOutside(place);
  if (why) return why;
  if (!me) return "Joining…";
  if (link !== "open") return "The connection is lost. Coming back…";
  if (mode === "host") {
    if (isPlayed(state)) return joinedCount(crowd) ? `The game is on: ${crowdWords(crowd)}` : "The game is on";
    if (crowd === NOBODY) return "Joining…"; // the server has not sent its count yet
    return me.role === "cohost" ? `You are co-teacher: ${crowdWords(crowd)}` : crowdWords(crowd);
  }
  const hidden = state && state.curtain !== null ? ", who hides what comes next" : "";
  if (mode === "screen") return `This screen follows the teacher${hidden}`;
  if (isPlayed(state)) return `You are ${me.name}. The class plays this run`;
  if (exploring) return `You are ${me.name}. You explore a copy of your own`;
  if (stalled) return `You are ${me.name}. The run waits for the teacher`;
  if (state?.rules) return `You are ${me.name}. The traitor game begins soon`;
  if (state?.lobby) return `You are ${me.name}. The class begins soon`;
  return `You are ${me.name}. You follow the teacher${hidden}`;
}

const SMALL = "button button-small";

/** @param {Place} place */
const overHands = ({ over }) =>
  (over ? [el("a", { class: SMALL, href: "/join/" }, "Join a class")] : []);

/** The buttons that start something come first, and have icons.
 * @param {Place} place @param {Hands} hands */
function hostHands(place, hands) {
  const { crowd, state, known, me } = place;
  const groups = exploredRuns(crowd, state?.scenario ?? "", known);
  const offered = groups.reduce((sum, { count }) => sum + count, 0);
  const why = isOpen(state) ? "A question is open" : isPlayed(state) ? "The class plays this run" : "";
  const opens = { class: SMALL, "aria-haspopup": "dialog" };
  return [
    ...(me?.creator && me.role !== "host" ? [button({ class: `${SMALL} button-main`,
      "data-key": "takeback" }, hands.takeBack, "Take back the teacher role")] : []),
    el("a", { class: SMALL, id: "room-screen", "data-key": "screen", href: hands.projectorLink(), target: "_blank",
      rel: "noopener", title: "Opens a tab for the projector, without your controls" }, icon("projector", "icon"), "Projector"),
    ...stepsHands(place, why, hands),
    button({ ...opens, "data-key": "ask", disabled: why !== "",
      title: why || "The class votes on what happens next" }, hands.ask, icon("votes", "icon"), "Ask a question"),
    button({ ...opens, "data-key": "game", disabled: why !== "",
      title: why || "Students play the nodes, and one of them lies" }, hands.game, icon("mask", "icon"), "Traitor game"),
    button({ ...opens, "data-key": "lesson", disabled: isPlayed(state),
      title: "Guided steps with predictions" }, hands.lesson, icon("steps", "icon"), "Tour"),
    button({ class: SMALL, "data-key": "gather" }, hands.gather, "Everyone back to me"),
    button({ ...opens, "data-key": "desk" }, hands.desk, offered ? offersWords(offered) : "Code and students"),
  ];
}

/** @param {Place} place @param {string} why no step can be shown just now @param {Hands} hands */
function stepsHands({ myWords = "none", state }, why, hands) {
  const look = { class: SMALL, "data-key": "steps" };
  if (myWords === "none" || state?.lesson) return [];
  if (myWords === "showing") return [button({ ...look, title: "Students keep only what they have seen" }, hands.hideSteps, "Hide my steps")];
  const reason = why || (state && state.curtain !== null ? "What comes next is hidden just now" : "");
  const title = reason || "Stores your title and steps with the class. Students get each step when you reach it";
  return [button({ ...look, disabled: reason !== "", "aria-busy": myWords === "sending" && "true", title }, hands.showSteps, "Show my steps")];
}

/** Why nobody may explore just now. @param {Place["state"]} state */
function reasonToStay(state) {
  if (state?.lobby) return "The class has not begun yet";
  if (isOpen(state)) return "A question is open: it is about the teacher’s run";
  if (state?.mode === "follow") return "The teacher has locked exploring";
  if (isPlayed(state)) return "The class plays this run just now";
  return state && state.curtain !== null ? "The teacher hides what comes next just now" : null;
}

/** @param {Place} place @param {Hands} hands */
function viewerHands({ exploring, state, shown, offered, mine: copy }, hands) {
  const why = reasonToStay(state);
  if (!exploring) {
    const about = { class: SMALL, disabled: why !== null, title: why };
    return [
      ...(copy ? [button({ ...about, "data-key": "resume" }, hands.resume, "Open my copy again")] : []),
      button({ ...about, "data-key": "stance" }, hands.explore, "Explore"),
    ];
  }
  const mine = sameRun(offered, shown);
  const same = shown === state?.scenario;
  const offer = same ? "So far it is the teacher’s own run: change something first"
    : "Offers your run to the teacher, who may put it on the projector";
  return [
    button({ class: `${SMALL} button-main`, "data-key": "stance" }, hands.back, "Back to the teacher"),
    button({ class: SMALL, "data-key": "offer", "aria-pressed": String(mine),
      disabled: same, title: offer },
    mine ? hands.withdraw : hands.offer, mine ? "Offered" : "Show mine"),
  ];
}
