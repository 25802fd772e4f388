// The search field of the transcript: filters the list, and moves the playhead from hit to hit.
import { toneOf } from "./narration.js";
import { buildIndex, findEvents, nextHit } from "../run/log-search-matches.js";
import { byId, inputById, setText } from "../ui/dom.js";

/** @typedef {import("../store.js").Store} Store */

/** @param {Store} store @param {(count: number) => void} seek
 * @param {(hits: number[] | null) => void} found told what was found; null: nothing is asked for */
export function createTranscriptSearch(store, seek, found) {
  const field = inputById("transcript-search");
  /** @type {number[] | null} */
  let hits = null;

  function search() {
    const { events } = store.get().trace;
    const asked = field.value.trim() !== "";
    if (!asked && hits === null) return;
    hits = asked ? findEvents(buildIndex(events, (event) => toneOf(event)?.[1] ?? ""), field.value) : null;
    const { length } = hits ?? [];
    setText(byId("transcript-hits"), hits ? `${length} ${length === 1 ? "hit" : "hits"}` : "");
    for (const id of ["hit-before", "hit-after"]) byId(id).toggleAttribute("disabled", !length);
    found(hits);
  }

  /** @param {number} by */
  function leap(by) {
    const seq = hits?.length ? nextHit(hits, store.get().count, by) : undefined;
    if (seq !== undefined) seek(seq + 1);
  }

  /** @param {KeyboardEvent} event */
  function key(event) {
    if (event.key === "Enter") leap(event.shiftKey ? -1 : 1);
    else if (event.key === "Escape" && field.value) field.value = "";
    else return;
    event.preventDefault();
    event.stopPropagation();
    search();
  }

  field.addEventListener("input", search);
  field.addEventListener("keydown", key);
  byId("hit-before").addEventListener("click", () => leap(-1));
  byId("hit-after").addEventListener("click", () => leap(1));
  store.watch(["trace"], search);
}
