// The game for those who watch: whom it waits for, and at the end who the traitors were. The host
// also gets the buttons that lead it.
import { endingOf } from "./ending.js";
import { lieList } from "./slide.js";
import { headlineText, nodesForLatecomers, outcomeText, phaseOf, slipsWords, whoPlays } from "./text.js";
import { suspectList } from "./traitor-vote.js";
import { accusationProgress, accusationText } from "./vote-text.js";
import { isEverybody } from "../polls/status-texts.js";
import { realNodes } from "../../run/twins.js";
import { confirmThen } from "../../ui/confirm-dialog.js";
import { button, el, fill, set } from "../../ui/dom.js";
import { fillChanged } from "../../ui/refill.js";

/** @typedef {import("./text.js").Game} Game */
/** @typedef {import("./text.js").Player} Player */
/**
 * @typedef {object} Lead what a host may do
 * @property {(node: string) => void} nudge
 * @property {() => void} openVote
 * @property {() => void} countdown
 * @property {() => void} unmask
 * @property {() => void} replay
 * @property {() => void} end
 * @property {(places: {seat: number, node: string}[]) => void} cast
 * @property {() => number[]} here the seats of the connected students
 * @property {() => number[]} away the seats of the other students
 */

const SMALL = "button button-small";
const MAIN = `${SMALL} button-main`;
const LATE = "The game is on; your teacher can let you in.";

/** @param {Lead | null} lead */
export function createBoard(lead) {
  const stand = el("div", { class: "game-say", role: "status", id: "game-title", tabindex: -1 });
  const body = el("div", { class: "game-board" });
  const foot = el("div", { class: "game-foot" });
  const root = el("div", { class: "game-board" }, stand, foot, body);
  /** The game whose traitors the host has asked to see. */
  let secretsOf = 0;

  /** @param {Game} game @param {import("../../types.js").Trace} trace
   * @param {{done: number, of: number, text: string} | null} progress how many have accused or voted */
  function draw(game, trace, progress) {
    const { headline, roles } = game.unmasked ? endingOf(game) : { headline: headlineText(game), roles: "" };
    const allDone = lead && progress && isEverybody(progress.done, progress.of);
    const news = allDone ? `Everybody has ${game.question ? "voted" : "chosen"}.` : roles;
    fillChanged(stand, [headline, el("span", { class: "visually-hidden" }, ` ${news}`)]);
    fill(body, ...(game.unmasked ? result(game, trace, Boolean(lead)) : [
      el("p", {}, lead || game.over ? progress?.text : LATE),
      (Boolean(lead) || game.players.length <= 8) && cast(game),
      lead && game.open && peekButton(game, () => draw(game, trace, progress)),
    ]));
    fill(foot, ...(lead ? hands(game, lead, trace) : []));
    set(root, { "data-unmasked": game.unmasked });
  }

  /** @param {Game} game */
  function cast(game) {
    const told = game.open && secretsOf === game.number;
    return el("ul", { class: "game-cast", "aria-label": "Who plays what" },
      ...game.players.map((one) => el("li", { class: one.thinking ? "is-thinking" : null },
        el("strong", {}, one.title), ` ${whoPlays(one)}`,
        ...game.suspects.filter(({ node, accuses }) => node === one.node && accuses).map((suspect) =>
          el("span", { class: "muted" }, accusationText(suspect, game.suspects))),
        told && one.traitor && el("span", { class: "game-traitor" }, "traitor"),
        told && one.slips > 0 && el("span", { class: "muted small" }, `${one.slips} wrong`),
        one.thinking && el("span", { class: "muted small" }, lead?.away().includes(one.seats[0]) ? "not connected" : "thinks…"),
        lead && one.thinking && button({ class: SMALL, "data-key": `nudge ${one.node}`,
          "aria-label": `Play for them: ${one.title}` },
        () => confirmThen(nudging([one]), () => lead.nudge(one.node)), "Play for them"))),
      ...(told ? game.computer_traitors ?? [] : []).map((title) => el("li", {},
        el("strong", {}, title), " the computer", el("span", { class: "game-traitor" }, "traitor"))));
  }

  /** Apart from the buttons that the class notices. @param {Game} game @param {() => void} redraw */
  function peekButton({ number }, redraw) {
    const shown = secretsOf === number;
    const toggle = () => {
      secretsOf = shown ? 0 : number;
      redraw();
    };
    return el("p", { class: "small muted" },
      button({ class: SMALL, "data-key": "secrets", "aria-pressed": String(shown) }, toggle, "Peek at the roles"),
      " Only on this screen.");
  }

  /** @param {Game} game @param {Lead} hand @param {import("../../types.js").Trace} trace */
  function hands(game, hand, { header }) {
    const phase = phaseOf(game);
    if (phase === "result") {
      return [button({ class: MAIN, "data-key": "end" }, hand.end, "Back to my run"),
        button({ class: SMALL, "data-key": "replay" }, hand.replay, "Replay the game")];
    }
    const revealIsNext = game.over && phase !== "accuse";
    const waits = game.players.filter((one) => one.thinking);
    const late = nodesForLatecomers(game, hand.here(), realNodes(header));
    return [
      phase === "accuse" && button({ class: MAIN, "data-key": "vote" }, hand.openVote,
        accusationProgress(game) ? "Show the accusations and vote" : "Start the vote"),
      button({ class: revealIsNext ? MAIN : SMALL, "data-key": "unmask" },
        // The second click of a double click on the button before this one must not end the vote.
        () => confirmThen(revealIsNext ? REVEALING : REVEALING_EARLY, hand.unmask), "Reveal the traitor"),
      phase === "vote" && button({ class: SMALL, "data-key": "countdown" }, hand.countdown, "Start a countdown"),
      waits.length > 0 && button({ class: SMALL, "data-key": "nudge" },
        () => confirmThen(nudging(waits), () => hand.nudge("")), "Play for everybody"),
      late.length > 0 && !game.over && button({ class: SMALL, "data-key": "cast" },
        () => hand.cast(late), `Let ${late.length} more play`),
      button({ class: SMALL, "data-key": "end" }, () => confirmThen(ENDING, hand.end),
        "End without telling"),
    ].filter(Boolean);
  }
  return { root, draw };
}

