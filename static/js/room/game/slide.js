// What the projector shows in each phase of a game.
import { accusationPicture } from "./accusation-picture.js";
import { endingOf } from "./ending.js";
import { gameRules } from "./rules.js";
import { castOf, headlineText, lieTexts, outcomeText, phaseOf, whoPlays } from "./text.js";
import { suspectList } from "./traitor-vote.js";
import { accusationProgress, hasAccusations, voteNotes } from "./vote-text.js";
import { el } from "../../ui/dom.js";

/** @typedef {import("./text.js").Game} Game */
/** @typedef {import("../../store.js").State} State */
/** @typedef {import("../projector/slide.js").Slide} Slide */

/** This many lies fit below the votes for this many suspects. Phones and the diagram show all lies. */
const LIES_MAX = 2;
const SUSPECTS_MAX = 4;

/** Before a game. @returns {Slide} */
export const rulesSlide = () => ({
  headline: "Traitor game", explanation: "You play the nodes. Join on your phone.",
  picture: gameRules(),
});

/** Who plays which node, and whom the game waits for. @param {Game} game @param {State["trace"]} trace */
const playerList = (game, { header }) => el("ul", { class: "game-players", "aria-label": "Who plays what" },
  ...castOf(game, header?.nodes ?? []).map(({ title, who, thinking }) =>
    el("li", { "data-thinking": thinking }, el("strong", {}, title), " ", who)));

/** @param {Game} game @param {State["trace"]} trace @returns {Slide} */
export function gameSlide(game, trace) {
  const headline = headlineText(game);
  switch (phaseOf(game)) {
    case "play":
      return {
        headline, explanation: game.players.filter(({ thinking }) => thinking).map(whoPlays).join(" · "),
        // The diagram is empty until the first move.
        picture: trace.events.some(({ kind }) => kind === "message-sent") ? null : gameRules(),
        side: playerList(game, trace),
      };
    case "accuse":
      if (!accusationProgress(game)) return { headline, explanation: "No player has received a message, so nobody accuses." };
      return { headline, explanation: [el("b", {}, "Choose on your phone."), " All accusations appear at the same time."] };
    case "vote":
      return {
        headline,
        explanation: [el("b", {}, "Vote now."), hasAccusations(game) && " The arrows show who accuses whom.", ` ${voteNotes(game)}`],
        picture: accusationPicture(game.suspects), side: suspectList(game),
      };
    default:
      return resultSlide(game, trace);
  }
}

/** @param {Game} game @param {State["trace"]} trace @returns {Slide} */
function resultSlide(game, trace) {
  const { headline, roles, reason } = endingOf(game);
  const explanation = [el("b", {}, roles), ` ${reason} `, outcomeText(trace)];
  const lies = game.suspects.length <= SUSPECTS_MAX && lieList(trace, LIES_MAX);
  return { headline, explanation, side: el("div", { class: "game-result" }, suspectList(game), lies) };
}

/** @param {import("../../types.js").Trace} trace @param {number} [most] lies that are listed */
export function lieList({ events }, most = Infinity) {
  const lies = lieTexts(events);
  return lies.length > 0 && el("ul", { class: "game-lies", "aria-label": "Lies" },
    ...lies.slice(0, most).map((lie) => el("li", {}, lie)),
    lies.length > most && el("li", {}, `and ${lies.length - most} more`));
}
