// The form that takes the place of a step's card while its author writes it.
import { plural } from "../text/format.js";
import { lengthOf, NOTE_MAX_CHARS, plainLines } from "../text/link-notes.js";
import { button, el, set, setText, show } from "../ui/dom.js";

/** @typedef {import("../text/link-notes.js").Note} Note */
/** @typedef {import("../wire.js").CaptionStep} Step */
/**
 * @typedef {object} Hands
 * @property {(text: string) => void} write
 * @property {(part: Partial<Note> & {tick?: number}) => void} declare
 * @property {(shows: boolean) => void} showView a phone has it only in the steps that name one
 * @property {(shows: boolean) => void} showLeftOut
 * @property {() => void} done called only while both ticks are valid, as is `addNext`
 * @property {() => void} addNext
 * @property {() => void} remove
 */

const PICTURES = { diagram: "Diagram", view: "State view", map: "Map" };
const HINT = { arrows: "Select a strong arrow to remove it, a faint one to add it", cells: ", or a cell to ring it" };

/** @param {Hands} hands */
export function createStepForm({ write, declare, showView, showLeftOut, done, addNext, remove }) {
  const place = el("b");
  const text = el("textarea", {
    class: "field",
    id: "step-text",
    dir: "auto",
    rows: 2,
    placeholder: "What should the reader see here?",
    "aria-label": "Text of this step",
  });
  const [start, tick] = ["First tick", "Last tick"].map((name) =>
    el("input", { class: "field", type: "number", min: 0, required: true, "aria-label": name }),
  );
  /** The ticks that the note has. */
  let ticks = { first: 0, last: 0 };
  const picture = el(
    "select",
    { class: "field", "aria-label": "Main picture" },
    ...Object.entries(PICTURES).map(([value, name]) => el("option", { value }, name)),
  );
  const fields = checkbox("Fields", (is) => declare({ fields: is }));
  fields.label.classList.add("step-fields");
  const whole = checkbox("Whole story", (is) => declare({ whole: is }));
  const view = checkbox("State view", showView);
  view.label.classList.add("step-view-option");
  const leftOut = checkbox("", showLeftOut);
  const hint = el("p", { class: "step-hint" });
  const problem = el("p", { class: "step-problem", role: "alert" });
  const root = el(
    "div",
    { class: "step-form", role: "group", "aria-label": "Write this step", hidden: true },
    el(
      "div",
      { class: "step-options" },
      place,
      el("span", {}, "ticks ", start, " to ", tick),
      picture,
      view.label,
      fields.label,
      whole.label,
      leftOut.label,
    ),
    text,
    hint,
    problem,
    el(
      "div",
      { class: "step-form-buttons" },
      button({ class: "button button-main", title: "Done (Ctrl+Enter)" }, () => hasValidTicks() && done(), "Done"),
      button({ class: "button" }, () => hasValidTicks() && addNext(), "Add the next step"),
      button({ class: "button button-quiet" }, remove, "Delete"),
    ),
  );

  // `maxlength` would count UTF-16 units, and cut a pasted text silently.
  text.addEventListener("input", () => {
    const typed = plainLines(text.value);
    const isTooLong = lengthOf(typed) > NOTE_MAX_CHARS;
    setText(problem, isTooLong ? `Too long: only the first ${NOTE_MAX_CHARS} characters are kept.` : "");
    set(text, { "aria-invalid": isTooLong && "true" });
    write([...typed].slice(0, NOTE_MAX_CHARS).join("").trimEnd());
  });
  text.addEventListener("keydown", ({ key, ctrlKey, metaKey }) => {
    if (key === "Enter" && (ctrlKey || metaKey) && hasValidTicks()) done();
  });
  // The other field may hold anything, so the other end of the step comes from the note.
  start.addEventListener("change", () => {
    if (isValid(start)) declare({ start: start.valueAsNumber, tick: Math.max(start.valueAsNumber, ticks.last) });
  });
  tick.addEventListener("change", () => {
    if (isValid(tick)) declare({ tick: tick.valueAsNumber, start: Math.min(ticks.first, tick.valueAsNumber) });
  });
  picture.addEventListener("change", () => declare({ picture: /** @type {Note["picture"]} */ (picture.value) }));

  /** @param {HTMLInputElement} field */
  function isValid(field) {
    const { valid } = field.validity;
    set(field, { "aria-invalid": !valid && "true" });
    if (!valid) setText(problem, `Enter a tick from 0 to ${field.max}.`);
    return valid;
  }

  function hasValidTicks() {
    const wrong = [start, tick].find((field) => !isValid(field));
    wrong?.focus();
    return !wrong;
  }

  return {
    root,
    focus: () => text.focus({ preventScroll: true }),
    say: (/** @type {string} */ sentence) => setText(problem, sentence),
    /** Shows another note, or one that Undo has changed. @param {Note} note */
    fill(note) {
      text.value = note.text;
      setText(problem, "");
    },
    /** @param {Step} step @param {Note} note
     * @param {{lastTick: number, leftOut: number, showsLeftOut: boolean, hasViews: boolean}} run */
    update(step, note, run) {
      setText(place, `Step ${step.number} of ${step.total}`);
      ticks = { first: Math.min(note.start ?? step.start, step.tick), last: step.tick };
      for (const [field, value] of /** @type {const} */ ([
        [start, ticks.first],
        [tick, ticks.last],
      ])) {
        set(field, { max: Math.max(run.lastTick, step.tick) });
        if (field === field.ownerDocument.activeElement) continue;
        field.value = String(value);
        set(field, { "aria-invalid": false });
      }
      picture.value = note.picture ?? "diagram";
      picture.options[1].disabled = !run.hasViews;
      view.input.checked = step.view !== "";
      show(view.label, run.hasViews);
      setText(hint, `${HINT.arrows}${run.hasViews ? HINT.cells : ""}.`);
      fields.input.checked = Boolean(note.fields);
      whole.input.checked = Boolean(note.whole);
      show(whole.label, step.number === step.total && step.total > 1);
      leftOut.input.checked = run.showsLeftOut;
      setText(leftOut.words, `Show ${plural(run.leftOut, "other message", "other messages")}`);
      show(leftOut.label, run.leftOut > 0);
    },
  };
}

/** @param {string} name @param {(isChecked: boolean) => void} change */
function checkbox(name, change) {
  const [input, words] = [el("input", { type: "checkbox" }), el("span", {}, name)];
  input.addEventListener("change", () => change(input.checked));
  return { input, words, label: el("label", {}, input, words) };
}
