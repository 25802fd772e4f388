// “Faults” in the side panel: the account, and below it the interventions that have no row there.
import { afterPaint } from "../../ui/draw-order.js";
import { goesOn, limitOf } from "../../player/live.js";
import { frameAfter } from "../../player/playback.js";
import { lastToldTick } from "../../run/latest-annotation.js";
import { isOriginal, openedPreset, preparedChanges } from "../../run/original.js";
import { PERMISSION_KEYS, permissions } from "../../run/permissions.js";
import { isRequest } from "../../text/intervention-text.js";
import { hasEnd } from "../../text/live-text.js";
import { plural } from "../../text/format.js";
import { interventionsOf, changedScenarioName } from "../../text/run-names.js";
import { button, byId, el, icon, set, setText, show } from "../../ui/dom.js";
import { drawAccount, reconcileTexts } from "./list.js";
import { createNewestFault } from "./newest-fault.js";
import { removeButton, rowButton } from "./row-button.js";
import { scrollByWholeLines } from "./whole-lines.js";

/** @typedef {import("../../store.js").State} State */

/**
 * @typedef {object} Hands
 * @property {(count: number) => void} seek
 * @property {import("./row-button.js").Act} act
 * @property {(button: Element) => void} [copy] the picture and the link
 * @property {(showProgress: (label: string) => void) => Promise<() => void>} [loadHarmSearch]
 */

const FIND_HARM = "Search for a violation";
/** Most accounts come sooner, and the sentence would only flicker. */
const PENDING_DELAY_MS = 500;

/** @param {import("../../store.js").Store} store @param {Hands} hands */
export function createAccountSection(store, hands) {
  const [list, back] = [byId("account-lines"), byId("account-back")];
  const showNewest = scrollByWholeLines(list);
  const afterNewest = el(
    "li",
    { class: "account-actions" },
    addedRequestNote(store),
    copyButton(hands),
    harmButton(store, hands),
  );
  /** Where the playhead was before a click on a line hid the later ones.
   * @type {{events: State["trace"]["events"], count: number, tick: number} | null} */
  let left = null;
  /** @type {unknown[]} */
  let drawn = [];

  /** @param {import("../../run/account.js").Line} line */
  function visit(line) {
    const { trace, count, tick } = store.get();
    left ??= { events: trace.events, count, tick };
    hands.seek(line.count);
  }

  /** @type {Hands["act"]} */
  function act(change) {
    byId(list.offsetParent ? "why-panel" : "play").focus(); // the pressed button will be gone
    hands.act(change);
  }

  const buttonOf = (/** @type {import("../../run/account.js").Line} */ row) => rowButton(store, act, row);
  if (byId("transport").querySelector("#newest-fault"))
    createNewestFault(store, (row) => [buttonOf(row), copyButton(hands)]);
  byId("changes-open").addEventListener("click", () => {
    const others = byId("other-changes");
    set(others, { open: true });
    // The same click opens the panel, which on a phone is too low to show the list at once.
    requestAnimationFrame(() => others.scrollIntoView({ block: "nearest" }));
  });
  back.addEventListener("click", () => {
    byId("why-panel").focus();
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
    if (account !== drawn[0]) frameAfter(showNewest, 0);
    drawn = next;
    const isEmpty = account.lines.length === 0;
    set(byId("account"), { "data-empty": isEmpty, "aria-labelledby": !isEmpty && "account-heading" });
    set(byId("account"), { "data-as-opened": Boolean(openedPreset(state)) && isOriginal(state) });
    const hasOnlyNotes = account.lines.length > 0 && account.lines.every(({ sort }) => sort === "note");
    setText(byId("account-heading"), hasOnlyNotes ? "Notes" : "Faults");
    drawAccount(list, account.lines, state, {
      visit,
      buttonOf,
      afterNewest,
      scenario: store.get().description.tolerant_scenario,
    });
  });
  store.watch(
    ["trace", "account", "watchEnd", "hidesSituation"],
    afterPaint(() => drawOtherChanges(store, act)),
  );
  markPendingAccount(store, list);
  store.watch(["addedRequest"], () => frameAfter(showNewest, 0));
  store.watch(["title", "account"], (state) => {
    const { title, account, branches, description } = state;
    const isReceived = isOriginal(state) && !state.hidesSituation;
    setText(
      byId("account-title"),
      title || (isReceived && changedScenarioName(branches.root, description.presets)) || account.title,
    );
    set(byId("account-title"), { "data-by-sender": title !== "" });
  });
}

/** Marks the list as busy while the account ends before the playhead, and says why if that lasts.
 * @param {import("../../store.js").Store} store @param {HTMLElement} list */
