// The forms that rename a process, and that label an event or a message.
import { lengthOf, plainLine } from "../text/link-notes.js";
import { button, el, fill, set } from "../ui/dom.js";
import { openModal } from "../ui/modal.js";
import { LABEL_MAX_CHARS, NAME_MAX_CHARS, nodeOf } from "./names.js";
import { dropMessagesAt, idOf, labelEvent, labelMessage, renameProcess } from "./sketch.js";

/** @typedef {import("../wire.js").Figure} Figure */
/** @typedef {import("./editor.js").Editor} Editor */
/** @typedef {import("./sketch.js").Sketch} Sketch */
/** @typedef {{label: string, text: string, placeholder?: string, change: (sketch: Sketch, text: string) => Sketch}} Field */
/** @typedef {(sketch: Sketch) => Sketch} Drop */

/** @param {Figure} figure @param {number} process @param {Editor} editor */
export function openNameDialog({ processes }, process, editor) {
  const [title, placeholder] = [processes[process], nodeOf(process).toUpperCase()];
  /** @type {Field["change"]} */
  const change = (sketch, text) => renameProcess(sketch, process, text === placeholder ? "" : text);
  openForm(`Rename ${title}`, [{ label: "Name", text: title, placeholder, change }], NAME_MAX_CHARS, editor);
}

/** @param {Figure} figure @param {import("../wire.js").FigureMessage} message @param {Editor} editor */
export function openMessageDialog(figure, message, editor) {
  const { receipt } = message;
  /** @type {Drop | undefined} */
  const drop = receipt === null ? undefined : (sketch) => dropMessagesAt(sketch, idOf(figure.events[receipt]));
  openForm("Label the message", [messageField(figure, message)], LABEL_MAX_CHARS, editor, drop);
}

/** For the selected event and its messages, if there is one. @param {Figure} figure @param {Editor} editor */
export function openLabelDialog(figure, editor) {
  const index = figure.events.findIndex(({ order }) => order === "selected");
  if (index < 0) return;
  const event = figure.events[index];
  const messages = figure.messages.filter(({ send, receipt }) => send === index || receipt === index);
  /** @type {Field[]} */
  const fields = [
    ...messages.map((message) => messageField(figure, message)),
    {
      label: `Event ${event.letter}`,
      text: event.text,
      change: (sketch, text) => labelEvent(sketch, idOf(event), text),
    },
  ];
  openForm(`Label ${event.letter}`, fields, LABEL_MAX_CHARS, editor);
}

/** @param {Figure} figure @param {import("../wire.js").FigureMessage} message @returns {Field} */
const messageField = ({ events, processes }, { send, receiver, text }) => ({
  label: `Message to ${processes[receiver]}`,
  text,
  change: (sketch, typed) => labelMessage(sketch, idOf(events[send]), receiver, typed),
});

/** A sentence if the text is too long; else "". @param {string} text @param {number} maxChars */
export const lengthProblem = (text, maxChars) =>
  lengthOf(text) > maxChars ? `This text has ${lengthOf(text)} characters; the limit is ${maxChars}.` : "";

/** @param {string} title @param {Field[]} fields @param {number} maxChars @param {Editor} editor
 * @param {Drop} [drop] a second button saves the texts and does this too */
function openForm(title, fields, maxChars, editor, drop) {
  const dropButton = drop && el("button", { class: "button" }, "Drop the message");
  const inputs = fields.map(({ text, placeholder }) =>
    el("input", { class: "field", value: text, placeholder, dir: "auto", autocomplete: "off" }),
  );
  const problem = el("p", { class: "error", role: "alert" });
  const form = el(
    "form",
    { class: "od-form od-name-form" },
    ...fields.map(({ label }, index) => el("label", {}, el("span", {}, label), inputs[index])),
    el("p", { class: "small muted" }, `At most ${maxChars} characters. The link keeps the text; no server stores it.`),
    problem,
    el(
      "p",
      {},
      el("button", { class: "button button-main" }, "Save"),
      " ",
      dropButton,
      " ",
      button({ class: "button" }, () => dialog.close(), "Cancel"),
    ),
  );
  form.addEventListener("submit", (event) => {
    event.preventDefault();
    const texts = inputs.map(({ value }) => plainLine(value));
    const problems = texts.map((text) => lengthProblem(text, maxChars));
    for (const [index, input] of inputs.entries()) set(input, { "aria-invalid": problems[index] ? "true" : null });
    inputs[problems.findIndex(Boolean)]?.focus();
    const refusal =
      problems.find(Boolean) ??
      editor.attempt((sketch) => {
        const labelled = fields.reduce((changed, { change }, index) => change(changed, texts[index]), sketch);
        return drop && event.submitter === dropButton ? drop(labelled) : labelled;
      });
    if (refusal) fill(problem, refusal);
    else dialog.close();
  });
  const dialog = openModal({ "aria-label": title }, el("h2", {}, title), form);
  // The second click of a double click lands on the dialog, and must not take the focus from the field.
  dialog.addEventListener(
    "mousedown",
    (event) => event.detail > 1 && !inputs.some((one) => one === event.target) && event.preventDefault(),
  );
  inputs[0].select();
}
