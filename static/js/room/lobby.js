// The lobby, on the host's page and the projector: the code, the QR code and who has joined. If the
// class was opened for the traitor game, it also has the rules, and its button starts the game.
import { joinedCount, joinedWords, peopleJoined } from "./audience-texts.js";
import { gameRules } from "./game/rules.js";
import { keptTraitorCount } from "./hosted-room.js";
import { byId, dialogById, el, fill, inputById, set, setText, show } from "../ui/dom.js";

/** The lobby has space for the names of so many of the latest students. */
const NAMES_SHOWN = 6;
/** After so long, the computer moves for a player. */
const MOVE_SECONDS = 40;

/** @param {Omit<import("./types.js").Parts, "reins">} parts @param {() => string} projectorLink */
export function createLobby({ place, socket }, projectorLink) {
  const dialog = dialogById("lobby");
  const host = place.mode === "host";
  fill(byId("lobby-rules"), gameRules());

  function leave() {
    if (place.state?.rules) socket.command({ rules: false });
    socket.command({ lobby: false });
  }

  function startGame() {
    const timeout = inputById("lobby-untimed").checked ? 0 : MOVE_SECONDS;
    const play = { seats: place.crowd.seats, away: place.crowd.away, timeout, traitors: keptTraitorCount() };
    if (joinedCount(place.crowd) > 0) socket.command({ play });
  }

  if (host) {
    byId("lobby-begin").addEventListener("click", () => (place.state?.rules ? startGame() : leave()));
    byId("lobby-skip").addEventListener("click", leave);
    dialog.addEventListener("cancel", (event) => {
      event.preventDefault(); // it closes when the room has begun
      leave();
    });
  }

  /** @param {boolean} game */
  function drawButtons(game) {
    const waits = game && joinedCount(place.crowd) === 0;
    setText(byId("lobby-begin"), waits ? "Waiting for players…" : game ? "Start the game" : "Begin");
    set(byId("lobby-begin"), { "aria-disabled": String(waits) });
    set(byId("lobby-screen"), { href: projectorLink() });
    show(byId("lobby-skip"), game);
  }

  function draw() {
    const { state, over, link, crowd, people, me } = place;
    if (!state?.lobby || over) return dialog.close();
    // On the projector it is not modal: the warning about a lost connection must lie above it.
    if (!host) set(dialog, { open: true });
    else if (!dialog.open) dialog.showModal();
    if (host) drawButtons(state.rules);
    set(dialog, { "data-rules": state.rules });
    show(byId("lobby-game"), state.rules);
    const joined = me?.role === "viewer" ? "" : joinedWords(crowd);
    setText(byId("lobby-count"), link === "open" ? joined : "Reconnecting…");
    const latest = peopleJoined(people, crowd).sort((a, b) => b.seat - a.seat).slice(0, NAMES_SHOWN);
    return fill(byId("lobby-names"), ...latest.map(({ name }) => el("li", {}, name)));
  }
  return { draw };
}
