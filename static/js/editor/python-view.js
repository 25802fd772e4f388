// CodeMirror set up for Python: what the source editor and the code fields have in common.
import {
  acceptCompletion, autocompletion, bracketMatching, closeBrackets, closeBracketsKeymap, defaultKeymap,
  EditorState, EditorView, forceParsing, highlightSpecialChars, history, historyKeymap, indentOnInput,
  indentUnit, indentWithTab, keymap, lineNumbers, python, search, searchKeymap, syntaxTree,
} from "../../vendor/codemirror/codemirror.js";
import { completionAndHelp } from "./completion-and-help.js";
import { mistakeLine, nearestLine } from "./mistake-line.js";
import { theme } from "./theme.js";

/** @typedef {import("../../vendor/codemirror/codemirror.js").Extension} Extension */

/** Room for an error's sentence below the line being typed. */
const CURSOR_MARGIN_PX = 48;
/** The longest time for which Enter waits for the parser. */
const PARSE_MAX_MS = 1_000;
const KEYS = "Tab indents. Escape, then Tab leaves the editor. F1 explains the name at the cursor.";

/** @param {string} text @param {string} label for screen readers @param {Extension} extensions */
export function pythonState(text, label, extensions) {
  return EditorState.create({
    doc: text,
    extensions: [
      lineNumbers(), extensions, theme, mistakeLine, history(), highlightSpecialChars(),
      python(), indentUnit.of("    "), indentOnInput(), bracketMatching(), closeBrackets(),
      autocompletion({ icons: false }), completionAndHelp,
      search({ top: true, scrollToMatch: (match) => EditorView.scrollIntoView(match, { y: "center" }) }),
      EditorView.cursorScrollMargin.of({ x: 0, y: CURSOR_MARGIN_PX }),
      keymap.of([
        { key: "Enter", run: finishParsing },
        { key: "Enter", run: newLineAfterOneLineBlock },
        ...closeBracketsKeymap, ...searchKeymap, ...defaultKeymap, ...historyKeymap,
        { key: "Tab", run: acceptCompletion }, indentWithTab,
      ]),
      EditorView.contentAttributes.of({ "aria-label": label, "aria-description": KEYS, tabindex: "0" }),
    ],
  });
}

/** CodeMirror indents by the syntax tree, but after a change it parses for only 20 ms, and the rest when
 * the browser is idle. Leaves the key to the other bindings. @param {EditorView} view */
function finishParsing(view) {
  forceParsing(view, view.state.doc.length, PARSE_MAX_MS);
  return false;
}

/** Keeps the indentation after `if done: return`, where CodeMirror would indent.
 * @param {EditorView} view */
function newLineAfterOneLineBlock({ state, dispatch }) {
  const { from } = state.selection.main;
  const line = state.doc.lineAt(from);
  let node = syntaxTree(state).resolveInner(from, -1);
  while (node.parent && node.name !== "Body") node = node.parent;
  const hasBlock = node.name === "Body" && node.from >= line.from && /^:\s*[^\s#]/.test(state.sliceDoc(node.from, from));
  if (!hasBlock || from < line.to || state.readOnly) return false;
  const indentation = line.text.slice(0, line.text.search(/\S/));
  dispatch(state.replaceSelection(`\n${indentation}`), { scrollIntoView: true, userEvent: "input" });
  return true;
}

/** Shows the state in a shadow root of `host`: the Content-Security-Policy forbids the <style>
 * element that CodeMirror would add to the document.
 * @param {HTMLElement} host @param {EditorState} state */
export function createPythonView(host, state) {
  const root = host.attachShadow({ mode: "open" });
  const view = new EditorView({ root, parent: root, state });
  // The page would take these for shortcuts, or for a link to open.
  for (const type of ["keydown", "paste", "drop"]) host.addEventListener(type, (event) => event.stopPropagation());
  // Tab indents only after a click or a key in the editor, so that Tab alone passes through it.
  host.addEventListener("focusout", () => view.setTabFocusMode(true));
  host.addEventListener("click", () => view.setTabFocusMode(false));
  host.addEventListener("keydown", ({ key }) => {
    if (key !== "Tab" && key !== "Shift") view.setTabFocusMode(key === "Escape");
  });
  view.setTabFocusMode(true);
  return view;
}

/** @param {EditorView} view @param {number} number counted from 1 */
export function goToLine(view, number) {
  const anchor = nearestLine(view.state.doc, number).to;
  view.dispatch({ selection: { anchor }, effects: EditorView.scrollIntoView(anchor, { y: "center" }) });
  view.focus();
}
