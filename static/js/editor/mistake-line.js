// Shows an error's sentence below its line.
import { Decoration, EditorView, StateEffect, StateField } from "../../vendor/codemirror/codemirror.js";

/** `line` counts from 1.
 * @typedef {{sentence: string, file?: string | null, line?: number | null}} Mistake */

/** @type {ReturnType<typeof StateEffect.define<Mistake | null>>} */
export const setMistake = StateEffect.define();

/** Python reports some errors after the last line, and the text may have changed since it ran.
 * @param {import("../../vendor/codemirror/codemirror.js").Text} doc @param {number} number */
export const nearestLine = (doc, number) => doc.line(Math.max(1, Math.min(number, doc.lines)));

export const mistakeLine = StateField.define({
  create: () => Decoration.none,
  update(marks, { effects, changes, newDoc }) {
    const effect = effects.find((one) => one.is(setMistake));
    if (!effect) return marks.map(changes);
    if (!effect.value?.line) return Decoration.none;
    const mark = Decoration.line({ attributes: { "data-mistake": effect.value.sentence } });
    return Decoration.set(mark.range(nearestLine(newDoc, effect.value.line).from));
  },
  provide: (field) => EditorView.decorations.from(field),
});
