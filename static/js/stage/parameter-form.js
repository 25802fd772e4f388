// The parameter form in the drawer. It shows the run's values, except in the fields that the user has changed: those
// stay as they are until their values are accepted.
import { OFFLINE } from "../connection/request.js";
import { sameSettings } from "../player/live.js";
import { withParameters } from "../player/undo-history.js";
import { sameRun } from "../text/live-text.js";
import { button, byId, el, set } from "../ui/dom.js";
import { afterPaint } from "../ui/draw-order.js";
import { writtenText } from "../ui/written.js";

/** @typedef {{field?: string, element: Element}} Message about one field, or about the whole form */
/** @typedef {{scenario: string, messages: Message[]}} Verdict the scenario is empty if the values are refused */
/** @typedef {(values: Map<string, string>, interventions: string[], changed: string[], signal: AbortSignal) =>
 *   Promise<Verdict>} Judge */

/** A request may fail a moment before the socket notices that the connection is lost. */
const LOSS_NOTICED_MS = 250;

/** @param {Pick<import("./parts.js").Parts, "store" | "session">} stage
 * @param {{judge: Judge, open: (text: string) => void}} hands */
export function createParameterForm({ store, session }, { judge, open }) {
  const form = /** @type {HTMLFormElement} */ (byId("parameters"));
  /** The names of the fields that belong to the user. @type {Set<string>} */
  const typed = new Set();
  /** @type {Message[]} */
  let messages = [];
  /** The run that the messages about accepted values belong to. */
  let judgedRun = "";
  let drawnRun = "";
  let hasFailed = false;
  let losses = 0;

  const controlOf = (/** @type {string} */ name) =>
    /** @type {HTMLInputElement | null} */ (form.querySelector(`[name="${CSS.escape(name)}"]:not([type=hidden])`));
  /** A switch sends a hidden 0 first; the map keeps the last value of each name. */
  const shownValues = () => new Map([...new FormData(form)].map(([name, value]) => [name, String(value)]));
  const typedValues = () => new Map([...shownValues()].filter(([name]) => typed.has(name)));
  const nameOf = (/** @type {Event} */ { target }) => /** @type {HTMLInputElement} */ (target).name;

  form.addEventListener("input", (event) => typed.add(nameOf(event)));
  form.addEventListener("change", (event) => {
    typed.add(nameOf(event));
    submit();
  });
  form.addEventListener("submit", (event) => {
    event.preventDefault();
    submit();
  });
  // A field that is left as it was found sends no `change`.
  form.addEventListener("focusout", (event) => {
    const name = nameOf(event);
    if (!store.get().unanswered && shownValues().get(name) === runValues(store.get().trace).get(name))
      typed.delete(name);
  });
  // A bug that cannot show comes with a button that sets the value which it needs.
  form.addEventListener("click", ({ target }) => {
    const offer = /** @type {HTMLElement} */ (target);
    if (!offer.matches(".row-offer")) return;
    const { name = "", value = "" } = offer.dataset;
    write(name, value);
    typed.add(name);
    byId("p-mutation").focus(); // the button is about to go
    submit();
  });
  store.watch(["trace", "unanswered"], afterPaint(drawIfOther));
  store.watch(["link"], ({ link }) => {
    if (link === "lost") losses += 1;
    else if (link === "open" && hasFailed) submit();
  });
  set(byId("drawer-parameters"), { disabled: false });
  return { replaceFields };

  function submit() {
    const entered = typedValues();
    const query = [...entered].map(([name, value]) => `${name}=${encodeURIComponent(value)}`).join("&");
    /** @type {Verdict} */
    let verdict;
    if (hasFailed) showMessages([]);
    hasFailed = false;
    session.inTurn({
      control: form.id,
      outcome: (scenario) => (query ? withParameters(scenario, query) : scenario),
      async prepare(signal) {
        verdict = await judgeWhenConnected(entered, signal);
      },
      withdrawn: () => release(entered),
      apply() {
        if (verdict.scenario) open(verdict.scenario);
        if (verdict.scenario) release(entered);
        judgedRun = verdict.scenario;
        showMessages(verdict.messages);
        bringIntoSight(!verdict.scenario);
      },
    });
  }

  /** @param {Map<string, string>} entered @param {AbortSignal} signal @returns {Promise<Verdict>} */
  async function judgeWhenConnected(entered, signal) {
    const empty = [...entered].filter(
      ([name, value]) => value.trim() === "" && !controlOf(name)?.matches(".state-text"),
    );
    if (empty.length > 0) return { scenario: "", messages: empty.map(([name]) => refusalOfEmpty(name)) };
    const { trace } = store.get();
    const [ofRun, lossesBefore] = [runValues(trace), losses];
    const values = new Map(
      [...shownValues()].map(([name, shown]) => [name, entered.get(name) ?? ofRun.get(name) ?? shown]),
    );
    try {
      return await judge(values, trace.header?.do.map(({ text }) => text) ?? [], [...entered.keys()], signal);
    } catch (error) {
      const { message, cause } = /** @type {Error} */ (error);
      const mayBeOutage = !signal.aborted && (message === OFFLINE || Number(cause) >= 500);
      if (mayBeOutage) await new Promise((waited) => setTimeout(waited, LOSS_NOTICED_MS));
      if (mayBeOutage && (losses > lossesBefore || store.get().link !== "open")) {
        await new Promise((connected) => store.watch(["link"], ({ link }) => link === "open" && connected(0)));
        return judgeWhenConnected(entered, signal);
      }
      hasFailed ||= mayBeOutage;
      const retry = button({ class: "button button-small" }, submit, "Try again");
      return {
        scenario: "",
        messages: [{ element: el("p", { class: "error", role: "alert" }, `${message} `, retry) }],
      };
    }
  }

  /** A browser also reports a number field as empty if it cannot read the text. @param {string} field */
  function refusalOfEmpty(field) {
    const label = writtenText(/** @type {Element} */ (controlOf(field)?.labels?.[0]));
    return { field, element: el("p", { class: "error", role: "alert" }, `“${label}” needs a number.`) };
  }

  /** Fields in which the user has typed on stay the user's. @param {Map<string, string>} entered */
  function release(entered) {
    const shown = shownValues();
    for (const [name, value] of entered) if (shown.get(name) === value) typed.delete(name);
    drawnRun = "";
    if (!store.get().unanswered) draw();
  }

  /** A live run that only grows changes no field. */
  function drawIfOther() {
    const { trace, unanswered } = store.get();
    if (unanswered || !trace.header || sameRun(drawnRun, trace.header.text)) return;
    if (judgedRun && !sameSettings(judgedRun, trace.header.text)) showMessages([]);
    draw();
  }

  function draw() {
    const { trace } = store.get();
    const shown = shownValues();
    const outdated = [...runValues(trace)].filter(([name, value]) => !typed.has(name) && shown.get(name) !== value);
    drawnRun = trace.header?.text ?? "";
    for (const [name, value] of outdated) write(name, value);
  }

  /** @param {string} name @param {string} value */
  function write(name, value) {
    const control = controlOf(name);
    if (control?.type === "checkbox") control.checked = Boolean(Number(value));
    else if (control) control.value = value;
  }

  /** @param {Message[]} next */
  function showMessages(next) {
    for (const old of form.querySelectorAll(":scope > .note")) old.remove(); // about the link that was opened
    for (const { element } of messages) element.remove();
    messages = next;
    for (const { field, element } of messages) {
      const row = field && controlOf(field)?.closest(".row");
      if (row) row.append(element);
      else form.prepend(element);
    }
    for (const control of form.querySelectorAll(".row > [name]:not([type=hidden])")) {
      const row = /** @type {Element} */ (control.parentElement);
      const error = row.querySelector(".error");
      if (error) error.id = `${control.id}_error`;
      const isWrong = error !== null && typed.has(control.getAttribute("name") ?? "");
      const described = [row.querySelector(".row-help"), error].flatMap((one) => one?.id ?? []).join(" ");
      row.classList.toggle("row-wrong", isWrong);
      set(control, { "aria-invalid": isWrong && "true", "aria-describedby": described || null });
    }
  }

  /** The click that left the field may have closed the drawer. @param {boolean} isRefused */
  function bringIntoSight(isRefused) {
    const tab = /** @type {HTMLElement} */ (byId("setup").querySelector("[data-drawer=parameters]"));
    if (isRefused && form.offsetParent === null) tab.click();
    const sought = messages.find(({ element }) => isRefused || element.querySelector(".row-offer"));
    sought?.element.scrollIntoView({ block: "nearest" });
  }

  /** The protocol's code has changed. @param {() => void} replace */
  function replaceFields(replace) {
    const entered = typedValues();
    replace();
    for (const [name, value] of entered) write(name, value);
    draw();
    drawnRun = ""; // the same text may be another run now
    showMessages([]);
  }
}

/** As the form has them. @param {import("../types.js").Trace} trace @returns {Map<string, string>} */
function runValues({ header }) {
  if (!header) return new Map();
  const { lo, hi, loss, fifo } = header.network;
  const world = { seed: header.seed, net: lo === hi ? lo : `${lo}-${hi}`, loss, fifo, until: header.until };
  const values = Object.entries({ live: Boolean(header.live), ...header.parameters, ...world });
  return new Map(values.map(([name, value]) => [name, String(typeof value === "boolean" ? Number(value) : value)]));
}
