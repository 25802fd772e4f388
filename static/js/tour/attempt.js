// What a reader has done in one step, and what follows from it.
import { sameRun } from "../text/live-text.js";

/** @typedef {import("../wire.js").LessonStep} Step */
/** @typedef {import("../wire.js").LessonMoment} LessonMoment */
/**
 * @typedef {object} Attempt
 * @property {number | null} choice the index of the chosen option
 * @property {boolean} done the question's answer was shown, or the reader has solved the task
 * @property {number} hints how many were shown
 * @property {import("../wire.js").SolutionStep[]} solution empty until the reader asks for it
 * @property {number} solutionShown how many of its changes were shown
 * @property {string} own the last run that the reader made; empty if there is none
 * @property {boolean} onOwn whether that run is on the stage
 */

/** @type {Attempt} */
export const UNTRIED = { choice: null, done: false, hints: 0, solution: [], solutionShown: 0, own: "", onOwn: false };

/** Whether Next has an answer or a solution to show before it leaves the step.
 * @param {Step} step @param {Attempt} attempt */
export const isOpen = ({ question, task }, { done, solution, solutionShown }) =>
  Boolean(question || task) && !done && !(solutionShown > 0 && solutionShown >= solution.length);

/** What the step shows now, apart from the reader's own changes.
 * @param {Step} step @param {Attempt} attempt @returns {LessonMoment} */
export function momentOf({ moment, question, task }, { choice, done, solution, solutionShown }) {
  if (question && done) return question.options[choice ?? question.right].moment ?? question.outcome ?? moment;
  if (!task) return moment;
  return solution[solutionShown - 1]?.moment ?? (task.start.scenario === moment.scenario ? moment : task.start);
}

/** Whether a link leads to a later moment of the step's own run, up to which the run then plays.
 * @param {Step} step @param {LessonMoment} linked */
export const continuesRun = ({ moment }, { scenario, count }) =>
  scenario === moment.scenario && count !== null && count > (moment.count ?? Infinity);

/** @param {Step} step @param {Attempt} attempt @returns {LessonMoment} */
export const ownMoment = (step, attempt) =>
  ({ scenario: attempt.own, count: null, versus: momentOf(step, UNTRIED).scenario, link: `/${attempt.own}` });

/** The changes to the attempt if the reader has reached the question's answer with the stage's own controls.
 * @param {Step} step @param {{scenario: string, count: number, atEnd: boolean}} shown @returns {Partial<Attempt> | null} */
export function answeredByHand({ question, moment }, { scenario, count, atEnd }) {
  if (!question || (sameRun(scenario, moment.scenario) && count <= (moment.count ?? Infinity))) return null;
  const isReached = (/** @type {LessonMoment | null} */ one) => one !== null && sameRun(one.scenario, scenario) && (atEnd || count >= (one.count ?? Infinity));
  const choice = question.options.findIndex((option) => isReached(option.moment));
  if (choice >= 0) return { choice, done: true };
  return isReached(question.outcome) ? { done: true } : null;
}
