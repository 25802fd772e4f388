// The page on which a person draws or types a history, and learns which consistency models it satisfies.
import { createChecker } from "../history/checker.js";
import { createDrawing } from "../history/drawing.js";
import { added, withClient, withTimes } from "../history/edits.js";
import { listenToKeys, listenToPointer } from "../history/gestures.js";
import { createOperationForm } from "../history/operation-form.js";
import { createSession } from "../history/session.js";
import { situationOf } from "../history/situation.js";
import { fragmentOf, rangeOfLine, textInFragment } from "../history/text.js";
import { createVerdicts, legendOf, marksOf, shownVerdict } from "../history/verdicts.js";
import { copyText } from "../ui/clipboard.js";
import { byId, el, fill, focused, inputById, set, setText, show } from "../ui/dom.js";
import { publicLink } from "../ui/public-link.js";
import { currentPath, siteOrigin } from "../ui/site.js";
import { createToasts } from "../ui/toast.js";
import { writtenText } from "../ui/written.js";

const TYPING_PAUSE_MS = 300;

const textField = inputById("history-text");
const example = textField.dataset.example ?? "";
const textOfAddress = () => textInFragment(location.hash) ?? example;
/** Until the first change, which writes the address. */
const showsExample = () => textInFragment(location.hash) === null && textField.value === example;
const toast = createToasts(byId("toasts"));
const drawing = createDrawing(byId("drawing"));
const drawVerdicts = createVerdicts(byId("verdicts"), choose);
const form = createOperationForm(/** @type {HTMLFormElement} */ (byId("operation-form")), {
  edit,
  leave: focusSelected,
});
const check = createChecker(Number(textField.dataset.bytesMax));
const session = createSession(textOfAddress(), check, {
  changed: draw,
  refused: (sentence) => toast(sentence),
});

let choice = { model: "", client: "" };
/** A new operation resembles this one. @type {import("../history/types.js").Operation | null} */
let lastSelected = null;
/** Typing is one step of Undo until it is checked. */
let checks = 0;
/** The text that “Add times” wrote last. @type {string | null} */
let withInventedTimes = null;

function draw() {
  const { text, history, drawable, answer, waiting, selected } = session.state();
  const checked = answer && "history" in answer ? answer : null;
  // After an edit, the latest answer is about other operations than those that are drawn.
  const verdict =
    checked?.history.operations === history.operations ? shownVerdict(checked.verdicts, choice) : undefined;
  if (selected !== null) lastSelected = history.operations[selected];
  if (textField.value !== text) textField.value = text;
  setText(byId("history-label"), showsExample() ? "An example: change it, or paste your own" : "The history as text");
  set(textField, { "aria-invalid": String(Boolean(answer && "mistake" in answer)) });
  set(byId("main"), { "aria-busy": String(waiting) });
  set(drawing.root, { inert: !drawable, "data-outdated": !drawable && !checked });
  set(byId("add-client"), { disabled: !drawable });
  set(byId("undo"), { disabled: !session.canMove(-1) });
  set(byId("redo"), { disabled: !session.canMove(1) });
  form.draw(history, selected);
  show(byId("drawing-hint"), selected === null);
  drawing.draw(history, selected, marksOf(verdict, choice));
  if (waiting) return;
  checks += 1;
  setText(byId("legend"), legendOf(verdict, choice));
  drawVerdicts(checked, choice);
  const initial = Object.entries(checked?.initial ?? {}).map(([key, value]) => `${key} starts as ${value}`);
  const doubts = (checked?.doubts ?? []).map(({ line, sentence }) => el("p", {}, `Line ${line}: ${sentence}`));
  fill(byId("doubts"), ...doubts);
  setText(byId("initial-values"), initial.length ? `${initial.join(", ")}.` : "");
  const assumedLine = checked?.assumedLine ?? "";
  set(byId("state-initial"), { hidden: !assumedLine, title: `Adds the line “${assumedLine}”` });
  if (answer) drawSituation(situationOf(answer, choice, text === withInventedTimes));
  if (text !== textOfAddress()) writeAddress(text);
}

