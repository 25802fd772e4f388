/**
 * What the people in a room look at on their own, in words: the most frequent run first.
 *
 * @typedef {import("../wire.js").RoomCrowd} RoomCrowd
 * @typedef {import("../wire.js").RoomPerson} Person
 * @typedef {{text: string, count: number, words: string}} Offered
 */

import { sameRun, splitUntil } from "../text/live-text.js";
import { differences } from "../text/run-names.js";

/** @type {RoomCrowd} */
export const NOBODY = { here: 0, exploring: 0, branches: [], seats: [], lost: 0, away: [] };

/** Connected or not. @param {RoomCrowd} crowd */
export const joinedCount = (crowd) => crowd.here + crowd.away.length;

/** Who explores for themselves alone says so by a run that the host has shown.
 * @param {RoomCrowd} crowd @param {string} shown what the host shows
 * @param {Set<string>} known what the host has shown @returns {Offered[]} */
export const exploredRuns = ({ branches }, shown, known) => branches
  .filter(({ scenario }) => !sameRun(scenario, shown) && !known.has(splitUntil(scenario).scenario))
  .map(({ scenario, count }) => ({ text: scenario, count, words: wordsFor(scenario, shown) }));

/** @param {string} text @param {string} shown */
function wordsFor(text, shown) {
  const [theirs, ours] = [text, shown].map((one) => one.split("?")[0]);
  if (ours !== theirs) return theirs.replace("/", "");
  return differences(text, shown).join(" + ") || "other settings";
}

/** The students who have joined, the connected ones first. @param {Person[]} people @param {RoomCrowd} crowd */
export const peopleJoined = (people, crowd) => [crowd.seats, crowd.away].flatMap((seats) =>
  people.filter(({ seat, role }) => role === "viewer" && seats.includes(seat)));

/** How many do what, in a few words. “Here” says that all who have joined are connected.
 * @param {RoomCrowd} crowd */
export function crowdWords(crowd) {
  const { here, exploring } = crowd;
  const joined = joinedCount(crowd);
  if (joined === 0) return "nobody has joined yet";
  const count = joined === here ? `${students(here)} here` : `${students(joined)} joined, ${here || "none"} connected`;
  return exploring === 0 ? count : `${count}, ${exploring} exploring`;
}

/** @param {number} count */
const students = (count) => `${count} ${count === 1 ? "student" : "students"}`;

/** @param {RoomCrowd} crowd */
export function joinedWords(crowd) {
  const joined = joinedCount(crowd);
  const words = `${joined || "Nobody"} ${joined > 1 ? "have" : "has"} joined`;
  return joined === crowd.here ? words : `${words}, ${crowd.here || "none"} connected`;
}

/** Empty if nobody is lost. @param {RoomCrowd} crowd */
export const lostWords = ({ lost }) => (lost ? `${students(lost)} ${lost === 1 ? "is" : "are"} lost` : "");

/** @param {number} count */
export const offersWords = (count) => `${students(count)} ${count === 1 ? "wants" : "want"} to show something`;

/** @param {Offered} offered */
export const peopleText = ({ count }) => (count === 1 ? "1 person" : `${count} people`);
