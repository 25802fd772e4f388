// What the screens of a class show during a hold: the faults in place of the situation, and the teacher's two buttons.
import { accountAt } from "../run/account.js";
import { plural } from "../text/format.js";
import { button, byId, el, icon, set, show } from "../ui/dom.js";
import { causesFault } from "./hold-position.js";
import { parseIntervention } from "../text/intervention-text.js";

/** What fits into the two lines of the situation. */
const PREMISE_MAX_CHARACTERS = 120;
const NOTE = "The verdict is held back.";

/** Some protocols have no restart. @param {import("../wire.js").AccountLine} line */
const lasts = ({ repair, changes }) =>
  repair !== null || (changes.length === 1 && parseIntervention(changes[0]).kind === "crash");

/** Names the earlier faults that still last and the held changes, as many as fit.
 * @param {import("../store.js").State} state */
function premiseOf({ held, account, trace, count }) {
  if (!held || count < held.count) return "";
  const clauseOf = (/** @type {string} */ change) =>
    account.lines.find(({ changes }) => changes.includes(change))?.text ??
    trace.header?.do.find(({ text }) => text === change)?.sentence;
  // The account in the store has its repairs only where they are offered.
  const { lines } = accountAt(trace, count);
  const lasting = lines
    .filter((line) => line.seq < count && lasts(line) && !line.changes.some((one) => held.changes.includes(one)))
    .map(({ text }) => text);
  const sentencesOf = (/** @type {string[]} */ changes) =>
    [...new Set([...lasting, ...changes.flatMap((one) => clauseOf(one) ?? [])])].map((clause) => `${clause}.`);
  const all = sentencesOf(held.changes).join(" ");
  if (all.length <= PREMISE_MAX_CHARACTERS) return all;
  const faults = sentencesOf(held.changes.filter(causesFault));
  const fits = faults.length === 1 || faults.join(" ").length <= PREMISE_MAX_CHARACTERS;
  return fits ? faults.join(" ") : `With ${plural(faults.length - 1, "other fault")}: ${faults.at(-1)}`;
}

/** @param {import("./types.js").Stage} stage @param {{ask: () => void, release: () => void} | null} teacher */
export function drawHold(stage, teacher) {
  const { store } = stage;
  store.watch(["held"], ({ held }) => set(byId("stage").ownerDocument.body, { "data-held": Boolean(held) }));
  store.watch(["held", "account", "trace", "count"], (state) => store.set({ premise: premiseOf(state) }));
  if (teacher) drawChoice(stage, teacher);
}

/** @param {import("./types.js").Stage} stage @param {{ask: () => void, release: () => void}} teacher */
function drawChoice({ store, session, select, openTab }, { ask, release }) {
  function askAtFault() {
    session.seek(store.get().held?.count ?? 0);
    ask();
  }

  function bringToFront() {
    select(null);
    if (byId("class-panel").offsetParent) openTab("tab-why");
  }

  const choiceWith = (/** @type {{id: string, "data-tint"?: string}} */ attributes) =>
    el(
      "div",
      { ...attributes, class: "hold", role: "group", "aria-label": NOTE },
      el("p", {}, icon("future"), NOTE),
      button({ class: "button button-main", "aria-haspopup": "dialog" }, askAtFault, icon("votes"), "Ask the class"),
      button({ class: "button" }, release, "Show what happens"),
    );
  const [inAccount, inBar] = [choiceWith({ id: "hold", "data-tint": "none" }), choiceWith({ id: "hold-in-bar" })];
  byId("account-lines").after(inAccount);
  byId("next-step").before(inBar);
  store.watch(["held", "offersActions"], ({ held, offersActions }) => {
    const isShown = Boolean(held) && offersActions;
    for (const choice of [inAccount, inBar]) {
      if (!isShown && choice.matches(":focus-within")) byId("play").focus({ preventScroll: true });
      show(choice, isShown);
    }
    if (isShown) queueMicrotask(bringToFront);
  });
}
