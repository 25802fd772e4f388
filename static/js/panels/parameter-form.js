// The parameter form in the drawer.
import { sameRun } from "../text/live-text.js";
import { byId, el } from "../ui/dom.js";
import { submit } from "../ui/submit.js";

/** @typedef {import("../store.js").State} State */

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

/** The bug is the last of the parameters, so its offer may be below the edge of the drawer. */
export const showOffer = () => byId("parameters").querySelector(".row-offer")?.scrollIntoView({ block: "nearest" });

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
