/**
 * The runs that a person has made from one starting point: which one is shown, and which one was
 * shown before it.
 *
 * @typedef {object} Branches
 * @property {string} root the run that all began with
 * @property {string[]} texts in the order in which they were made, the root first
 * @property {string} current
 * @property {string | null} previous where a flip leads
 */

/** So many runs are listed; of more the oldest go. */
export const MOST_BRANCHES = 8;

/** @param {string} root @returns {Branches} */
export const startAt = (root) => ({ root, texts: [root], current: root, previous: null });

/** Another run is shown; a new one takes its place at the end.
 * @param {Branches} branches @param {string} text
 * @returns {Branches} */
export function visit(branches, text) {
  const { root, texts, current, previous } = branches;
  if (text === current) return branches;
  const all = texts.includes(text) ? texts : [...texts, text];
  const old = all.filter((one) => ![root, text, current].includes(one));
  const dropped = old.slice(0, Math.max(all.length - MOST_BRANCHES, 0));
  const kept = all.filter((one) => !dropped.includes(one));
  const from = kept.includes(current) ? current : previous;
  return { root, texts: kept, current: text, previous: from };
}

/** The list without a run, unless that is the original or is shown.
 * @param {Branches} branches @param {string} text @returns {Branches} */
export function removed(branches, text) {
  if (text === branches.current || text === branches.root) return branches;
  const texts = branches.texts.filter((one) => one !== text);
  return { ...branches, texts, previous: previousOf(branches, texts) };
}

/** @param {Branches} branches @param {string[]} left */
function previousOf({ previous, current }, left) {
  if (previous !== null && left.includes(previous)) return previous;
  return left.findLast((one) => one !== current) ?? null;
}

/** One of the runs beside the one that is shown is listed too.
 * @param {Branches} branches @param {string} text @returns {Branches} */
export function included(branches, text) {
  if (branches.texts.includes(text)) return branches;
  const { current } = branches;
  return { ...visit(visit(branches, text), current), previous: text };
}

/** What a tab has stored; null where it is none of ours.
 * @param {any} one @returns {Branches | null} */
export const validBranches = (one) => (typeof one?.root === "string" && Array.isArray(one.texts)
  && one.texts.includes(one.root) && one.texts.includes(one.current)
  && one.texts.every((/** @type {any} */ text) => typeof text === "string") ? one : null);
