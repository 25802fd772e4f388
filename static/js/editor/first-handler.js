// Opens a file at its rules: the cursor is on the first handler, and the essay is folded.
import { codeFolding, EditorView, foldEffect, foldKeymap, keymap } from "../../vendor/codemirror/codemirror.js";
import { HANDLER } from "./file-groups.js";

/** Stands in for a handler in rules that have none, such as a workflow. */
const DEFINITION = /^(?:class|def|async def) /m;
/** The module's docstring: its first line, and the rest. */
const ESSAY = /^(""".*)(\n[\s\S]*?)"""/;
/** A shorter docstring is not folded. */
const ESSAY_MIN_LINES = 12;
/** Shows the lines just above the handler. */
const MARGIN_PX = 60;

export const essayFolding = [codeFolding({ placeholderText: "Show the description" }), keymap.of(foldKeymap)];

/** For the first time that the view shows a file. @param {EditorView} view
 * @param {boolean} atRules false: the file opens at its top */
export function openFile(view, atRules) {
  const text = view.state.doc.toString();
  const [, title = "", rest = ""] = ESSAY.exec(text) ?? [];
  const hasEssay = rest.split("\n").length >= ESSAY_MIN_LINES && !title.endsWith('"""');
  const essay = { from: title.length, to: title.length + rest.length };
  const start = hasEssay ? essay.to : 0;
  const offset = [HANDLER, DEFINITION].map((pattern) => text.slice(start).search(pattern)).find((found) => found >= 0);
  const anchor = atRules && offset !== undefined ? start + offset : 0;
  view.dispatch({
    selection: { anchor },
    effects: [
      ...(hasEssay ? [foldEffect.of(essay)] : []),
      EditorView.scrollIntoView(anchor, { y: "start", yMargin: MARGIN_PX }),
    ],
  });
}