/** @param {string} text */
function writeAddress(text) {
  try {
    window.history.replaceState(null, "", currentPath() + fragmentOf(text));
  } catch {
    // Safari allows 100 changes in 30 seconds. The next drawing tries again.
  }
}

/** @param {import("../history/situation.js").Situation} situation */
function drawSituation({ tone, title, sentence, second, action = "" }) {
  set(byId("situation-box"), { "data-tone": tone });
  const first = title ? `${title}: ` : "";
  if (writtenText(byId("situation")) !== first + sentence) {
    fill(byId("situation"), el("span", { class: `tone-${tone ?? "good"}` }, first), sentence);
  }
  setText(byId("narrated"), second);
  setText(byId("way-out"), action);
  set(byId("way-out"), { hidden: !action });
}

/** @param {import("../history/verdicts.js").Choice} chosen */
function choose(chosen) {
  choice = chosen;
  draw();
}

function focusSelected() {
  const { selected } = session.state();
  (selected === null ? drawing.root : drawing.boxAt(selected)).focus();
}

/** The focus follows an operation that changes its place. @param {import("../history/edits.js").Edit} edited
 * @param {string} [group] */
function edit(edited, group) {
  const wasInDrawing = drawing.root.contains(focused());
  session.edit(edited, group);
  if (wasInDrawing || edited.selected === null) focusSelected();
}

/** @param {string} text */
function open(text) {
  [choice, lastSelected] = [{ model: "", client: "" }, null];
  session.write(text);
}

/** @type {import("../history/gestures.js").Actions} */
const actions = {
  history: () => session.state().history,
  select: session.select,
  edit,
  openForm: form.focus,
  add(client, span, byTouch) {
    session.edit(added(session.state().history, client, span, lastSelected));
    focusSelected(); // scrolls to it
    if (!byTouch) form.focus(); // a phone's keyboard would cover the drawing
  },
};
listenToPointer(drawing, actions);
listenToKeys(drawing, actions);

// A pasted history replaces the example instead of landing inside it.
textField.addEventListener("paste", () => {
  if (showsExample() && textField.selectionStart === textField.selectionEnd) textField.select();
});
textField.addEventListener("input", () =>
  session.write(textField.value, { group: `typing ${checks}`, delayMs: TYPING_PAUSE_MS }),
);
byId("add-client").addEventListener("click", () =>
  session.edit({ history: withClient(session.state().history), selected: null }),
);
byId("undo").addEventListener("click", () => session.move(-1));
byId("redo").addEventListener("click", () => session.move(1));
byId("start-again").addEventListener("click", () => open(""));
byId("examples").addEventListener("change", () => {
  open(inputById("examples").value);
  inputById("examples").value = "";
});
byId("way-out").addEventListener("click", () => {
  const { text, answer, waiting } = session.state();
  if (!answer) return;
  const { line } = situationOf(answer, choice, false);
  if (line) {
    textField.focus();
    textField.setSelectionRange(...rangeOfLine(text, line));
  } else if ("failure" in answer) session.write(text);
  else if ("history" in answer && !waiting) {
    edit(withTimes(answer));
    withInventedTimes = session.state().text;
  }
});
byId("state-initial").addEventListener("click", () => {
  const { text, answer, waiting } = session.state();
  if (waiting || !answer || !("history" in answer)) return;
  session.write(`${answer.assumedLine}\n${text}`);
  focusSelected(); // the button goes away
});
byId("share").addEventListener("click", async () => {
  const link = publicLink(siteOrigin() + currentPath() + fragmentOf(session.state().text));
  if (await copyText(link)) toast("The link is copied. It contains the whole history.");
  else toast("Copy this link. It contains the whole history.", { code: link, bad: true });
});
document.addEventListener("keydown", (event) => {
  const key = event.key.toLowerCase();
  if (!(event.ctrlKey || event.metaKey) || !["z", "y"].includes(key)) return;
  event.preventDefault();
  session.move(key === "y" || event.shiftKey ? 1 : -1);
});
window.addEventListener("hashchange", () => open(textOfAddress()));
window.addEventListener("resize", draw);
open(textOfAddress());
