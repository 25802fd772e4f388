// Puts a saved web page together, as playground/features/web_page/saved_page.py does for the command line.
import { addressOf } from "../player/undo-history.js";
import { recordingKey } from "../standalone/recording.js";
import { joinUntil } from "../text/live-text.js";
import { gzipped, toBase64 } from "../ui/packing.js";
import { escaped } from "./addresses.js";

/** @typedef {import("../standalone/recording.js").Recording} Recording */
/**
 * @typedef {object} OpenedRun what the page opens with
 * @property {string} scenario with a live run's `until`
 * @property {number} count
 * @property {string | null} other the compared run
 * @property {string} aim of a challenge
 * @property {import("../store.js").Description} description
 * @property {import("../player/undo-history.js").Notes} [notes]
 * @property {boolean} endsHere the page must have nothing that happens later
 */
/**
 * @typedef {object} Contents
 * @property {Record<string, Recording>} recordings by `recordingKey`
 * @property {string} picture an SVG file, or ""
 * @property {string} python the HTML that lets readers change the run, or ""
 * @property {{source?: import("../editor/package-files.js").Source, edited?: true}} code of an own protocol;
 *   `edited` stands in place of `source`, so that Parley does not open the library's protocol of that name
 */

const MARKER = /<!--parley:(head|picture|run|python)-->/g;

/** The moment on the stage. Null during a class's question or game, and if a class hides the future
 * of a run that cannot end at the playhead.
 * @param {import("../store.js").State} state @param {boolean} inClass @returns {OpenedRun | null} */
export function momentOf(state, inClass) {
  const { scenario, until, count, trace, whatif, aim, description, spoilers, hidesSituation } = state;
  if (inClass && hidesSituation) return null;
  const moment = { scenario: joinUntil({ scenario, until }), count, other: whatif.other, aim, description };
  if (spoilers || !inClass) return { ...moment, endsHere: false };
  // Only a live run is a prefix of its longer self. It can end only with a whole tick.
  const tick = Math.min((trace.events[count]?.at ?? Infinity) - 1, until);
  if (tick < 1) return null;
  const shown = trace.events.filter(({ at }) => at <= tick).length;
  return { ...moment, scenario: joinUntil({ scenario, until: tick }), count: shown, other: null, endsHere: true };
}

/** The run, a preset's companion and its suggested change, and the compared run. Each comes once.
 * @param {OpenedRun} moment @returns {string[]} */
export function runsToRecord({ scenario, other, description: { presets }, endsHere }) {
  const preset = endsHere ? undefined : presets.find(({ query }) => query === scenario);
  const beside = presets.find(({ name }) => name === preset?.beside);
  const texts = [scenario, beside?.query, preset?.action?.query, other].flatMap((text) => text ?? []);
  const keys = texts.map(recordingKey);
  return texts.filter((_, index) => keys.indexOf(keys[index]) === index);
}

/** The run's link without a host, which would name the author's computer.
 * @param {OpenedRun} moment @param {Contents["recordings"]} recordings */
export function linkOfPage({ scenario, count, other, aim, notes }, recordings) {
  return addressOf(scenario, count, recordings[recordingKey(scenario)].ends[0].digest, other, aim, notes);
}

/** @param {string} shell @param {OpenedRun} moment @param {Contents} contents @returns {Promise<string>} */
export async function filledShell(shell, moment, { recordings, picture, python, code }) {
  const { scenario, description } = moment;
  if (shell.match(MARKER)?.length !== 4)
    throw new Error("This site sent another page in place of Parley’s. Reload, then try again.");
  const link = linkOfPage(moment, recordings);
  const fragment = link.slice(link.indexOf("#"));
  const data = { link, scenario, fragment, description, recordings, python: python !== "", ...code };
  const preset = description.presets.find(({ query }) => query === scenario);
  const title = escaped([moment.notes?.title || preset?.title, description.title].filter(Boolean).join(" · "));
  /** @type {Record<string, string>} */
  const parts = {
    head: `<meta name="parley-link" content="${escaped(link)}"><title>${title} · Parley</title>`,
    picture:
      picture &&
      `<img src="data:image/svg+xml;base64,${await toBase64(picture)}" alt="A still picture of the run: ${title}">`,
    run: `<script id="saved-run" type="application/octet-stream">${await toBase64(gzipped(JSON.stringify(data)))}</script>`,
    python,
  };
  return shell.replace(MARKER, (_, name) => parts[name]);
}
