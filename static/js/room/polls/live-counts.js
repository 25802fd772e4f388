// How the class has voted so far. A host's screen may be mirrored, so the counts are shown only on
// request, and only until the question's next phase.
import { histogram } from "./options-and-histogram.js";
import { el, fill } from "../../ui/dom.js";

/** The server announces only the number of votes, which stays the same when somebody changes a vote. */
const REFRESH_MS = 1_000;

/** @param {Pick<import("../types.js").Parts, "place" | "socket">} parts */
export function createLiveCounts({ place, socket }) {
  const body = el("div", {});
  const root = el("details", { class: "question-counts" },
    el("summary", { "data-key": "counts" }, "How they have voted"),
    el("p", { class: "small muted" }, "Only teachers see this before the answer."), body);
  let shownFor = "";

  function ask() {
    if (root.open && root.isConnected && place.link === "open") socket.command({ tally: true });
  }
  root.addEventListener("toggle", ask);
  setInterval(ask, REFRESH_MS);

  /** @param {import("./status-texts.js").Question} question */
  function draw(question) {
    const { tally } = place.told;
    const key = `${question.number} ${question.phase}`;
    if (key !== shownFor) root.open = false;
    shownFor = key;
    fill(body, tally?.question === question.number && histogram({ ...question, rounds: tally.rounds }, []));
  }
  return { root, draw };
}
