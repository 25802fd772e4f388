// “Add an event…”: all that a drag or a click on the diagram adds, as a form.
import { plainLine } from "../text/link-notes.js";
import { button, el, fill, show } from "../ui/dom.js";
import { openModal } from "../ui/modal.js";
import { lengthProblem } from "./name-dialog.js";
import { LABEL_MAX_CHARS } from "./names.js";
import { addCrash, addLocalEvent, addMessage, addRestart, after, idOf, lastRow } from "./sketch.js";

/** @typedef {import("../wire.js").Figure} Figure */
/** @typedef {import("./sketch.js").Target} Target */
/** @typedef {[label: string, target: Target | null]} Position */

/** @param {string} label @param {string[]} [choices] */
function field(label, choices = []) {
  const select = el("select", { class: "field" });
  const offer = (/** @type {string[]} */ texts) => fill(select, ...texts.map((text) => el("option", {}, text)));
  offer(choices);
  return { select, offer, row: el("label", {}, el("span", {}, label), select) };
}

/** The places on a lifeline; the usual one is first. @param {Figure} figure @param {number} process
 * @param {number} endRow @returns {Position[]} */
function positions({ events }, process, endRow) {
  const own = events.filter((one) => one.process === process);
  /** @type {Position[]} */
  const between = own.slice(0, -1).map((one) => [`after ${one.letter}`, after({ ...one, id: idOf(one) })]);
  /** @type {Position[]} */
  const first = own.length > 0 ? [[`before ${own[0].letter}`, { process, row: own[0].row - 0.75 }]] : [];
  return [["at the end", { process, row: endRow }], ...first, ...between];
}

/** A send can get a further receiver. @param {Figure} figure @param {number} process @returns {Position[]} */
const multicasts = ({ events }, process) =>
  events
    .filter((one) => one.process === process && one.kind === "send")
    .map((one) => [`at ${one.letter}, as a multicast`, { process, row: one.row, id: idOf(one) }]);

/** @param {Figure} figure @param {import("./editor.js").Editor} editor */
export function openAddDialog(figure, editor) {
  const kind = field("Event", ["Message", "Local event", "Crash", "Restart"]);
  const [sender, start, receiver, end] = [
    field("Process", figure.processes),
    field("When"),
    field("To"),
    field("Received"),
  ];
  const label = el("input", {
    class: "field",
    dir: "auto",
    autocomplete: "off",
    placeholder: `optional, up to ${LABEL_MAX_CHARS} characters`,
  });
  const problem = el("p", { class: "error", role: "alert" });
  const isMessage = () => kind.select.selectedIndex === 0;
  const from = () => sender.select.selectedIndex;
  const starts = () => [
    ...positions(figure, from(), lastRow(figure) + 1),
    ...(isMessage() ? multicasts(figure, from()) : []),
  ];
  /** @returns {Position[]} */
  const ends = () => [...positions(figure, to(), lastRow(figure) + 1), ["never", null]];
  const to = () => receiver.select.selectedIndex + Number(receiver.select.selectedIndex >= from());
  const offerEnds = () => end.offer(ends().map(([label]) => label));

  function offerAll() {
    start.offer(starts().map(([label]) => label));
    receiver.offer(figure.processes.filter((_, process) => process !== from()));
    offerEnds();
    for (const { row } of [receiver, end]) show(row, isMessage());
  }

  /** @param {Event} event */
  function submit(event) {
    event.preventDefault();
    const place = /** @type {Target} */ (starts()[start.select.selectedIndex][1]);
    const arrival = ends()[end.select.selectedIndex][1];
    const text = plainLine(label.value);
    const refusal =
      lengthProblem(text, LABEL_MAX_CHARS) ||
      editor.attempt((sketch) =>
        isMessage()
          ? addMessage(sketch, place, arrival ?? { process: to(), row: 0 }, arrival !== null, text)
          : [addLocalEvent, addCrash, addRestart][kind.select.selectedIndex - 1](sketch, place, text),
      );
    if (refusal) fill(problem, refusal);
    else dialog.close();
  }

  offerAll();
  for (const { select } of [kind, sender]) select.addEventListener("change", offerAll);
  receiver.select.addEventListener("change", offerEnds);
  const buttons = el(
    "p",
    {},
    el("button", { class: "button button-main" }, "Add"),
    " ",
    button({ class: "button" }, () => dialog.close(), "Cancel"),
  );
  const rows = [kind, sender, start, receiver, end].map(({ row }) => row);
  const form = el(
    "form",
    { class: "od-form" },
    ...rows,
    editor.canName && el("label", {}, el("span", {}, "Label"), label),
    problem,
    buttons,
  );
  form.addEventListener("submit", submit);
  const dialog = openModal({ "aria-label": "Add an event" }, el("h2", {}, "Add an event"), form);
}
