// A live run stays the same run while it grows, so the page keeps its `until` apart from its text.
// Links, and the texts that the server sends and gets, contain both.

/**
 * @typedef {object} SplitText
 * @property {string} scenario the text; that of a live run has no `until`
 * @property {number} until the last tick of a live run; 0 for any other run
 */

/** A protocol's own parameter `live` does not match, because the seed follows the parameters.
 * @returns {SplitText} */
export function splitUntil(text = "") {
  const found = /&live=1&until=(\d+)/.exec(text);
  return found
    ? { scenario: text.replace(found[0], "&live=1"), until: Number(found[1]) }
    : { scenario: text, until: 0 };
}

/** The text for a link or for the server. An `until` above 0 replaces the one that the text has.
 * @param {SplitText} run */
export const joinUntil = ({ scenario, until }) =>
  until > 0 ? scenario.replace(/(&until=\d+)?(?=&do=|$)/, `&until=${until}`) : scenario;

/** @param {string} text split or joined */
export const hasEnd = (text) => !/[?&]seed=.*&live=1\b/.test(text);

/** The same run as free play, up to that tick. Its events stay, apart from those that close it.
 * @param {string} text @param {number} until */
export const asFreePlay = (text, until) =>
  joinUntil({ scenario: hasEnd(text) ? text.replace(/(?=&until=|&do=|$)/, "&live=1") : text, until });

/** @param {import("../types.js").Trace} trace @returns {SplitText} */
export const runOf = ({ header }) => ({ scenario: header?.text ?? "", until: header?.live ? header.until : 0 });

/** Whether the texts are equal, apart from how far a live run goes. Each may be split or joined. */
export const sameRun = (one = "", other = "") => splitUntil(one).scenario === splitUntil(other).scenario;

/** Whether `run` is the same live run with a higher `until`. @param {SplitText} run @param {SplitText} shorter */
export const continues = (run, shorter) => run.scenario === shorter.scenario && run.until > shorter.until;
