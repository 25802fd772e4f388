// The dialog in which a student reads the code around the handler.
import { EditorState } from "../../vendor/codemirror/codemirror.js";
import { createPythonView, pythonState } from "../editor/python-view.js";
import { button, el } from "../ui/dom.js";
import { openModal } from "../ui/modal.js";
import { saveAs } from "../ui/save-file.js";
import { fileWith, protocolText } from "./answer-file.js";

/** @param {import("./answer-file.js").Worksheet} sheet @param {string} answer
 * @param {boolean} withHints the exercise's file contains the hints, so it is offered only with them */
export function showWholeProtocol(sheet, answer, withHints) {
  const code = el("div", { class: "code-field" });
  const download = () => saveAs(`${sheet.name.replaceAll("-", "_")}.py`, fileWith(sheet, sheet.gap), "text/x-python");
  const dialog = openModal({ class: "dialog whole-protocol", "aria-label": "Whole protocol" },
    el("div", { class: "dialog-head" }, el("h2", {}, "Whole protocol"),
      withHints && button({ class: "button button-quiet" }, download, "Download without my answer"),
      button({ class: "button", autofocus: true }, () => dialog.close(), "Close")),
    code);
  const text = protocolText(sheet, answer.trim() ? answer : sheet.gap);
  const view = createPythonView(code, pythonState(text, "The protocol’s code", [EditorState.readOnly.of(true)]));
  dialog.addEventListener("close", () => view.destroy());
}
