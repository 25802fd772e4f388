// The parts of the stage that need a protocol which the server knows: sharing, rooms and
// challenges. They are loaded when they are first used. A published folder hides the controls for rooms and lessons.
import { withAccount } from "../panels/account/follow.js";
import { markSolved } from "../challenges/remember-solved.js";
import { addressOf } from "../player/undo-history.js";
import { connectShareButton } from "../share/share-button.js";
import { joinUntil } from "../text/live-text.js";
import { byId, set } from "../ui/dom.js";
import { lacks } from "../ui/site.js";
import { withToolStyles } from "../ui/style-sheet.js";
import { loadAdversary } from "./load-adversary.js";
import { loadChallengeWhenNeeded } from "./load-challenge.js";

/** @typedef {import("./create-stage.js").Stage} Stage */

/** @param {Stage} stage @param {import("../share/types.js").OwnCode} [own] */
export function addServerFeatures(stage, own) {
  connectShareButton(stage, { own, teaching: stage.inRoom.code || lacks("server") ? [] : teachingWith(stage) });
  if (stage.inRoom.code) void enter(stage);
  else alone(stage);
}

/** What the share dialog offers teachers. @param {Stage} stage @returns {import("../share/types.js").Teaching[]} */
function teachingWith({ store, origin, toast, session, notePictures }) {
  const lessons = () => import("../lesson-editor/from-stage.js");
  /** @type {import("../share/types.js").Teaching[]} */
  const [tour, step, room] = [
    {
      id: "make-tour",
      label: "Turn into a tour",
      detail: "one step for each moment",
      act: async (state) => {
        session.writeAddress(); // for the browser's Back
        const [{ openAsTour }, told] = await Promise.all([lessons(), withAccount(store, state), notePictures.load()]);
        const { title, notes, noteSteps } = store.get();
        await openAsTour({ ...told, title, notes, noteSteps }, origin, location);
      },
    },
    {
      id: "add-moment",
      label: "Add this moment to my tour",
      detail: "",
      act: async (state) => (await lessons()).addMoment(state, origin),
    },
    {
      id: "present",
      label: "Start a class",
      detail: "students follow on their devices",
      act: async (state) => (await import("../room/start-class.js")).startClass(state, origin, toast),
    },
  ];
  if (store.get().description.drawn) return [room];
  // A tour's own menu starts a class with the whole lesson.
  return document.getElementById("tour-teach") ? [tour, step] : [tour, room, step];
}

/** @param {Stage} stage */
async function enter(stage) {
  const { enterRoom } = await import("../room/enter-room.js");
  enterRoom(stage, stage.inRoom);
}

/** What there is on a stage that is nobody else's: challenges to take and to set, and the adversary.
 * @param {Stage} stage */
function alone(stage) {
  const { store } = stage;
  byId("challenge-set").addEventListener("click", async () =>
    (await withToolStyles(import("../challenges/create-dialog.js"))).openCreateDialog(stage));
  const editLinks = document.querySelectorAll("[data-edit]");
  store.watch(["scenario", "until", "count", "playing", "title", "notes"], (state) => {
    const { scenario, until, count, playing, trace } = state;
    const href = addressOf(joinUntil({ scenario, until }).replace("/", "/edit/"), trace.header && !playing ? count : null, "", null, "", state);
    for (const link of editLinks) set(link, { href });
  });
  markSolved(byId("challenges"));
  loadChallengeWhenNeeded(stage);
  void loadAdversary(stage);
}
