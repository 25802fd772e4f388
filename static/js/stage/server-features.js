// The parts of the stage that need a protocol which the server knows: sharing, rooms and
// challenges. They are loaded when they are first used. A published folder hides the controls for rooms and lessons.
import { markSolved } from "../challenges/remember-solved.js";
import { addressOf } from "../player/undo-history.js";
import { joinUntil } from "../text/live-text.js";
import { copyText } from "../ui/clipboard.js";
import { byId, set } from "../ui/dom.js";
import { publicLink } from "../ui/public-link.js";
import { withToolStyles } from "../ui/style-sheet.js";
import { loadChallengeWhenNeeded } from "./load-challenge.js";

/** @typedef {import("./create-stage.js").Stage} Stage */

/** @param {Stage} stage @param {import("../share/web-page-dialog.js").OwnCode} [own] */
export function addServerFeatures(stage, own) {
  byId("share").addEventListener("click", async () => {
    const link = publicLink(stage.link());
    stage.session.writeAddress();
    const copied = copyText(link); // before any `await`, for Safari
    (await import("../share/dialog.js")).openShareDialog(stage.store.get(), link, copied);
  });
  byId("save-page").addEventListener("click", async () =>
    (await import("../share/web-page-dialog.js")).openWebPageDialog(stage, own));
  if (stage.inRoom.code) void enter(stage);
  else alone(stage);
}

/** @param {Stage} stage */
async function enter(stage) {
  const { enterRoom } = await import("../room/enter-room.js");
  enterRoom(stage, stage.inRoom);
}

/** What there is on a stage that is nobody else's: a room to open, challenges to take and to set.
 * @param {Stage} stage */
function alone(stage) {
  const { store, origin, toast } = stage;
  byId("present").onclick = async () => // a tour replaces this handler
    (await import("../room/start-class.js")).startClass(store.get(), origin, toast);
  byId("challenge-set").addEventListener("click", async () =>
    (await withToolStyles(import("../challenges/create-dialog.js"))).openCreateDialog(stage));
  byId("add-moment").addEventListener("click", async () =>
    (await import("../lesson-editor/add-moment.js")).addMoment(stage.store.get(), origin));
  const editLinks = document.querySelectorAll("[data-edit]");
  store.watch(["scenario", "until", "count", "playing"], ({ scenario, until, count, playing, trace }) => {
    const href = addressOf(joinUntil({ scenario, until }).replace("/", "/edit/"), trace.header && !playing ? count : null, "");
    for (const link of editLinks) set(link, { href });
  });
  markSolved(byId("challenges"));
  loadChallengeWhenNeeded(stage);
}
