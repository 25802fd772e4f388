// The fields of an action in the menu: what must be chosen before it is done.
import { el, setText } from "../ui/dom.js";
import { submit } from "../ui/submit.js";

/** @typedef {import("./intervention.js").Action} Action */
/** @typedef {import("./intervention.js").Field} Field */
/** @typedef {import("./intervention.js").Values} Values */

/** @param {Action} action @param {(values: Values) => void} done @returns {HTMLElement} */
export function createFields(action, done) {
  const fields = action.fields ?? [];
  const form = el("form", { class: "chooser", autocomplete: "off" },
    ...fields.map((field) => (field.only ? el("fieldset", { class: "chooser-part", "data-only": field.only }, control(field)) : control(field))),
    el("button", { class: "button button-main", type: "submit" }, action.label));
  const follow = () => {
    showChosenParts(form);
    form.querySelector("input")?.setCustomValidity(action.problem?.(valuesOf(new FormData(form), fields)) ?? "");
  };
  follow();
  form.addEventListener("input", follow);
  form.addEventListener("submit", (event) => {
    event.preventDefault();
    done(valuesOf(new FormData(form), fields));
  });
  form.addEventListener("keydown", (event) => hasten(form, event));
  return form;
}

/** A disabled field is not validated. @param {HTMLFormElement} form */
function showChosenParts(form) {
  const chosen = form.querySelector("[type=radio]:checked")?.getAttribute("value");
  for (const part of form.querySelectorAll("fieldset")) {
    if (part.dataset.only) part.hidden = part.disabled = part.dataset.only !== chosen;
  }
}

/** The field in which a person most likely types first. @param {Element} root @returns {HTMLElement | null} */
export const firstField = (root) => root.querySelector(".chooser :is(select, input):not([type=radio], :disabled)");

/** Enter in a select does what it does in any other field.
 * @param {HTMLFormElement} form @param {KeyboardEvent} event */
function hasten(form, event) {
  const { tagName } = /** @type {Element} */ (event.target);
  if (event.key !== "Enter" || tagName !== "SELECT") return;
  event.preventDefault();
  submit(form);
}

/** @param {FormData} data @param {Field[]} fields @returns {Values} */
export function valuesOf(data, fields) {
  return Object.fromEntries(fields.map(({ name }) => [name, data.getAll(name).join(",")]));
}

/** @param {Field} field */
function control(field) {
  if (field.type === "nodes" || field.type === "switch") return boxes(field);
  const inner = field.type === "ticks" ? ticks(field) : select(field);
  const label = el("label", { class: "pick" },
    el("span", {}, field.label.replaceAll("_", " ")), inner);
  const note = noteOf(field, inner);
  return note ? el("div", {}, label, note) : label;
}

/** @param {Field} field */
function ticks({ name, value, least = 1, optional = false }) {
  const attributes = {
    type: "number", min: least, max: 100_000, required: !optional, inputmode: "numeric",
  };
  return el("input", { class: "field", name, value, ...attributes });
}

/** @param {Field} field */
function select({ name, value, choices = [] }) {
  const options = choices.map((one) =>
    el("option", { value: one.value, selected: one.value === value }, one.label));
  return el("select", { class: "field", name }, ...options);
}

/** What more there is to say of the chosen one, beneath the select.
 * @param {Field} field @param {HTMLElement} select */
function noteOf({ name, value, choices = [] }, select) {
  if (!choices.some(({ note }) => note)) return null;
  const id = `note-${name}`;
  const line = el("span", { class: "pick-note", id, "aria-live": "polite" });
  const write = (/** @type {string} */ chosen) =>
    setText(line, choices.find((one) => one.value === chosen)?.note ?? "");
  select.setAttribute("aria-describedby", id);
  select.addEventListener("input", () =>
    write(/** @type {HTMLSelectElement} */ (select).value));
  write(value);
  return line;
}

/** @param {Field} field */
function boxes({ name, label, type, value, choices = [] }) {
  const chosen = new Set(value.split(","));
  const all = choices.map((one) => el("label", { class: "box" },
    el("input", { type: type === "switch" ? "radio" : "checkbox", name, value: one.value, checked: chosen.has(one.value) }),
    one.label));
  return el("fieldset", { class: "boxes" }, el("legend", {}, label), ...all);
}
