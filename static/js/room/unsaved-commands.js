// Commands that the server refused because it cannot save. They are sent again one by one, and later commands wait
// behind them. Otherwise an old vote could arrive after the new one, and replace it.

const RETRY_MS = 1_000;
/** A shorter failure is not worth a notice. */
const NOTICE_MS = 2_500;

/** @param {import("../connection/reconnecting-socket.js").Line} line
 * @param {(sentence: string | null) => void} showNotice null: nothing waits any more */
export function createUnsavedCommands(line, showNotice) {
  /** @type {Set<string>} */
  const ids = new Set();
  /** The id of the one that was sent again and is not answered yet. */
  let sent = "";
  let isShown = false;
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  let retry;
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  let notice;
  const oldest = () => line.client.pending.find((one) => ids.has(one.id));

  function sendOldest() {
    const command = oldest();
    retry = undefined;
    if (!command) return clear();
    if (command.id !== sent) line.say(command);
    sent = command.id;
  }

  function clear() {
    clearTimeout(retry);
    clearTimeout(notice);
    if (isShown) showNotice(null);
    ids.clear();
    [sent, isShown, retry, notice] = ["", false, undefined, undefined];
  }

  return {
    /** Returns the command's id. @param {import("../connection/reconnecting-socket.js").What} what */
    command(what) {
      if (ids.size === 0) return line.command(what);
      const id = line.keep(what);
      ids.add(id);
      return id;
    },
    /** @param {{id: string, sentence: string}} refusal with the code "Busy" */
    refused({ id, sentence }) {
      ids.add(id);
      if (id === sent) sent = "";
      retry ??= setTimeout(sendOldest, RETRY_MS);
      notice ??= setTimeout(() => {
        isShown = true;
        showNotice(sentence);
      }, NOTICE_MS);
    },
    /** Call it after each frame, which may have answered one. */
    proceed() {
      if (ids.size > 0 && (retry === undefined || !oldest())) sendOldest();
    },
    /** For a new connection, which sends all unanswered commands by itself. */
    clear,
  };
}
