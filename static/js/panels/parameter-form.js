// The drawer's contents: the list of scenarios and the parameter form. The top bar names the scenario.
import { formatValue } from "../text/format.js";
import { byId, el, fill, set, setText } from "../ui/dom.js";

/** @typedef {import("../store.js").Store} Store */
/** @typedef {import("../store.js").State} State */
/** @typedef {import("../store.js").Preset} Preset */

/** @typedef {(text: string) => void} Open */

/** @param {Store} store @param {{open: Open, change: Open}} hands for a scenario, and for other
 * parameters */
export function createSetup(store, { open, change }) {
  const { presets } = store.get().description;
  byId("presets").addEventListener("click", (event) => choose(event, presets, open));
  byId("setup").addEventListener("htmx:after:swap", () => answered(store, change));
  store.watch(["branches"], drawPresets);
  store.watch(["trace"], drawChips);
  store.watch(["trace"], drawForm);
  store.watch(["trace"], bringHtmx);
}

/** A plain click opens the preset here; any other is left to the browser.
 * @param {MouseEvent} event @param {Preset[]} presets @param {Open} open */
function choose(event, presets, open) {
  const link = /** @type {Element} */ (event.target).closest("a");
  const preset = presets.find((one) => one.name === link?.getAttribute("data-preset"));
  if (!preset || event.ctrlKey || event.metaKey || event.shiftKey || event.button !== 0) return;
  event.preventDefault();
  open(preset.query);
}

/** The server has read the form: where all of it is legal it says which run that is.
 * @param {Store} store @param {Open} open */
function answered(store, open) {
  const text = byId("parameters").dataset.scenario ?? "";
  if (text && text !== store.get().scenario) open(text);
}

/** @param {State} state */
function drawPresets({ branches: { root, current }, description }) {
  if (!root) return;
  const preset = description.presets.find(({ query }) => query === root);
  const name = preset ? preset.title + (current === root ? "" : ", changed") : "Custom scenario";
  setText(byId("scenario-name"), name);
  byId("stage").ownerDocument.title = `${name} · ${description.title} · Parley`;
  for (const link of byId("presets").querySelectorAll("a")) {
    const mine = link.dataset.preset === preset?.name;
    set(link, { "aria-current": mine ? "true" : null, "data-changed": mine && current !== root });
  }
}

/** What lets the form answer by itself comes after the first picture, which it would only delay.
 * @param {State} state */
function bringHtmx({ trace }) {
  const script = byId("htmx");
  if (trace.header) set(script, { src: script.dataset.src }); // runs the first time, then never again
}

/** So many parameters are all written out. */
const FEW = 4;

/** The parameters as the printed page names them: where there are many, whatever is not as usual.
 * @param {{[name: string]: any}} values @param {{name: string, label: string, default: any}[]} known */
export function parameterTexts(values, known) {
  const usual = new Map(known.map((one) => [one.name, one.default]));
  const words = new Map(known.map(({ name, label }) => [name, label]));
  const all = Object.entries(values).filter(([name]) => name !== "mutation"); // has its plate
  const shown = all.length <= FEW ? all : all.filter(([name, value]) => usual.get(name) !== value);
  const texts = shown.map(([name, value]) => `${words.get(name) ?? name}: ${formatValue(value)}`);
  return shown.length === 0 && all.length > 0 ? ["usual parameters"] : texts;
}

/** @param {State} state */
function drawChips({ trace, description }) {
  const { header } = trace;
  if (!header) return;
  const { lo, hi, loss, fifo } = header.network;
  const texts = parameterTexts(header.parameters, description.parameters);
  texts.push(`seed ${header.seed}`, `delay ${lo === hi ? lo : `${lo}–${hi}`}`);
  if (Number(loss) > 0) texts.push(`loss ${loss}`);
  if (fifo) texts.push("in order");
  fill(byId("chips"), ...texts.map((text) => el("li", { class: "chip" }, text)));
}

/** The form carries the changes along, and shows the run that is on the stage.
 * @param {State} state */
function drawForm({ trace }) {
  const form = /** @type {HTMLFormElement} */ (byId("parameters"));
  const { header } = trace;
  if (!header || form.dataset.scenario === header.text) return;
  form.dataset.scenario = header.text;
  for (const old of form.querySelectorAll('input[name="do"]')) old.remove();
  const texts = header.do.map((/** @type {{text: string}} */ one) => one.text);
  form.prepend(...texts.map(rider));
  const { lo, hi, loss, fifo } = header.network;
  const net = lo === hi ? String(lo) : `${lo}-${hi}`;
  const world = { seed: header.seed, net, loss, fifo, until: header.until };
  const all = { ...header.parameters, ...world };
  for (const [name, value] of Object.entries(all)) write(form, name, value);
}

/** @param {string} text */
function rider(text) {
  return el("input", { type: "hidden", name: "do", value: text });
}

/** @param {HTMLFormElement} form @param {string} name @param {any} value */
function write(form, name, value) {
  for (const field of form.querySelectorAll(`[name="${CSS.escape(name)}"]:not([type=hidden])`)) {
    const input = /** @type {HTMLInputElement} */ (field);
    if (input.type === "checkbox") input.checked = Boolean(value);
    else input.value = String(value);
  }
}
