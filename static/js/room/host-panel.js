// The host's panel: how to join, who has joined, what they would like to show, and closing the room.
import { crowdWords, exploredRuns, joinedCount, peopleJoined, peopleText } from "./audience-texts.js";
import { countAtDifference } from "./class-positions.js";
import { giveLink } from "./give-link.js";
import { createSaveResults } from "./polls/save-results.js";
import { createResultsOffer } from "./results-offer.js";
import { sameRun } from "../text/live-text.js";
import { confirmThen } from "../ui/confirm-dialog.js";
import { button, byId, dialogById, el, fill, inputById, setText, show } from "../ui/dom.js";
import { publicLink } from "../ui/public-link.js";

/** @typedef {import("./types.js").Place} Place */
/** @typedef {import("../wire.js").RoomPerson} Person */
/**
 * @typedef {object} Parts
 * @property {Place} place
 * @property {ReturnType<typeof import("./socket.js").createRoomSocket>} socket
 * @property {ReturnType<typeof import("./tokens.js").createTokens>} keys
 * @property {import("./types.js").Stage} stage
 * @property {() => void} showAsFound tells the room that a student found the run on the stage
 */

const SMALL = "button button-small";

/** @param {Parts} parts */
export function createHostPanel(parts) {
  const { place, socket, keys, stage } = parts;
  const dialog = dialogById("room-desk");
  const results = createSaveResults({ place, socket });
  dialog.querySelector(".room-rules")?.after(results.root);
  const offer = createResultsOffer({ place, socket }, () => hostLink("secret"));
  /** The co-teachers are being removed. */
  let isRevoking = false;
  let revokedBefore = place.state?.revoked;
  /** @type {{text: string, before: import("../types.js").WireEvent[]} | null} a student's run that is loading */
  let projecting = null;

  /** @param {"secret" | "cohost"} which */
  const hostLink = (which) => publicLink(`${stage.origin}/room/${place.code}/host#k=${keys.get()[which] ?? ""}`);
  const projectorLink = () => `${stage.origin}/room/${place.code}/screen#p=${keys.get().projector ?? ""}`;

  /** @param {string} link @param {string} hint */
  const give = (link, hint) =>
    giveLink(link, hint, { status: byId("room-copied"), row: byId("room-link-row"), field: inputById("room-link") });

  /** @param {string} text */
  function say(text) {
    show(byId("room-link-row"), false);
    setText(byId("room-copied"), text);
  }

  /** A person who was made the teacher has no link to void, so the creator first takes that role back.
   * @param {import("../ui/confirm-dialog.js").Asking} asking @param {() => void} act */
  function confirmAsTeacher(asking, act) {
    const text = place.me?.role === "host" ? asking.text : `${asking.text} You take the teacher role back.`;
    confirmThen({ ...asking, text }, () => {
      say("");
      if (place.me?.role !== "host") socket.command({ takeback: true });
      act();
    });
  }

  const cohost = () =>
    give(hostLink("cohost"), "A person who opens it can lead the class like you, but not delete the class.");

  byId("room-lobby").addEventListener("click", () => {
    dialog.close();
    socket.command({ lobby: true });
  });
  byId("room-copy").addEventListener("click", () =>
    give(byId("room").dataset.link ?? "", "Everybody who opens it joins the class."));
  byId("room-projector").addEventListener("click", () =>
    give(publicLink(projectorLink()), "It shows the class without notes, answers or controls."));
  byId("room-cohost").addEventListener("click", () => {
    // After a removal, the stored secret may be void.
    if (keys.get().cohost && !place.state?.revoked) void cohost();
    else socket.command({ relink: "cohost" });
  });
  byId("room-revoke").addEventListener("click", () => confirmAsTeacher(REVOKING, () => {
    socket.command({ revoke: true });
    isRevoking = true;
    revokedBefore = place.state?.revoked;
  }));
  byId("room-replace").addEventListener("click", () => confirmAsTeacher(REPLACING, () => socket.command({ relink: "host" })));
  byId("room-second").addEventListener("click", () =>
    give(hostLink("secret"), "For a second device of your own: the person who opens it is the teacher."));
  inputById("room-lock").addEventListener("change", () =>
    socket.command({ lock: inputById("room-lock").checked }));
  inputById("room-holds").addEventListener("change", () =>
    socket.command({ holds: inputById("room-holds").checked }));
  inputById("room-together").addEventListener("change", () =>
    socket.command({ mode: inputById("room-together").checked ? "follow" : "explore" }));
  // The tab “Class” has this sentence while there is no question, game or lesson.
  byId("class-panel").querySelector(".class-empty")?.replaceChildren(
    "Your questions, the traitor game and tours appear here. Start them in the bar at the top.");
  byId("room-delete").addEventListener("click", () => confirmThen(deleting(joinedCount(place.crowd)), () => {
    socket.command({ delete: true });
    dialog.close();
  }));

  /** @param {Person} person */
  const promote = ({ seat, name }) => confirmThen(promoting(name, place.me?.creator), () => {
    socket.command({ handover: seat });
    dialog.close(); // the button that takes the role back is outside
  });

  /** @param {Person} person */
  const remove = ({ seat, name, has_led: hasLed }) => confirmThen(removing(name, hasLed), () => {
    socket.command({ unseat: seat });
    byId("room-people-title").focus(); // their row goes
  });

  /** @param {Place} now */
  function draw(now) {
    const { state, me, crowd, people } = now;
    results.told();
    offer.draw();
    if (isRevoking && state?.revoked !== revokedBefore) {
      isRevoking = false;
      say("The co-teachers are removed. The links for co-teachers and the projector are new.");
    }
    if (!state || !me || !dialog.open) return;
    const host = me.role === "host";
    if (!socket.awaits("lock")) inputById("room-lock").checked = state.locked;
    if (!socket.awaits("holds")) inputById("room-holds").checked = state.holds;
    if (!socket.awaits("mode")) inputById("room-together").checked = state.mode === "follow";
    for (const id of ["room-delete", "room-cohost", "room-revoke", "room-replace"]) show(byId(id), me.creator);
    show(byId("room-second"), me.creator && Boolean(keys.get().secret));
    setText(byId("room-crowd"), crowdWords(crowd));
    drawOffers(now);
    fill(byId("room-people"), ...peopleJoined(people, crowd).map((one) => line(one, host)));
  }

  /** @param {Place} now */
  function drawOffers({ crowd, state, known }) {
    const groups = exploredRuns(crowd, state?.scenario ?? "", known);
    show(byId("room-offers-none"), groups.length === 0);
    fill(byId("room-offers"), ...groups.map((group) => el("li", {},
      el("span", {}, el("strong", {}, peopleText(group)), `: ${group.words}`),
      button({ class: SMALL, "data-key": `show ${group.text}`,
        disabled: group.text === state?.scenario }, () => project(group.text), "Put on the projector"))));
  }

  /** @param {string} text */
  function project(text) {
    dialog.close();
    socket.command({ gather: true });
    projecting = { text, before: [...stage.store.get().trace.events] };
    stage.session.open(text);
  }

  stage.store.watch(["trace"], async ({ trace }) => {
    if (!projecting || !trace.done || !sameRun(trace.header?.text, projecting.text)) return;
    const count = countAtDifference(trace.events, projecting.before);
    projecting = null;
    await Promise.resolve(); // the session first places its own playhead in the new run
    stage.session.seek(count);
    parts.showAsFound();
  });

  /** @param {Person} person @param {boolean} host */
  function line(person, host) {
    const { seat, name } = person;
    const isAway = place.crowd.away.includes(seat);
    return el("li", {},
      el("span", {}, name, isAway && el("span", { class: "muted small" }, " not connected")),
      host && !isAway && button({ class: SMALL, "data-key": `host ${seat}`, "aria-haspopup": "dialog",
        "aria-label": `Make teacher: ${name}` }, () => promote(person), "Make teacher…"),
      button({ class: SMALL, "data-key": `out ${seat}`, "aria-haspopup": "dialog",
        "aria-label": `Remove ${name}` }, () => remove(person), "Remove"));
  }

  return {
    draw,
    projectorLink,
    open: () => {
      say("");
      // The page learns names when students connect, which may be before one of them was the teacher.
      if (place.crowd.away.length > 0 || place.state?.handed) socket.command({ people: true });
      dialog.showModal();
      draw(place);
    },
    /** A secret that this page asked for has come. @param {"host" | "cohost"} kind */
    linked: (kind) => {
      if (kind === "cohost") void cohost();
      else say("Your link is replaced, and this browser has the new one. Copy the links that you still need.");
      if (kind === "host") offer.renew();
      draw(place);
    },
  };
}

