// What static/js/editor/ uses of CodeMirror. build.js makes the bundle and its types from this list.
export {
  acceptCompletion, autocompletion, closeBrackets, closeBracketsKeymap, CompletionContext,
} from "@codemirror/autocomplete";
export {
  defaultKeymap, history, historyKeymap, indentWithTab, isolateHistory,
} from "@codemirror/commands";
export { python, pythonLanguage } from "@codemirror/lang-python";
export {
  bracketMatching, codeFolding, foldEffect, foldKeymap, forceParsing, HighlightStyle, indentOnInput,
  indentUnit, syntaxHighlighting, syntaxTree,
} from "@codemirror/language";
export { Chunk, getChunks, unifiedMergeView } from "@codemirror/merge";
export { openSearchPanel, search, searchKeymap } from "@codemirror/search";
export { EditorState, StateEffect, StateField, Text } from "@codemirror/state";
export type { Extension } from "@codemirror/state";
export {
  activateHover, closeHoverTooltips, Decoration, EditorView, highlightSpecialChars, hoverTooltip,
  keymap, lineNumbers,
} from "@codemirror/view";
export { tags } from "@lezer/highlight";
