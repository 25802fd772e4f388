// The panel of a question in a room: the text, the options, and at the end the answer and the
// votes.
import {
  heldVotes, letter, openVote, phaseTitle, premiseAndQuestion, stanceText, votedWords, votesWords,
} from "./status-texts.js";
import { byId, el, fill, set, setText } from "../../ui/dom.js";
import { removePanel } from "../remove-panel.js";
import { writtenText } from "../../ui/written.js";

/** @typedef {import("./status-texts.js").Question} Question */

/**
 * @typedef {object} Asked
 * @property {Question} question
 * @property {string} mode viewer, host or screen
 * @property {(number | null)[]} chosen
 * @property {boolean} sending
 * @property {boolean} revealing the run plays towards the event that answers, and `question` has no answer yet
 * @property {number} voted in the vote that is open
 * @property {number} here viewers
 * @property {boolean} [closing] the server waits for the last votes
 * @property {HTMLElement | null} clock the countdown
 */

/** Characters of an option that finds room beside another on a phone. */
const SHORT = 12;
/** The account's other words name a problem. @type {{[verdict: string]: "good" | "bad" | undefined}} */
const TONES = { Survived: "good", Broken: "bad" };

/** The text of a question, with its premise set apart. @param {{text: string, premise?: string}} question */
export function questionWords(question) {
  const { premise, asks } = premiseAndQuestion(question);
  return premise ? [el("span", { class: "premise" }, premise), " ", asks] : [asks];
}

/** @param {{verdict?: string}} question */
export const toneOf = ({ verdict }) => (verdict ? TONES[verdict] ?? "warn" : null);

/** @param {{because: string, verdict?: string}} question */
export const reasonWords = ({ because, verdict }) => [
  verdict ? el("b", { class: `tone-${toneOf({ verdict })}` }, `${verdict}.`) : el("b", {}, "Why?"), " ", el("bdi", {}, because),
];

/** @param {Document} page @param {(option: number) => void} choose
 * @param {() => void} reveal brings the panel into sight
 * @param {(question: Question) => HTMLElement[]} footOf what the host may do */
export function createPollPanel(page, choose, reveal, footOf) {
  const parts = {
    head: el("p", { class: "over" }),
    text: el("h2", { id: "question-text", dir: "auto", tabindex: -1 }),
    stance: el("p", { class: "question-say", role: "status" }),
    count: el("p", { class: "question-count" }),
    body: el("div", { id: "question-body", class: "question-body" }),
    foot: el("div", { class: "question-foot" }),
  };
  const root = el("section", { id: "question", class: "question", "aria-labelledby": "question-text" },
    parts.head, parts.text, parts.stance, parts.count, parts.body, parts.foot);
  let drawn = "";
  let phase = "";
  let number = 0;

  /** @param {Asked | null} asked */
  function draw(asked) {
    if (!asked) {
      removePanel(root);
      drawn = phase = "";
      number = 0;
      return;
    }
    if (!root.isConnected) byId("class-panel").append(root);
    const reached = root.contains(page.activeElement);
    const { question, voted, here, closing, mode } = asked;
    const now = openVote(question.phase);
    // The focus goes to a new question, but the host of a tour stays on the button that leads through it.
    const leadsTour = mode === "host" && page.body.hasAttribute("data-lesson");
    const takesFocus = !leadsTour && question.number !== number;
    number = question.number;
    set(parts.text, { "aria-live": leadsTour && "polite" });
    const newPhase = phase !== `${question.number} ${question.phase}`;
    if (newPhase) {
      phase = `${question.number} ${question.phase}`;
      fill(parts.foot, ...footOf(question));
      if (writtenText(parts.text) !== question.text) fill(parts.text, ...questionWords(question));
      reveal();
    }
    fill(parts.head, phaseTitle(question.phase), asked.clock);
    setText(parts.stance, stanceText(question, asked));
    setText(parts.count, mode !== "viewer" && now ? votedWords(voted, here, closing) : "");
    // A vote does not replace the radio buttons, or a screen reader would read the question again at each arrow key.
    const key = JSON.stringify([question, now ? asked.chosen.slice(0, now - 1) : asked.chosen]);
    if (key !== drawn) fill(parts.body, ...bodyOf(asked, choose));
    for (const input of parts.body.querySelectorAll("input")) input.checked = Number(input.value) === asked.chosen[now - 1];
    if (key !== drawn && mode === "host" && question.phase === "reveal") parts.foot.scrollIntoView({ block: "nearest" });
    drawn = key;
    // The pressed button may be gone: the focus stays here, so the key does not press another one.
    if (takesFocus || (reached && !root.contains(page.activeElement))) parts.text.focus();
  }
  return { draw };
}

