// The texts of the accusations and of the vote on the traitor.
import { whoPlays } from "./text.js";

/** @typedef {import("./text.js").Game} Game */
/** @typedef {import("../../wire.js").RoomSuspect} Suspect */

export const QUOTED = "The vote quotes only what each node told its first receiver.";

/** What voters must know. @param {Game} game */
export const voteNotes = ({ suspects, players }) =>
  (suspects.length > players.length ? `The computer can be a traitor too. ${QUOTED}` : QUOTED);

/** @param {Game} game */
export const hasAccusations = ({ suspects }) => suspects.some(({ accuses }) => accuses);

/** @param {Suspect} suspect */
export const reportText = ({ report }) => (report ? `“${report}”` : "Said nothing");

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

/** @param {Game} game @param {string} node */
export const isWitness = ({ suspects }, node) => suspects.some((one) => one.node === node && one.witness);

/** Nobody waits for a node whose players are all away. @param {Game} game @param {number[]} [away] seats
 * @param {number} [doneAway] how many of these nodes have accused */
export function accusationProgress(game, away = [], doneAway = 0) {
  const { accusations, players } = game;
  const connected = players.filter(({ node, seats }) => isWitness(game, node) && seats.some((seat) => !away.includes(seat)));
  const of = Math.max(accusations, connected.length + doneAway);
  return of === 0 ? null : { done: accusations, of, text: `${accusations} of ${of} have chosen` };
}
