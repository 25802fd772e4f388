// Draws one step of a tour in the side panel.
import { drawLabelled, drawParagraphs, drawSpans, namesIn, plainText } from "../lesson/spans.js";
import { button, byId, el, fill, set, setText, show } from "../ui/dom.js";
import { fillChanged } from "../ui/refill.js";
import { focusFirstUsable } from "../ui/focus.js";
import { continuesRun, isOpen } from "./attempt.js";

/** @typedef {import("./attempt.js").Step} Step */
/** @typedef {import("./attempt.js").Attempt} Attempt */
/** @typedef {import("../wire.js").LessonQuestion} Question */
/**
 * @typedef {object} StepView
 * @property {number} number from 1
 * @property {boolean} isLast
 * @property {boolean} embedded Next then cannot lead on to another page
 * @property {Step} step
 * @property {Attempt} attempt
 * @property {boolean} away the stage shows another run than the step's
 * @property {boolean} offersButton the stage's run lacks what the task's button applies
 * @property {boolean} offersRetry the request for the solution has failed
 * @property {boolean} solving Next skips the task, because its solution has not come
 * @property {string} notice about the task
 * @typedef {object} Actions
 * @property {(number: number) => void} go
 * @property {(choice: number) => void} choose
 * @property {() => void} hint
 * @property {(task: import("../wire.js").LessonTask) => void} apply
 * @property {(task: import("../wire.js").LessonTask) => void} retrySolution
 * @property {() => void} returnToStep
 * @property {() => void} showOwn
 * @property {import("../lesson/spans.js").ShowMoment} detour
 * @property {import("../lesson/spans.js").ShowMessage} showMessage
 */

/** Keeps the outline of an option in sight. */
const ROOM_ABOVE_PX = 3;
/** The first line of a notice. */
const NOTICE_IN_SIGHT_PX = 32;

/** The parts that stay the same throughout a step.
 * @param {Step[]} steps @param {number} number from 1 @param {Actions} actions */
export function drawStep(steps, number, { go, detour, showMessage }) {
  const { title, text, task, question } = steps[number - 1];
  const paragraphs = text.map((spans) => spans.map((span) => (span.text === task?.label ? { ...span, strong: true } : span)));
  byId("tour-bar").style.setProperty("--done", String(number / steps.length));
  setText(byId("tour-place"), `${number} of ${steps.length}`);
  fill(byId("tour-steps"), ...steps.map((step, index) => el("li", {}, button(
    { class: "drop-item", dir: "auto", "data-key": index, "aria-current": index + 1 === number && "step" },
    () => go(index + 1), `${index + 1}. ${step.title}`))));
  if (byId("tour-heading").textContent !== title) unfoldText(true);
  setText(byId("tour-heading"), title);
  fill(byId("tour-text"), ...drawParagraphs(paragraphs, detour, showMessage));
  markPlayLinks(steps[number - 1]);
  fill(byId("tour-question"), question && el("h3", { dir: "auto" }, ...drawSpans(question.text, detour, showMessage)));
  set(byId("tour-back"), { "aria-disabled": String(number === 1) });
  byId("tour-reply").style.marginBottom = "";
  for (const id of ["tour-scroll", "side-panel"]) byId(id).scrollTop = 0;
}

/** A link that plays the step's run looks like a button. @param {Step} step */
function markPlayLinks(step) {
  const playing = step.text.flat().flatMap(({ moment }) => (moment && continuesRun(step, moment) ? moment.link : []));
  for (const link of byId("tour-text").querySelectorAll("a")) {
    link.classList.toggle("tour-play", playing.includes(link.getAttribute("href") ?? ""));
  }
}

/** Shows a sign while the middle of a question's last option is below the panel's edge. */
export function markHiddenOptions() {
  const scroller = byId("tour-scroll");
  const last = scroller.querySelector(".tour-option:last-child")?.getBoundingClientRect();
  const isHidden = last !== undefined && last.top + last.height / 2 > scroller.getBoundingClientRect().bottom;
  scroller.toggleAttribute("data-more-options", isHidden);
  // The sign is a pseudo-element, so a tap on it has the panel as its target.
  scroller.onclick = ({ target }) => {
    if (isHidden && target === scroller) scroller.querySelector(".tour-options")?.scrollIntoView({ block: "end" });
  };
}

