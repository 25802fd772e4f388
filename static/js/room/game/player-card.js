// The card of a player in the game: which node, what it knows, what it is asked, and the answer.
import { WINNING } from "./rules.js";
import { createSecretCard } from "./secret-card.js";
import {
  emptyAnswer, headlineText, isChosen, isComplete, lastAnswerText, phaseOf, withChoice,
  withSameForAll,
} from "./text.js";
import { isWitness, QUOTED } from "./vote-text.js";
import { button, el, fill, focused, setText, show } from "../../ui/dom.js";

/** @typedef {import("./text.js").Game} Game */
/** @typedef {import("./text.js").Part} Part */
/** @typedef {import("./text.js").Ask} Ask */
/** @typedef {import("./text.js").Words} Words */

/** @param {(at: number, words: Words) => void} send @param {(node: string) => void} accuse */
export function createCard(send, accuse) {
  const name = el("h2", { id: "game-title", tabindex: -1 });
  const secret = createSecretCard();
  const stand = el("div", { class: "game-say", role: "status" });
  const told = el("div", { class: "game-told", role: "alert" });
  const heard = el("div", {});
  const form = el("div", { class: "game-asks" });
  const winning = el("p", { class: "small muted" }, `${WINNING} ${QUOTED}`);
  const root = el("div", { class: "game-card" }, name, secret.root, stand, told, form, heard, winning);
  /** @type {Words} */
  let words = [];
  let drawn = "";
  let move = "";
  let asked = "";
  let sent = "";
  let said = "";

  /** @param {Game} game @param {Part} part */
  function draw(game, part) {
    setText(name, `You are ${part.title}`);
    secret.setTraitor(part.traitor);
    show(secret.root, game.lies);
    show(winning, game.lies && game.scored);
    // The choices of a refused move stay, so that only the wrong one needs changing.
    const nextMove = JSON.stringify([game.number, part.node, part.at, part.mine, part.asks]);
    if (nextMove !== move) [words, move] = [emptyAnswer(part), nextMove];
    const key = `${move} ${part.tries}`;
    if (key !== asked) name.scrollIntoView({ block: "nearest" });
    if (key !== asked) [asked, sent] = [key, ""];
    setText(stand, standOn(game, part, sent === key));
    const now = JSON.stringify([part, phaseOf(game), sent === key]);
    if (now === drawn) return;
    drawn = now;
    const hadFocus = root.contains(focused());
    const accusing = phaseOf(game) === "accuse";
    tell(accusing ? [] : reasons(part));
    fill(heard, knowledge(part));
    if (accusing) fill(form, !part.accuses && isWitness(game, part.node) && accusation(game, part, accuse));
    else ask(part);
    if (hadFocus && !root.contains(focused())) name.focus();
  }

  /** @param {Part} part */
  function ask(part) {
    const open = part.at !== null && part.mine && sent !== asked;
    const put = (/** @type {Words} */ next) => {
      words = next;
      ask(part);
    };
    fill(form, ...(open ? [
      part.asks.some(({ many }) => many)
        && el("p", { class: "small" }, "What goes to whom? Where you choose nothing, nothing is sent."),
      ...part.asks.map((one, at) => question(one, at, words, put)),
      part.rule && el("p", { class: "game-rule" }, part.rule),
      button({ class: `button game-send${isComplete(words) ? " button-main" : ""}`, "data-key": "send",
        disabled: !isComplete(words), title: isComplete(words) ? null : "Choose for each first" },
      () => answer(part), part.asks.some(({ to }) => to.length > 0) ? "Send" : "Decide"),
    ] : []));
  }

  /** Said aloud once: not again because something else has changed. @param {string[]} lines */
  function tell(lines) {
    if (lines.join("\n") === said) return;
    said = lines.join("\n");
    fill(told, ...lines.map((line, at) => el(at ? "p" : "strong", {}, line)));
  }

  /** @param {Part} part */
  function answer(part) {
    sent = asked;
    send(part.at ?? 0, words);
    ask(part);
    name.focus();  // what was in focus is gone
  }

  return {
    root, draw,
    /** It was refused: one may choose again. */
    again: () => { sent = drawn = ""; },
  };
}