/** @param {number} joined @returns {import("../ui/confirm-dialog.js").Asking} */
const deleting = (joined) => ({
  title: "Delete this class?",
  text: `${joined === 1 ? "1 person is" : `${joined} people are`} sent out. The run, the questions`
    + " and their results are deleted for everybody and cannot be restored.",
  act: "Delete the class", stay: "Keep the class",
});

/** @param {string} name @param {boolean} [creator] @returns {import("../ui/confirm-dialog.js").Asking} */
const promoting = (name, creator) => ({
  title: `Make ${name} the teacher?`,
  text: `${name} then leads the class, and you become a co-teacher. `
    + (creator ? "You created this class: you can take the teacher role back at any time."
      : "You cannot undo this."),
  act: `Make ${name} the teacher`, stay: "Stay the teacher",
});

const NEW_PROJECTOR = "A projector in another browser needs its new link.";

/** @param {string} name @param {boolean} [hasLed] @returns {import("../ui/confirm-dialog.js").Asking} */
const removing = (name, hasLed) => ({
  title: `Remove ${name}?`,
  text: `${name} is sent out of the class, and their votes no longer count. You cannot undo this.`
    + " With the code, they can join again under another name, unless you lock the class."
    + (hasLed ? ` ${name} was the teacher, so the projector’s link is replaced. ${NEW_PROJECTOR}` : ""),
  act: `Remove ${name}`, stay: `Keep ${name}`,
});

/** @type {import("../ui/confirm-dialog.js").Asking} */
const REVOKING = {
  title: "Remove all co-teachers?",
  text: "Co-teachers share one link, so all of them are sent out. That link then opens neither the class nor its"
    + ` results. Give the new link to those who stay. ${NEW_PROJECTOR}`,
  act: "Remove all co-teachers", stay: "Keep them",
};

/** @type {import("../ui/confirm-dialog.js").Asking} */
const REPLACING = {
  title: "Replace your link?",
  text: "Do this if somebody else has your link or a browser in which you opened it. The old link then opens neither"
    + " the class nor its results. Your other devices, co-teachers and projectors in other browsers are sent out and"
    + " need new links. Students stay.",
  act: "Replace my link", stay: "Keep my link",
};
