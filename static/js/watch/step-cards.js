// The card of a step with its caption, and the dots for all steps.
import { withNumbersKept, writeSentence } from "../panels/situation.js";
import { explainedAt } from "../run/latest-annotation.js";
import { button, el, icon } from "../ui/dom.js";
import { prefersLessMotion } from "../ui/reduced-motion.js";
import { backButton, leavingLabel, mainButton } from "./cards.js";

/** @typedef {import("../store.js").State} State */
/** @typedef {import("./types.js").Step} Step */

/** @param {Step} step */
const ticksOf = ({ start, tick, whole }) =>
  whole ? "the whole story" : start === tick ? `tick ${tick}` : `ticks ${start}–${tick}`;

/** A normal ending needs no verdict beside its caption. @param {State} state @param {Step} step */
function verdict({ trace }, step) {
  const { word = "", text = "" } = explainedAt(trace, step.count) ?? {};
  if (!step.whole || step.key || (step.text && !word)) return null;
  const line = el("p", { class: step.text ? "watch-verdict" : "watch-caption" });
  writeSentence(line, { word, text });
  return line;
}

/** @param {Step} step */
function caption({ text, key }) {
  if (key) return el("p", { class: "watch-caption watch-own-words", dir: "auto" }, text);
  return text && el("p", { class: "watch-caption" }, ...withNumbersKept(text));
}

/** @param {State} state @param {Step} step
 * @param {{back: () => void, next: () => void, leave: () => void, repeat: () => void, fix: (() => void) | null,
 *   openFreePlay?: () => void, edit?: () => void}} hands
 * @param {{author: string, warning: string}} about a note: who has written it, and why it may not fit this run
 * @returns {import("./cards.js").Card} */
export function stepCard(state, step, { back, next, leave, repeat, fix, openFreePlay, edit }, { author, warning }) {
  const isLast = step.number === step.total;
  const isIntroduction = state.scenario === state.description.introduction;
  const toFreePlay = isIntroduction && state.offersActions && openFreePlay && mainButton(openFreePlay, "Free play");
  const ending = isLast && (fix ? mainButton(fix, "Fix the bug") : toFreePlay);
  const onward = ending || mainButton(isLast ? leave : next, isLast ? leavingLabel(state, step.count) : "Next");
  const place = `${isIntroduction ? "How it works: step" : "Step"} ${step.number} of ${step.total}`;
  const leaving = {
    class: "button watch-link",
    "data-key": "leave",
    title: `${leavingLabel(state, step.count)} (Esc)`,
  };
  return {
    text: [
      el(
        "p",
        { class: "watch-place" },
        state.title && el("bdi", { class: "watch-title" }, state.title),
        el("b", {}, place),
        ", ",
        el("span", { class: "unbroken" }, ticksOf(step)),
        author && el("span", { class: "watch-author" }, author),
        edit && button({ class: "watch-edit", "data-key": "edit" }, edit, step.key ? "Edit" : "Edit a copy"),
      ),
      verdict(state, step),
      caption(step),
      warning && el("p", { class: "watch-misfit" }, warning),
    ],
    buttons: [
      backButton(back, step.number === 1),
      repeatButton(repeat),
      onward,
      isLast && !ending ? null : button(leaving, leave, state.offersActions ? "Take over here" : "Show everything"),
    ],
  };
}

/** The dots have the steps' texts as their names. @param {Step[]} steps @param {number} current its number
 * @param {((index: number) => void) | null} go null: the reader cannot choose
 * @param {(step: Step) => string} warningOf */
export function stepDots(steps, current, go, warningOf) {
  return steps.map((step, index) => {
    const words = step.text || (step.whole ? "The whole story" : `Tick ${step.tick}`);
    const name = `${step.number}. ${words} ${warningOf(step)}`.trimEnd();
    const attributes = {
      class: "step-dot",
      "data-key": `step ${step.number}`,
      "aria-current": step.number === current && "step",
      "data-misfit": warningOf(step) !== "",
      "aria-label": name,
      title: name,
    };
    const number = el("span", {}, String(step.number));
    return el(
      "li",
      {},
      go ? button(attributes, () => go(index), number) : el("span", { ...attributes, role: "img" }, number),
    );
  });
}

/** With reduced motion there is nothing to repeat. @param {() => void} repeat */
function repeatButton(repeat) {
  const name = "Play this step again";
  const look = { class: "button button-icon watch-repeat", "data-key": "repeat", "aria-label": name, title: name };
  return prefersLessMotion() ? null : button(look, repeat, icon("redo", "icon"));
}
