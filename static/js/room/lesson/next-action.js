// What the host's main button says and does at each point of a lesson.
import { NEXT_PHASES } from "../polls/status-texts.js";

/** Without a command, the server must first search for the task's solution.
 * @typedef {{label: string, command?: import("../../connection/reconnecting-socket.js").What}} Action */

/** @param {import("../../wire.js").RoomPage} page a host's
 * @param {import("../../wire.js").RoomQuestion | null} question @returns {Action} */
export function nextAction({ position: { step, steps, since, explained }, task, teaching }, question) {
  if (question && (question.phase !== "reveal" || question.number !== since)) {
    const [[to, label]] = NEXT_PHASES[question.phase];
    return { label, command: { phase: { question: question.number, to } } };
  }
  if (task && !explained) {
    if (!teaching?.found) return { label: "Show a solution" };
    return { label: "Show a student’s solution", command: { disclose: { since, explained: true, moment: teaching.found } } };
  }
  // The reveal explains a step's question. One that is still unexplained here was withdrawn.
  if (teaching?.has_explanation && !explained && !teaching.answer) {
    return { label: "Show the explanation", command: { disclose: { since, explained: true } } };
  }
  if (step > steps) return { label: "Close the tour", command: { lesson: "" } };
  const label = step === 0 ? "Start the tour" : step === steps ? "Show the results" : "Next step";
  return { label, command: { step: step + 1 } };
}
