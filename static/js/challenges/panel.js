// The panel of a challenge: the task, how many faults are allowed and used, hints, and the result.
import { faultsWord } from "../text/fault-counts.js";
import { button, byId, el, fill, icon, set, setText, show } from "../ui/dom.js";

/** @typedef {import("./link.js").Challenge} Challenge */
/** @typedef {import("./check-solution.js").Standing} Standing */
/** @typedef {{text: string}} Step */
/** @typedef {{head: string, title: string, text: string, asks: boolean, locked: boolean}} Task */
/** @typedef {"hint" | "solution" | "impossible" | "again" | "handIn" | "leave" | "open"} Act */

const LABELS = /** @type {const} */ ({
  hint: "Hint", solution: "Show the solution", impossible: "It cannot be done", again: "Start again",
});

/** @param {{[act in Act]: () => void}} acts */
export function createChallengePanel(acts) {
  const root = byId("challenge");
  /** Stands in the bottom bar where the panel is a sheet. */
  const goal = { title: el("b"), budget: el("span", { class: "muted" }) };
  const reminder = button({ id: "challenge-goal", hidden: true }, acts.open, goal.title, goal.budget);
  byId("transport").firstElementChild?.after(reminder);
  const parts = {
    head: el("p", { class: "over" }),
    title: el("h2", { id: "challenge-title" }),
    text: el("p", { class: "small" }),
    budget: el("ul", { class: "challenge-budget", "aria-label": "Allowed faults" }),
    status: el("p", { class: "challenge-status", role: "status" }),
    explanation: el("div", { class: "challenge-explanation small", "aria-live": "polite" }),
    aboutSteps: el("p", { class: "small muted", hidden: true }, "These hints describe one solution, not the run on the screen."),
    steps: el("ol", { class: "attack-told challenge-steps", "aria-label": "Hints" }),
    next: el("div", { class: "challenge-next" }),
  };
  const hands = /** @type {{[act in keyof typeof LABELS]: HTMLElement}} */ (Object.fromEntries(
    Object.entries(LABELS).map(([act, label]) =>
      [act, button({ class: "button button-small" }, acts[/** @type {Act} */ (act)], label)])));
  const handIn = button({ class: "button button-small challenge-hand-in" }, acts.handIn, "Copy the link to hand in");
  const leave = button({ class: "button button-small challenge-leave", "aria-label": "Leave the challenge" }, acts.leave, "Leave");
  /** The buttons that help with this challenge while it is not solved. @type {HTMLElement[]} */
  let offered = [];
  fill(root, icon("flag", "challenge-flag"), parts.head, leave,
    el("div", { class: "challenge-say" }, parts.title, parts.text, parts.budget),
    el("div", { class: "challenge-hands" }, ...Object.values(hands)),
    el("div", { class: "challenge-say" }, parts.status, parts.explanation, handIn, parts.aboutSteps, parts.steps, parts.next));

  /** @param {Challenge} challenge @param {Standing} standing @param {string[]} free */
  function count({ allowed }, { used }, free) {
    const kinds = [...new Set([...Object.keys(allowed), ...Object.keys(used)])];
    const lines = kinds.map((kind) => {
      const [most, now] = [allowed[kind] ?? 0, used[kind] ?? 0];
      return el("li", { class: "chip", "data-over": now > most }, `${faultsWord(kind)} `, el("b", {}, `${now} of ${most}`));
    });
    fill(parts.budget, ...(lines.length ? lines : [el("li", { class: "chip" }, "no faults")]),
      free.includes("delay") && el("li", { class: "chip" },
        free.includes("timer") ? "any delays and timeouts" : "any delays"));
    setText(goal.budget, `Allowed: ${[...parts.budget.children].map((chip) => chip.textContent).join(", ")}`);
  }

  /** Removes the hints, and shows the card as solved or not. @param {boolean} on */
  function showSolved(on) {
    set(root, { "data-solved": on });
    for (const hand of [hands.hint, hands.solution, hands.impossible]) show(hand, !on && offered.includes(hand));
    set(hands.hint, { disabled: false });
    show(parts.aboutSteps, false);
    fill(parts.steps);
    fill(parts.next);
  }

  return {
    /** @param {Task} task */
    begin: ({ head, title, text, asks, locked }) => {
      setText(parts.head, head);
      setText(parts.title, title);
      setText(goal.title, `Challenge: ${title}`);
      show(reminder, true);
      setText(parts.text, text);
      for (const part of [parts.budget, parts.explanation]) fill(part);
      setText(parts.status, "");
      offered = [...(locked ? [] : [hands.hint, hands.solution]), ...(asks ? [hands.impossible] : [])];
      showSolved(false);
      show(hands.again, false);
      show(handIn, false);
      show(parts.text, true);
      show(leave, !locked);
      set(root, { "data-bad": null });
      show(root, true);
    },
    end: () => {
      show(root, false);
      show(reminder, false);
    },
    count,
    say: (/** @type {string} */ sentence, bad = false) => {
      set(root, { "data-bad": bad });
      setText(parts.status, sentence);
    },
    scrollToResult: () => parts.status.scrollIntoView({ block: "nearest" }),
    /** Shows the sentences below the result. Unchanged ones stay, so that a screen reader says them once.
     * @param {string[]} sentences */
    explain: (sentences) => {
      if (parts.explanation.textContent === sentences.join("")) return;
      fill(parts.explanation, ...sentences.map((sentence) => el("p", {}, sentence)));
    },
    /** @param {Step[]} steps @param {boolean} more @param {boolean} ofSolution whether they describe a solution */
    steps: (steps, more, ofSolution) => {
      show(parts.aboutSteps, ofSolution);
      fill(parts.steps, ...steps.map(({ text }) => el("li", {}, text)));
      set(hands.hint, { disabled: !more });
      parts.steps.lastElementChild?.scrollIntoView({ block: "nearest" });
    },
    /** @param {boolean} on @param {boolean} [shown] whether the solution stands there already */
    changed: (on, shown = false) => {
      show(hands.again, on);
      set(hands.solution, { disabled: shown });
    },
    /** @param {boolean} on whether the run on the stage is a solution
     * @param {boolean} [keepsTask] it was only opened, so the reader may not know the task */
    offerHandIn: (on, keepsTask = false) => {
      const isNew = on && !keepsTask && handIn.hidden;
      show(handIn, on);
      show(parts.text, !on || keepsTask); // in a low window, the task would push the result out of sight
      if (isNew) queueMicrotask(() => handIn.scrollIntoView({ block: "nearest" })); // once the result is written
    },
    /** @param {{title: string, link: string} | null} next */
    solved: (next) => {
      showSolved(true);
      fill(parts.next, next
        ? el("a", { class: "button button-small button-main", href: `/${next.link}` }, `Next: ${next.title}`)
        : el("a", { class: "button button-small button-main", href: "/challenges/" }, "More challenges"));
    },
    unsolved: () => showSolved(false),
  };
}
