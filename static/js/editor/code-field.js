// A field for one piece of Python: an example, or the answer to an exercise between given lines.
import { Decoration, EditorState, EditorView, keymap } from "../../vendor/codemirror/codemirror.js";
import { el } from "../ui/dom.js";
import { setMistake } from "./mistake-line.js";
import { createPythonView, goToLine, pythonState } from "./python-view.js";

/**
 * Appends the field to `root`. `before` and `after` are lines that the reader cannot change; `text`,
 * here and in the result, is only what stands between them. Line numbers count all lines shown.
 * Ctrl+Enter calls `onSubmit`.
 * @param {HTMLElement} root
 * @param {{text: string, before?: string, after?: string, label?: string,
 *   onChange?: (text: string) => void, onSubmit?: () => void}} options
 */
export function createCodeField(root, { text, before = "", after = "", label = "Python code", onChange, onSubmit }) {
  const head = before && before.replace(/\n?$/, "\n");
  const tail = after && `\n${after.trimEnd()}`;
  const editable = (/** @type {EditorState} */ state) => ({ from: head.length, to: state.doc.length - tail.length });
  const textOf = (/** @type {EditorState} */ state) => state.sliceDoc(head.length, editable(state).to);

  function submit() {
    onSubmit?.();
    return Boolean(onSubmit);
  }

  const view = createPythonView(root.appendChild(el("div", { class: "code-field" })), pythonState(head + text + tail, label, [
    head || tail ? fixedOutside(editable) : [],
    keymap.of([{ key: "Mod-Enter", run: submit }]),
    EditorView.updateListener.of(({ docChanged, state }) => docChanged && onChange?.(textOf(state))),
  ]));
  view.dispatch({ selection: { anchor: head ? editable(view.state).to : 0 } });

  return {
    text: () => textOf(view.state),
    /** Can be undone, and calls `onChange`. @param {string} insert */
    setText: (insert) => view.dispatch({ changes: { ...editable(view.state), insert } }),
    /** @param {import("./mistake-line.js").Mistake | null} mistake */
    showMistake: (mistake) => view.dispatch({ effects: setMistake.of(mistake) }),
    /** @param {number} line */
    goTo: (line) => goToLine(view, line),
    focus: () => view.focus(),
  };
}

/** Greys the lines outside a range and refuses changes to them.
 * @param {(state: EditorState) => {from: number, to: number}} editable */
function fixedOutside(editable) {
  const fixed = Decoration.line({ class: "cm-fixed" });
  /** @param {EditorView} view */
  function selectEditable(view) {
    const { from, to } = editable(view.state);
    view.dispatch({ selection: { anchor: from, head: to } });
    return true;
  }
  return [
    keymap.of([{ key: "Mod-a", run: selectEditable }]),
    EditorState.transactionFilter.of((transaction) => {
      const { from, to } = editable(transaction.startState);
      let inside = true;
      transaction.changes.iterChangedRanges((start, end) => (inside &&= start >= from && end <= to));
      return inside ? transaction : [];
    }),
    EditorView.decorations.compute(["doc"], (state) => {
      const { from, to } = editable(state);
      const starts = Array.from({ length: state.doc.lines }, (_, index) => state.doc.line(index + 1).from);
      return Decoration.set(starts.filter((at) => at < from || at > to).map((at) => fixed.range(at)));
    }),
  ];
}
