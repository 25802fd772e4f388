// The actions of the selected thing: what can be done as buttons, each with its fields, and below
// them what cannot be done now, with the reason.
import { createFields, firstField } from "./action-fields.js";
import { firstValues } from "./intervention.js";
import { button, el, fill, focused } from "../ui/dom.js";
import { keyName } from "../ui/keyboard-layouts.js";

/** @typedef {import("./intervention.js").Action} Action */
/** @typedef {import("./intervention.js").Values} Values */
/**
 * @typedef {object} Ways
 * @property {(action: Action, values: Values) => void} choose
 * @property {() => void} [settle] the list has another size
 */

const ARROWS = new Map([["ArrowDown", 1], ["ArrowRight", 1], ["ArrowUp", -1], ["ArrowLeft", -1]]);

/** The newest actions of each list. A button may be older, and their fields depend on the playhead.
 * @type {WeakMap<HTMLElement, Action[]>} */
const newest = new WeakMap();

/** @param {HTMLElement} root @param {Action[]} actions @param {Ways} ways
 * @param {string} [opened] the action whose fields are shown
 * @param {typeof fill} [draw] `refill` keeps the buttons that are there */
export function drawActions(root, actions, ways, opened = "", draw = fill) {
  newest.set(root, actions);
  const possible = actions.filter(({ reason }) => !reason);
  const isRequest = (/** @type {Action} */ { id }) => id.startsWith("request-");
  const reasons = byReason(actions.filter((one) => !isRequest(one))).map(impossible);
  draw(root,
    ...byReason(actions.filter(isRequest)).map(disabled),
    el("div", { class: "menu-items" }, ...possible.map((action) => buttonsOf(root, action, ways))),
    el("div", { class: "menu-form" }),
    ...possible.length > 0 && reasons.length > 1 ? [folded(reasons, root, ways)] : reasons);
  const chosen = possible.find(({ id }) => id === opened);
  if (chosen?.fields) expand(root, chosen, ways);
}

/** The impossible actions, in groups with the same reason. @param {Action[]} actions */
const byReason = (actions) => [...new Set(actions.map(({ reason }) => reason))].filter(Boolean)
  .map((reason) => actions.filter((one) => one.reason === reason));

/** Requests stay in sight, because they are what a node is for. @param {Action[]} requests with the same reason */
const disabled = (requests) => el("div",
  { class: "disabled-request", role: "button", "aria-disabled": "true", "data-action": requests.map(({ id }) => id).join(" ") },
  el("span", {}, requests.map(({ label }) => label).join(", ")), el("small", {}, `${requests[0].reason}.`));

/** @param {Action[]} actions that are impossible for the same reason */
const impossible = (actions) => el("p",
  { class: "impossible", tabindex: -1, "data-action": actions.map(({ id }) => id).join(" ") },
  `${actions.map(({ label }) => label).join(", ")}: not possible, ${actions[0].reason}.`);

/** Several reasons would push the node's state out of sight. The fold stays open while the list is redrawn.
 * @param {HTMLElement[]} reasons @param {HTMLElement} root @param {Ways} ways */
function folded(reasons, root, { settle }) {
  const fold = el("details", { class: "impossible", open: root.querySelector("details[open]") !== null },
    el("summary", { "data-key": "impossible" }, "Not possible here"), ...reasons);
  fold.addEventListener("toggle", () => settle?.());
  return fold;
}

/** A quick action has a second button for its fields. @param {HTMLElement} root @param {Action} action @param {Ways} ways */
function buttonsOf(root, action, ways) {
  const now = () => newest.get(root)?.find(({ id }) => id === action.id) ?? action;
  const [act, open] = [() => ways.choose(now(), firstValues(now())), () => expand(root, now(), ways)];
  if (!action.quick) return item(action, action.fields ? open : act);
  return el("div", { class: "menu-pair", role: "group", "aria-label": action.label, "data-key": `pair ${action.id}` },
    item({ ...action, key: undefined, fields: undefined }, act),
    item({ ...action, id: `${action.id}-options`, label: "Options", help: undefined }, open));
}

/** @param {Action} action @param {() => void} act */
function item({ id, label, key, fields, help }, act) {
  return button(
    { class: "menu-item", "data-action": id, "data-key": `act ${id}`, "data-shortcut": key?.toUpperCase() },
    act,
    el("span", { class: "menu-label" }, label, fields && "…"),
    key && el("kbd", { class: "key" }, key === "Enter" ? "↵" : key),
    help && el("small", {}, help));
}

/** Shows the fields of an action, with the focus on the first one.
 * @param {HTMLElement} root @param {Action} action @param {Ways} ways */
function expand(root, action, { choose, settle }) {
  const form = root.querySelector(".menu-form");
  if (!form) return;
  fill(form, createFields(action, (values) => choose(action, values)));
  settle?.();
  for (const other of root.querySelectorAll("button[data-action]")) {
    other.toggleAttribute("data-open", other.getAttribute("data-action") === (action.quick ? `${action.id}-options` : action.id));
  }
  firstField(form)?.focus();
  form.scrollIntoView({ block: "nearest" });
}

/** Arrow keys go from button to button; an action's own key performs it.
 * @param {HTMLElement} root @param {KeyboardEvent} event @returns {boolean} whether it was used */
export function keyInActions(root, event) {
  const target = /** @type {HTMLElement} */ (event.target);
  if (target.closest(".menu-form") || event.ctrlKey || event.metaKey) return false;
  const items = /** @type {HTMLElement[]} */ ([...root.querySelectorAll("[data-prompted], .menu-item")]);
  const sideways = /Left|Right/.test(event.key); // elsewhere these keys step through the run
  const by = sideways && !items.includes(target) ? undefined : ARROWS.get(event.key);
  const own = items.find((one) => one.dataset.shortcut === keyName(event).toUpperCase());
  if (by !== undefined) step(items, by);
  else if (own && (event.key !== "Enter" || target.tagName === "H2")) own.click();
  else if (event.key !== "Enter" || !target.matches("p.impossible")) return false;
  event.preventDefault();
  return true;
}

/** @param {HTMLElement[]} items @param {number} by */
function step(items, by) {
  const here = items.findIndex((one) => one === focused());
  const from = here < 0 && by < 0 ? 0 : here;
  items[(from + by + items.length) % items.length]?.focus();
}
