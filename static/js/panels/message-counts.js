// The tables in the Log tab that count the messages up to the playhead, for each node and kind.
import { nodeTitle } from "../text/format.js";
import { readName } from "../text/message-names.js";
import { byId, el, fill } from "../ui/dom.js";

/** @typedef {Map<string, Map<string, number>>} Counts by kind of message, then by node */

/** A message that is dropped counts as sent, and each copy that arrives as received.
 * @param {import("../types.js").WireEvent[]} events @param {number} count how many have happened
 * @param {"message-sent" | "message-delivered"} wanted @returns {Counts} */
export function countMessages(events, count, wanted) {
  /** @type {Counts} */
  const counts = new Map();
  for (const { kind, node, message } of events.slice(0, count)) {
    if (kind !== wanted || !node || !message) continue;
    const name = readName(message).kind;
    const byNode = counts.get(name) ?? new Map();
    counts.set(name, byNode.set(node, (byNode.get(node) ?? 0) + 1));
  }
  return counts;
}

/** @param {Iterable<number>} numbers */
const sum = (numbers) => [...numbers].reduce((total, one) => total + one, 0);

/** @param {string} title @param {Counts} counts @param {import("../types.js").Trace} trace */
function table(title, counts, trace) {
  const columns = [...counts.values()];
  const row = (/** @type {string} */ name, /** @type {number[]} */ numbers) =>
    el(
      "tr",
      {},
      el("th", { scope: "row" }, name),
      ...[sum(numbers), ...numbers].map((one) => el("td", {}, String(one))),
    );
  return el(
    "table",
    {},
    el("thead", {}, el("tr", {}, ...[title, "all", ...counts.keys()].map((name) => el("th", { scope: "col" }, name)))),
    el(
      "tbody",
      {},
      ...(trace.header?.nodes ?? []).map(({ id }) =>
        row(
          nodeTitle(trace, id),
          columns.map((byNode) => byNode.get(id) ?? 0),
        ),
      ),
    ),
    el(
      "tfoot",
      {},
      row(
        "All nodes",
        columns.map((byNode) => sum(byNode.values())),
      ),
    ),
  );
}

/** @param {import("../store.js").Store} store @returns {() => void} draws the tables, if they are in sight */
export function createMessageCounts(store) {
  const fold = byId("message-counts");
  function draw() {
    if (!fold.hasAttribute("open") || fold.closest("[hidden]")) return;
    const { trace, count } = store.get();
    fill(
      byId("message-tables"),
      table("Sent by", countMessages(trace.events, count, "message-sent"), trace),
      table("Received by", countMessages(trace.events, count, "message-delivered"), trace),
    );
  }
  fold.addEventListener("toggle", () => {
    draw();
    fold.scrollIntoView({ block: "nearest" });
  });
  store.watch(["trace", "count"], draw);
  return draw;
}
