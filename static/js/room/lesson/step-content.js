// What everybody sees of a lesson's step, in the panel and on the projector.
import { joinedCount } from "../audience-texts.js";
import { votesWords } from "../polls/status-texts.js";
import { drawLabelled, drawParagraphs } from "../../lesson/spans.js";
import { countFaults } from "../../text/fault-counts.js";
import { el } from "../../ui/dom.js";

/** @typedef {import("../../wire.js").RoomPage} Page */
/** @typedef {import("../../wire.js").RoomResult} Result */

/** @param {Page} page */
export const isTaskOpen = ({ task, exercise, position }) => Boolean(task || exercise) && !position.explained;

/** @param {Page} page */
export const stepLabel = ({ position: { step, steps } }) =>
  (step === 0 ? "Tour" : step > steps ? "End of the tour" : `Step ${step} of ${steps}`);

/** How many have solved the task; null if the step has none.
 * @param {Page} page @param {import("../types.js").Place} place */
export function taskProgress({ task, exercise, position }, { told: { poll }, crowd }) {
  if (!task && !exercise) return null;
  const done = poll?.question === position.since ? poll.voted : 0;
  const of = Math.max(done, joinedCount(crowd));
  return { done, of, text: `${done} of ${of} solved it` };
}

/** @param {Page} page */
export function stepText(page) {
  const open = !page.position.explained;
  const faults = Object.entries(page.task?.allowed ?? {}).map(([kind, count]) => countFaults(kind, count));
  return el("div", { class: "lesson-text", dir: "auto" },
    ...drawParagraphs(page.text),
    open && faults.length > 0 && el("p", { class: "muted" }, `Allowed in the run: ${faults.join(", ")}.`),
    ...(open ? page.hints : []).map((spans) => drawLabelled("Hint:", spans)),
    ...drawParagraphs(page.explanation));
}

/** @param {Result[]} results */
export function resultsTable(results) {
  if (results.length === 0) return el("p", {}, "The class has answered no question and tried no task.");
  return el("table", { class: "lesson-results" },
    el("thead", {}, el("tr", {}, ...["Question or task", "Right in the first vote", "Right in the second vote"]
      .map((title) => el("th", { scope: "col" }, title)))),
    el("tbody", {}, ...results.map((result) => el("tr", {},
      el("th", { scope: "row", dir: "auto" }, result.text, " ", result.answer && el("b", {}, result.answer)),
      ...resultCells(result)))));
}

/** @param {Result} result */
function resultCells({ solved, right, votes, withdrawn }) {
  if (withdrawn) return [el("td", { colspan: 2 }, "Withdrawn")];
  if (solved !== null) return [el("td", { colspan: 2 }, `${solved} solved it`)];
  return votes.map((total, round) =>
    el("td", {}, total === 0 ? "–" : right.length > 0 ? `${right[round]} of ${total}` : votesWords(total)));
}
