// “Try this” in the side panel of free play: the protocol's classic faults. See TryThis in wire.js.
import { faultsSince } from "../interventions/latest-faults.js";
import { isPastLimit } from "../interventions/intervention.js";
import { viewOf } from "../player/session.js";
import { withChanges, withParameters } from "../player/undo-history.js";
import { latestAnnotation } from "../run/latest-annotation.js";
import { openedPreset } from "../run/original.js";
import { PERMISSION_KEYS, permissions } from "../run/permissions.js";
import { joinUntil } from "../text/live-text.js";
import { button, byId, el, fill, icon, show } from "../ui/dom.js";

/** @typedef {import("../wire.js").TryThis} TryThis */
/** @typedef {Pick<import("./way-out.js").Hands, "act" | "replay"> & {chosen: () => void}} Hands */

/** @param {import("../store.js").State} state @returns {TryThis[]} */
function triesAt({ trace: { events }, count }) {
  // Python offers no fault before the nodes have started, so the start of a run shows the end of tick 0.
  let end = count;
  while (events[end]?.at === 0) end += 1;
  return latestAnnotation(events, "tries", end) ?? [];
}

/** @param {import("../store.js").Store} store @param {Hands} hands */
export function createTryThis(store, { act, replay, chosen }) {
  let drawn = "";
  let hasFault = false;

  /** @param {TryThis} one */
  const isPossible = (one) => !one.why_not && !(one.at === null && isPastLimit(viewOf(store)));

  /** @param {number} number */
  function choose(number) {
    const state = store.get();
    const tries = triesAt(state);
    const one = tries[number];
    if (!(one && isPossible(one))) return;
    chosen();
    if (one.at === null) {
      act({ add: null, also: one.do.map((text) => `${text}@${viewOf(store).next}`), remove: [], plays: true });
      return;
    }
    const replaced = [...tries.flatMap((other) => other.do), ...faultsSince(state, one.undo_since ?? one.at)];
    const changed = withChanges(joinUntil(state), replaced, one.do);
    replay(one.parameters ? withParameters(changed, one.parameters) : changed, one.at);
  }

  /** @param {Pick<TryThis, "label" | "replays" | "occurred">} row @param {number} number */
  const item = ({ label, replays, occurred }, number) =>
    el(
      "li",
      {},
      button(
        {
          class: "button",
          "data-key": number,
          title: replays ? `Replays ${replays}` : null,
          "aria-current": occurred && "true",
        },
        () => choose(number),
        icon(occurred ? "holds" : "fault"),
        el("span", {}, label),
      ),
    );

  store.watch([...PERMISSION_KEYS, "count"], (state) => {
    const rows = triesAt(state).map(
      (one) => isPossible(one) && { label: one.label, replays: one.replays, occurred: one.occurred && !state.held },
    );
    show(byId("try-this"), permissions(state).tryThis);
    show(byId("partition-hint"), state.description.menu.includes("partition"));
    if (JSON.stringify(rows) === drawn) return;
    drawn = JSON.stringify(rows);
    fill(byId("try-this-list"), ...rows.map((row, number) => row && item(row, number)));
  });
  // The account needs the room once there is a fault, also one that is a scenario's setting, or a problem.
  // The user may still open this again.
  store.watch(["trace"], (state) => {
    const { accounts, done, explaining } = state.trace;
    const lines = accounts.at(-1)?.lines ?? [];
    const hasRow = lines.some(
      ({ changes, number, word }) => changes.length > 0 || word || (number && openedPreset(state)),
    );
    if (hasFault === hasRow || (hasFault && (explaining || !done))) return;
    hasFault = !hasFault;
    const root = byId("try-this");
    if (root.matches(":focus-within")) root.querySelector("summary")?.focus();
    root.toggleAttribute("open", !hasFault);
  });
}
