// Questions in a room ("What happens next?"): the panel for everybody, a viewer's vote, and the
// host's buttons.
import { createCountdown } from "./countdown.js";
import { createLiveCounts } from "./live-counts.js";
import { createPollPanel } from "./options-and-histogram.js";
import { questionSlide } from "./question-slide.js";
import { isEverybody, NEXT_PHASES, openVote } from "./status-texts.js";
import { showOnProjector } from "../projector/slide.js";
import { isOpen, isPlayed } from "../state.js";
import { WITHDRAWING } from "../withdraw-first.js";
import { goesOn } from "../../player/live.js";
import { confirmThen } from "../../ui/confirm-dialog.js";
import { button, byId, set } from "../../ui/dom.js";

/** @typedef {import("./status-texts.js").Question} Question */
/** @typedef {import("../types.js").PollParts} Parts */

const STANDS = "A question is open: the run stands still. Reveal the answer, or withdraw the question.";

/** What ends a question sooner than the usual way does, which nobody can take back.
 * @type {{[to: string]: import("../../ui/confirm-dialog.js").Asking}} */
const ENDS = {
  reveal: {
    title: "Reveal the answer now?",
    text: "The whole class sees the answer, and nobody can vote on this question any more.",
    act: "Reveal the answer", stay: "Keep the question open",
  },
  done: WITHDRAWING,
};

/** @param {Parts} parts */
export function createPolls({ stage, place, socket, reins, put }) {
  const page = byId("stage").ownerDocument;
  const panel = createPollPanel(page, choose, bringToFront, footOf);
  const counts = place.mode === "host" ? createLiveCounts({ place, socket }) : null;
  const countdown = createCountdown({ place, socket });
  /** @type {{number: number, round: number, chosen: (number | null)[], at: number} | null} */
  let sent = null;
  let asked = 0;
  /** The run of the question that was drawn last. */
  let about = "";
  let stood = false;
  /** The faults whose consequence the reveal of the host's own question plays. @type {string[] | null} */
  let toPlay = null;

  /** @param {number} option */
  function choose(option) {
    const question = place.state?.question;
    const now = openVote(question?.phase ?? "");
    if (!question || !now) return;
    const at = Math.max((sent?.at ?? 0) + 1, Math.round(socket.now()));
    const chosen = [...chosenFor(question)];
    chosen[now - 1] = option;
    sent = { number: question.number, round: now, chosen, at };
    socket.command({ vote: { question: question.number, round: now, option, at } });
    draw();
  }

  /** A choice that is on its way is shown only while its round is open, because it may arrive too late.
   * @param {Question} question @returns {(number | null)[]} */
  function chosenFor({ number, phase }) {
    if (sent?.number === number && sent.round === openVote(phase)) return sent.chosen;
    const { ballot } = place.told;
    return ballot?.question === number ? ballot.chosen : [null, null];
  }

  /** After coming back one's own choices are known to the server alone. @param {Question} question */
  function remember({ number }) {
    if (place.mode !== "viewer" || asked === number || place.me?.role !== "viewer") return;
    asked = number;
    if (place.told.ballot?.question !== number) socket.command({ ballot: true });
  }

  /** The host's playback is paused while a question is open. */
  function stand() {
    const now = isOpen(place.state) && !isPlayed(place.state) && !place.over;
    if (now === stood) return;
    stood = now;
    if (place.mode !== "host") return;
    reins.held = now ? () => STANDS : null;
    if (now) stage.playback.pause();
    else if (toPlay) stage.session.showConsequence(toPlay);
    toPlay = null;
  }

  /** An answer must not stand beside another run, and the next fault needs the account. A tour goes on by itself.
   * @param {Question | null} question */
  function putAway(question) {
    const { state } = place;
    const before = about;
    about = (question && state?.scenario) || "";
    if (place.mode !== "host" || !before || state?.lesson || isPlayed(state)) return;
    if (!question) stage.openTab("tab-why");
    else if (!place.idle && question.phase === "reveal" && about !== before) step(question, "done");
  }

  /** Nothing that a student has opened may cover the question. */
  function bringToFront() {
    stage.select(null);
    if (place.mode === "viewer") {
      for (const dialog of page.querySelectorAll("dialog")) dialog.close();
      for (const opener of page.querySelectorAll("button")) {
        if (opener.matches('.bar [aria-expanded="true"], [data-menu][aria-expanded="true"]')) opener.click();
      }
    }
    stage.openTab("tab-class");
  }

  /** In the vote that is open. @param {Question} question */
  function countVotes({ number, phase }) {
    const { poll } = place.told;
    const { voted = 0, closing } = poll?.question === number && poll.round === openVote(phase) ? poll : {};
    return { voted, closing };
  }

  /** @param {Question} question */
  const haveAllVoted = (question) => isEverybody(countVotes(question).voted, place.crowd.here);

  /** @param {Question} question */
  function footOf(question) {
    if (!counts) return [];
    const steps = (NEXT_PHASES[question.phase] ?? []).map(([to, words], at) => button({
      class: at === 0 ? "button button-small button-main" : "button button-small", "data-key": to,
    }, () => (at > 0 && ENDS[to] && !(to === "reveal" && haveAllVoted(question))
      ? confirmThen(ENDS[to], () => step(question, to))
      : step(question, to)), words));
    if (place.state?.lesson) steps.shift(); // the lesson's main button does this
    return question.phase === "reveal" ? steps : [...steps, countdown.control, counts.root];
  }

  /** @param {Question} question @param {string} to */
  function step({ number, count, made }, to) {
    // At the end of the run, playing would start it again. Other questions know where the run shows their answer.
    const held = place.state?.held;
    const hasMore = held || count < stage.playback.length || goesOn(stage.store.get().trace);
    toPlay = to === "reveal" && made === "hand" && hasMore ? held?.changes ?? [] : null;
    socket.command({ phase: { question: number, to } });
  }

  /** @type {ReturnType<typeof import("./ask-dialog.js").createPollDialog> | null} */
  let desk = null;
  const loadDialog = () => import("./ask-dialog.js");
  if (place.mode === "host") void loadDialog();

  function draw() {
    desk?.told();
    // The game draws its own vote.
    const question = (!place.over && !isPlayed(place.state) && place.state?.question) || null;
    if (!socket.awaits("vote")) sent = null;
    set(page.body, { "data-question": question?.phase ?? null });
    stand();
    putAway(question);
    if (!question) return present(null);
    remember(question);
    counts?.draw(question);
    const revealing = Boolean(place.revealing) && question.phase === "reveal";
    present({
      question: revealing ? { ...question, answer: null, because: "" } : question, revealing,
      mode: place.mode, chosen: chosenFor(question), sending: sent !== null,
      ...countVotes(question),
      here: place.crowd.here, clock: countdown.clock(),
    });
  }

  /** @param {import("./options-and-histogram.js").Asked | null} shown */
  function present(shown) {
    if (place.mode !== "screen") return panel.draw(shown);
    const givesWay = shown?.question.phase === "reveal" && place.state?.rules; // to the rules of a game
    showOnProjector("question", shown && !givesWay ? questionSlide(shown, place.told.page) : null);
  }

  async function open() {
    const { createPollDialog } = await loadDialog();
    desk ??= createPollDialog({ stage, place, socket, put });
    desk.open();
  }

  return { draw, open, refused: (/** @type {string} */ id) => desk?.refused(id) };
}
