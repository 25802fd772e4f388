// Opens a file at its rules: the cursor is on the first message, and the essay is folded.
import { codeFolding, EditorView, foldEffect, foldKeymap, keymap } from "../../vendor/codemirror/codemirror.js";
import { startOfRules } from "./file-groups.js";

/** The module's docstring: its first line, and the rest. */
const ESSAY = /^(""".*)(\n[\s\S]*?)"""/;
/** A shorter docstring is not folded. */
const ESSAY_MIN_LINES = 12;
/** Shows the lines just above the message. */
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
  const anchor = atRules ? start + startOfRules(text.slice(start)) : 0;
  view.dispatch({
    selection: { anchor },
    effects: [
      ...(hasEssay ? [foldEffect.of(essay)] : []),
      EditorView.scrollIntoView(anchor, { y: "start", yMargin: MARGIN_PX }),
    ],
  });
}
