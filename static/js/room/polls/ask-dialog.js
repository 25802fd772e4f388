// The dialog in which the host creates a question: one about this moment of the run, or one in the
// host's own words. The host's screen may be mirrored, and one question may hint at the answer to
// another, so at first it shows only the best one.
import { questionWords, reasonWords } from "./options-and-histogram.js";
import { createOwnQuestion } from "./own-question-form.js";
import { letter, premiseAndQuestion } from "./status-texts.js";
import { joinUntil } from "../../text/live-text.js";
import { showInDialog } from "../../ui/dialog-message.js";
import { button, byId, el, fill, focused, show } from "../../ui/dom.js";
import { closeButton } from "../../ui/modal.js";

/** @typedef {import("../../wire.js").RoomIdea} Idea */
/** @typedef {import("../../wire.js").RoomIdeas} Ideas */

/** @typedef {Omit<import("../types.js").PollParts, "reins">} Parts */

const ABOUT_DRAWING = "The class sees the diagram as you see it. To hide its answers, first switch off “Answers”.";
const LOOKING = "Looking ahead in the run…";
const OFFLINE = "There is no connection to the server. Parley suggests questions when the connection is back.";
const NOT_SUGGESTED = "Parley cannot suggest a question now. You can write your own.";
const UNSENT = "There is no connection to the server. The question is asked when the connection is back.";

/** The server tidies the spaces of a question. @param {string} text */
const withoutSpaces = (text) => text.replace(/[\s\p{Cc}]/gu, "");

/** @param {Parts} parts */
export function createPollDialog({ stage, place, socket, put }) {
  const { drawn } = stage.store.get().description;
  const best = el("div", { class: "idea idea-best" });
  const list = el("ul", { class: "ideas" });
  const others = el("details", {}, el("summary", {}, "Other questions"), list);
  const answers = el("input", { type: "checkbox", id: "ask-answers" });
  const own = createOwnQuestion((question) =>
    ask({ ...question, scenario: place.state && joinUntil(place.state), count: at, made: "hand" }));
  const ownFold = el("details", {}, el("summary", {}, "Write your own"), own.root);
  const answersLabel = el("label", { class: "small" }, answers, " Show me the answers");
  const title = el("h2", { id: "ask-title", tabindex: -1, autofocus: true }, drawn ? "Ask about this diagram" : "Ask what happens next");
  const root = el("dialog",
    { id: "ask-desk", class: "dialog ask-desk", "aria-labelledby": "ask-title" },
    el("div", { class: "dialog-head" }, title,
      closeButton("button-quiet")),
    ...(drawn ? [el("p", { class: "muted small" }, ABOUT_DRAWING), own.root] : [best, answersLabel, others, ownFold]));
  /** @type {Ideas | undefined} */
  let shown;
  let at = 0;
  /** The id of the command that asks for suggestions; empty once it is refused. */
  let request = "";
  /** The question that the server has yet to answer. `after` is the room's revision when it was sent.
   * @type {{id: string, text: string, isOwn: boolean, after: number} | null} */
  let sent = null;
  byId("stage").ownerDocument.body.append(root);
  answers.addEventListener("change", draw);

  function open() {
    stage.playback.pause();
    answers.checked = false; // the screen may be mirrored by now
    at = stage.store.get().count;
    for (const fold of [others, ownFold]) fold.removeAttribute("open");
    put({ told: { ...place.told, ideas: undefined } });
    request = socket.command({ questions: at });
    draw();
    root.showModal();
    drawSending();
  }

  /** @param {{[field: string]: any}} question */
  function ask(question) {
    if (sent) return;
    const after = place.state?.revision ?? 0;
    sent = { id: socket.command({ ask: question }), text: question.text, isOwn: question.made === "hand", after };
    drawSending();
  }

  function drawSending() {
    if (sent && root.open) showInDialog(root, place.link === "open" ? "Sending the question…" : UNSENT, { bad: false });
  }

  /** The form keeps its question until the class has it. */
  function closeIfAsked() {
    const question = place.state?.question;
    if (!sent || !question || question.number <= sent.after) return;
    if (withoutSpaces(question.text) !== withoutSpaces(sent.text)) return;
    if (sent.isOwn) own.clear();
    sent = null;
    root.close();
  }

  /** The room shows the reason in this dialog. @param {string} id of the command */
  function refused(id) {
    if (id === sent?.id) sent = null;
    if (id !== request) return;
    request = "";
    ownFold.setAttribute("open", "");
    draw();
  }

  const whyNoIdeas = () => place.over || (!request ? NOT_SUGGESTED : place.link === "open" ? LOOKING : OFFLINE);

  function draw() {
    const found = place.told.ideas;
    const [first, ...rest] = found?.ideas ?? [];
    shown = found;
    show(answersLabel, Boolean(first));
    show(others, rest.length > 0);
    if (found && !first) ownFold.setAttribute("open", "");
    if (!found || !first) return fill(best, el("p", { class: "muted" }, found ? advice(found) : whyNoIdeas()));
    fill(best, ...linesOf(first, found));
    fill(list, ...rest.map((idea) => el("li", { class: "idea" }, ...linesOf(idea, found))));
    if (focused() === title) best.querySelector("button")?.focus();
  }

  /** What to do if Parley has no question. @param {Ideas} found */
  function advice({ count }) {
    const { trace, until } = stage.store.get();
    const remedy = count < trace.events.length || until > 0 || place.state?.held
      ? "Parley finds no outcome to ask about from here. Close this dialog and cause a fault or send a request"
      : "Nothing happens after this moment. Close this dialog and go back in the run";
    return `${remedy}, then ask again. Or write your own question below.`;
  }

  /** The premise of the first question is not repeated. @param {Idea} idea @param {Ideas} found */
  function linesOf(idea, { ideas: [first], scenario, count }) {
    const repeats = idea !== first && idea.premise === first.premise;
    return [
      el("p", { class: "idea-text" }, ...(repeats ? [premiseAndQuestion(idea).asks] : questionWords(idea))),
      el("ul", { class: "idea-options" }, ...idea.options.map((option, place) =>
        optionOf(option, place, answers.checked && place === idea.answer))),
      answers.checked && idea.because && el("p", { class: "small muted" }, ...reasonWords(idea)),
      button({ class: idea === first ? "button button-main" : "button button-small", "aria-label": `Ask: ${idea.text}` },
        () => ask({ ...idea, scenario, count, made: "run" }), "Ask"),
    ];
  }

  /** Something about questions or the connection has changed. */
  function told() {
    closeIfAsked();
    drawSending();
    if (root.open && (!shown || place.told.ideas !== shown)) draw();
  }

  return { open, told, refused };
}

/** @param {string} option @param {number} place @param {boolean} right */
const optionOf = (option, place, right) => el("li", {},
  el("b", { class: "letter" }, letter(place)), ` ${option}`,
  right && el("span", { class: "right-mark" }, "✓ right"));
