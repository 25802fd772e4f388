/**
 * The texts of the game in a room, and the state of an answer on a card.
 *
 * @typedef {import("../../wire.js").RoomGame} Game
 * @typedef {import("../../wire.js").RoomPart} Part
 * @typedef {import("../../wire.js").RoomPlayer} Player
 * @typedef {import("../../wire.js").RoomCardAsk} Ask
 * @typedef {(string | null)[][]} Words for each question, for each of its cells; null: not chosen
 */

import { situationAt } from "../../run/latest-annotation.js";
import { plural } from "../../text/format.js";

/** @param {string[]} names */
export function listed(names) {
  const last = names.at(-1) ?? "";
  return names.length > 1 ? `${names.slice(0, -1).join(", ")} and ${last}` : last;
}

/** Who will play the nodes of a game. @param {number} people at least one @param {number} nodes */
export function castText(people, nodes) {
  if (people > nodes) return `${people} people share the ${nodes} nodes and take turns.`;
  const players = people === 1 ? "One person plays one node." : `${people} people play one node each.`;
  const left = nodes - people;
  return left === 0 ? players : `${players} The computer plays the other ${left === 1 ? "node" : `${left} nodes`}.`;
}

/** How long a game is. @param {import("../../wire.js").RoomOffer} offer */
export const lengthText = ({ moves = 0, moves_max, clients = [] }) => [
  `If nobody lies, a player makes up to ${plural(moves, "move", "moves")}.`,
  `The game ends at the protocol’s goal, or after ${moves_max} moves.`,
  ...(clients.length ? [`The computer plays ${listed(clients)}.`] : []),
].join(" ");

/** Empty if all are connected. @param {number} away students who have joined and are not connected */
export function awayText(away) {
  if (away === 0) return "";
  const who = away === 1 ? "1 student has joined but is" : `${away} students have joined but are`;
  return `${who} not connected. Such students play too, unless you remove them under “Code and students”.`;
}

/** Who plays a node: whose turn it is, and how many more. @param {Player} player */
export function whoPlays({ names: [first, ...more] }) {
  if (!first) return "nobody plays it";
  return more.length ? `${first} and ${more.length} more` : first;
}

/** Who plays each node of the run. @param {Game} game @param {{id: string, title: string}[]} nodes */
export const castOf = ({ players }, nodes) => nodes.map(({ id, title }) => {
  const player = players.find(({ node }) => node === id);
  return { title, who: player ? whoPlays(player) : "the computer", thinking: Boolean(player?.thinking) };
});

/** @param {Game} game */
export function phaseOf({ over, question, unmasked }) {
  if (unmasked) return "result";
  if (question) return "vote";
  return over ? "accuse" : "play";
}

/** The headline names at most this many nodes that the game waits for. */
const NAMED_MAX = 3;

/** What the game waits for. @param {Game} game */
export function headlineText(game) {
  const phase = phaseOf(game);
  if (phase === "vote") return "Who is the traitor?";
  if (phase === "accuse") return "Whom do the players accuse?";
  if (game.over) return "All moves have been made";
  const titles = game.players.filter((one) => one.thinking).map((one) => one.title);
  return `Waiting for ${titles.length > NAMED_MAX ? `${titles.length} players` : listed(titles)}`;
}

/** Such as “Agreement is broken.”, without a title's abbreviation in brackets. If nothing is broken, the
 * protocol's own sentence about how the run has ended.
 * @param {Pick<import("../../types.js").Trace, "events" | "report">} trace */
export function outcomeText({ events, report }) {
  const properties = report?.properties ?? [];
  const broken = properties.filter(({ status }) => status === "violated");
  if (broken.length === 0) return (report && situationAt(events, events.length)?.text) ?? "";
  return `${listed(broken.map(({ title }) => title.replace(/ \(.*\)$/, "")))} ${broken.length === 1 ? "is" : "are"} broken.`;
}

/** The moves of loyal players that were refused. @param {Player[]} players */
export function slipsWords(players) {
  const slips = players.reduce((sum, one) => sum + one.slips, 0);
  if (!slips) return "";
  const titles = players.filter((one) => one.slips > 0).map((one) => one.title);
  return `${listed(titles)} tried ${plural(slips, "move", "moves")} that the protocol does not allow.`;
}

/** Who came later and plays nothing yet, each with the node that the fewest play. The game waits for a node
 * whose player was removed, so that comes before the computer's.
 * @param {Game} game @param {number[]} seats who is connected @param {{id: string}[]} nodes of the run
 * @returns {{seat: number, node: string}[]} */
export function nodesForLatecomers({ players, clients }, seats, nodes) {
  const sizes = new Map(players.map((one) => [one.node, one.seats.length]));
  for (const { id } of nodes) if (!clients?.includes(id)) sizes.set(id, sizes.get(id) ?? 0);
  const taken = new Set(players.flatMap((one) => one.seats));
  return seats.filter((seat) => !taken.has(seat)).map((seat) => {
    const [node = "", size = 0] = [...sizes].reduce((least, one) => (one[1] < least[1] ? one : least));
    sizes.set(node, size + 1);
    return { seat, node };
  });
}

/** @param {{sentence: string, hint: string}} refusal */
export const refusalText = ({ sentence, hint }) => `${sentence} ${hint}`.trim();

/** A player's role and task. @param {boolean} traitor */
export const secretText = (traitor) => (traitor
  ? ["You are a traitor.", "To win, lie and do not get caught."]
  : ["You are loyal.", "Follow the rule. Find out who is lying."]);

/** What has become of the last answer. @param {Part} part */
export function lastAnswerText({ told, at, tries }) {
  if (told.length === 0) return "";
  return at !== null && tries > 0 ? "The rule says otherwise. Look again:"
    : "The computer has made your move by the rule:";
}

/** @param {Part} part @returns {Words} */
export const emptyAnswer = ({ asks }) => asks.map(({ to }) =>
  Array.from({ length: Math.max(to.length, 1) }, () => null));

/** @param {Words} words */
export const isComplete = (words) => words.every((row) => row.every((word) => word !== null));

/** @param {Words} words @param {number} ask @param {number} cell @param {string} value */
export const withChoice = (words, ask, cell, value) =>
  words.map((row, i) => (i === ask ? row.map((old, j) => (j === cell ? value : old)) : row));

/** The same to everybody. @param {Words} words @param {number} ask @param {string} value */
export const withSameForAll = (words, ask, value) =>
  words.map((row, i) => (i === ask ? row.map(() => value) : row));

/** What really was said, and what should have been, a sentence for each lie.
 * @param {{honest?: any, text: string}[]} events */
export const lieTexts = (events) => events.filter(({ honest }) => honest).map(({ text }) => text);
