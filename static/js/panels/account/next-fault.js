// The line below the account that announces a scenario's next fault. A click plays up to that fault.
import { tickOf } from "../../player/after-change.js";
import { isFault, linesAt } from "../../run/account.js";
import { preparedChanges } from "../../run/original.js";
import { hasEnd } from "../../text/live-text.js";
import { byId, focused, setText, show } from "../../ui/dom.js";
import { afterPaint } from "../../ui/draw-order.js";

/** @param {import("../../store.js").State} state @returns {{text: string, count: number} | null} */
function nextFault(state) {
  const { trace, count, branches, tellsFuture, hidesSituation, watchEnd } = state;
  if (!tellsFuture || hidesSituation || watchEnd !== null || !hasEnd(branches.root)) return null;
  const prepared = preparedChanges(state);
  const row = linesAt(trace, trace.events.length).find(
    (line) => isFault(line) && line.seq >= count && prepared.has(line.changes[0]),
  );
  const fault = trace.header?.do.find(({ text }) => text === row?.changes[0]);
  if (!(row && fault)) return null;
  return { text: `Next${tickOf(fault.text) < 0 ? `, at tick ${row.tick}` : ""}: ${fault.sentence}`, count: row.count };
}

/** @param {import("../../store.js").Store} store @param {(count: number) => void} playTo */
export function createNextFault(store, playTo) {
  const line = byId("next-fault");
  line.addEventListener("click", () => playTo(nextFault(store.get())?.count ?? store.get().count));
  store.watch(
    ["trace", "account", "branches", "tellsFuture", "hidesSituation", "watchEnd"],
    afterPaint(() => {
      const next = nextFault(store.get());
      if (!next && focused() === line) byId("why-panel").focus();
      show(line, next !== null);
      setText(byId("next-fault-text"), next?.text ?? "");
    }),
  );
}
