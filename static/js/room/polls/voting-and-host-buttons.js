// Questions in a room ("What happens next?"): the panel for everybody, a viewer's vote, and the
// host's buttons.
import { createPollPanel, histogram } from "./options-and-histogram.js";
import { openVote } from "./status-texts.js";
import { isOpen } from "../state.js";
import { confirmThen } from "../../ui/confirm-dialog.js";
import { button, byId, el, recallInTab, rememberInTab, set } from "../../ui/dom.js";

/** @typedef {import("./status-texts.js").Question} Question */
/** @typedef {import("../socket.js").Told} Told */
/** @typedef {import("../types.js").PollParts} Parts */

const STANDS = "A question is open: the run stands still. Reveal the answer, or withdraw the question.";

/** Whether this tab showed the future before the question. */
const BEFORE = "parley.future.before";

/** Where the host may lead a question from each phase; the first is the usual way.
 * @type {{[phase: string]: [to: string, words: string][]}} */
const STEPS = {
  vote1: [["discuss", "Discuss"], ["reveal", "Reveal"], ["done", "Withdraw"]],
  discuss: [["vote2", "Vote again"], ["reveal", "Reveal"], ["done", "Withdraw"]],
  vote2: [["reveal", "Reveal"], ["done", "Withdraw"]],
  reveal: [["done", "Done"]],
};

/** What ends a question sooner than the usual way does, which nobody can take back.
 * @type {{[to: string]: import("../../ui/confirm-dialog.js").Asking}} */
const ENDS = {
  reveal: {
    title: "Reveal the answer now?",
    text: "Everybody in the room sees the answer, and nobody can vote on this question any more.",
    act: "Reveal the answer", stay: "Keep the question open",
  },
  done: {
    title: "Withdraw the question?",
    text: "The question closes for everybody in the room without its answer and cannot be opened again.",
    act: "Withdraw the question", stay: "Keep the question open",
  },
};

/** @param {Parts} parts */
export function createPolls({ stage, place, socket, reins, put }) {
  const page = byId("stage").ownerDocument;
  const panel = createPollPanel(page, choose, () => stage.openTab("tab-class"));
  const counts = createCounts(() => socket.command({ tally: true }));
  /** @type {{number: number, chosen: (number | null)[], at: number} | null} */
  let sent = null;
  let asked = 0;
  /** @type {boolean | null} null: as the page before this one left it */
  let stood = recallInTab(BEFORE, "") ? null : false;
  let plays = false;

  /** @param {number} option */
  function choose(option) {
    const question = place.state?.question;
    const now = openVote(question?.phase ?? "");
    if (!question || !now) return;
    const at = Math.max((sent?.at ?? 0) + 1, Math.round(socket.now()));
    const chosen = [...chosenFor(question)];
    chosen[now - 1] = option;
    sent = { number: question.number, chosen, at };
    socket.command({ vote: { question: question.number, round: now, option, at } });
    draw();
  }

  /** What is on its way counts until the server has said what is written down.
   * @param {Question} question @returns {(number | null)[]} */
  function chosenFor({ number }) {
    if (sent?.number === number) return sent.chosen;
    const { ballot } = place.told;
    return ballot?.question === number ? ballot.chosen : [null, null];
  }

  /** After coming back one's own choices are known to the server alone. @param {Question} question */
  function remember({ number }) {
    if (place.mode !== "viewer" || asked === number || place.me?.role !== "viewer") return;
    asked = number;
    if (place.told.ballot?.question !== number) socket.command({ ballot: true });
  }

  /** The stage shows nothing of what follows; the host's stands still besides. */
  function stand() {
    const now = isOpen(place.state) && !place.over;
    if (now === stood) return;
    stood = now;
    hide(now);
    if (place.mode !== "host") return;
    reins.held = now ? () => STANDS : null;
    if (now) stage.playback.pause();
    else if (plays) stage.playback.play();
    plays = false;
  }

  /** What was to be seen before is to be seen again, though the page was loaded anew meanwhile.
   * @param {boolean} on */
  function hide(on) {
    const before = recallInTab(BEFORE, "");
    const { spoilers } = stage.store.get();
    if (on && !before) rememberInTab(BEFORE, spoilers ? "shown" : "hidden");
    if (!on) rememberInTab(BEFORE, "");
    stage.store.set({ spoilers: !on && before === "shown" });
  }

  /** @param {Question} question */
  function footOf(question) {
    if (place.mode !== "host") return [];
    const steps = (STEPS[question.phase] ?? []).map(([to, words], at) => button({
      class: at === 0 ? "button button-small button-main" : "button button-small", "data-key": to,
    }, () => (at > 0 && ENDS[to] ? confirmThen(ENDS[to], () => step(question, to))
      : step(question, to)), words));
    return question.phase === "reveal" ? steps : [...steps, counts.draw(question, place.told)];
  }

  /** @param {Question} question @param {string} to */
  function step({ number }, to) {
    plays = to === "reveal";
    socket.command({ phase: { question: number, to } });
  }

  /** @type {ReturnType<typeof import("./ask-dialog.js").createPollDialog> | null} */
  let desk = null;
  let heard = place.told.ballot;

  function draw() {
    desk?.told();
    const question = (!place.over && place.state?.question) || null;
    if (place.told.ballot !== heard) sent = null;
    heard = place.told.ballot;
    set(page.body, { "data-question": question?.phase ?? null });
    stand();
    if (!question) return panel.draw(null, []);
    remember(question);
    const { poll } = place.told;
    const now = openVote(question.phase);
    panel.draw({
      question, mode: place.mode, chosen: chosenFor(question), sending: sent !== null,
      voted: poll?.question === question.number && poll.round === now ? poll.voted : 0,
      here: place.crowd.here,
    }, footOf(question));
  }

  async function open() {
    const { createPollDialog } = await import("./ask-dialog.js");
    desk ??= createPollDialog({ stage, place, socket, put });
    desk.open();
  }

  return { draw, open };
}

/** How the class has voted so far: for the host's eyes, asked for while it is unfolded.
 * @param {() => void} ask */
function createCounts(ask) {
  let known = "";
  const body = el("div", {});
  const root = /** @type {HTMLDetailsElement} */ (el("details", { class: "question-counts" },
    el("summary", { "data-key": "counts" }, "How they have voted"),
    el("p", { class: "small muted" }, "Only hosts see this before the answer."), body));
  root.addEventListener("toggle", () => root.open && ask());

  /** @param {Question} question @param {Told} told */
  function draw(question, { poll, tally }) {
    const key = JSON.stringify([question.number, question.phase, poll]);
    if (key !== known && root.open) ask();
    known = key;
    const rounds = tally?.question === question.number ? tally.rounds : null;
    body.replaceChildren(...(rounds ? [histogram({ ...question, rounds }, [])] : []));
    return root;
  }
  return { draw };
}

