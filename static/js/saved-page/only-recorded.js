// What a page without Python offers of a protocol and of a link: nothing that needs a run which it does not have.
import { readOther } from "../player/opening-position.js";
import { recordingKey, textOf } from "../standalone/recording.js";

/**
 * @typedef {object} SavedRun
 * @property {string} link as its author had it
 * @property {string} scenario
 * @property {string} fragment
 * @property {import("../store.js").Description} description
 * @property {Record<string, import("../standalone/recording.js").Recording>} recordings by `recordingKey`
 * @property {import("../sandbox/sandbox.js").Source} [source] of a protocol that is not in the library
 * @property {boolean} python whether the page ends with Python
 */

/** The fields of a challenge and of the embed's faults. */
const CHANGES = /([#&])(?:goal|with|locked|faults)\b[^&]*/g;
const DIGEST = /([#&])b=[^&]*/g;

/** @param {SavedRun} saved @returns {SavedRun} */
export const onlyRecorded = (saved) =>
  withWholeRun({ ...saved, description: withRecordedPresets(saved), fragment: saved.fragment.replace(CHANGES, "$1") });

/** A preset's hint asks for a change, so it stays only with a suggested change that is recorded.
 * @param {SavedRun} saved */
function withRecordedPresets({ description, recordings }) {
  const isRecorded = (/** @type {{query: string} | null | undefined} */ run) =>
    Boolean(run && Object.hasOwn(recordings, recordingKey(run.query)));
  const presets = description.presets
    .filter(isRecorded)
    .map((preset) => (isRecorded(preset.action) ? preset : { ...preset, action: null, hint: "" }));
  return { ...description, presets };
}

/** The scrubber covers all that is recorded of a live run. Two runs that are compared keep the link's length.
 * @param {SavedRun} saved @returns {SavedRun} */
function withWholeRun(saved) {
  const recording = saved.recordings[recordingKey(saved.scenario)];
  const end = recording.ends.at(-1);
  if (!end || recording.ends.length === 1 || readOther(saved.fragment, saved.scenario)) return saved;
  return { ...saved, scenario: textOf({ recording, end }), fragment: saved.fragment.replace(DIGEST, "$1") };
}
