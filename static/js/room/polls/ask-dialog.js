// The dialog in which the host creates a question: one about this moment of the run, or one in the
// host's own words with two to six options.
import { letter } from "./status-texts.js";
import { button, byId, el, fill, icon, saveAs } from "../../ui/dom.js";

/** @typedef {import("../../wire.js").RoomIdea} Idea */
/** @typedef {import("../../wire.js").RoomIdeas} Ideas */

/** @typedef {Omit<import("../types.js").PollParts, "reins">} Parts */

/** By which spreadsheets know that the file is UTF-8. */
const MARK = "\ufeff";

/** @param {Parts} parts */
export function createPollDialog({ stage, place, socket, put }) {
  const heading = el("p", { class: "muted small" });
  const list = el("ul", { class: "ideas" });
  const answers = /** @type {HTMLInputElement} */ (el("input", { type: "checkbox", id: "ask-answers" }));
  const own = createOwnQuestion((question) =>
    ask({ ...question, scenario: place.state?.scenario, count: at, made: "hand" }));
  const root = /** @type {HTMLDialogElement} */ (el("dialog",
    { id: "ask-desk", class: "dialog ask-desk", "aria-labelledby": "ask-title" },
    el("div", { class: "dialog-head" },
      el("h2", { id: "ask-title", tabindex: -1, autofocus: true }, "Ask what happens next"),
      button({ class: "button button-icon button-quiet", "aria-label": "Close" }, shut, icon("close"))),
    heading,
    el("section", { "aria-labelledby": "ideas-title" },
      el("div", { class: "section-head" },
        el("h3", { class: "over", id: "ideas-title" }, "From this run"),
        el("label", { class: "small" }, answers, " Show me the answers")),
      list),
    el("section", { "aria-labelledby": "own-title" },
      el("h3", { class: "over", id: "own-title" }, "Or write one yourself"), own.root),
    el("p", { class: "small muted ask-results" },
      button({ class: "button button-small", "data-key": "results" },
        () => socket.command({ results: true }), "Save all results (.csv)"),
      " Every question of this room with its counts. No names.")));
  let at = 0;
  let asked = "";
  byId("stage").ownerDocument.body.append(root);
  answers.addEventListener("change", draw);

  function open() {
    stage.playback.pause();
    at = stage.store.get().count;
    const total = stage.store.get().trace.events.length;
    fill(heading, `About what follows event ${at} of ${total}, where your playhead stands. `
      + "The class sees no more of the run until you reveal the answer.");
    put({ told: { ...place.told, ideas: undefined } });
    socket.command({ questions: at });
    draw();
    root.showModal();
  }

  function shut() {
    root.close();
  }

  /** @param {{[field: string]: any}} question */
  function ask(question) {
    socket.command({ ask: question });
    shut();
  }

  function draw() {
    const { ideas } = place.told;
    fill(list, ...(ideas ? linesOf(ideas) : [el("li", { class: "muted" }, "Looking ahead in the run…")]));
  }

  /** @param {Ideas} found */
  function linesOf({ ideas, scenario, count }) {
    if (ideas.length === 0) {
      return [el("li", { class: "muted" },
        "Nothing happens after this moment. Close this, go back in the run, and ask again.")];
    }
    return ideas.map((idea) => el("li", {}, el("p", {}, el("strong", {}, idea.text)),
      el("ul", { class: "idea-options" }, ...idea.options.map((option, place) =>
        optionOf(option, place, answers.checked && place === idea.answer))),
      button({ class: "button button-small", "aria-label": `Ask: ${idea.text}` },
        () => ask({ ...idea, scenario, count, made: "run" }), "Ask this")));
  }

  /** Something about questions has come. */
  function told() {
    if (root.open) draw();
    const { results } = place.told;
    if (!results || results.id === asked) return;
    asked = results.id;
    saveAs(results.file, `${MARK}${results.text}`, "text/csv");
  }

  return { open, told };
}

/** @param {string} option @param {number} place @param {boolean} right */
const optionOf = (option, place, right) => el("li", {},
  el("b", { class: "letter" }, letter(place)), ` ${option}`,
  right && el("span", { class: "right-mark" }, "✓ right"));

const LEAST = 2;
const MOST = 6;
const LONGEST = { text: 300, option: 60, because: 300 };

/** @typedef {{text: string, options: string[], answer: number | null, because: string}} Own */

/** What stands in the form as a question: empty options are left out. Pure.
 * @param {{text: string, options: string[], right: number | null, because: string}} form
 * @returns {Own | null} null where it is not one yet */
export function readQuestion({ text, options, right, because }) {
  const kept = options.map((said, place) => ({ said: said.trim(), place })).filter(({ said }) => said);
  const different = new Set(kept.map(({ said }) => said)).size === kept.length;
  if (!text.trim() || kept.length < LEAST || !different) return null;
  const answer = kept.findIndex(({ place }) => place === right);
  return { text: text.trim(), options: kept.map(({ said }) => said),
    answer: answer < 0 ? null : answer, because: because.trim() };
}

/** @param {(question: Own) => void} ask */
function createOwnQuestion(ask) {
  const text = field({ id: "own-text", maxlength: LONGEST.text, class: "field own-text" });
  const because = field({ id: "own-because", maxlength: LONGEST.because, class: "field own-text" });
  const rows = el("div", { class: "own-options" });
  const wrong = el("p", { class: "error", role: "alert" });
  const more = button({ class: "button button-small" }, () => add(true), "Add an option");
  const root = el("form", { class: "own" },
    el("label", { for: "own-text" }, "Question"), text,
    el("p", { class: "small muted" }, "Options. Mark the right one, or none."), rows,
    el("label", { for: "own-because" }, "Why it is right, shown with the answer (optional)"), because,
    wrong,
    el("p", { class: "room-buttons" }, more, el("button", { class: "button button-small button-main" }, "Ask this")));
  /** @type {{said: HTMLInputElement, right: HTMLInputElement}[]} */
  let options = [];
  clear();
  root.addEventListener("submit", (event) => {
    event.preventDefault();
    const question = readQuestion({
      text: text.value, because: because.value, options: options.map(({ said }) => said.value),
      right: options.findIndex(({ right }) => right.checked),
    });
    fill(wrong, question ? "" : "A question needs a text and at least two different options.");
    if (!question) return;
    ask(question);
    clear();
  });

  function clear() {
    text.value = because.value = "";
    options = [];
    fill(rows);
    for (let place = 0; place < LEAST; place += 1) add(false);
  }

  /** @param {boolean} reach */
  function add(reach) {
    const place = options.length;
    const name = `Option ${letter(place)}`;
    const said = field({ "aria-label": name, maxlength: LONGEST.option, class: "field" });
    const right = field({ type: "checkbox", "aria-label": `${name} is right` });
    right.addEventListener("change", () => alone(right));
    options.push({ said, right });
    rows.append(el("div", { class: "own-option" }, el("b", { class: "letter" }, letter(place)), said,
      el("label", { class: "small" }, right, " right")));
    more.toggleAttribute("hidden", options.length >= MOST);
    if (reach) said.focus();
  }

  /** One option at most is right. @param {HTMLInputElement} held */
  function alone(held) {
    for (const { right } of options) if (right !== held) right.checked = false;
  }

  return { root };
}

/** @param {import("../../ui/dom.js").Attributes} attributes */
const field = (attributes) => /** @type {HTMLInputElement} */ (el("input",
  { dir: "auto", type: "text", autocomplete: "off", ...attributes }));
