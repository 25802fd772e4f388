// A dialog that lists the messages with numbers, so that a few keys select any of them.
import { isBackground } from "../run/quiet-messages.js";
import { messageName, plural } from "../text/format.js";
import { button, el, fill, icon, setText } from "../ui/dom.js";
import { openModal } from "../ui/modal.js";

/** @typedef {import("../types.js").StoryMessage} StoryMessage */
/** @typedef {{number: number, text: string, message: StoryMessage}} Entry */

const LISTED_MAX_MESSAGES = 200;

/** @param {import("../store.js").State} state @returns {Entry[]} */
const entriesOf = (state) =>
  state.story.messages
    .filter(({ sent }) => state.spoilers || sent < state.count)
    .map((message, index) => ({ number: index + 1, text: messageName(message, state), message }));

/** @param {Entry[]} entries @param {string} query a number, or words in their order */
function matching(entries, query) {
  if (!query) return entries.filter(({ message }) => !isBackground(message.look, message.by));
  if (/^\d+$/.test(query)) return entries.filter(({ number }) => number === Number(query));
  const words = query.toLowerCase().split(/\s+/);
  return entries.filter(({ text }) => hasInOrder(text.toLowerCase(), words));
}

/** @param {string} text @param {string[]} words @returns {boolean} */
function hasInOrder(text, [word, ...rest]) {
  if (word === undefined) return true;
  const index = text.indexOf(word);
  return index >= 0 && hasInOrder(text.slice(index + word.length), rest);
}

/** @param {Entry[]} listed @param {number} total @param {string} query */
function summary(listed, total, query) {
  if (total === 0) return "No message has been sent yet. Close this list, then play the run or make a request.";
  const count = `${listed.length} of ${plural(total, "message")}.`;
  if (!query) return listed.length < total ? `${count} Type to find routine or earlier ones.` : count;
  return listed.length > 0 ? `${count} Enter selects: ${listed[0].text}.` : "No message matches.";
}

/** The list stays as it is while the run plays on.
 * @param {import("../store.js").State} state @param {(message: StoryMessage) => void} choose */
export function openMessageChooser(state, choose) {
  const entries = entriesOf(state);
  const field = /** @type {HTMLInputElement} */ (
    el("input", { class: "field", autofocus: true, autocomplete: "off", "aria-describedby": "chooser-status" })
  );
  const label = el("label", {}, "Type a message’s number or some of its words, then press Enter", field);
  const status = el("p", { id: "chooser-status", class: "small muted", role: "status" });
  const list = el("ul");
  const close = button(
    { class: "button button-icon button-quiet", "aria-label": "Close" },
    () => dialog.close(),
    icon("close"),
  );
  draw();
  const dialog = openModal(
    { class: "dialog dialog-wide message-chooser", "aria-labelledby": "chooser-title" },
    el("div", { class: "dialog-head" }, el("h2", { id: "chooser-title" }, "Choose a message"), close),
    label,
    status,
    list,
  );
  field.addEventListener("input", draw);
  field.addEventListener("keydown", (event) => {
    if (event.key !== "Enter" || event.isComposing) return;
    event.preventDefault(); // or the same key would press the button that gets the focus
    if (field.value.trim()) list.querySelector("button")?.click();
  });

  function draw() {
    const query = field.value.trim();
    const listed = matching(entries, query).slice(-LISTED_MAX_MESSAGES);
    setText(status, summary(listed, entries.length, query));
    fill(list, ...listed.map(row));
  }

  /** @param {Entry} entry */
  function row({ number, text, message }) {
    const select = () => {
      dialog.close();
      choose(message);
    };
    return el("li", {}, button({ class: "drop-item" }, select, `${number}. ${text}`));
  }
}
