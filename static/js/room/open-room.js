// Opens a room with the run on the stage, and takes this browser there as its host.
import { keepWords } from "./kept-words.js";
import { createReconnectingSocket } from "../connection/reconnecting-socket.js";
import { reasonOf } from "../connection/status.js";
import { openConnection } from "../connection/transport.js";
import { focused, set } from "../ui/dom.js";
import { CLOSE_CODES } from "../wire.js";

const PATIENCE_MS = 8_000;

/** Where a new room is led from. Its secrets stand behind the #, so no log has them. Pure.
 * @param {{code: string, host: string, cohost: string}} made @param {number} count */
const hostAddress = ({ code, host, cohost }, count) =>
  `/room/${code}/host#k=${host}&c=${cohost}&e=${count}`;

/** @param {import("./types.js").Run} run @param {string} origin
 * @param {import("../ui/toast.js").Toast} toast
 * @param {string} [fragment] further fields for the host's address, each with its `&` */
export function openRoom({ scenario, count, words = "" }, origin, toast, fragment = "") {
  const opener = focused()?.closest("button");
  if (opener) set(opener, { disabled: true });
  const line = createReconnectingSocket({
    connect: () => openConnection(origin, "room/"),
    greet: (pending, number) =>
      (pending.length ? pending : [number(line.client, { create: scenario })]),
    onFrame: (frame) => {
      if (frame.created && words) keepWords(frame.created.code, { words });
      if (frame.created) location.assign(hostAddress(frame.created, count) + fragment);
      if (frame.created) end();
      if (frame.refusal) end(frame.refusal.sentence, frame.refusal.hint);
    },
    onLink: (_, loss) => loss?.code === CLOSE_CODES.address && end(...reasonOf(loss.code)),
  });
  const timer = setTimeout(() => end("No class could be opened.", "Try again in a moment."), PATIENCE_MS);

  /** @param {string} [sentence] @param {string} [hint] */
  function end(sentence = "", hint = "") {
    clearTimeout(timer);
    line.close();
    if (opener) set(opener, { disabled: false });
    if (sentence) toast(sentence, { hint, bad: true });
  }
}
