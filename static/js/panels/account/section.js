// “Your faults” in the side panel: the account, and below it the interventions that have no row there.
import { inForce } from "../../interventions/intervention.js";
import { withoutTheirCopy } from "../../interventions/traitor/twins.js";
import { isLive } from "../../player/live.js";
import { frameAfter } from "../../player/playback.js";
import { changesOnlyOf } from "../../run/account.js";
import { plural } from "../../text/format.js";
import { byId, el, set, setText, show } from "../../ui/dom.js";
import { reconcile } from "../../ui/svg.js";
import { drawAccount, removeButton } from "./list.js";

/** @typedef {import("../../store.js").State} State */

/** @param {import("../../store.js").Store} store
 * @param {{seek: (count: number) => void, remove: (changes: string[]) => void}} hands */
export function createAccountSection(store, hands) {
  const [list, back] = [byId("account-lines"), byId("account-back")];
  /** Where the playhead was before a click on a line hid the later ones.
   * @type {{events: State["trace"]["events"], count: number, tick: number} | null} */
  let left = null;
  /** @type {unknown[]} */
  let drawn = [];

  /** @param {import("../../run/account.js").Line} line */
  function visit(line) {
    const { trace, count, tick, spoilers } = store.get();
    if (!spoilers) left ??= { events: trace.events, count, tick };
    hands.seek(line.count);
  }

  /** @param {string[]} changes */
  function remove(changes) {
    byId("account-heading").focus(); // the pressed button will be gone
    hands.remove([...changes, ...withoutTheirCopy(inForce(store.get().trace, ""), changes)]);
  }

  list.addEventListener("scroll", () => list.toggleAttribute("data-scrolled", list.scrollTop > 0), { passive: true });
  back.addEventListener("click", () => {
    byId("account-heading").focus();
    hands.seek(left?.count ?? Infinity);
  });
  store.watch(["trace", "count", "account", "notes", "watchEnd"], (state) => {
    if (left && (left.events !== state.trace.events || state.count >= left.count || state.watchEnd !== null))
      left = null;
    show(back, left !== null);
    setText(back, left ? `Back to tick ${left.tick}` : "");
    const { account, notes, watchEnd, count } = state;
    const next = [account, notes, watchEnd, account.lines.filter(({ seq }) => seq < count).length];
    if (next.every((one, place) => one === drawn[place])) return;
    // Only the list scrolls, and only for news of a run that plays or has just been changed.
    if (account !== drawn[0] && (isLive(state.trace) || watchEnd !== null)) frameAfter(showEnd, 0);
    drawn = next;
    drawAccount(list, account.lines, state, {
      visit,
      remove: (row) => remove(changesOnlyOf(row, store.get().account.lines)),
    });
  });
  store.watch(["trace", "account", "watchEnd", "hidesSituation"], (state) => drawOtherChanges(state, remove));
  store.watch(["title", "account"], ({ title, account }) => {
    setText(byId("account-title"), title || account.title);
    set(byId("account-title"), { "data-by-sender": title !== "" });
  });
  // The state views above it come later, and take their room from the list.
  new ResizeObserver(() => isLive(store.get().trace) && showEnd()).observe(list);

  function showEnd() {
    if (!list.matches(":hover, :focus-within")) list.scrollTop = list.scrollHeight;
  }
}

/** Requests, and what comes later or has not taken effect; all interventions while a question hides the account.
 * @param {State} state @param {(changes: string[]) => void} remove */
function drawOtherChanges({ trace, account, tick, watchEnd, hidesSituation }, remove) {
  show(byId("no-faults"), account.lines.length === 0 && !hidesSituation);
  // A new fault would stand here until its row comes.
  if (!hidesSituation && (!trace.report || (trace.explaining && trace.accountedTick <= tick))) return;
  const listed = new Set(account.lines.flatMap(({ changes }) => changes));
  const others = (trace.header?.do ?? []).filter(({ text }) => !listed.has(text));
  const idle = new Set((trace.report?.ineffective ?? []).map((/** @type {{text: string}} */ one) => one.text));
  const words = isLive(trace) ? "This has had no effect so far." : "This has no effect in this run.";
  const row = (/** @type {{text: string, sentence: string}} */ { text, sentence }) =>
    el(
      "li",
      { class: idle.has(text) ? "idle" : "", "data-changes": text },
      el("p", {}, sentence, idle.has(text) && el("span", { class: "idle-word" }, words)),
      removeButton(sentence, () => remove([text])),
    );
  const sign = (/** @type {{text: string, sentence: string}} */ one) => `${one.sentence} ${idle.has(one.text)}`;
  reconcile(
    byId("other-changes-list"),
    others,
    ({ text }) => text,
    row,
    () => {},
    sign,
  );
  show(byId("other-changes"), others.length > 0 && watchEnd === null);
  const requests = others.filter(({ text }) => text.startsWith("request:")).length;
  const rest = others.length - requests;
  const counts = [requests && plural(requests, "request"), rest && plural(rest, "other change")].filter(Boolean);
  setText(byId("other-changes-title"), hidesSituation ? `Faults and requests: ${others.length}` : counts.join(" and "));
}
