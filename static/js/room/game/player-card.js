// The card of a player in the game: which node, what it knows, what it is asked, and the answer.
import { gameRules } from "./rules.js";
import { createSecretCard } from "./secret-card.js";
import {
  emptyAnswer, headlineText, isComplete, lastAnswerText, phaseOf, refusalText, withChoice,
  withSameForAll,
} from "./text.js";
import { isWitness, QUOTED } from "./vote-text.js";
import { button, byId, el, fill, focused, setText } from "../../ui/dom.js";
import { fillChanged } from "../../ui/refill.js";

/** @typedef {import("./text.js").Game} Game */
/** @typedef {import("./text.js").Part} Part */
/** @typedef {import("./text.js").Ask} Ask */
/** @typedef {import("./text.js").Words} Words */

const WHAT_TO_SEND = "What do you send?";
const OFFLINE = "No connection to the server. Your choices stay here.";
const OFFLINE_SENDING = "No connection to the server. Your move is sent when the connection is back.";

/** @param {(at: number, words: Words) => void} send @param {(node: string) => void} accuse */
export function createCard(send, accuse) {
  const name = el("h2", { id: "game-title", tabindex: -1, "aria-describedby": "game-turn" });
  const secret = createSecretCard();
  const stand = el("div", { id: "game-turn", class: "game-say", role: "status" });
  const told = el("div", { class: "game-told", role: "alert" });
  const heard = el("div", {});
  const form = el("div", { class: "game-asks" });
  const rules = el("details", { class: "small" });
  const root = el("div", { class: "game-card" }, name, secret.root, stand, told, form, heard, rules);
  /** @type {Words} */
  let words = [];
  let drawn = "";
  let move = "";
  let asked = "";
  let sent = "";
  let said = "";
  let refusal = "";
  let isOnline = true;

  /** @param {Game} game @param {Part} part @param {boolean} online */
  function draw(game, part, online) {
    isOnline = online;
    setText(name, `You are ${part.title}`);
    secret.setRole(game.number, part.traitor);
    fillChanged(rules, [el("summary", {}, "Rules"), gameRules(), el("p", { class: "muted" }, QUOTED)]);
    // The choices of a refused move stay, so that only the wrong one needs changing.
    const nextMove = JSON.stringify([game.number, part.node, part.at, part.mine, part.asks]);
    if (nextMove !== move) [words, move] = [emptyAnswer(part), nextMove];
    const key = `${move} ${part.tries}`;
    if (key !== asked) name.scrollIntoView({ block: "nearest" });
    if (key !== asked) [asked, sent, refusal] = [key, "", ""];
    fillChanged(stand, [
      standOn(game, part, sent === key),
      isAsked(part) && el("span", { class: "visually-hidden" }, `. ${turnText(game, part)}`),
    ]);
    const now = JSON.stringify([part, phaseOf(game), sent === key, refusal, online]);
    if (now === drawn) return;
    drawn = now;
    const hadFocus = root.contains(focused());
    const accusing = phaseOf(game) === "accuse";
    tell(accusing ? [] : reasons(part));
    if (accusing) fill(form, !part.accuses && isWitness(game, part.node) && accusation(game, part, accuse));
    else ask(part);
    fill(heard, knowledge(part, hasTurn(part) ? newsOf(part) : []));
    if (hadFocus && !root.contains(focused())) name.focus();
  }

  /** @param {Part} part */
  const hasTurn = (part) => part.at !== null && part.mine;
  /** @param {Part} part */
  const isAsked = (part) => hasTurn(part) && sent !== asked;

  /** @param {Part} part */
  function ask(part) {
    const isSending = sent === asked;
    const problem = isOnline ? refusal : isSending ? OFFLINE_SENDING : OFFLINE;
    const put = (/** @type {Words} */ next, skipsToSend = false) => {
      words = next;
      ask(part);
      // “Send” has just appeared at the lower edge, and must not cover the answer.
      if (isComplete(words)) focused()?.closest(".game-option")?.scrollIntoView({ block: "nearest" });
      if (skipsToSend) byId("game-send").focus({ preventScroll: true });
    };
    fill(form, ...(hasTurn(part) ? [
      part.rule && el("p", { class: "game-rule" }, part.rule),
      newsOf(part).length > 0 && el("section", { "aria-label": "New since your last move" }, heardList(newsOf(part), part.at)),
      ...part.asks.map((one, at) => question(one, at, words, put, isSending)),
      el("div", { class: "game-submit", "data-sticky": isComplete(words) || Boolean(problem) },
        problem && el("p", { class: "game-told", role: "alert" }, problem),
        button({ class: `button game-send${isComplete(words) ? " button-main" : ""}`, "data-key": "send", id: "game-send",
          disabled: isSending || !isComplete(words), title: isComplete(words) ? null : "Choose for each first" },
        () => answer(part), isSending ? "Sending…" : part.asks.some(({ to }) => to.length > 0) ? "Send" : "Decide")),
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
    [sent, refusal] = [asked, ""];
    send(part.at ?? 0, words);
    ask(part);
    name.focus({ preventScroll: true });  // what was in focus is disabled
  }

  return {
    root, draw,
    /** The player may choose again. @param {{sentence: string, hint: string}} why */
    refused(why) {
      [sent, drawn, refusal] = ["", "", refusalText(why)];
    },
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

/** @param {Ask} asked */
const legendOf = ({ prompt, to, title }) => prompt || (to.length ? title : `Your ${title.replaceAll("_", " ")}`);

/** For screen readers: the time limit, the new messages and the questions. @param {Game} game @param {Part} part */
const turnText = ({ timeout }, { heard, at, asks }) => [
  ...(timeout ? [`The time limit is ${timeout} seconds.`] : []),
  ...heard.filter((one) => one.at === at).map(({ said }) => said),
  ...asks.map((one) => legendOf(one) || WHAT_TO_SEND),
].join(" ");

/** @param {Game} game @param {Part} part @param {(node: string) => void} accuse */
const accusation = ({ suspects }, part, accuse) => el("div", { class: "game-ask" },
  ...suspects.filter(({ node }) => node !== part.node).map(({ node, title }) =>
    button({ class: "button game-option", "data-key": `accuse ${node}` }, () => accuse(node), `Accuse ${title}`)));

/** A protocol gives its reasons as clauses. @param {string} clause */
const asSentence = (clause) => `${clause.charAt(0).toUpperCase()}${clause.slice(1)}.`;

/** @param {Part} part @returns {string[]} */
const reasons = (part) => (lastAnswerText(part) ? [lastAnswerText(part), ...part.told.map(asSentence)] : []);

/** What the node has noticed since its last move. @param {Part} part */
const newsOf = ({ heard, moved }) => heard.filter(({ at }) => at > moved);

/** @param {Part["heard"]} lines @param {number | null} now */
const heardList = (lines, now) => el("ul", { class: "game-heard" }, ...lines.map(({ at, said }) =>
  el("li", { class: at === now ? "is-new" : null }, el("span", { class: "game-tick" }, `Tick ${at}`), ` ${said}`)));

/** @param {Part} part @param {Part["heard"]} news which stand above the question instead */
export function knowledge({ heard, knows, at }, news) {
  const earlier = heard.filter((one) => !news.includes(one));
  return el("section", { "aria-label": "What you know" },
    el("h3", { class: "over" }, news.length ? "What you heard before" : "What you have heard"),
    earlier.length ? heardList(earlier, at) : el("p", { class: "muted small" }, news.length ? "Nothing." : "Nothing yet."),
    knows.length > 0 && remembered(knows));
}

/** The node's fields, as the protocol names them. @param {string[][]} knows */
function remembered(knows) {
  const list = el("dl", { class: "game-knows" }, ...knows.flatMap(([field = "", value]) =>
    [el("dt", {}, field.replaceAll("_", " ")), el("dd", {}, value)]));
  return el("details", { class: "small" },
    el("summary", { "data-key": "remembered" }, "What you remember"), list);
}

/** @param {Ask} asked @param {number} at @param {Words} words
 * @param {(words: Words, skipsToSend?: boolean) => void} put @param {boolean} disabled */
function question(asked, at, words, put, disabled) {
  const { to, options } = asked;
  const row = words[at] ?? [];
  const rows = row.map((word, cell) => line(
    to[cell] === undefined ? "" : `to ${to[cell]}`, `${at} ${cell}`, options,
    (value) => word === value,
    (value) => put(withChoice(words, at, cell, value))));
  const all = to.length > 2 && line("to all", `${at} all`, options,
    (value) => row.every((word) => word === value),
    (value) => put(withSameForAll(words, at, value), at === words.length - 1));
  const head = legendOf(asked);
  return el("fieldset", { class: "game-ask", disabled },
    el("legend", { class: head ? "" : "visually-hidden" }, head || WHAT_TO_SEND), all, ...rows);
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
