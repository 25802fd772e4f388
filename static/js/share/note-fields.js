// The share dialog's fields for the title and for notes: at each fault, and at any tick.
import { toldCount, withAccount } from "../panels/account/follow.js";
import { faultNumber } from "../panels/account/number.js";
import { linkedPlace } from "../player/opening-position.js";
import { accountAt, isFault, linesAt } from "../run/account.js";
import { isAddedKey, lengthOf, NOTE_MAX_CHARS, NOTES_MAX, plainLine, TITLE_MAX_CHARS } from "../text/link-notes.js";
import { button, crossButton, el, icon, set, setText, show } from "../ui/dom.js";
import { elementByKey, reconcile } from "../ui/svg.js";

/** @typedef {import("../run/account.js").Line} Line */
/** @typedef {import("../text/link-notes.js").Notes} Notes */

const TOO_MANY = `A link holds ${NOTES_MAX} notes. Remove one to add this one.`;

/** @param {import("./types.js").Shared} shared @param {(notes: Notes) => void} onChange */
export function noteFields({ stage: { store }, state, preview }, onChange) {
  const { hidesSituation } = state;
  let told = state;
  const notes = new Map(state.notes);
  let { title } = state;
  const previewButton = button({ class: "button button-small" }, showPreview, icon("play"), "Preview the steps");
  const changed = () => {
    onChange({ title, notes: new Map(notes) });
    offerPreview();
  };
  const titleField = textField({ id: "share-run-title", value: title }, TITLE_MAX_CHARS, (text) => {
    title = text;
    changed();
    return "";
  });
  const list = el("ol", { class: "share-notes" });
  const now = String(state.tick);
  const full = el("p", { class: "share-problem", role: "alert" });
  const add = button(
    { class: "share-add" },
    addNote,
    el("span", { "aria-hidden": "true" }, "+"),
    el("strong", {}, "Add a note"),
    el("span", { class: "muted" }, ` at tick ${now}`),
  );
  offerPreview();
  drawAll(state);
  void withAccount(store, state).then(drawAll);
  return [
    el("label", { class: "share-label", for: "share-run-title" }, "Title"),
    ...titleField,
    el(
      "p",
      { class: "share-notes-head" },
      el("strong", { class: "share-label" }, "Notes"),
      el("span", { class: "muted" }, " Each note becomes a step with a close-up for your reader."),
    ),
    list,
    el("div", { class: "share-notes-foot" }, add, previewButton),
    full,
  ];

  function offerPreview() {
    show(previewButton, preview !== null && notes.size > 0);
  }

  async function showPreview() {
    try {
      await preview?.();
    } catch {
      setText(full, "The preview could not be loaded. Check your connection, then try again.");
    }
    previewButton.focus();
  }

  /** @param {typeof state} next */
  function drawAll(next) {
    told = next;
    // The reader's page gets the same title with the run, so the link needs only one that was typed.
    const suggested = hidesSituation ? "" : accountAt(told.trace, toldCount(told)).title;
    // The attribute does not replace what has been typed.
    set(titleField[0], { value: state.title || suggested, placeholder: suggested || "Add a title" });
    drawRows();
  }

  function drawRows() {
    const { trace } = told;
    // A step shows only a part of the story that its link has.
    const reached = linesAt(trace, Math.max(toldCount(told), linkedPlace(state).count), notes).filter(({ key }) => key);
    const isLater = (/** @type {Line} */ { key }) => notes.has(key) && !reached.some((line) => line.key === key);
    const lines = hidesSituation ? [] : [...reached, ...linesAt(trace, trace.events.length, notes).filter(isLater)];
    reconcile(
      list,
      lines,
      ({ key }) => key,
      noteRow,
      () => {},
      ({ number, text }) => `${number} ${text}`,
    );
    show(add, !notes.has(now) && !hidesSituation && state.count > 0);
  }

  /** @param {Line} line */
  function noteRow(line) {
    const { key, sort, text, tick } = line;
    const id = `share-note-${key}`;
    const [input, problem] = textField(
      { id, value: notes.get(key), placeholder: "Add a note" },
      NOTE_MAX_CHARS,
      (note) => {
        if (note && !notes.has(key) && notes.size >= NOTES_MAX) return TOO_MANY;
        if (note || isAddedKey(key)) notes.set(key, note);
        else notes.delete(key);
        changed();
        return "";
      },
    );
    const remove = !isFault(line) && crossButton(`Remove the note at tick ${tick}`, () => removeNote(key));
    const label = el("label", { for: id }, text);
    return el(
      "li",
      { "data-sort": sort },
      isFault(line) ? faultNumber(line) : el("span"),
      label,
      el("div", {}, input, remove),
      problem,
    );
  }

  function addNote() {
    setText(full, notes.size >= NOTES_MAX ? TOO_MANY : "");
    if (notes.size >= NOTES_MAX) return;
    notes.set(now, "");
    changed();
    drawRows();
    elementByKey(list, now)?.querySelector("input")?.focus();
  }

  /** @param {string} key */
  function removeNote(key) {
    notes.delete(key);
    setText(full, "");
    changed();
    drawRows();
    (add.hidden ? titleField[0] : add).focus();
  }
}

/** A field and the line for its problem. `maxlength` would count UTF-16 units, and cut a pasted text silently.
 * @param {import("../ui/dom.js").Attributes} attributes @param {number} maxChars
 * @param {(text: string) => string} take returns why it does not take the text, or "" */
function textField(attributes, maxChars, take) {
  const problem = el("p", { class: "share-problem", role: "alert" });
  const input = el("input", { class: "field", dir: "auto", autocomplete: "off", ...attributes });
  input.addEventListener("input", () => {
    const text = plainLine(input.value);
    const tooLong = lengthOf(text) > maxChars ? `Too long: only the first ${maxChars} characters are shared.` : "";
    const sentence = take([...text].slice(0, maxChars).join("").trimEnd()) || tooLong;
    setText(problem, sentence);
    set(input, { "aria-invalid": sentence !== "" && "true" });
  });
  return [input, problem];
}
