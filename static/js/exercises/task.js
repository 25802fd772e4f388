// Shows the task of an exercise, the names that an answer may use, and the hints one at a time.
import { byId, el, setText, show } from "../ui/dom.js";

/** Text between backticks becomes code. @param {string} text */
const withCode = (text) => text.split("\x60").map((part, index) => (index % 2 ? el("code", {}, part) : part));

/** @param {import("./answer-file.js").Worksheet} sheet */
export function showTask({ title, topic, task, names }) {
  setText(byId("exercise-title"), title);
  setText(byId("exercise-topic"), topic);
  byId("exercise-task").replaceChildren(...withCode(task));
  byId("exercise-names").replaceChildren(...names.map(([name, meaning]) =>
    el("li", {}, el("code", {}, name), ": ", el("span", { class: "muted" }, ...withCode(meaning)))));
}

/** @param {string[]} hints */
export function offerHints(hints) {
  const [list, more] = [byId("hints"), byId("hint")];
  function label() {
    show(more, list.children.length < hints.length);
    setText(more, `Show hint ${list.children.length + 1} of ${hints.length}`);
  }
  more.addEventListener("click", () => {
    list.appendChild(el("li", { tabindex: -1 }, ...withCode(hints[list.children.length]))).focus();
    label();
  });
  label();
}
