// The contents of a link's first screen, and of the card at each stop of “Play from the start”.
import { drawAccount, wordAndText } from "../panels/account/list.js";
import { withFaultNumbers } from "../panels/account/number.js";
import { writeSentence } from "../panels/situation.js";
import { isFault, linesAt } from "../run/account.js";
import { watchLabel } from "../run/captions.js";
import { explainedAt } from "../run/latest-annotation.js";
import { button, el, icon } from "../ui/dom.js";
import { receivedTitle } from "./received-title.js";
import { currentIndex } from "./stops.js";

/** @typedef {import("../store.js").State} State */
/** @typedef {import("./types.js").Plan} Plan */
/** @typedef {{text: import("../ui/dom.js").Child[], buttons: import("../ui/dom.js").Child[]}} Card */

/** The key `main` keeps the focus on the filled button from one card to the next.
 * @param {() => void} act @param {import("../ui/dom.js").Child[]} label */
export const mainButton = (act, ...label) => button({ class: "button button-main", "data-key": "main" }, act, ...label);

/** @param {() => void} back @param {boolean} isFirst */
export const backButton = (back, isFirst) =>
  button({ class: "button", "data-key": "back", "aria-disabled": isFirst && "true", title: "Back (←)" }, back, "Back");

/** @param {State} state @param {number} count */
const tickAt = ({ trace }, count) => trace.events[count - 1]?.at ?? 0;

/** Nobody can take over a recording or a read-only embed. @param {State} state @param {number} count */
export const leavingLabel = (state, count) =>
  `${state.offersActions ? "Take over at" : "Go to"} tick ${tickAt(state, count)}`;

/** What stands above the diagram on the first screen. @param {State} state @param {Plan} plan */
export function titleAndEnding(state, { end, origin }) {
  const { trace, title, description } = state;
  const { word = "", text = "" } = explainedAt(trace, end) ?? {}; // the faults below name the causes
  const ending = el("p", { class: "watch-ending" });
  writeSentence(ending, { word, text });
  if (tickAt(state, end) !== tickAt(state, origin))
    ending.prepend(el("small", {}, `At the end, tick ${tickAt(state, end)}`));
  return [el("h2", { dir: "auto" }, title || receivedTitle(state, end) || description.title), ending];
}

/** Finds the step of a line's note, or else the first one that has reached the line.
 * @param {Plan["steps"]} steps @param {{seq: number, key?: string}} line */
function indexOfLine(steps, { seq, key }) {
  const own = steps.findIndex((step) => key && step.key === key);
  const reached = steps.findIndex(({ count }, index) => count > seq || index === steps.length - 1);
  return own >= 0 ? own : reached;
}

/** @param {State} state @param {Plan} plan @param {{go: (index: number) => void, leave: () => void}} hands
 * @returns {Card} */
export function listCard(state, { steps, moments, end, origin }, { go, leave }) {
  const { trace, notes } = state;
  const lines = linesAt(trace, end, notes);
  const list = el("ol", { class: "account-lines" });
  const visit = (/** @type {{seq: number, key?: string}} */ line) =>
    go(steps.length > 0 ? indexOfLine(steps, line) : currentIndex(moments, line.seq + 1));
  drawAccount(list, lines, { notes, count: end, watchEnd: null }, { visit });
  return {
    text: [lines.some(isFault) && el("h3", {}, "The faults"), list],
    buttons: [
      mainButton(() => go(0), icon("play"), watchLabel(state)),
      button({ class: "button watch-link", "data-key": "leave" }, leave, leavingLabel(state, origin)),
    ],
  };
}

/** @param {State} state @param {Plan} plan @param {{index: number, arrived: boolean}} place
 * @param {{back: () => void, next: () => void}} hands @returns {Card} */
export function momentCard(state, { moments, end }, { index, arrived }, { back, next }) {
  const moment = moments[index];
  const detail = withFaultNumbers(moment.parts ?? [moment.detail]);
  return {
    text: [
      el(
        "p",
        { class: "watch-progress" },
        el("progress", { "aria-hidden": "true", max: moments.length, value: index + 1 }),
        `${index + 1} of ${moments.length}`,
      ),
      el(
        "div",
        {},
        el("h2", {}, ...wordAndText(moment)),
        // It has its room during the move, so the card keeps its height.
        moment.detail ? el("p", { class: "watch-detail", "data-early": !arrived }, ...detail) : null,
      ),
    ],
    buttons: [
      backButton(back, index === 0),
      mainButton(next, index + 1 < moments.length ? "Next" : leavingLabel(state, end)),
    ],
  };
}