function markPendingAccount(store, list) {
  const note = el("p", { id: "account-pending", class: "muted", role: "status" });
  list.before(note);
  let timer = 0;
  store.watch(["trace", "count", "playing"], ({ trace, count, playing }) => {
    const isBehind = trace.explaining && !playing && trace.accountedTick < lastToldTick(trace.events, count);
    if (isBehind === list.hasAttribute("aria-busy")) return;
    set(list, { "aria-busy": isBehind && "true" });
    clearTimeout(timer);
    setText(note, "");
    if (isBehind) timer = setTimeout(() => setText(note, "Parley is still looking for the causes…"), PENDING_DELAY_MS);
  });
}

/** The user did not make this request, and would wonder where it came from.
 * @param {import("../../store.js").Store} store */
function addedRequestNote(store) {
  const note = el("p", { id: "added-request", class: "muted" });
  store.watch(["addedRequest", "scenario"], ({ addedRequest, scenario }) => {
    show(note, interventionsOf(scenario).includes(addedRequest?.do[0] ?? ""));
    setText(note, addedRequest?.note ?? "");
  });
  return note;
}

/** @param {Hands} hands */
function copyButton({ copy }) {
  if (!copy) return null;
  const label = "Copy picture and link";
  /** @type {HTMLElement} */
  const element = button(
    { class: "button button-small copy-picture", "data-needs": "python", "data-key": "copy", "aria-label": label },
    () => copy(element),
    icon("copy"),
    el("span", {}, label),
  );
  return element;
}

/** Offered for a traitor that the protocol does not tolerate, and that has done no harm yet.
 * @param {import("../../store.js").Store} store @param {Hands} hands */
function harmButton(store, { loadHarmSearch }) {
  if (!loadHarmSearch) return null;
  /** @type {Promise<() => void> | undefined} */
  let search;
  /** @type {HTMLElement} */
  const element = button(
    { class: "button button-small", id: "find-harm" },
    async () => {
      search ??= loadHarmSearch((progress) => setText(element, progress || FIND_HARM));
      (await search)();
    },
    FIND_HARM,
  );
  store.watch([...PERMISSION_KEYS, "account"], (state) => {
    const { account, trace } = state;
    const breaksLater = trace.report?.properties.some((one) => one.type === "safety" && one.status === "violated");
    show(element, permissions(state).repairs && !breaksLater && account.lines.some((line) => line.find_harm));
  });
  return element;
}

/** Requests, and what comes later or has not taken effect; all interventions while a question hides the account.
 * @param {import("../../store.js").Store} store @param {Hands["act"]} act */
function drawOtherChanges(store, act) {
  const { trace, account, tick, watchEnd, hidesSituation, held } = store.get();
  const listsAll = hidesSituation && !held;
  // A new fault would stand here until its row comes.
  if (!listsAll && (!(trace.report || held) || (trace.explaining && trace.accountedTick <= tick))) return;
  const listed = new Set(account.lines.flatMap(({ changes }) => changes));
  const others = (trace.header?.do ?? []).filter(({ text }) => !listed.has(text));
  const idle = new Set(
    (trace.report?.unreached ?? trace.report?.ineffective ?? []).map((/** @type {{text: string}} */ one) => one.text),
  );
  const words = limitOf(trace)
    ? "The run was cut short before this could take effect."
    : goesOn(trace)
      ? "This has had no effect so far."
      : "This has no effect in this run.";
  const row = (/** @type {{text: string, sentence: string}} */ { text, sentence }) =>
    el(
      "li",
      { class: idle.has(text) ? "idle" : "", "data-changes": text },
      el("p", {}, sentence, idle.has(text) && el("span", { class: "idle-word" }, words)),
      removeButton(store, act, sentence, () => [text]),
    );
  const sign = (/** @type {{text: string, sentence: string}} */ one) =>
    `${one.sentence} ${idle.has(one.text) && words}`;
  reconcileTexts(
    byId("other-changes-list"),
    others,
    ({ text }) => text,
    row,
    () => {},
    sign,
  );
  show(byId("other-changes"), others.length > 0 && watchEnd === null);
  const requests = others.filter(({ text }) => isRequest(text)).length;
  const rest = others.length - requests;
  show(byId("changes-open"), others.length > 0);
  // What an author has prepared needs no attention, unless a link has it in vain.
  const state = store.get();
  const prepared = hasEnd(state.branches.root) ? preparedChanges(state) : new Set();
  const isInVain = (/** @type {string} */ text) => idle.has(text) && isOriginal(state) && !openedPreset(state);
  const hasNews = others.some(({ text }) => !isRequest(text) && (!prepared.has(text) || isInVain(text)));
  set(byId("other-changes"), { "data-on-request": !(hasNews || listsAll) });
  const counts = [requests && plural(requests, "request"), rest && plural(rest, "other change")].filter(Boolean);
  setText(byId("other-changes-title"), listsAll ? `Faults and requests: ${others.length}` : counts.join(" and "));
}
