// The dialog in which the host creates a question: one about this moment of the run, or one in the
// host's own words with two to six options.
import { questionWords } from "./options-and-histogram.js";
import { createOwnQuestion } from "./own-question-form.js";
import { situationText } from "./situation-text.js";
import { letter, sharedPremise } from "./status-texts.js";
import { joinUntil } from "../../text/live-text.js";
import { button, byId, el, fill, icon } from "../../ui/dom.js";

/** @typedef {import("../../wire.js").RoomIdea} Idea */
/** @typedef {import("../../wire.js").RoomIdeas} Ideas */

/** @typedef {Omit<import("../types.js").PollParts, "reins">} Parts */

const ABOUT_DRAWING = "The class sees the diagram as you see it. To hide its answers, first switch off “Answers”.";

/** @param {Parts} parts */
export function createPollDialog({ stage, place, socket, put }) {
  const { drawn } = stage.store.get().description;
  const heading = el("p", { class: "muted small" });
  const setting = el("div", { class: "ideas-setting" });
  const list = el("ul", { class: "ideas" });
  const answers = /** @type {HTMLInputElement} */ (el("input", { type: "checkbox", id: "ask-answers" }));
  const own = createOwnQuestion((question) =>
    ask({ ...question, scenario: place.state && joinUntil(place.state), count: at, made: "hand" }));
  const root = /** @type {HTMLDialogElement} */ (el("dialog",
    { id: "ask-desk", class: "dialog ask-desk", "aria-labelledby": "ask-title" },
    el("div", { class: "dialog-head" },
      el("h2", { id: "ask-title", tabindex: -1, autofocus: true }, drawn ? "Ask about this diagram" : "Ask what happens next"),
      button({ class: "button button-icon button-quiet", "aria-label": "Close" }, shut, icon("close"))),
    heading,
    el("section", { "aria-labelledby": "ideas-title" },
      el("div", { class: "section-head" },
        el("h3", { class: "over", id: "ideas-title" }, "From this run"),
        el("label", { class: "small" }, answers, " Show me the answers")),
      setting, list),
    el("section", { "aria-labelledby": "own-title" },
      el("h3", { class: "over", id: "own-title" }, drawn ? "Your question" : "Or write one yourself"), own.root)));
  let at = 0;
  byId("stage").ownerDocument.body.append(root);
  answers.addEventListener("change", draw);

  function open() {
    stage.playback.pause();
    answers.checked = false; // the screen may be mirrored by now
    at = stage.store.get().count;
    fill(heading, drawn ? ABOUT_DRAWING
      : `The run stands at tick ${stage.store.get().tick}. The class sees no more of it until you reveal the answer.`);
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
    const { shared, rests } = sharedPremise(ideas?.ideas.map(({ text }) => text) ?? []);
    const situation = ideas && rests.length > 0 && situationText(stage.store.get().trace, ideas.count);
    fill(setting, shared && el("p", {}, shared), situation && el("p", { class: "small muted" }, situation));
    fill(list, ...(ideas ? linesOf(ideas, rests) : [el("li", { class: "muted" }, "Looking ahead in the run…")]));
  }

  /** @param {Ideas} found @param {string[]} texts without the premise that they share */
  function linesOf({ ideas, scenario, count }, texts) {
    if (ideas.length === 0) {
      const advice = count < stage.store.get().trace.events.length || stage.store.get().until > 0
        ? "Parley finds no outcome to ask about from here. Close this dialog and cause a fault or send a request"
        : "Nothing happens after this moment. Close this dialog and go back in the run";
      return [el("li", { class: "muted" }, `${advice}, then ask again. Or write your own question below.`)];
    }
    return ideas.map((idea, index) => el("li", {},
      el("p", { class: "idea-text" }, ...questionWords({ text: texts[index], made: "run" })),
      el("ul", { class: "idea-options" }, ...idea.options.map((option, place) =>
        optionOf(option, place, answers.checked && place === idea.answer))),
      answers.checked && idea.because && el("p", { class: "small muted" }, idea.because),
      button({ class: "button button-small", "aria-label": `Ask: ${idea.text}` },
        () => ask({ ...idea, scenario, count, made: "run" }), "Ask this")));
  }

  /** Something about questions has come. */
  function told() {
    if (root.open) draw();
  }

  return { open, told };
}

/** @param {string} option @param {number} place @param {boolean} right */
const optionOf = (option, place, right) => el("li", {},
  el("b", { class: "letter" }, letter(place)), ` ${option}`,
  right && el("span", { class: "right-mark" }, "✓ right"));
