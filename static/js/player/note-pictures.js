// Asks Python for the steps of the notes, without their texts, and keeps the answer in the store's `noteSteps`.
import { localSource } from "../connection/local-source.js";
import { declaredBy, tickOfKey } from "../text/link-notes.js";
import { COUNT_MAX, FRAME_MAX_BYTES } from "../wire.js";

/** The rest of a frame is for the command's id and number. */
const PICTURES_MAX_BYTES = FRAME_MAX_BYTES - 200;
const TOO_LARGE =
  `The steps show the ordinary diagram: their lists of messages and cells take more than ${Math.floor(PICTURES_MAX_BYTES / 1000)} kB together. ` +
  "Name fewer messages or cells.";

/** The notes as the command `steps` has them. @param {import("../text/link-notes.js").Notes["notes"]} notes */
export const askedNotes = (notes) => [...notes].map(([key, note]) => ({ key, ...declaredBy(note) }));

/** @param {{store: import("../store.js").Store, toast?: (notice: string) => void,
 *   socket: ReturnType<typeof import("../connection/stage-socket.js").createStageSocket>}} parts */
export function createNotePictures({ store, socket, toast }) {
  /** @type {(() => void)[]} */
  let waiting = [];
  let number = 0;
  /** What the latest command was about, and what the store's steps are about. */
  let [asked, answered] = ["", ""];
  let described = store.get().description;

  function update() {
    const { trace, notes, scenario, until, description, unanswered } = store.get();
    if (description !== described) [described, asked, answered] = [description, "", ""];
    if (waiting.length === 0 || !trace.done || trace.explaining || unanswered) return;
    const subject = JSON.stringify([scenario, until, askedNotes(notes)]);
    if (notes.size === 0 || subject === answered) return settle();
    if (`${trace.revision} ${subject}` === asked) return;
    if (!localSource() && new Blob([JSON.stringify(askedNotes(notes))]).size > PICTURES_MAX_BYTES) {
      answered = subject; // so that the page says it once
      toast?.(TOO_LARGE);
      return settle();
    }
    asked = `${trace.revision} ${subject}`;
    number += 1;
    socket.retry();
    const lastTick = trace.events.at(-1)?.at ?? 0;
    if (trace.partial && [...notes.keys()].some((key) => tickOfKey(key) >= lastTick)) socket.move(COUNT_MAX);
    socket.steps({ asked: number, notes: askedNotes(notes) });
  }

  function settle() {
    const resolvers = waiting;
    [waiting, asked] = [[], ""];
    store.set({ awaitsNoteSteps: false });
    for (const resolve of resolvers) resolve();
  }

  store.watch(["trace", "notes", "unanswered"], update);
  return {
    /** Resolves once the store has the steps of its run and its notes, or none can be had. @returns {Promise<void>} */
    load: () =>
      new Promise((resolve) => {
        waiting.push(resolve);
        store.set({ awaitsNoteSteps: true });
        update();
      }),
    /** @param {import("../wire.js").NoteSteps} answer */
    hear({ asked: answers, steps }) {
      if (answers !== number || !asked) return;
      answered = asked.slice(asked.indexOf(" ") + 1);
      store.set({ noteSteps: { scenario: JSON.parse(answered)[0], steps } });
      update();
    },
    /** The connection is new. */
    askAgain() {
      asked = "";
      setTimeout(update);
    },
    giveUp: settle,
  };
}
