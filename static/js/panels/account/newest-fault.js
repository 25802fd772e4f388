// The most important fault and its result, where the side panel is not in sight: on a phone, in the editor, in Present and in an embed.
import { isFault } from "../../run/account.js";
import { byId, el, fill, set } from "../../ui/dom.js";
import { mostImportantOf, tintOf, wordAndText } from "./list.js";
import { faultNumber, withFaultNumbers } from "./number.js";

/** @typedef {import("../../run/account.js").Line} Line */

/** @param {import("../../store.js").Store} store @param {(row: Line) => (HTMLElement | null)[]} buttonsOf */
export function createNewestFault(store, buttonsOf) {
  store.watch(["account"], ({ account }) => {
    const newest = mostImportantOf(account.lines);
    set(byId("newest-fault"), { "data-tint": newest && tintOf(newest.result) });
    fill(byId("newest-buttons"), ...(newest ? buttonsOf(newest.row) : []));
    fill(
      byId("newest-text"),
      ...(newest
        ? [
            faultNumber(newest.row),
            el("span", {}, newest.row.text),
            el("span", { class: "newest-result" }, ...resultOf(newest)),
          ]
        : []),
    );
  });
}

/** A group's result is not that of its newest fault alone, so it names the causes, or else the other faults.
 * @param {{row: Line, group: Line[], result?: Line}} newest */
function resultOf({ row, group, result }) {
  if (row.warning && tintOf(result) === "none") return [row.warning];
  if (!result) return [row.detail];
  const said = wordAndText(result.word ? { ...result, text: "" } : result);
  if (result.parts) return [...said, " ", ...withFaultNumbers(result.parts)];
  const others = group.filter((line) => isFault(line) && line !== row);
  return others.length > 0 ? ["Since fault ", faultNumber(others[0]), ": ", ...said] : said;
}
