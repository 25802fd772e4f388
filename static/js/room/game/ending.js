// Who has won a revealed game, and why. rules.js tells the players the same rule.
import { listed } from "./text.js";
import { voteOptions } from "./vote-text.js";

/** @typedef {import("./text.js").Game} Game */
/** @typedef {import("../../wire.js").RoomSuspect} Suspect */

const NO_WINNER = "Nobody wins";

/** @param {Game} game @returns {{headline: string, roles: string, reason: string}} */
export function endingOf(game) {
  const traitors = game.suspects.filter(({ traitor }) => traitor);
  const [winner, reason] = winnerAndReason(game, traitors);
  return { headline: winner, roles: rolesText(traitors), reason };
}

/** @param {Game} game @param {Suspect[]} traitors @returns {[string, string]} */
function winnerAndReason(game, traitors) {
  if (game.votes.length === 0) return [NO_WINNER, "The game ended before the vote."];
  if (game.votes.every((votes) => votes === 0)) return [NO_WINNER, "No votes were cast."];
  const { isRight, text } = voteResult(game, traitors.length > 0);
  if (isRight) return ["The class wins", text];
  if (traitors.length === 0) return [NO_WINNER, text];
  if (!traitors.some(({ lied }) => lied)) return [NO_WINNER, `${text} A traitor must lie to win.`];
  return [traitors.length === 1 ? "The traitor wins" : "The traitors win", text];
}

/** A tie is right only if all its options are. @param {Game} game @param {boolean} hasTraitor */
function voteResult(game, hasTraitor) {
  const most = Math.max(...game.votes);
  const options = voteOptions(game);
  const leaders = options.filter(({ votes }) => votes === most);
  const [isRight, isTie] = [leaders.every(({ right }) => right), leaders.length > 1];
  const nobody = `${isTie ? "the" : "The"} answer “Nobody”`;
  const names = listed(leaders.map((one) => (one === options.at(-1) ? nobody : one.title)));
  if (isTie && !isRight) {
    return { isRight, text: `${names} tied in the vote${hasTraitor ? ", so no traitor was caught" : ""}.` };
  }
  const total = game.votes.reduce((sum, votes) => sum + votes);
  return { isRight, text: `${names} got the most votes: ${most} ${isTie ? "each" : `of ${total}`}.` };
}

/** @param {Suspect[]} traitors */
function rolesText(traitors) {
  if (traitors.length === 0) return "Nobody was a traitor.";
  const names = (/** @type {Suspect[]} */ some) => listed(some.map(({ title }) => title));
  const roles = `${traitors.length === 1 ? "The traitor was" : "The traitors were"} ${names(traitors)}`;
  const truthful = traitors.filter(({ lied }) => !lied);
  if (truthful.length === traitors.length) return `${roles}, who never lied.`;
  return truthful.length === 0 ? `${roles}.` : `${roles}. ${names(truthful)} never lied.`;
}
