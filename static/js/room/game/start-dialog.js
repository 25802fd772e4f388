// The dialog in which the host starts a game: the run, the number of traitors, the time for a move, and
// whether the host sees who they are.
import { formatValue } from "../../text/format.js";
import { joinedCount } from "../audience-texts.js";
import { gameRules } from "./rules.js";
import { awayText, castText, lengthText, refusalText } from "./text.js";
import { button, byId, el, fill, setText } from "../../ui/dom.js";
import { closeButton } from "../../ui/modal.js";

/** @typedef {import("../types.js").Parts} Parts */

/** While the dialog is open, students join and the server answers. */
const REFRESH_MS = 100;
const SECONDS = [0, 20, 40, 60, 120];
/** So many traitors by chance; any other choice is the node that is one. */
const BY_CHANCE = "#";
const ONE_BY_CHANCE = `${BY_CHANCE}1`;
/** The game that every class can play, whatever its own run is. */
const GENERALS = { slug: "byzantine-generals", nodes: 4, query: "n=4&m=1&order=attack&seed=1" };

const OFFLINE = "No connection to the server. Your choices stay here.";
const OFFLINE_STARTING = "No connection to the server. The game starts when the connection is back.";

/** @param {Pick<Parts, "stage" | "place" | "socket">} parts */
export function createGameSetup({ stage, place, socket }) {
  const form = el("form", { class: "game-setup", autocomplete: "off" });
  const note = el("p", { class: "muted small" });
  const start = el("button", { class: "button button-main", type: "submit" }, "Start the game");
  const problem = el("p", { class: "game-told", role: "alert" });
  const submit = el("div", { class: "game-submit" }, problem, start);
  const root = el("dialog",
    { id: "game-setup", class: "dialog", "aria-labelledby": "game-setup-title" },
    el("div", { class: "dialog-head" },
      el("h2", { id: "game-setup-title", tabindex: -1, autofocus: true }, "Traitor game"),
      closeButton("button-quiet")),
    note, form);
  const { description } = stage.store.get();
  // An own protocol may have replaced the library, and the generals with it.
  const offersGenerals = description.slug !== GENERALS.slug && byId("protocol-menu").querySelector("[data-game]") !== null;
  const runChoice = el("div", {});
  const runSettings = el("div", {});
  let wantsGenerals = false;
  /** It outlasts its field, which is drawn anew when the run or the server's answer changes. */
  let chosenTraitors = ONE_BY_CHANCE;
  runSettings.addEventListener("change", () => {
    chosenTraitors = String(new FormData(form).get("who"));
  });
  /** Whether the host's run can be played; null until the server has said so.
   * @type {import("../../wire.js").RoomOffer | null} */
  let offer = null;
  let lastAnswer = place.told.offer;
  let askedAbout = "";
  let isStarting = false;
  let refusal = "";
  /** The number of the game that was on when the dialog opened; 0 is none. */
  let gameBefore = 0;
  const playsGenerals = () => offersGenerals && (wantsGenerals || Boolean(offer?.reason));
  byId("stage").ownerDocument.body.append(root);
  form.addEventListener("submit", (event) => {
    event.preventDefault();
    begin(new FormData(form));
  });

  root.addEventListener("close", () => socket.command({ rules: false }));
  setInterval(() => root.open && refresh(), REFRESH_MS);

  function refresh() {
    if (place.state?.game && place.state.game !== gameBefore) return close();
    if (place.state?.scenario !== askedAbout) askServer();
    else if (place.told.offer !== lastAnswer) {
      lastAnswer = place.told.offer;
      offer = lastAnswer ?? null;
      drawRun();
    }
    recount();
  }

  function close() {
    isStarting = false;
    root.close();
    // Behind the dialog, the game's panel could not take the focus.
    root.ownerDocument.getElementById("game-title")?.focus();
  }

  function askServer() {
    [offer, lastAnswer, askedAbout] = [null, place.told.offer, place.state?.scenario ?? ""];
    socket.command({ offer: true });
    drawRun();
  }

  function recount() {
    const joined = joinedCount(place.crowd);
    const nodes = playsGenerals() ? GENERALS.nodes : offer?.nodes?.length;
    const cast = nodes ? `${castText(joined, nodes)} ${awayText(place.crowd.away.length)}`.trim() : "";
    setText(note, joined === 0 ? "Nobody has joined yet. The game needs at least one student." : cast);
    const offline = isStarting ? OFFLINE_STARTING : OFFLINE;
    setText(problem, place.over || (place.link === "open" ? refusal : offline));
    setText(start, isStarting ? "Starting…" : "Start the game");
    start.toggleAttribute("disabled", joined === 0 || !nodes);
    submit.toggleAttribute("data-sticky", !start.hasAttribute("disabled") || problem.textContent !== "");
  }

  /** @param {FormData} data */
  function begin(data) {
    if (isStarting) return;
    [isStarting, refusal] = [true, ""];
    const who = String(data.get("who") ?? BY_CHANCE);
    const chance = who.startsWith(BY_CHANCE);
    socket.command({ play: {
      seats: place.crowd.seats, away: place.crowd.away, timeout: Number(data.get("timeout")), blind: data.has("blind"),
      traitors: chance ? Number(who.slice(BY_CHANCE.length)) : 0, who: chance ? [] : [who],
      ...(playsGenerals() && { scenario: `${GENERALS.slug}/?${GENERALS.query}` }),
    } });
    recount();
  }

  /** A run with other parameters may leave the players nothing to do, such as generals who relay nothing. */
  function changedParameters() {
    const { trace } = stage.store.get();
    const values = trace.header?.parameters ?? {};
    const changed = description.parameters.filter(({ name, default: usual }) => name in values && values[name] !== usual);
    if (changed.length === 0) return null;
    const texts = changed.map(({ name, label }) => `${label}: ${formatValue(values[name])}`);
    return el("p", { class: "small" }, `This run does not have the default parameters (${texts.join("; ")}). `,
      button({ class: "button button-small" }, () => stage.open(`${description.slug}/?seed=1`), "Use the defaults"));
  }

  function protocolChoice() {
    if (offer?.reason) {
      return el("p", { role: "status" },
        offersGenerals && el("strong", {}, "The class plays the Byzantine generals. "), offer.reason);
    }
    const runs = [[GENERALS.slug, "Byzantine generals: a short game"], ["", `${description.title}: your run`]];
    const choice = pick("Protocol", "protocol", runs, wantsGenerals ? GENERALS.slug : "");
    choice.addEventListener("change", () => {
      wantsGenerals = new FormData(form).get("protocol") === GENERALS.slug;
      drawRunSettings();
    });
    return offersGenerals && offer !== null && choice;
  }

  function drawRunSettings() {
    recount();
    const mayHelp = offer?.too_long && changedParameters();
    if (playsGenerals()) return fill(runSettings, mayHelp, traitors(GENERALS.nodes, [], chosenTraitors));
    if (!offer) return fill(runSettings, remark("Checking whether your run can be played…"));
    if (offer.reason) return fill(runSettings, mayHelp);
    const { nodes = [] } = offer;
    return fill(runSettings, traitors(nodes.length, nodes, chosenTraitors), remark(lengthText(offer)),
      remark(`With its default settings, the protocol tolerates ${description.tolerates}. `
        + "The game is a copy of your run, with its dropped messages and crashes."),
      changedParameters());
  }

  function drawRun() {
    const focused = root.ownerDocument.activeElement;
    const losesFocus = runChoice.contains(focused) || runSettings.contains(focused);
    fill(runChoice, protocolChoice());
    drawRunSettings();
    if (losesFocus) byId("game-setup-title").focus();
  }

  function draw() {
    fill(form,
      gameRules(),
      runChoice,
      runSettings,
      pick("Time for a move", "timeout", SECONDS.map((one) =>
        [String(one), one ? `${one} seconds, then the computer plays` : "as long as it takes"]), "40"),
      el("label", { class: "box" }, el("input", { type: "checkbox", name: "blind" }),
        "Keep the traitors secret from me too"),
      remark("The projector shows the rules now. Let the class read them before you start. "
        + "After the game, you return to your run."),
      submit);
  }

  let shownRun = "";
  stage.store.watch(["trace"], ({ trace }) => {
    const run = JSON.stringify(trace.header?.parameters);
    if (root.open && run !== shownRun) drawRun();
    shownRun = run;
  });

  return {
    open: () => {
      socket.command({ rules: true });
      [isStarting, refusal, chosenTraitors, gameBefore] = [false, "", ONE_BY_CHANCE, place.state?.game ?? 0];
      // A class that has only watched free play may not know the protocol well enough.
      wantsGenerals = Boolean(stage.store.get().trace.header?.live);
      askServer();
      draw();
      root.showModal();
    },
    /** @param {{sentence: string, hint: string}} why the game was not started, or its run not checked */
    showsRefusal(why) {
      [isStarting, refusal] = [false, refusalText(why)];
      return root.open;
    },
  };
}

/** @param {string} text */
const remark = (text) => el("p", { class: "pick-note" }, text);

/** @param {number} nodeCount @param {{value: string, label: string}[]} named nodes that the host may choose
 * @param {string} chosen */
function traitors(nodeCount, named, chosen) {
  const some = [0, 1, 2, 3].filter((one) => one < nodeCount).map((one) =>
    [`${BY_CHANCE}${one}`, one ? `${one}, by chance` : "none"]);
  const options = [...some, ...named.map(({ value, label }) => [value, label])];
  return pick("Traitors", "who", options, options.some(([value]) => value === chosen) ? chosen : ONE_BY_CHANCE);
}

/** @param {string} label @param {string} name @param {string[][]} options @param {string} value */
const pick = (label, name, options, value) => el("label", { class: "pick" }, el("span", {}, label),
  el("select", { class: "field", name }, ...options.map(([one, words]) =>
    el("option", { value: one, selected: one === value }, words))));
