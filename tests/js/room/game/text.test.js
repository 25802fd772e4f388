import assert from "node:assert/strict";
import { test } from "node:test";

import {
  emptyAnswer, headlineText, isComplete, lastAnswerText, lieTexts, nodesForLatecomers,
  castOf, castText, outcomeText, secretText, slipsWords, whoPlays, withChoice, withSameForAll,
} from "../../../../static/js/room/game/text.js";
import { endingOf } from "../../../../static/js/room/game/ending.js";

const player = (/** @type {any} */ about) =>
  ({ node: "2", title: "Lieutenant 2", seats: [3], names: ["Brave Otter"], thinking: false,
    traitor: false, slips: 0, ...about });
const game = (/** @type {any} */ about) => /** @type {any} */ ({
  number: 1, timeout: 20, ends: null, over: false, unmasked: false, open: false,
  players: [player({ thinking: true }), player({ title: "Lieutenant 3", names: ["Kind Owl", "Wise Yak"] })],
  you: null, ...about,
});

test("it is said whom the game waits for, and when it waits for nobody", () => {
  assert.equal(headlineText(game({})), "Waiting for Lieutenant 2");
  const all = game({}).players.map((/** @type {any} */ one) => ({ ...one, thinking: true }));
  assert.equal(headlineText(game({ players: all })), "Waiting for Lieutenant 2 and Lieutenant 3");
  assert.equal(headlineText(game({ players: [...all, ...all] })), "Waiting for 4 players");
  assert.equal(headlineText(game({ over: true })), "Whom do the players accuse?");
  assert.equal(whoPlays(game({}).players[1]), "Kind Owl and 1 more");
  assert.equal(whoPlays(player({ names: [] })), "nobody plays it");
});

/** @param {string} traitors @param {string} liars @param {number[]} votes for A, B, C and Nobody */
function ending(traitors, liars, votes) {
  const suspects = [..."ABC"].map((node) =>
    ({ node, title: node, traitor: traitors.includes(node), lied: liars.includes(node) }));
  return Object.values(endingOf(game({ unmasked: true, votes, suspects }))).join(" | ");
}

test("the class wins if a traitor gets the most votes, and otherwise a traitor who has lied", () => {
  assert.equal(ending("B", "B", [1, 3, 0, 0]), "The class wins | The traitor was B. | B got the most votes: 3 of 4.");
  assert.equal(ending("B", "B", [0, 0, 0, 1]),
    "The traitor wins | The traitor was B. | The answer “Nobody” got the most votes: 1 of 1.");
  assert.equal(ending("B", "B", [2, 2, 1, 0]),
    "The traitor wins | The traitor was B. | A and B tied in the vote, so no traitor was caught.");
  assert.match(ending("B", "", [0, 1, 0, 0]), /^The class wins . The traitor was B, who never lied/);
  assert.match(ending("B", "", [1, 0, 0, 0]), /^Nobody wins .* never lied.* A traitor must lie to win/);
});

test("several traitors win or lose together", () => {
  assert.match(ending("BC", "B", [1, 0, 0, 0]), /^The traitors win . The traitors were B and C. C never lied/);
  assert.match(ending("BC", "BC", [1, 2, 2, 0]), /^The class wins .* B and C got the most votes: 2 each/);
});

test("without a traitor only the class can win", () => {
  assert.match(ending("", "", [0, 0, 0, 1]), /^The class wins . Nobody was a traitor/);
  assert.equal(ending("", "", [1, 0, 0, 1]),
    "Nobody wins | Nobody was a traitor. | A and the answer “Nobody” tied in the vote.");
});

test("a game has no winner without votes", () => {
  assert.equal(ending("B", "B", [0, 0, 0, 0]), "Nobody wins | The traitor was B. | No votes were cast.");
  assert.equal(ending("B", "B", []), "Nobody wins | The traitor was B. | The game ended before the vote.");
});

test("each person plays one node, and the computer the rest", () => {
  assert.equal(castText(1, 5), "One person plays one node. The computer plays the other 4 nodes.");
  assert.equal(castText(4, 4), "4 people play one node each.");
  assert.equal(castText(9, 4), "9 people share the 4 nodes and take turns.");
});

test("the outcome names the broken properties, or else says how the run has ended", () => {
  const agreement = /** @type {const} */ ({ title: "Agreement (IC1)", type: "safety", status: "holds" });
  const validity = { ...agreement, title: "Validity (IC2)" };
  const events = [{ kind: "run-ended", at: 9, situation: { word: "", text: "The loyal generals attack." } }];
  const outcome = (...properties) => outcomeText({ events, report: { properties } });
  assert.equal(outcome(agreement, validity), "The loyal generals attack.");
  assert.equal(outcome({ ...agreement, status: "violated" }, validity), "Agreement is broken.");
});

test("the result lists refused moves and lies", () => {
  const open = game({ players: [player({ traitor: true, slips: 0 }), player({ slips: 2 })] });
  assert.match(slipsWords(open.players), / tried 2 moves that the protocol does not allow/);
  assert.equal(slipsWords(game({}).players), "");
  const events = [{ text: "a" }, { text: "2 lies", honest: {} }];
  assert.deepEqual(lieTexts(events), ["2 lies"]);
});

test("an answer is a choice for each receiver", () => {
  const asks = [{ title: "Order", to: ["1", "3"], options: [] },
    { title: "decision", to: [], options: [] }];
  const part = /** @type {any} */ ({ asks });
  let words = emptyAnswer(part);
  assert.deepEqual(words, [[null, null], [null]]);
  assert.equal(isComplete(words), false);
  words = withChoice(withSameForAll(words, 0, "a"), 0, 1, "b");
  words = withChoice(words, 1, 0, "hold");
  assert.deepEqual([words, isComplete(words)], [[["a", "b"], ["hold"]], true]);
});

test("who comes later plays with the fewest", () => {
  const some = game({ players: [player({ node: "0", seats: [2, 3] }), player({ node: "1", seats: [4] })] });
  assert.deepEqual(nodesForLatecomers(some, [2, 3, 4, 5, 6, 7], []),
    [{ seat: 5, node: "1" }, { seat: 6, node: "0" }, { seat: 7, node: "1" }]);
  assert.deepEqual(nodesForLatecomers(some, [3], []), []);
});

test("latecomers get a node without a player, then the computer's nodes, and only then share", () => {
  const some = game({ players: [player({ node: "0", seats: [2] }), player({ node: "2", seats: [] })] });
  const places = nodesForLatecomers(some, [2, 3, 4, 5, 6], [..."0123"].map((id) => ({ id })));
  assert.deepEqual(places.map(({ node }) => node), ["2", "1", "3", "0"]);
});

test("a slip is told to whoever made it", () => {
  const part = /** @type {any} */ ({ told: ["so"], at: 6, tries: 1, traitor: false });
  assert.match(lastAnswerText(part), /Look again/);
  assert.match(lastAnswerText({ ...part, at: null, tries: 0 }), /has made your move/);
  assert.equal(lastAnswerText({ ...part, told: [] }), "");
  assert.notDeepEqual(secretText(false), secretText(true));
});

test("the cast has all nodes in the run's order, also those that the computer plays", () => {
  const nodes = [{ id: "1", title: "Lieutenant 1" }, { id: "2", title: "Lieutenant 2" }];
  assert.deepEqual(castOf(game({}), nodes), [
    { title: "Lieutenant 1", who: "the computer", thinking: false },
    { title: "Lieutenant 2", who: "Brave Otter", thinking: true },
  ]);
});
