// Loads the parts of the stage that few people need when they are first used: the search,
// statistics, sharing, rooms and challenges.
import { markSolved } from "../challenges/remember-solved.js";
import { copyText } from "../ui/clipboard.js";
import { byId } from "../ui/dom.js";

/**
 * @typedef {object} Stage
 * @property {import("../store.js").Store} store
 * @property {ReturnType<typeof import("../player/session.js").createSession>} session
 * @property {ReturnType<typeof import("../player/playback.js").createPlayback>} playback
 * @property {ReturnType<typeof import("../panels/diagram-or-map.js").createDiagramAndMap>} diagram
 * @property {(speed: number) => void} setSpeed
 * @property {import("../ui/toast.js").Toast} toast
 * @property {string} origin
 * @property {ReturnType<typeof import("../connection/stage-socket.js").createStageSocket>} own
 * @property {ReturnType<typeof import("../connection/status.js").createStatus>["broke"]} broke
 * @property {(count: number) => void} seek
 * @property {(text: string) => void} open another run
 * @property {(tab: string) => void} openTab of the side panel
 * @property {() => string} link to this run at this event
 */

/** @type {{[tab: string]: (stage: Stage) => Promise<void>}} */
const TABS = {
  "tab-statistics": async (stage) => (await import("../lab/statistics-tab.js")).createMeasure(stage),
  "tab-counterexample": async (stage) => (await import("../lab/counterexample-tab.js")).createAttack(stage),
};

/** @param {Stage} stage @param {import("../room/stage-in-room.js").InRoom} inRoom
 * @returns {(tab: string) => void} told which tab comes to the front */
export function loadLazily(stage, inRoom) {
  const begun = new Set();
  byId("share").addEventListener("click", async () => {
    const link = stage.link();
    const copied = copyText(link); // before any `await`, for Safari
    (await import("../share/dialog.js")).openShareDialog(stage.store.get(), link, copied);
  });
  if (inRoom.code) void enter(stage, inRoom);
  else alone(stage);
  return (tab) => {
    if (begun.has(tab) || !(tab in TABS)) return;
    begun.add(tab);
    TABS[tab](stage);
  };
}

/** @param {Stage} stage @param {import("../room/stage-in-room.js").InRoom} inRoom */
async function enter(stage, inRoom) {
  const { enterRoom } = await import("../room/enter-room.js");
  enterRoom(stage, inRoom);
}

/** What there is on a stage that is nobody else's: a room to open, challenges to take and to set.
 * @param {Stage} stage */
function alone(stage) {
  const { store, origin, toast } = stage;
  byId("present").addEventListener("click", async () =>
    (await import("../room/open-room.js")).openRoom(store.get(), origin, toast));
  byId("challenge-set").addEventListener("click", async () =>
    (await import("../challenges/create-dialog.js")).openCreateDialog(stage));
  markSolved(byId("challenges"));
  let begun = false;
  store.watch(["aim"], async ({ aim }) => {
    if (!aim || begun) return;
    begun = true;
    (await import("../challenges/progress-and-hints.js")).createChallenge(stage);
  });
}