/** @param {StepView} view @param {Actions} actions */
export function drawAttempt(view, actions) {
  const { number, isLast, embedded, step, attempt } = view;
  const open = isOpen(step, attempt);
  const options = step.question ? questionParts(step.question, attempt, actions) : [];
  // After a failed attempt, the hint's button stands below the scrolling text, where nothing pushes it out of sight.
  const failed = open && view.notice !== "";
  const nextHint = hintButton(view, actions);
  set(byId("tour-panel"), { "data-failed": failed });
  fillChanged(byId("tour-return"), [failed && nextHint, ...runButtons(view, actions)], number);
  fillChanged(byId("tour-activity"), [...options, ...helpParts(view, actions), !failed && nextHint], number);
  fillChanged(byId("tour-reply"), replyParts(view, actions), number);
  markHiddenOptions();
  show(byId("tour-end"), isLast && !open);
  const following = isLast && !open && followingLink();
  const onward = following ? following.firstElementChild?.textContent ?? "" : "All tours";
  const reveal = open && !view.solving && attempt.solutionShown === 0 && (step.task ? "Show solution" : "Show answer");
  setText(byId("tour-next"), reveal || (isLast && !open && !embedded ? onward : "Next"));
  const atDeadEnd = isLast && !open && embedded;
  set(byId("tour-next"), { "aria-disabled": atDeadEnd && "true" });
  byId("tour-next").classList.toggle("button-main", !atDeadEnd && !following && (!open || attempt.solutionShown > 0));
}

/** The link to the next tour, if the page offers one. */
export const followingLink = () => byId("tour-end").querySelector("#tour-following");

/** Scrolls just far enough to show what the reader's last action has added, and cuts no paragraph or option at the top. */
export function scrollToLatest() {
  const [scroller, reply] = [byId("tour-scroll"), byId("tour-reply")];
  reply.style.marginBottom = "";
  // The notice of a failed attempt follows the task's text, which the reader needs for the next attempt.
  if (byId("tour-panel").hasAttribute("data-failed")) {
    scroller.scrollTo(0, 0);
    const noticeEnd = reply.getBoundingClientRect().top + Math.min(reply.offsetHeight, NOTICE_IN_SIGHT_PX);
    return scroller.scrollTo(0, noticeEnd - scroller.getBoundingClientRect().bottom);
  }
  const latest = reply.hasChildNodes() ? reply : byId("tour-activity").lastElementChild;
  if (latest !== reply || scroller.scrollHeight <= scroller.clientHeight) return latest?.scrollIntoView({ block: "nearest" });
  const origin = scroller.getBoundingClientRect().top - scroller.scrollTop + ROOM_ABOVE_PX;
  const topOf = (/** @type {Element} */ part) => part.getBoundingClientRect().top - origin;
  const least = topOf(reply) + ROOM_ABOVE_PX + reply.offsetHeight - scroller.clientHeight;
  const tops = [...scroller.querySelectorAll("#tour-text > *, #tour-question:not(:empty), .tour-option")].map(topOf);
  const top = tops.find((one) => one >= least) ?? topOf(reply);
  reply.style.marginBottom = `${Math.max(top + scroller.clientHeight - scroller.scrollHeight, 0)}px`;
  scroller.scrollTop = top;
}

/** Scrolls to the hint that was shown last. */
export function scrollToHint() {
  [...byId("tour-activity").querySelectorAll("div[data-key^=hint]")].at(-1)?.scrollIntoView({ block: "nearest" });
}

/** The nodes and messages that the visible texts name. @param {StepView} view */
export function namesShown({ step, attempt }) {
  const { text, question, hints, explanation } = step;
  const option = question?.options[attempt.choice ?? (attempt.done ? question.right : -1)];
  const afterwards = isOpen(step, attempt) ? [] : [option?.reply ?? [], ...explanation];
  return namesIn([...text, question?.text ?? [], option?.text ?? [], ...hints.slice(0, attempt.hints), ...afterwards].flat());
}

/** @param {StepView} view @param {Actions} actions */
function runButtons({ number, step: { task, moment }, attempt, away, offersRetry }, { returnToStep, showOwn, detour, retrySolution }) {
  const small = { class: "button button-small", "data-key": "return" };
  const { scenario, versus, sees } = moment;
  const retry = offersRetry && task && button({ ...small, "data-key": "retry" }, () => retrySolution(task), "Try again");
  if (away) return [retry, button(small, returnToStep, task ? "Start the task again" : `Back to step ${number}`)];
  return [
    retry,
    attempt.solutionShown > 0 && button(small, returnToStep, "Try it yourself"),
    versus && !sees && button(small, () => detour({ ...moment, scenario: versus, versus: scenario }), "Show the other run"),
    attempt.own !== "" && button(small, showOwn, "Show my changes"),
  ];
}

