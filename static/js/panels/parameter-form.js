// The parameter form in the drawer.
import { onHtmxFailure } from "../connection/htmx-failures.js";
import { OFFLINE } from "../connection/request.js";
import { afterPaint } from "../ui/draw-order.js";
import { joinUntil, sameRun } from "../text/live-text.js";
import { button, byId, el, set } from "../ui/dom.js";
import { submit } from "../ui/submit.js";

/** @typedef {import("../store.js").Store} Store */
/** @typedef {import("../store.js").State} State */

/** @typedef {(text: string) => void} Open */

/** @param {Store} store @param {Open} change */
export function createParameterForm(store, change) {
  byId("setup").addEventListener("htmx:after:swap", () => answered(store, change));
  onHtmxFailure(byId("setup"), (sentence) =>
    showFailure(sentence, () => submit(/** @type {HTMLFormElement} */ (byId("parameters")))));
  byId("setup").addEventListener("htmx:before:request", removeFailure);
  store.watch(["trace"], afterPaint(drawForm));
  takeOffers();
  loadHtmxWithDrawer();
}

/** A bug that cannot show comes with a button that sets the value which it needs. */
export function takeOffers() {
  byId("setup").addEventListener("click", ({ target }) => {
    const offer = /** @type {HTMLElement} */ (target);
    if (!offer.matches(".row-offer")) return;
    const form = /** @type {HTMLFormElement} */ (byId("parameters"));
    write(form, offer.dataset.name ?? "", offer.dataset.value);
    byId("p-mutation").focus(); // the button is about to go
    submit(form);
  });
}

/** The server has read the form: where all of it is legal it says which run that is.
 * @param {Store} store @param {Open} open */
function answered(store, open) {
  const text = byId("parameters").dataset.scenario ?? "";
  if (text && text !== joinUntil(store.get())) open(text);
  // The run goes on, and must not overwrite a refused value that the user wants to correct.
  byId("parameters").dataset.scenario ||= store.get().trace.header?.text ?? "";
  showOffer();
}

/** The bug is the last of the parameters, so its offer may be below the edge of the drawer. */
export const showOffer = () => byId("parameters").querySelector(".row-offer")?.scrollIntoView({ block: "nearest" });

/** Only this form needs htmx, and the form is disabled until htmx has loaded. */
function loadHtmxWithDrawer() {
  byId("setup").addEventListener("focusin", loadHtmx, { once: true });
}

/** A script element loads only once, so each attempt has its own. */
function loadHtmx() {
  removeFailure();
  const script = el("script", { src: byId("htmx").dataset.src });
  // htmx starts in a timer of its own, and would miss a change that is made before that.
  script.addEventListener("load", () => setTimeout(() => set(byId("drawer-parameters"), { disabled: false })));
  script.addEventListener("error", () => showFailure(OFFLINE, loadHtmx));
  byId("htmx").after(script);
}

const removeFailure = () => byId("setup").querySelector("#parameters-failure")?.remove();

/** Stands outside the form, which may be disabled. @param {string} sentence @param {() => void} retry */
function showFailure(sentence, retry) {
  removeFailure();
  byId("drawer-parameters").before(
    el("p", { id: "parameters-failure", class: "error", role: "alert" }, `${sentence} `,
      button({ class: "button button-small" }, retry, "Try again")),
  );
}

/** The form carries the changes along, and shows the run that is on the stage.
 * @param {State} state */
export function drawForm({ trace }) {
  const form = /** @type {HTMLFormElement} */ (byId("parameters"));
  const { header } = trace;
  // A live run that only grows must not overwrite what the user is typing.
  if (!header || sameRun(form.dataset.scenario, header.text)) return;
  form.dataset.scenario = header.text;
  const missing = new Set(header.do.map((/** @type {{text: string}} */ one) => one.text));
  for (const old of form.querySelectorAll('input[name="do"]')) {
    if (!missing.delete(old.getAttribute("value") ?? "")) old.remove();
  }
  form.prepend(...[...missing].map(rider));
  const { lo, hi, loss, fifo } = header.network;
  const net = lo === hi ? String(lo) : `${lo}-${hi}`;
  const world = { seed: header.seed, net, loss, fifo, until: header.until };
  const all = { live: header.live, ...header.parameters, ...world };
  const values = () => [...new FormData(form)].join();
  const before = values();
  for (const [name, value] of Object.entries(all)) write(form, name, value);
  if (values() !== before) form.querySelector(".row-refusal")?.remove();
}

/** @param {string} text */
function rider(text) {
  return el("input", { type: "hidden", name: "do", value: text });
}

/** @param {HTMLFormElement} form @param {string} name @param {any} value */
function write(form, name, value) {
  for (const field of form.querySelectorAll(`[name="${CSS.escape(name)}"]:not([type=hidden])`)) {
    const input = /** @type {HTMLInputElement} */ (field);
    if (input.type === "checkbox") input.checked = Boolean(Number(value));
    else input.value = String(value);
  }
}
