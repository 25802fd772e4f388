// The search behind the button beside a twin that has done no harm yet. It opens a run in which this
// traitor violates a safety property.
import { createLabSocket } from "../connection/lab-socket.js";
import { plural } from "../text/format.js";
import { parseIntervention } from "../text/intervention-text.js";
import { joinUntil } from "../text/live-text.js";
import { interventionsOf } from "../text/run-names.js";

/** @typedef {import("../connection/lab-socket.js").Finding} Finding */

const SECONDS = 15;

/** Whether a fault of the user's is missing in the found run. `changed` tells about the twins.
 * @param {string} given @param {string} found */
const lacksFaults = (given, found) =>
  interventionsOf(given)
    .map(parseIntervention)
    .some(({ kind, text }) => kind !== "request" && kind !== "twin" && !interventionsOf(found).includes(text));

/**
 * @param {object} stage
 * @param {import("../store.js").Store} stage.store
 * @param {import("../connection/lab-socket.js").Connect} stage.connect
 * @param {{pause: () => void}} stage.playback
 * @param {{expect: (count: number) => void}} stage.session
 * @param {(text: string) => void} stage.openChanged
 * @param {import("../ui/toast.js").Toast} stage.toast
 * @param {(label: string) => void} showProgress gets an empty label when the search is over
 * @returns {() => void} starts the search, or stops it
 */
export function createHarmSearch({ store, connect, playback, session, openChanged, toast }, showProgress) {
  /** The run that is being searched from, if any. */
  let searched = "";
  const lab = createLabSocket(connect, "h", {
    line: ({ progress, finding }) => {
      if (progress) showProgress(`Stop the search (${plural(progress.walks, "run")} tried)`);
      if (finding) showFinding(finding);
    },
    said: () => undefined,
    over: (sentence) => {
      end();
      if (sentence) toast(sentence, { bad: true });
    },
  });
  store.watch(["scenario"], ({ scenario }) => searched && scenario !== searched && stop());
  return () => (searched ? stop() : start());

  function start() {
    searched = store.get().scenario;
    playback.pause();
    showProgress("Stop the search");
    lab.start({ find: { scenario: joinUntil(store.get()), faults: {}, seconds: SECONDS, widen: true } });
  }

  function stop() {
    lab.stop();
    end();
  }

  function end() {
    searched = "";
    showProgress("");
  }

  /** @param {Finding} finding */
  function showFinding({ found }) {
    const given = searched;
    end();
    if (!found) {
      const hint = "It tried only random runs, so one may still exist. Try another node as the traitor.";
      return toast(`In ${SECONDS} seconds, the search found no violation that a traitor causes.`, {
        hint,
        stays: true,
      });
    }
    openChanged(found.scenario);
    session.expect(Math.max(...found.told.map(({ seq }) => seq)) + 1); // a live run would begin at tick 0
    const removed = lacksFaults(given, found.scenario) && "Your other faults were removed.";
    const hint = [found.changed, removed, "Undo returns to your run."].filter(Boolean).join(" ");
    return toast("The search found a violation.", { hint });
  }
}