/** @type {import("../../ui/confirm-dialog.js").Asking} */
const REVEALING = {
  title: "Reveal the game?",
  text: "The projector shows the messages and who lied. Nobody can vote after that.",
  act: "Reveal the game", stay: "Not yet",
};

/** @type {import("../../ui/confirm-dialog.js").Asking} */
const REVEALING_EARLY = {
  title: "Reveal the game now?",
  text: "The game is not over. It ends without a winner, and the projector shows the messages and who lied.",
  act: "Reveal the game", stay: "Go on playing",
};

/** @type {import("../../ui/confirm-dialog.js").Asking} */
const ENDING = {
  title: "End the game without revealing it?",
  text: "The game ends for everybody. Nobody learns who lied, and you cannot reveal it later.",
  act: "End the game", stay: "Go on playing",
};

/** These nodes act by the protocol's rule instead of their players. @param {Player[]} players
 * @returns {import("../../ui/confirm-dialog.js").Asking} */
function nudging(players) {
  const nodes = players.map(({ title }) => title).join(", ");
  const names = players.flatMap((one) => one.names.slice(0, 1)).join(", ");
  return {
    title: `Let ${nodes} act by the protocol’s rule?`,
    text: `The move is made without ${names}, who cannot take it back.`,
    act: players.length === 1 ? `Let ${nodes} act` : "Let them act", stay: "Wait for the players",
  };
}

/** @param {Game} game @param {import("../../types.js").Trace} trace @param {boolean} isHost */
function result(game, trace, isHost) {
  const { roles, reason } = endingOf(game);
  return [
    el("p", {}, el("strong", {}, roles), ` ${reason}`),
    !game.moved_on && el("p", {}, outcomeText(trace)), // by then, the trace is that of another run
    suspectList(game),
    !game.moved_on && lieList(trace),
    isHost && el("p", { class: "muted" }, slipsWords(game.players)),
  ];
}
