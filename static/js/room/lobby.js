// The lobby, on the host's page and the projector: the code, the QR code and who has joined.
import { joinedWords, peoplePresent } from "./audience-texts.js";
import { byId, dialogById, el, fill, set, setText } from "../ui/dom.js";

/** The lobby has space for the names of so many of the latest students. */
const NAMES_SHOWN = 6;

/** @param {Pick<import("./types.js").Parts, "place" | "socket">} parts
 * @param {() => string} projectorLink */
export function createLobby({ place, socket }, projectorLink) {
  const dialog = dialogById("lobby");
  const host = place.mode === "host";
  const begin = () => socket.command({ lobby: false });
  if (host) {
    byId("lobby-begin").addEventListener("click", begin);
    dialog.addEventListener("cancel", (event) => {
      event.preventDefault(); // it closes when the room has begun
      begin();
    });
  }

  function draw() {
    const { state, over, link, crowd, people, me } = place;
    if (!state?.lobby || over) return dialog.close();
    // On the projector it is not modal: the warning about a lost connection must lie above it.
    if (!host) set(dialog, { open: true });
    else if (!dialog.open) dialog.showModal();
    if (host) set(byId("lobby-screen"), { href: projectorLink() });
    const joined = me?.role === "viewer" ? "" : joinedWords(crowd);
    setText(byId("lobby-count"), link === "open" ? joined : "Reconnecting…");
    const latest = peoplePresent(people, crowd).sort((a, b) => b.seat - a.seat).slice(0, NAMES_SHOWN);
    return fill(byId("lobby-names"), ...latest.map(({ name }) => el("li", {}, name)));
  }
  return { draw };
}
