// The texts of the accusations, of the vote on the traitor, and of its result.
import { listed, whoPlays } from "./text.js";

/** @typedef {import("./text.js").Game} Game */
/** @typedef {import("../../wire.js").RoomSuspect} Suspect */

/** @param {Suspect} suspect */
export const reportText = ({ report }) => (report ? `“${report}”` : "No report");

/** @param {Suspect} suspect @param {Suspect[]} suspects */
export const accusationText = ({ accuses }, suspects) =>
  `accuses ${suspects.find(({ node }) => node === accuses)?.title ?? "nobody"}`;

/** The options of the vote, in the server's order. `right` and `votes` are known after the reveal.
 * @param {Game} game */
export function voteOptions({ suspects, players, votes, unmasked }) {
  const nodes = suspects.map((suspect) => {
    const player = players.find(({ node }) => node === suspect.node);
    return { title: suspect.title, player: player ? whoPlays(player) : "computer", right: suspect.traitor,
      statement: `${reportText(suspect)} · ${accusationText(suspect, suspects)}` };
  });
  const nobody = { title: "Nobody", player: "", statement: "", right: unmasked && !nodes.some(({ right }) => right) };
  return [...nodes, nobody].map((option, index) => ({ ...option, votes: votes[index] ?? 0 }));
}

/** @param {Game} game */
export function accusationProgress({ accusations, players }) {
  const of = Math.max(accusations, players.filter(({ seats }) => seats.length > 0).length);
  return { done: accusations, of, text: `${accusations} of ${of} have chosen` };
}

/** Whether the option with the most votes was right; empty if there was no vote. @param {Game} game */
export function voteResultText(game) {
  if (game.votes.length === 0) return "";
  const most = Math.max(...game.votes);
  if (most === 0) return "No votes were cast.";
  const leaders = voteOptions(game).filter(({ votes }) => votes === most);
  if (leaders.length > 1) return `The vote was a tie between ${listed(leaders.map(({ title }) => title))}.`;
  const [{ title, right }] = leaders;
  const total = game.votes.reduce((sum, votes) => sum + votes);
  return `The class was ${right ? "right" : "wrong"}: ${most} of ${total} chose ${title}.`;
}