/** @param {Asked} asked @param {(option: number) => void} choose */
function bodyOf({ question, mode, chosen }, choose) {
  const now = openVote(question.phase);
  return mode === "viewer" && now ? [ballot(question, chosen, now, choose)] : optionsOrVotes(question, chosen);
}

/** For somebody who cannot vote now. @param {Question} question @param {(number | null)[]} chosen */
function optionsOrVotes(question, chosen) {
  if (question.phase === "reveal") {
    return [question.because.trim() && el("p", { class: "because" }, ...reasonWords(question)), histogram(question, chosen)];
  }
  return [el("ol", { class: `choices ${widthOf(question)}` }, ...question.options.map((option, place) =>
    el("li", { class: "choice" }, ...saying(option, place, marks(chosen, place, 0)))))];
}

/** @param {Question} question @param {(number | null)[]} chosen @param {number} now
 * @param {(option: number) => void} choose */
function ballot({ options, text }, chosen, now, choose) {
  const group = el("fieldset", { class: `choices ${widthOf({ options })}` }, el("legend", { class: "visually-hidden" }, text),
    ...options.map((option, place) => el("label", { class: "choice" },
      radio(place, chosen[now - 1] === place), ...saying(option, place, marks(chosen, place, now)))));
  group.addEventListener("change", ({ target }) =>
    choose(Number(/** @type {HTMLInputElement} */ (target).value)));
  return group;
}

/** @param {{options: string[]}} question */
const widthOf = ({ options }) => (options.every((one) => one.length <= SHORT) ? "choices-short" : "");

/** @param {number} place @param {boolean} checked */
function radio(place, checked) {
  const input = el("input",
    { type: "radio", name: "choice", value: place, "data-key": `choice ${place}` });
  input.checked = checked;
  return input;
}

/** @param {string} option @param {number} place @param {string} mark */
const saying = (option, place, mark) => [
  el("b", { class: "letter" }, letter(place)), el("span", { dir: "auto" }, option),
  mark && el("span", { class: "mine" }, mark),
];

/** @param {(number | null)[]} chosen @param {number} place @param {number} now */
function marks([first, second], place, now) {
  if (now === 2) return first === place ? "your first vote" : "";
  return now === 0 && (second ?? first) === place ? "your vote" : "";
}

/** @typedef {{title: string, place: number, counts: number[], total: number}} Round */

/** @param {Pick<Question, "options" | "answer" | "rounds">} question
 * @param {(number | null)[]} chosen one's own choices, which are marked */
export function histogram({ options, answer, rounds }, chosen) {
  const shown = heldVotes(rounds);
  return el("table", { class: "histogram", "data-rounds": shown.length },
    el("caption", { class: "visually-hidden" }, "How the class voted"),
    el("thead", {}, el("tr", {}, el("th", { scope: "col" }, "Option"),
      ...shown.map(({ title, total }) =>
        el("th", { scope: "col" }, title, el("small", {}, ` ${votesWords(total)}`))))),
    el("tbody", {}, ...options.map((option, place) =>
      el("tr", { class: place === answer ? "is-right" : null },
        el("th", { scope: "row" }, el("b", { class: "letter" }, letter(place)), " ", el("bdi", {}, option),
          place === answer && el("span", { class: "right-mark" }, "✓ right")),
        ...shown.map((round) => cell(round, place, chosen[round.place] === place))))));
}

/** @param {number} count @param {number} total */
export function shareBar(count, total) {
  const bar = el("span", { class: "bar-of", "aria-hidden": "true" });
  bar.style.setProperty("--share", String(total ? count / total : 0));
  return bar;
}

/** @param {Round} round @param {number} place @param {boolean} mine */
function cell({ counts, total }, place, mine) {
  const count = counts[place] ?? 0;
  const share = total ? count / total : 0;
  return el("td", {}, shareBar(count, total),
    el("span", { class: "bar-says" }, el("b", {}, count),
      el("span", { class: "visually-hidden" }, count === 1 ? " vote" : " votes"),
      el("span", { class: "percent" }, ` (${Math.round(share * 100)} %)`),
      mine && el("span", { class: "mine", role: "img", "aria-label": "including yours" }, "you")));
}
