// The game in a room, in which people play the nodes of a protocol: a card for each player, a slide
// for the projector, a ballot during the vote on the traitor, and a board for everybody else.
import { createBoard } from "./board.js";
import { createCard } from "./player-card.js";
import { gameSlide, rulesSlide } from "./slide.js";
import { phaseOf } from "./text.js";
import { createBallot } from "./traitor-vote.js";
import { accusationProgress } from "./vote-text.js";
import { createClock } from "../polls/countdown.js";
import { votedWords } from "../polls/status-texts.js";
import { fitText } from "../../ui/fit-text.js";
import { showOnProjector } from "../projector/slide.js";
import { byId, el, set } from "../../ui/dom.js";
import { removePanel } from "../remove-panel.js";

/**
 * @typedef {import("../types.js").Parts} Parts
 * @typedef {import("./text.js").Game} Game
 */

const PLAYED = "The class plays this run: it goes on as they act.";
const VOTE_SECONDS = 30;

/** @param {Parts} parts */
export function createGame({ stage, place, socket, reins }) {
  const page = byId("stage").ownerDocument;
  const clock = el("p", { class: "game-clock", role: "timer" });
  const root = el("section", { id: "game", class: "game", "aria-labelledby": "game-title" });
  const host = place.mode === "host";
  const board = createBoard(host ? {
    nudge: (node) => socket.command({ nudge: node }),
    openVote: () => socket.command({ suspects: true }),
    countdown: () => socket.command({ countdown: VOTE_SECONDS }),
    replay: () => {
      stage.session.seek(0);
      stage.playback.play();
    },
    unmask: () => socket.command({ unmask: true }),
    end: () => socket.command({ endgame: true }),
    cast: (places) => places.forEach((cast) => socket.command({ cast })),
    here: () => place.crowd.seats,
    away: () => place.crowd.away,
  } : null);
  const card = createCard((at, words) => socket.command({ act: { at, words } }), (accuse) => socket.command({ accuse }));
  const ballot = createBallot({ place, socket });
  const countDownTo = createClock(clock, () => socket.now());
  let held = false;
  let drawnPhase = "";

  /** The host's stage stands where the game stands; and nobody is called loyal while it is on.
   * @param {boolean} now */
  function hold(now) {
    if (now === held) return;
    held = now;
    const { description } = stage.store.get();
    const menu = description.menu.filter((one) => one !== "traitor");
    stage.diagram.update({ description: now ? { ...description, menu } : description });
    stage.store.set({ hidesTwins: now, hidesLies: now });
    if (host) reins.held = now ? () => PLAYED : null;
  }

  function draw() {
    const game = place.over ? null : place.game;
    set(page.body, { "data-game": game ? (game.unmasked ? "told" : "on") : null });
    hold(Boolean(game && !game.unmasked));
    countDownTo(game && phaseOf(game) === "vote" ? place.state?.deadline : game?.ends);
    if (place.mode === "screen") drawSlide(game);
    else drawPanel(game);
  }

  /** How many have accused or voted. @param {Game} game */
  function progressOf(game) {
    const phase = phaseOf(game);
    const { poll } = place.told;
    const { voted: done = 0, away = 0, closing } = poll?.question === (game.question || game.number) ? poll : {};
    if (phase !== "vote") return phase === "accuse" ? accusationProgress(game, place.crowd.away, away) : null;
    // A student who is not connected counts only with a vote.
    const of = place.crowd.here + away;
    return { done, of, text: votedWords(done, of, closing) };
  }

  /** @param {Game | null} game */
  function drawSlide(game) {
    const { trace } = stage.store.get();
    const slide = game && !game.moved_on ? { ...gameSlide(game, trace), clock, progress: progressOf(game) } : null;
    showOnProjector("game", place.state?.rules && !place.over ? rulesSlide() : slide);
    page.querySelectorAll(".game-suspect").forEach((box) => fitText(/** @type {HTMLElement} */ (box)));
  }

  /** @param {Game | null} game */
  function drawPanel(game) {
    const phase = game && (host || !game.moved_on) ? phaseOf(game) : "";
    const fillsPage = !host && phase !== "" && (phase === "result" || Boolean(game?.you ?? game?.question));
    set(page.body, { "data-playing": fillsPage });
    if (phase && (fillsPage || phase !== drawnPhase)) stage.openTab("tab-class");
    drawnPhase = phase;
    if (!game || !phase) return removePanel(root);
    if (!root.isConnected) byId("class-panel").prepend(root);
    const content = drawContent(game);
    if (root.firstChild === content) return;
    root.replaceChildren(content, clock);
    byId("class-panel").scrollTo(0, 0);
    // A live region that arrives with its text is not read aloud.
    byId("game-title").focus();
  }

  /** @param {Game} game @returns {HTMLElement} the ballot, the card or the board */
  function drawContent(game) {
    if (!host && phaseOf(game) === "vote") {
      ballot.draw(game);
      return ballot.root;
    }
    if (!host && game.you && !game.unmasked) {
      card.draw(game, game.you, place.link === "open");
      return card.root;
    }
    board.draw(game, stage.store.get().trace, progressOf(game));
    return board.root;
  }

  stage.store.watch(["trace"], () => (place.game?.unmasked || place.mode === "screen") && draw());
  return {
    draw,
    /** @param {{sentence: string, hint: string}} refusal of a move */
    refused(refusal) {
      card.refused(refusal);
      draw();
    },
  };
}
