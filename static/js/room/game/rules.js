// The rules of the traitor game, which the class reads before it starts.
import { el } from "../../ui/dom.js";

const WINNING =
  "The class wins if a traitor gets more votes than any wrong answer. Otherwise the traitors win, if one has lied.";

const RULES = [
  ["You play one node.", "Only you see the messages that your node receives."],
  ["Loyal players follow the rule.", "Traitors may lie. Keep your role secret."],
  ["At the end, accuse and vote.", WINNING],
];

/** @param {boolean} [scored] whether the game can have a winner */
export const gameRules = (scored = true) =>
  el(
    "ol",
    { class: "game-rules", "aria-label": "Rules" },
    ...RULES.map(([rule, detail]) =>
      el("li", {}, el("strong", {}, rule), " ", (scored || detail !== WINNING) && detail),
    ),
  );
