// The host's buttons in a lesson. The host's screen may be mirrored, so the notes and the answer are
// folded at each step.
import { nextAction } from "./next-action.js";
import { isTaskOpen, taskProgress } from "./step-content.js";
import { createSaveResults } from "../polls/save-results.js";
import { isOpen } from "../state.js";
import { withdrawFirst } from "../withdraw-first.js";
import { post } from "../../lesson/load.js";
import { button, el, fill, set, setText, show } from "../../ui/dom.js";

/** @typedef {import("../../wire.js").RoomPage} Page */

/** @param {import("../types.js").Parts} parts @param {() => Page | null} currentPage
 * @param {HTMLElement} countdown its control */
export function createHostControls({ stage, place, socket }, currentPage, countdown) {
  const back = button({ class: "button" },
    () => withdrawFirst({ place, socket }, [{ step: (place.state?.lesson?.step ?? 0) - 1 }], "go back"), "Back");
  const next = el("button", { type: "button", class: "button button-main", id: "lesson-next" });
  const solved = el("p", { class: "question-count", role: "status" });
  const [hint, notes, runs] = [el("span"), el("div"), el("div")];
  const results = createSaveResults({ place, socket });
  const root = el("div", { class: "lesson-text" }, solved, el("p", { class: "room-buttons" }, hint, countdown), notes, runs, results.root);
  let searching = false;
  let notesOf = 0;
  let drawn = "";

  next.addEventListener("click", () => {
    const page = currentPage();
    if (!page || searching) return;
    const { command } = nextAction(page, place.state?.question ?? null);
    if (command) socket.command(command);
    else void showSolution(page);
  });

  /** If the search fails, the lesson goes on with the explanation alone. @param {Page} page */
  async function showSolution(page) {
    searching = true;
    draw(page);
    let moment = null;
    try {
      const { scenario } = (await post("/learn/solve", page.teaching?.task_link ?? "")).steps.at(-1).moment;
      moment = { scenario };
    } catch (error) {
      stage.toast("No solution can be shown.", { hint: /** @type {Error} */ (error).message, bad: true });
    }
    searching = false;
    socket.command({ disclose: { since: page.position.since, explained: true, moment } });
  }

  /** @param {Page} page */
  function draw(page) {
    const { position: { since, step, hints, explained }, teaching } = page;
    if (!teaching) return;
    set(back, { disabled: step <= 1 });
    setText(next, searching ? "Searching…" : nextAction(page, place.state?.question ?? null).label);
    setText(solved, taskProgress(page, place)?.text ?? "");
    show(countdown, isTaskOpen(page) && !place.state?.question);
    show(runs, !isOpen(place.state));
    show(results.root, page.results !== null);
    results.told();
    if (notesOf !== since) fill(notes, foldedNotes(teaching));
    notesOf = since;
    if (drawn === JSON.stringify(page.position)) return;
    drawn = JSON.stringify(page.position);
    fill(hint, hints < teaching.hints && !explained && discloseButton("Show a hint", { since, hints: hints + 1 }));
    const others = Object.entries(teaching.runs).map(([label, moment]) => discloseButton(label, { since, moment }));
    fill(runs, others.length > 0 && el("details", {}, el("summary", {}, "Show a run to the class"),
      el("p", { class: "room-buttons" }, ...others)));
  }

  /** @param {string} label @param {{since: number, hints?: number, moment?: object}} disclose */
  const discloseButton = (label, disclose) =>
    button({ class: "button button-small", "data-key": label }, () => socket.command({ disclose }), label);

  return { root, navigation: el("div", { class: "lesson-navigation" }, back, next), draw };
}

/** @param {import("../../wire.js").RoomTeaching} teaching */
const foldedNotes = ({ notes, answer }) => Boolean(notes || answer) && el("details", {},
  el("summary", {}, notes && answer ? "My notes and the answer" : notes ? "My notes" : "The answer"),
  notes && el("p", { class: "lesson-notes", dir: "auto" }, notes),
  answer && el("p", {}, el("b", {}, "Answer: "), answer));
