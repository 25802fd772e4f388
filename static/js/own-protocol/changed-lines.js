// Finds the lines by which a person recognises a draft of a protocol.

/** @typedef {import("../editor/package-files.js").Texts} Texts */

const linesOf = (/** @type {string} */ text) => text.split("\n").filter((line) => line.trim() !== "");

/** For an edit that only removes, repeats, moves or indents lines. @param {string} text @param {string} original */
function firstDifference(text, original) {
  const [now, before] = [linesOf(text), linesOf(original)];
  const isShorter = now.length < before.length;
  const [longer, other] = isShorter ? [before, now] : [now, before];
  const line = longer.find((one, at) => one !== other[at])?.trim();
  return line ? [isShorter ? `Removed: ${line}` : line] : [];
}

/** The lines that no original has, or else the first difference in each file, or else all lines.
 * @param {Texts} files @param {Texts} originals */
export function changedLines(files, originals) {
  const all = (/** @type {Texts} */ texts) =>
    Object.values(texts)
      .flatMap(linesOf)
      .map((line) => line.trim());
  const known = new Set(all(originals));
  const added = all(files).filter((line) => !known.has(line));
  const moved = Object.keys(files).flatMap((path) => firstDifference(files[path], originals[path] ?? ""));
  return [added, moved].find((lines) => lines.length > 0) ?? all(files);
}
