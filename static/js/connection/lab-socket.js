// The socket for long work (searches and statistics), which the server does in other processes. One
// job at a time: its lines of results as they come, and its end.
import { createReconnectingSocket } from "./reconnecting-socket.js";
import { CLOSE_CODES } from "../wire.js";

const FULL = "The server is full. Start again in a minute.";

/**
 * @typedef {{text: string, seq: number}} ToldLine a sentence and the event it tells; -1: none
 * @typedef {object} Attack a run that breaks a property
 * @property {string} scenario
 * @property {string} property
 * @property {ToldLine[]} told
 * @property {number} faults
 * @property {number} steps
 * @property {string} changed a sentence: the requests and parameters that a widened search changed
 * @typedef {object} Progress
 * @property {"walks" | "macro-steps" | "exhaustive"} method
 * @property {number} seconds since the beginning
 * @property {number} walks
 * @property {number} states different configurations seen
 * @property {number} rate steps a second, lately
 * @property {number} clean proven: nothing breaks with fewer faults than this
 * @property {Attack | null} best
 * @typedef {object} Finding
 * @property {"found" | "none" | "gave up"} verdict
 * @property {string} said the verdict as a sentence
 * @property {boolean} minimal proven: there is no smaller attack
 * @property {Attack | null} found
 * @property {Offer | null} offer if the search found nothing for a deliberate bug
 * @typedef {{scenario: string, title: string}} Offer the preset that was written for that bug
 * @typedef {{before: number, after: number, left_out: string[], scenario: string, told: ToldLine[]}} Shrunk
 */
/**
 * @typedef {object} Ears
 * @property {(line: any) => void} line a line of results came
 * @property {(sentence: string) => void} said how it stands
 * @property {(sentence: string, bad: boolean) => void} over nothing more comes; with a sentence
 *   where it did not go as asked, `bad` where what was asked was
 */

/** Opens a connection to whatever runs the protocol. `busy`: whether a reconnect would lose work.
 * @typedef {(path: "" | "lab/", busy?: () => boolean) => import("./reconnecting-socket.js").Wire} Connect */

/** @param {Connect} connect @param {string} name before the numbers of its commands @param {Ears} ears */
export function createLabSocket(connect, name, ears) {
  let id = "";
  const line = createReconnectingSocket({
    name,
    connect: () => connect("lab/", () => id !== ""),
    greet: (pending) => pending,
    onFrame: hear,
    onLink: (_, loss) => loss && id && end(loss.code === CLOSE_CODES.full ? FULL : "The connection was lost. Start again."),
  });

  /** @param {any} frame */
  function hear(frame) {
    if (frame.begun) {
      line.settle(frame.begun.id);
      ears.said(frame.begun.waiting ? `${frame.begun.waiting} other searches or measurements are ahead in the queue.` : "Running…");
    } else if (frame.refusal) {
      line.settle(frame.refusal.id);
      end(`${frame.refusal.sentence} ${frame.refusal.hint}`.trim(), true);
    } else if (frame.line && id) ears.line(frame.line);
    else if (frame.done?.id === id) end("");
    else if (frame.done) line.settle(frame.done.id);
  }

  /** @param {string} sentence @param {boolean} [bad] */
  function end(sentence, bad = false) {
    id = "";
    ears.over(sentence, bad);
  }

  return {
    /** A newer piece of work takes the place of an older. @param {{[command: string]: any}} what */
    start: (what) => {
      id = line.command(what);
    },
    stop: () => {
      line.command({ cancel: true });
      id = "";
    },
  };
}
