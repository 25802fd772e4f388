// Lets the server judge the parameter form, by way of htmx.
import { onHtmxFailure } from "../connection/htmx-failures.js";
import { OFFLINE } from "../connection/request.js";
import { drawForm, showOffer, takeOffers } from "../panels/parameter-form.js";
import { joinUntil } from "../text/live-text.js";
import { button, byId, el, set } from "../ui/dom.js";
import { afterPaint } from "../ui/draw-order.js";
import { submit } from "../ui/submit.js";

/** @typedef {import("../store.js").Store} Store */
/** @typedef {(text: string) => void} Open */

/** @param {Store} store @param {Open} change */
export function connectParameterForm(store, change) {
  byId("setup").addEventListener("htmx:after:swap", () => answered(store, change));
  onHtmxFailure(byId("setup"), (sentence) =>
    showFailure(sentence, () => submit(/** @type {HTMLFormElement} */ (byId("parameters")))),
  );
  byId("setup").addEventListener("htmx:before:request", removeFailure);
  store.watch(["trace"], afterPaint(drawForm));
  takeOffers();
  loadHtmxWithDrawer();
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
    el(
      "p",
      { id: "parameters-failure", class: "error", role: "alert" },
      `${sentence} `,
      button({ class: "button button-small" }, retry, "Try again"),
    ),
  );
}
