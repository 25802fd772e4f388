// The rules of the traitor game, which the class reads before it starts.
import { el } from "../../ui/dom.js";

const RULES = [
  ["You play one node.", "Only you see the messages that your node receives."],
  ["Loyal players follow the rule.", "Traitors may lie. Keep your role secret."],
  [
    "At the end, accuse and vote.",
    "The class wins if a traitor gets more votes than any wrong answer. Otherwise the traitors win, if one has lied.",
  ],
];

export const gameRules = () =>
  el(
    "ol",
    { class: "game-rules", "aria-label": "Rules" },
    ...RULES.map(([rule, detail]) => el("li", {}, el("strong", {}, rule), " ", detail)),
  );
