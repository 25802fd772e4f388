// Lists the changes of a file against its original.
import { getChunks, Text, unifiedMergeView } from "../../vendor/codemirror/codemirror.js";

/** Neighbouring changed lines: the first one's number, how many they are, the first text among
 * them, and the edit that restores the original.
 * @typedef {{line: number, lines: number, excerpt: string,
 *   restore: {from: number, to: number, insert: string}}} Change */

/** Beyond these limits the comparison gets coarser instead of holding up the page. */
const DIFF_LIMITS = { scanLimit: 20_000, timeout: 40 };

/** Shows deleted lines above those that replace them. @param {string} original */
export const comparedWith = (original) => unifiedMergeView({
  original: Text.of(original.split("\n")), diffConfig: DIFF_LIMITS,
  mergeControls: false, highlightChanges: false, syntaxHighlightDeletions: false,
});

/** @param {import("../../vendor/codemirror/codemirror.js").EditorState} state has `comparedWith`
 * @param {string} original @returns {Change[]} */
export function changesOf(state, original) {
  const { doc } = state;
  return (getChunks(state)?.chunks ?? []).map(({ fromA, toA, endA, fromB, toB, endB }) => {
    const deleted = fromA === toA ? [] : original.slice(fromA, endA).split("\n");
    const added = fromB === toB ? [] : doc.sliceString(fromB, endB).split("\n");
    return {
      line: doc.lineAt(fromB).number,
      lines: Math.max(deleted.length, added.length),
      excerpt: [...added, ...deleted].map((line) => line.trim()).find(Boolean) ?? "",
      restore: { from: fromB, to: Math.min(toB, doc.length), insert: original.slice(fromA, toA) },
    };
  });
}

/** @param {Change[]} changes */
export function changesLabel(changes) {
  const lines = changes.reduce((sum, change) => sum + change.lines, 0);
  return `${lines} ${lines === 1 ? "line" : "lines"} changed`;
}
