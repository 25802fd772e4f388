/**
 * The texts of a question in a room: who is told what, and when.
 *
 * @typedef {import("../../wire.js").RoomQuestion} Question
 * @typedef {object} Seat who reads it
 * @property {string} mode viewer, host or screen
 * @property {(number | null)[]} chosen in both votes
 * @property {boolean} sending a choice is on its way
 * @property {boolean} [revealing] the run plays towards the event that answers
 * @property {number} voted in the vote that is open
 * @property {number} here viewers
 * @property {boolean} [closing] the server waits for the last votes
 */

const VOTES = ["First vote", "Second vote"];

/** @type {{[phase: string]: number}} */
const ROUNDS = { vote1: 1, vote2: 2 };

/** The vote that is open: 1 or 2; 0 is none. @param {string} phase */
export const openVote = (phase) => ROUNDS[phase] ?? 0;

/** By which an option is called when people talk. @param {number} place */
export const letter = (place) => String.fromCharCode(65 + place);

/** @type {{[phase: string]: string}} */
const HEADS = {
  vote1: "First vote", discuss: "Discuss", vote2: "Second vote", reveal: "The answer",
};

/** @param {string} phase */
export const phaseTitle = (phase) => HEADS[phase] ?? "";

/** Where the host may lead a question from each phase; the first is the usual way.
 * @type {{[phase: string]: [to: string, words: string][]}} */
export const NEXT_PHASES = {
  vote1: [["discuss", "Close the vote and discuss"], ["reveal", "Reveal"], ["done", "Withdraw"]],
  discuss: [["vote2", "Vote again"], ["reveal", "Reveal"], ["done", "Withdraw"]],
  vote2: [["reveal", "Reveal"], ["done", "Withdraw"]],
  reveal: [["done", "Done"]],
};

/** @param {number} votes */
export const votesWords = (votes) => `${votes} ${votes === 1 ? "vote" : "votes"}`;

/** @param {number} voted @param {number} here @param {boolean} [closing] the server waits for the last votes */
export const votedWords = (voted, here, closing) => (closing ? `${voted} voted. Closing…`
  : `${voted} of ${Math.max(here, voted)} ${voted === 1 && here <= 1 ? "has" : "have"} voted`);

/** @param {number} done @param {number} here */
export const isEverybody = (done, here) => done >= Math.max(here, 1);

/** @param {Question} question @param {Seat} seat */
export function stanceText(question, { mode, chosen, sending, revealing, voted, here, closing }) {
  if (revealing) return "Watch what happens.";
  const now = openVote(question.phase);
  if (question.phase === "reveal") return mode === "screen" ? "" : verdictOn(question, chosen);
  if (mode === "host" && closing) return "Votes count for one more second."; // `closing_seconds` on the server
  if (mode === "host" && now && isEverybody(voted, here)) {
    return now === 1 ? "Everybody has voted. Nobody sees counts yet." : "Everybody has voted.";
  }
  if (mode !== "viewer") return LED[question.phase]?.[mode === "host" ? 0 : 1] ?? "";
  if (!now) return "Talk it over with your neighbour. Then everybody votes once more.";
  if (sending) return "Sending your choice…";
  if (typeof chosen[now - 1] === "number") {
    return `Your choice is in: ${letter(chosen[now - 1] ?? 0)}. You may change it.`;
  }
  return now === 1 ? "Choose one. You may change it later."
    : "Vote again: the same, or another one.";
}

/** For the host, and for the screen. @type {{[phase: string]: [host: string, screen: string]}} */
const LED = {
  vote1: ["The class votes. Nobody sees any counts yet.", "Vote on your phone"],
  discuss: ["The class talks it over. Nobody sees any counts yet.",
    "Discuss it with your neighbour"],
  vote2: ["The class votes again.", "Vote again on your phone"],
};

/** @param {Question} question @param {(number | null)[]} chosen */
function verdictOn({ answer, options, rounds }, chosen) {
  const last = chosen[1] ?? chosen[0];
  const voted = rounds.flat().reduce((sum, votes) => sum + votes, 0);
  if (answer === null) return `The result of ${votesWords(voted)}.`;
  const right = `${letter(answer)}, “${options[answer]}”`;
  if (typeof last !== "number") return `The right answer is ${right}.`;
  return last === answer ? `You were right: ${right}.` : `You said ${letter(last)}. It is ${right}.`;
}

/** The votes that anybody took part in, each with its counts; the first in any case.
 * @param {number[][]} rounds */
export const heldVotes = (rounds) => rounds
  .map((counts, place) => ({ title: VOTES[place] ?? "", place, counts,
    total: counts.reduce((sum, one) => sum + one, 0) }))
  .filter(({ total, place }) => place === 0 || total > 0);

/** The faults that the text of a question begins with, and its rest.
 * @param {{text: string, premise?: string}} question */
export const premiseAndQuestion = ({ text, premise = "" }) =>
  (text.startsWith(premise) ? { premise, asks: text.slice(premise.length).trimStart() } : { premise: "", asks: text });
