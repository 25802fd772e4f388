// Only a secret in the browser's storage opens a class's results later. If the browser may delete that storage, the
// teacher is offered the file and the link once a question, a game or a tour is finished.
import { giveLink } from "./give-link.js";
import { createSaveResults } from "./polls/save-results.js";
import { button, byId, el, recallInTab, rememberInTab, show } from "../ui/dom.js";
import { closeButton, openModal } from "../ui/modal.js";
import { isStoragePersistent, MAY_BE_DELETED } from "../ui/persistent-storage.js";

/** Whether the class is in a question, a game or a step of a tour. @param {import("./types.js").RoomState} state */
const isGathering = ({ question, game, lesson }) =>
  Boolean(question || game || (lesson && lesson.step <= lesson.steps));

/** @param {Pick<import("./types.js").Parts, "place" | "socket">} parts @param {() => string} ownLink */
export function createResultsOffer({ place, socket }, ownLink) {
  const key = `parley.results-offer.${place.code}`;
  let progress = /** @type {"" | "due" | "taken"} */ (recallInTab(key, ""));
  let wasDue = false;
  const results = createSaveResults({ place, socket });
  const offer = button(
    { class: "button button-small", "aria-haspopup": "dialog", hidden: true },
    open,
    "Keep the results…",
  );
  byId("room-say").after(offer);

  /** @param {typeof progress} next */
  function advance(next) {
    progress = next;
    rememberInTab(key, next);
    draw();
  }

  function open() {
    const field = el("input", { class: "field link", readonly: true, "aria-label": "Link" });
    const parts = { status: el("p", { class: "small", role: "status" }), row: el("p", { hidden: true }, field), field };
    let isTaken = false;
    const copy = () => {
      isTaken = true;
      return giveLink(ownLink(), "Put it into your notes. A person who opens it is the teacher.", parts);
    };
    const dialog = openModal(
      { class: "dialog room-desk", "aria-labelledby": "results-offer-title" },
      el(
        "div",
        { class: "section-head" },
        el("h2", { id: "results-offer-title" }, "Keep the results"),
        closeButton("button-small button-quiet"),
      ),
      el("p", {}, `This browser stores your key to the results of this class. ${MAY_BE_DELETED}`),
      el(
        "div",
        {},
        el(
          "p",
          { class: "small muted" },
          button({ class: "button button-small button-main" }, copy, "Copy my link"),
          " It opens the results in any browser, also those of later questions.",
        ),
        parts.status,
        parts.row,
      ),
      results.root,
    );
    // A saved file lacks later questions, so without the link the offer returns after the next one.
    dialog.addEventListener("close", () => {
      advance(isTaken ? "taken" : "");
      byId("room-say").focus();
    });
  }

  function draw() {
    const { state, me, over } = place;
    if (!state || !me?.creator) return;
    results.told();
    if (!progress && isGathering(state)) advance("due");
    const isDue = progress === "due" && !over && !isGathering(state);
    if (isDue === wasDue) return;
    wasDue = isDue;
    show(offer, false);
    if (isDue) void isStoragePersistent().then((isSafe) => show(offer, wasDue && !isSafe));
  }

  /** A link that the teacher has copied is void now. */
  const renew = () => progress === "taken" && advance("due");

  return { draw, renew };
}