/** @param {Game} game @param {Part} part @param {boolean} sent */
function standOn(game, part, sent) {
  if (phaseOf(game) === "accuse") {
    if (!isWitness(game, part.node)) return "You received no messages, so you accuse nobody. You vote next.";
    const accused = game.suspects.find(({ node }) => node === part.accuses);
    return accused ? `You accuse ${accused.title}. The class votes next.` : "Whom do you accuse of lying?";
  }
  if (part.at === null) return headlineText(game);
  if (!part.mine) return `You share ${part.title} with others, and it is another player’s turn.`;
  return sent ? "Sending…" : "Your turn";
}

/** @param {Game} game @param {Part} part @param {(node: string) => void} accuse */
const accusation = ({ suspects }, part, accuse) => el("div", { class: "game-ask" },
  ...suspects.filter(({ node }) => node !== part.node).map(({ node, title }) =>
    button({ class: "button game-option", "data-key": `accuse ${node}` }, () => accuse(node), `Accuse ${title}`)));

/** A protocol gives its reasons as clauses. @param {string} clause */
const asSentence = (clause) => `${clause.charAt(0).toUpperCase()}${clause.slice(1)}.`;

/** @param {Part} part @returns {string[]} */
const reasons = (part) => (lastAnswerText(part) ? [lastAnswerText(part), ...part.told.map(asSentence)] : []);

/** @param {Part} part */
function knowledge({ heard, knows, at }) {
  const line = (/** @type {{at: number, said: string}} */ one) =>
    el("li", { class: one.at === at ? "is-new" : null },
      el("span", { class: "game-tick" }, `Tick ${one.at}`), ` ${one.said}`);
  return el("section", { "aria-label": "What you know" },
    el("h3", { class: "over" }, "What you have heard"),
    heard.length ? el("ul", { class: "game-heard" }, ...heard.map(line))
      : el("p", { class: "muted small" }, "Nothing yet."),
    knows.length > 0 && remembered(knows));
}

/** The node's fields, as the protocol names them. @param {string[][]} knows */
function remembered(knows) {
  const list = el("dl", { class: "game-knows" }, ...knows.flatMap(([field = "", value]) =>
    [el("dt", {}, field.replaceAll("_", " ")), el("dd", {}, value)]));
  return el("details", { class: "small" },
    el("summary", { "data-key": "remembered" }, "What you remember"), list);
}

/** @param {Ask} asked @param {number} at @param {Words} words @param {(words: Words) => void} put */
function question(asked, at, words, put) {
  const { title, to, options, many, prompt } = asked;
  const row = words[at] ?? [];
  const rows = row.map((word, cell) => line(
    to[cell] === undefined ? "" : `to ${to[cell]}`, `${at} ${cell}`, options,
    (value) => isChosen(word, value, many),
    (value) => put(withChoice(words, at, cell, value, many))));
  const all = to.length > 2 && line("to all", `${at} all`, options,
    (value) => row.every((word) => word === value), (value) => put(withSameForAll(words, at, value)));
  const head = prompt || (to.length ? title : `Your ${title.replaceAll("_", " ")}`);
  return el("fieldset", { class: "game-ask" },
    el("legend", { class: head ? "" : "visually-hidden" }, head || "What do you send?"), all, ...rows);
}

/** One choice. @param {string} label @param {string} key
 * @param {{value: string, label: string}[]} options @param {(value: string) => boolean} has
 * @param {(value: string) => void} choose */
function line(label, key, options, has, choose) {
  return el("div", { class: "game-line", role: "group", "aria-label": label || "Choose" },
    label && el("span", { class: "game-to" }, label),
    ...options.map(({ value, label: words }) => button({
      class: "button game-option", "data-key": `${key} ${value}`, "aria-pressed": String(has(value)),
    }, () => choose(value), words)));
}
