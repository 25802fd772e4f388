// The contents of the card on each of Watch's three screens: the list, one moment, and the end.
import { drawAccount, sendersNote, wordAndText } from "../panels/account/list.js";
import { writeSentence } from "../panels/situation.js";
import { accountAt, linesAt } from "../run/account.js";
import { explainedAt } from "../run/latest-annotation.js";
import { button, el, icon } from "../ui/dom.js";
import { currentIndex } from "./stops.js";

/** @typedef {import("../store.js").State} State */
/** @typedef {import("./types.js").Plan} Plan */
/** @typedef {import("./types.js").Offer} Offer */
/** @typedef {{text: import("../ui/dom.js").Child[], buttons: import("../ui/dom.js").Child[]}} Card */

/** The key `main` keeps the focus on the filled button from one card to the next.
 * @param {() => void} act @param {import("../ui/dom.js").Child[]} label */
const mainButton = (act, ...label) => button({ class: "button button-main", "data-key": "main" }, act, ...label);

/** @param {string} look @param {Offer} offer */
const otherButton = (look, { label, act }) => button({ class: `button ${look}`, "data-key": label }, act, label);

/** @param {State["trace"]} trace @param {number} count */
function situationLine(trace, count) {
  const line = el("p", { class: "watch-situation" });
  writeSentence(line, explainedAt(trace, count) ?? { word: "", text: "" });
  return line;
}

/** @param {State} state @param {Plan} plan @param {{go: (index: number) => void}} hands @returns {Card} */
export function listCard(state, { moments, end }, { go }) {
  const { trace, title, notes } = state;
  const list = el("ol", { class: "account-lines" });
  const visit = (/** @type {{seq: number}} */ { seq }) => go(currentIndex(moments, seq + 1));
  drawAccount(list, linesAt(trace, end, notes), { notes, count: end, watchEnd: null }, { visit });
  const lastTick = trace.events[end - 1]?.at ?? 0;
  return {
    text: [
      el("p", { class: "over" }, "What happened"),
      el("h2", { dir: "auto" }, title || accountAt(trace, end).title || state.description.title),
      list,
      el(
        "div",
        { class: "watch-result" },
        el("h3", { class: "over" }, `At the end, tick ${lastTick}`),
        situationLine(trace, end),
      ),
    ],
    buttons: [
      mainButton(() => go(0), icon("play"), "Watch"),
      otherButton("watch-link", { label: "Skip to the end", act: () => go(moments.length) }),
    ],
  };
}

/** @param {State} state @param {Plan} plan @param {{index: number, arrived: boolean}} place
 * @param {{back: () => void, next: () => void}} hands @returns {Card} */
export function momentCard({ notes }, { moments }, { index, arrived }, { back, next }) {
  const moment = moments[index];
  const note = notes.get(moment.key);
  const bars = moments.map((_, at) => el("i", { "data-place": at < index ? "past" : at === index && "now" }));
  return {
    text: [
      el(
        "p",
        { class: "watch-progress" },
        el("span", { "aria-hidden": "true" }, ...bars),
        `${index + 1} of ${moments.length}`,
      ),
      el(
        "div",
        {},
        el("h2", {}, ...wordAndText(moment)),
        // It has its room during the move, so the card keeps its height.
        moment.detail ? el("p", { class: "watch-detail", "data-early": !arrived }, moment.detail) : null,
      ),
      note ? sendersNote(note) : null,
    ],
    buttons: [
      button(
        { class: "button", "data-key": "back", "aria-disabled": index === 0 && "true", title: "Back (←)" },
        back,
        "Back",
      ),
      mainButton(next, "Next"),
    ],
  };
}

/** @param {State} state @param {Offer[]} offers the first is filled @param {Offer} last
 * @param {boolean} mayChange whether the reader can go on with the run @returns {Card} */
export function endCard({ trace, count }, [first, ...others], last, mayChange) {
  return {
    text: [el("h2", {}, mayChange ? "Now you try" : "End of the run"), situationLine(trace, count)],
    buttons: [
      first && mainButton(first.act, first.label),
      ...others.map((offer) => otherButton("", offer)),
      otherButton("watch-link", last),
    ],
  };
}
