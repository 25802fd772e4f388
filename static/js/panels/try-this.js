// “Try this” in the side panel of free play: the protocol's classic faults. See TryThis in wire.js.
import { faultsSince } from "../interventions/latest-faults.js";
import { isPastLimit } from "../interventions/intervention.js";
import { viewOf } from "../player/session.js";
import { withChanges } from "../player/undo-history.js";
import { latestAnnotation } from "../run/latest-annotation.js";
import { joinUntil } from "../text/live-text.js";
import { button, byId, el, fill, icon, setText, show } from "../ui/dom.js";

/** @typedef {import("../wire.js").TryThis} TryThis */
/** @typedef {Pick<import("./way-out.js").Hands, "act" | "replay"> & {chosen: () => void}} Hands */

/** @param {import("../store.js").State} state @returns {TryThis[]} */
function triesAt({ trace: { events }, count, offersActions, hidesSituation, aim }) {
  if (!offersActions || hidesSituation || aim) return [];
  // Python offers no fault before the nodes have started, so the start of a run shows the end of tick 0.
  let end = count;
  while (events[end]?.at === 0) end += 1;
  return latestAnnotation(events, "tries", end) ?? [];
}

/** What a click does, in one sentence. @param {Pick<TryThis, "replays">[]} tries */
export function captionOf(tries) {
  const replayed = [...new Set(tries.map(({ replays }) => replays))];
  const each = tries.length > 1 ? "Each" : "It";
  if (replayed.every((one) => !one)) return `${each} happens now.`;
  const what = replayed.filter(Boolean).join(" or ");
  return replayed.includes("") ? `Each acts now or replays ${what}.` : `${each} replays ${what}.`;
}

/** @param {import("../store.js").Store} store @param {Hands} hands */
export function createTryThis(store, { act, replay, chosen }) {
  let drawn = "";
  let hasFault = false;

  /** @param {TryThis} one */
  const whyNot = (one) =>
    one.why_not || (one.at === null && isPastLimit(viewOf(store)) ? "The run has reached its limit." : "");

  /** @param {number} number */
  function choose(number) {
    const state = store.get();
    const tries = triesAt(state);
    const one = tries[number];
    if (!one || whyNot(one)) return;
    chosen();
    if (one.at === null) {
      act({ add: null, also: one.do.map((text) => `${text}@${viewOf(store).next}`), remove: [], plays: true });
      return;
    }
    const replaced = [...tries.flatMap((other) => other.do), ...faultsSince(state, one.undo_since ?? one.at)];
    replay(withChanges(joinUntil(state), replaced, one.do), one.at);
  }

  /** @param {{label: string, reason: string, occurred: boolean}} row @param {number} number */
  const item = ({ label, reason, occurred }, number) =>
    el(
      "li",
      {},
      button(
        // With `disabled`, the button would lose the keyboard's focus.
        {
          class: "button",
          "data-key": number,
          "aria-disabled": reason ? "true" : null,
          "aria-current": occurred && "true",
        },
        () => choose(number),
        icon(occurred ? "holds" : "fault"),
        el("span", {}, label, reason ? el("small", {}, reason) : null),
      ),
    );

  store.watch(["trace", "count", "offersActions", "hidesSituation", "aim"], (state) => {
    const tries = triesAt(state);
    const rows = tries.map((one) => ({ label: one.label, reason: whyNot(one), occurred: one.occurred }));
    setText(byId("try-this-caption"), captionOf(tries));
    if (JSON.stringify(rows) === drawn) return;
    drawn = JSON.stringify(rows);
    show(byId("try-this"), rows.length > 0);
    fill(byId("try-this-list"), ...rows.map(item));
  });
  // The account needs the room once there is a fault. The user may still open this again.
  store.watch(["trace"], ({ trace: { accounts, done, explaining } }) => {
    const hasRow = accounts.at(-1)?.lines.some(({ changes }) => changes.length > 0) ?? false;
    if (hasFault === hasRow || (hasFault && (explaining || !done))) return;
    hasFault = !hasFault;
    const root = byId("try-this");
    if (root.matches(":focus-within")) root.querySelector("summary")?.focus();
    root.toggleAttribute("open", !hasFault);
  });
}
