// A student's work on a task: each changed run goes to the server, which says whether it is a solution.
import { isTaskOpen } from "./step-content.js";
import { isSolved } from "../../exercises/progress.js";
import { hasSettings, withSettings } from "../../lesson/settings.js";
import { joinUntil, sameRun } from "../../text/live-text.js";
import { button, el, setText } from "../../ui/dom.js";
import { fillChanged } from "../../ui/refill.js";

/** @typedef {import("../../wire.js").RoomPage} Page */

/** The server takes one attempt a second. */
const ATTEMPT_MS = 1_200;

/** @param {import("../types.js").LessonParts} parts @param {() => Page | null} currentPage */
export function createStudentTask({ stage, place, socket, explore }, currentPage) {
  const status = el("p", { class: "lesson-status", role: "status" });
  const actions = el("p", { class: "room-buttons" });
  const root = el("div", { class: "lesson-text" }, status, actions);
  let work = { since: 0, begun: false, solved: false, sent: "" };
  let pausing = false;
  let heard = place.told.verdict;

  function check() {
    const page = currentPage();
    if (!page || page.position.since !== work.since || !isTaskOpen(page) || work.solved) return;
    const { trace: { done, header } } = stage.store.get();
    if (page.exercise && isSolved(page.exercise.name)) send(page.exercise.name, "");
    if (!page.task || !done || !header) return;
    if (!work.begun && sameRun(header.text, page.task.scenario) && mayExplore()) {
      work.begun = true;
      explore();
    }
    // A run that the host shows is not the student's work.
    const own = place.exploring && ![page.task.scenario, place.state?.scenario].some((one) => sameRun(one, header.text));
    const text = joinUntil(stage.store.get()); // a live run may reach the goal when it is longer
    if (own) send(text, text);
  }

  const mayExplore = () => place.state?.mode === "explore" && place.state.curtain === null;

  /** @param {string} attempt tells it from the attempt before @param {string} scenario */
  function send(attempt, scenario) {
    if (pausing || attempt === work.sent) return;
    work.sent = attempt;
    pausing = true;
    socket.command({ solve: { since: work.since, scenario } });
    setTimeout(() => {
      pausing = false;
      check();
    }, ATTEMPT_MS);
  }

  /** @param {string} scenario */
  function openOwn(scenario, atResult = false) {
    if (!place.exploring) explore();
    stage.session.open(scenario, atResult);
  }

  /** @param {Page} page */
  function draw(page) {
    const { task, exercise, position: { since } } = page;
    if (since !== work.since) work = { since, begun: false, solved: false, sent: "" };
    const verdict = place.told.verdict?.since === since ? place.told.verdict : undefined;
    work.solved ||= page.solved || Boolean(verdict?.solved);
    const open = isTaskOpen(page) && !work.solved;
    const failed = verdict !== undefined && sameRun(verdict.scenario, place.shown);
    setText(status, work.solved ? "✓ You solved it." : open && failed ? "This run does not solve the task yet." : "");
    status.toggleAttribute("data-solved", work.solved);
    // A task that asks for one given change lists no faults.
    const allowed = Object.keys((open && task?.allowed) || {});
    const hides = (/** @type {string} */ fault) => allowed.length > 0 && !allowed.includes(fault);
    stage.store.set({ hidesTwins: hides("twin"), hidesLies: hides("traitor") });
    const parameters = task?.parameters ?? {};
    fillChanged(actions, [
      open && task && mayExplore() && !hasSettings(joinUntil(stage.store.get()), parameters)
        && button({ class: "button button-main", "data-key": "apply", dir: "auto" },
          () => openOwn(withSettings(joinUntil(stage.store.get()), parameters), true), task.button ?? ""),
      open && task && mayExplore() && !sameRun(place.shown, task.scenario)
        && button({ class: "button", "data-key": "again" }, () => openOwn(task.scenario), "Start again"),
      open && exercise && el("a", { class: "button button-main", "data-key": "exercise", target: "_blank",
        href: `/exercises/${exercise.name}/` }, "Open the exercise"),
    ], since);
    if (verdict && verdict !== heard) {
      stage.select(null);
      stage.openTab("tab-class");
      root.scrollIntoView({ block: "nearest" });
    }
    heard = verdict;
    check();
  }

  // Exploring changes the store, so it must wait until the store has told all its watchers.
  stage.store.watch(["trace"], () => queueMicrotask(check));
  // On a phone, closing the sheet of a selection would hide the task too.
  stage.store.watch(["selection"], ({ selection }) => !selection && currentPage()?.task && stage.openTab("tab-class"));
  // The exercise is solved in another tab.
  for (const type of ["storage", "focus"]) root.ownerDocument.defaultView?.addEventListener(type, check);
  return { root, draw };
}