/** @param {Question} question @param {Attempt} attempt @param {Actions} actions */
function questionParts({ options, right, outcome }, { choice, done }, { choose }) {
  const runAnswers = outcome || options.some(({ moment }) => moment);
  return [
    el("div", { class: "tour-options", role: "group", "aria-labelledby": "tour-question" }, ...options.map((option, index) =>
      button({ class: "button tour-option", dir: "auto", "data-key": index, "aria-pressed": String(index === choice), "data-right": done && index === right }, () => choose(index),
        plainText(option.text), index === right ? done && el("small", {}, "✓ Answer") : index === choice && el("small", {}, "✗ Wrong")))),
    !done && runAnswers && el("p", { class: "small muted" }, "After your answer, the run shows what happens."),
  ];
}

/** @param {StepView} view @param {Actions} actions */
function helpParts({ step: { task, exercise, hints }, attempt, offersButton, notice }, { apply, detour, showMessage }) {
  if (attempt.done || attempt.solutionShown > 0) return [];
  return [
    exercise && el("a", { class: "button", href: `/exercises/${exercise.name}/`, target: "_blank" }, "Open the coding exercise in a new tab"),
    task && offersButton && button({ class: "button button-main", id: "tour-apply", dir: "auto" }, () => {
      byId("tour-next").focus(); // this button disappears
      apply(task);
    }, task.button),
    task && !offersButton
      && button({ class: "button visually-hidden", "data-key": "nodes" }, focusNodes, "Go to the diagram: Tab and ↑ select, Enter acts"),
    task && !offersButton && notice === "" && el("p", { class: "small muted" }, "Select a node or an arrow to change the run."),
    ...hints.slice(0, attempt.hints).map((spans, index) =>
      el("div", { "data-key": `hint ${index}`, tabindex: -1 }, drawLabelled("Hint:", spans, detour, showMessage))),
  ];
}

/** @param {StepView} view @param {Actions} actions */
function hintButton({ step, attempt: { done, solutionShown, hints } }, { hint }) {
  if (done || solutionShown > 0 || hints >= step.hints.length) return false;
  return button({ class: "button tour-hint", "data-key": `hint ${hints}` }, hint, hints ? "Another hint" : "Show a hint");
}

function focusNodes() {
  const heads = /** @type {NodeListOf<HTMLElement>} */ (byId("diagram").querySelectorAll(".dg-node"));
  focusFirstUsable([...heads, byId("diagram"), byId("map")]);
}

/** @param {StepView} view @param {Actions} actions */
function replyParts({ step, attempt, notice }, { detour, showMessage }) {
  const { question, exercise } = step;
  const { choice, done, solution, solutionShown } = attempt;
  const explanation = isOpen(step, attempt) || (exercise && !done) ? [] : drawParagraphs(step.explanation, detour, showMessage);
  if (question && done) {
    const own = question.options[choice ?? question.right].reply;
    const reply = own.length > 0 ? own : question.options[question.right].reply;
    return [drawLabelled(verdict(question, choice), reply, detour, showMessage), ...explanation];
  }
  if (done) return [el("strong", {}, "Solved."), ...explanation];
  return [
    solutionShown > 0 && el("strong", {}, solution.length > 1 ? `Solution, change ${solutionShown} of ${solution.length}` : "Solution"),
    ...solution.slice(0, solutionShown).map(({ text }) => el("p", {}, text)),
    notice !== "" && el("p", {}, notice), ...explanation,
  ];
}

/** @param {Question} question @param {number | null} choice */
function verdict({ options, right }, choice) {
  if (choice === right) return "That is right.";
  const quoted = (/** @type {number} */ option) => `“${plainText(options[option].text).replace(/^“(.*)”$|\.$/, "$1")}”`;
  // A long explanation scrolls the chosen option out of sight.
  return `${choice === null ? "" : `${quoted(choice)} is not correct. `}The answer is ${quoted(right)}.`;
}

/** A phone can give the room of the step's text to the diagram. @param {boolean} isOpen */
export const unfoldText = (isOpen) => set(byId("tour-fold"), { "aria-expanded": String(isOpen) });
