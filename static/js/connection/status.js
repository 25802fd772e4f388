// What the page says about its connection and its server: loading, why the server is away and when
// the page tries again, and an error of the server with the command that reproduces it.
import { button, byId, el, fill, icon, show } from "../ui/dom.js";
import { copyText } from "../ui/clipboard.js";
import { CLOSE_CODES } from "../wire.js";
import { localSource } from "./local-source.js";
import { writeText } from "../ui/written.js";

/** @typedef {import("../ui/toast.js").Toast} Toast */

/** @typedef {{wait: number, code: number}} Loss how long until the next try, and how it was closed */

const WORKS = "You can still play and read this run. Your changes are sent when the connection is back.";
const LOST = ["The connection is lost.", WORKS];
/** The connection is open, but an answer is overdue. No close has this code. @type {Loss} */
const SILENCE = { wait: 0, code: -1 };
/** @type {Map<number, string[]>} */
const REASONS = new Map([
  [SILENCE.code, ["The server does not answer.", "Your changes are kept, and the run goes on when it answers."]],
  [CLOSE_CODES.flood, ["The server closed the connection because this page sent too many requests.", WORKS]],
  [CLOSE_CODES.full, ["The server is full: as many people are here as it can serve.",
    "This page connects as soon as somebody leaves."]],
  [CLOSE_CODES.address, ["The server does not accept this address.",
    "If the server is yours, use “parley serve --public ADDRESS”, or set PARLEY_BASE_URL and PARLEY_PROXY."]],
]);

/** Why, and what to do. @param {number} code of the close @returns {string[]} */
export const reasonOf = (code) => REASONS.get(code) ?? LOST;

/** @param {number} ms */
export const inSeconds = (ms) => (ms < 1_500 ? "in a moment" : `in ${Math.round(ms / 1000)} s`);

/** A full server opens the door before it says so. */
const SETTLED_MS = 250;

/** The quiet banner: only after a moment, so that a blink of the network says nothing. The seconds
 * are for the eye alone: a reader hears the sentence once.
 * @param {HTMLElement} banner @param {() => void} retry @param {number} [patience] in ms */
export function createConnectionBanner(banner, retry, patience = 1_200) {
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  let soon;
  /** @type {ReturnType<typeof setInterval> | undefined} */
  let clock;
  let due = 0;
  let code = 0;
  const seconds = el("span", { "aria-hidden": "true" });

  function count() {
    const left = due - Date.now();
    writeText(seconds, left > 0 ? ` Trying again ${inSeconds(left)}.` : " Trying again…");
  }

  function appear() {
    const [why, then] = reasonOf(code);
    if (banner.dataset.code !== String(code)) {
      fill(banner, el("p", {}, el("strong", {}, why), seconds, ` ${then}`),
        button({ class: "button button-small" }, retry, "Try now"));
      banner.dataset.code = String(code);
    }
    show(banner, true);
  }

  /** @param {string} link @param {Loss} [loss] */
  function tell(link, loss) {
    clearTimeout(soon);
    clearInterval(clock);
    if (link === "open") {
      soon = setTimeout(() => show(banner, false), SETTLED_MS);
      return undefined;
    }
    due = Date.now() + (loss?.wait ?? 0);
    code = loss?.code ?? code;
    count();
    if (link === "lost") clock = setInterval(count, 1000);
    if (banner.hidden) soon = setTimeout(appear, loss === SILENCE ? SETTLED_MS : patience);
    else appear();
    return undefined;
  }
  return tell;
}

/** @typedef {{sentence: string, scenario: string, mayRetry?: boolean}} Fault */

/** @param {HTMLElement} notice @param {Toast} toast */
function createFault(notice, toast) {
  return (/** @type {Fault} */ { sentence, scenario, mayRetry }, /** @type {(scenario: string) => void} */ rerun = () => {}) => {
    const line = `parley run '${scenario}'`;
    const ours = !(localSource()?.source || mayRetry);
    const blame = !mayRetry && el("strong", {}, ours ? "This is a bug in Parley. " : "The protocol’s code has a problem. ");
    const tryAgain = () => {
      show(notice, false);
      rerun(scenario);
    };
    fill(notice,
      el("div", {}, el("p", {}, blame, sentence),
        ours && el("p", {}, "This command reproduces it: ", el("code", {}, line)),
        el("p", {}, "Undo your last change, or choose another scenario; the page still works.")),
      ours && button({ class: "button button-small" }, () => taken(line, toast), "Copy the command"),
      mayRetry && button({ class: "button button-small" }, tryAgain, "Try again"),
      button({ class: "button button-small button-icon button-quiet", "aria-label": "Dismiss" },
        () => show(notice, false), icon("close")));
    show(notice, true);
  };
}

/** @param {string} line @param {Toast} toast */
async function taken(line, toast) {
  toast(await copyText(line) ? "Copied." : "Select the command to copy it.");
}

/** @param {import("../ui/toast.js").Toast} toast @param {() => void} retry */
export function createStatus(toast, retry) {
  const fault = createFault(byId("fault"), toast);
  byId("notices").addEventListener("click", ({ target }) => {
    const close = /** @type {Element} */ (target).closest("[data-dismiss]");
    close?.closest(".notice")?.remove();
  });
  const link = createConnectionBanner(byId("connection"), retry);
  return {
    link,
    silence: (/** @type {boolean} */ silent) => (silent ? link("lost", SILENCE) : link("open")),
    /** @param {Fault} what @param {(scenario: string) => void} [rerun] needed where Python runs in this browser */
    broke: (what, rerun) => {
      show(byId("loading"), false);
      fault(what, rerun);
    },
    follow: (/** @type {import("../store.js").Store} */ store) => store.watch(["trace"], begun),
  };
}

/** @param {import("../store.js").State} state */
function begun({ trace }) {
  if (trace.events.length === 0) return;
  show(byId("loading"), false);
  if (trace.done) show(byId("fault"), false);
}
