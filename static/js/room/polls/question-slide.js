// A question on the projector: the options and their votes beside the diagram, and in the bottom line first the
// premise and then the reason.
import { reasonWords, shareBar, toneOf } from "./options-and-histogram.js";
import { heldVotes, letter, openVote, premiseAndQuestion, stanceText, votedWords, votesWords } from "./status-texts.js";
import { drawLabelled, drawParagraphs, hasLayout, plainText } from "../../lesson/spans.js";
import { el, icon } from "../../ui/dom.js";

/** @typedef {import("./status-texts.js").Question} Question */

/** Characters of a tour's text that fit the bottom line. */
const CONTEXT_MAX = 200;
/** Characters of a question with its answer that fit a headline of the usual height. */
const HEADLINE_MAX = 130;
const ICONS = { good: "holds", warn: "warning", bad: "broken" };

/** @param {import("./options-and-histogram.js").Asked} asked
 * @param {import("../../wire.js").RoomPage} [page] a tour's step, whose question it may be
 * @returns {import("../projector/slide.js").Slide} */
export function questionSlide(asked, page) {
  const { question, voted, here, closing, clock, revealing } = asked;
  const { options, answer, phase } = question;
  const { premise, asks } = premiseAndQuestion(question);
  const step = page?.position.since === question.number ? page : null;
  const side = el("div", { class: "lesson-text" }, optionList(question));
  const isLong = options.some((option) => asks.length + option.length > HEADLINE_MAX);
  const slide = { headline: asks, side, question: { isLong, isAnswered: phase === "reveal" && !revealing } };
  if (slide.question.isAnswered) {
    side.append(...drawParagraphs(step?.explanation ?? []));
    return { ...slide, explanation: answer !== null && options[answer], foot: reasonLine(question) };
  }
  const paragraphs = step?.text ?? [];
  const context = paragraphs.map(plainText).join(" ");
  const fitsFoot = context.length <= CONTEXT_MAX && !paragraphs.some(hasLayout);
  side.append(
    ...(fitsFoot ? [] : drawParagraphs(paragraphs)),
    ...(step?.hints ?? []).map((spans) => drawLabelled("Hint:", spans)),
  );
  const caption = premise || (fitsFoot && context);
  return {
    ...slide,
    clock,
    foot: caption && el("p", { dir: "auto" }, caption),
    request: stanceText(question, asked),
    progress: { done: voted, of: Math.max(here, voted), text: openVote(phase) ? votedWords(voted, here, closing) : "" },
  };
}

/** Nothing without a reason. @param {Question} question */
function reasonLine(question) {
  if (!question.because.trim()) return null;
  const tone = toneOf(question);
  return el("p", { "data-tone": tone ?? "plain" }, tone && icon(ICONS[tone], "icon"), el("span", {}, ...reasonWords(question)));
}

/** The rows keep their places when the votes appear. @param {Question} question */
function optionList({ options, answer, rounds }) {
  const held = heldVotes(rounds);
  const votesFor = (/** @type {number} */ place) =>
    held.map(({ title, counts, total }) => {
      const named = { role: "img", "aria-label": `${title}: ${votesWords(counts[place])} of ${total}` };
      return el("span", named, shareBar(counts[place], total), el("b", {}, counts[place]));
    });
  const rows = options.map((option, place) =>
    el(
      "li",
      { class: place === answer ? "is-right" : null },
      el("b", { class: "letter" }, letter(place)),
      el("span", { dir: "auto" }, option, place === answer && el("span", { role: "img", "aria-label": "right" }, " ✓")),
      el("span", { class: "slide-votes" }, ...votesFor(place)),
    ),
  );
  const titles = held.length > 1 && el("p", { class: "slide-votes" }, ...held.map(({ title }) => el("small", {}, title)));
  return el("div", { class: "slide-options", "data-rounds": held.length }, el("ol", {}, ...rows), titles);
}
