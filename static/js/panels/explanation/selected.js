// The selected thing in the side panel: what it is, why it happened, what the node knew, and what the
// person can do.
import { subjectOf, stateOfSubject } from "./selected-texts.js";
import { chainOf, mainCause, reasonOf, selectionOf } from "./reasons.js";
import { clockText } from "../../diagram/draw/clock-labels.js";
import { drawActions, keyInActions } from "../../interventions/action-list.js";
import { actionsFor, viewFor } from "../../interventions/actions.js";
import { tickOfChange } from "../../interventions/intervention.js";
import { noLieOf } from "../../interventions/traitor/named-lies.js";
import { traitorSwitch } from "../../interventions/traitor/switch-action.js";
import { viewOf } from "../../player/session.js";
import { clocksOf } from "../../run/clocks.js";
import { shortVersionAt } from "../../run/short-version.js";
import { identity } from "../../run/twins.js";
import { labelValue, nodeTitle } from "../../text/format.js";
import { button, byId, el, fill, focused, set, setText, show } from "../../ui/dom.js";
import { refill } from "../../ui/refill.js";
import { lacks } from "../../ui/site.js";
import { nodeDetails } from "../node-state.js";

/** @typedef {import("../../store.js").Store} Store */
/** @typedef {import("../../store.js").State} State */
/** @typedef {import("../../types.js").Selection} Selection */
/** @typedef {import("../../interventions/intervention.js").Action} Action */
/**
 * @typedef {object} Hands
 * @property {(selection: Selection | null) => void} select
 * @property {(change: import("../../interventions/intervention.js").Change) => void} act
 * @property {(seq: number) => void} visit goes to an event and selects it
 * @property {(cause: Selection | null) => void} mark gives the cause its number in the diagram
 * @property {(id: string) => void} desk opens the editor of what a traitor sends
 * @property {(text: string) => void} open another scenario
 * @property {(selection: Selection) => void} back gives the focus back to the diagram
 */

/** The kinds of faults that differ from the ids of their actions. @type {{[action: string]: string}} */
const FAULT_OF_ACTION = { fire: "timer", cut: "partition" };

/** @param {Store} store @param {Hands} hands */
export function createSelectedPanel(store, hands) {
  const root = byId("selected");
  const list = byId("action-list");
  /** @type {Selection | null} */
  let drawn = null;
  /** @type {number | undefined} */
  let marked;

  function actions() {
    const { selection } = store.get();
    return selection && !lacks("python") ? actionsFor(selection, viewOf(store)) : [];
  }

  /** The playhead may have moved while the fields were filled in, so the action is made anew.
   * @param {Action} chosen @param {import("../../interventions/intervention.js").Values} values */
  function choose(chosen, values) {
    const { selection } = store.get();
    const action = actions().find(({ id, reason }) => id === chosen.id && !reason);
    if (!action) return listActions();
    if (action.opens && selection?.type === "node") return hands.desk(selection.id);
    const change = action.change(values);
    if (change.add !== null || change.remove.length > 0) hands.act(change);
    return undefined;
  }

  /** @param {string} [opened] the action whose fields are shown @param {typeof fill} [drawList] */
  function listActions(opened, drawList) {
    const { taskActions, allowedFaults, selection } = store.get();
    const all = actions().filter(({ id }) => !taskActions || id === opened || taskActions.includes(id.replace(/^undo-/, "").split("-")[0]));
    show(byId("actions"), all.length > 0);
    if (opened) set(root, { "data-short": false });
    const standsAbove = (/** @type {Action} */ { isPrompted, fields, reason }) =>
      isPrompted && !(fields || reason || taskActions || allowedFaults) && selection?.type === "node";
    drawActions(list, all.filter((one) => !standsAbove(one)), { choose }, opened, drawList);
  }

  /** What the situation asks for, then the controls for which a narrow head has no room. A phone shows only them at first. @param {string} id */
  function nodeButtons(id) {
    const { allowedFaults, trace } = store.get();
    const allowed = allowedFaults && [...allowedFaults, ...trace.report?.budget.at_will ?? []];
    const isAllowed = (/** @type {Action} */ { id }) => !allowed || allowed.includes(FAULT_OF_ACTION[id.split("-")[0]] ?? id);
    const possible = actions().filter((action) => !action.reason && isAllowed(action));
    const first = possible.filter((one) => one.isPrompted || (allowed && one.id.startsWith("fire-")));
    const [power, cut] = [/^(crash|recover)$/, /^cut$/].map((ids) => possible.find((one) => ids.test(one.id)));
    const traitor = () => (possible.length > 0 ? traitorSwitch(identity(id), viewOf(store)) : null);
    const turn = (change = traitor()?.change({})) => change && hands.act(change);
    const more = () => {
      set(root, { "data-short": false });
      byId("selected-title").focus();
    };
    return [
      ...first.map((one) => button(
        { class: one.id.startsWith("fire-") ? "button node-timeout" : "button", "data-key": `act ${one.id}`,
          "data-prompted": one.isPrompted && !(one.fields || allowed) },
        () => (one.fields ? listActions(one.id) : choose(one, {})), one.label)),
      power && button({ class: "button", "data-key": power.id }, () => choose(power, {}), power.label),
      traitor() && button({ class: "button node-switch", "data-key": "traitor", role: "switch", "aria-checked": String(traitor()?.checked) }, () => turn(), "Traitor"),
      cut && button({ class: "button", "data-key": "cut" }, () => listActions(cut.id), "Partition…"),
      button({ class: "button", "data-key": "more" }, more, "More…"),
      traitor()?.help && el("p", { class: "muted" }, traitor()?.help),
    ];
  }

  /** Why a role has no switch, and the scenario that shows its misbehaviour. @param {State} state @param {string} id */
  function noLieHint(state, id) {
    const { hint, scenario } = (!state.hidesLies && noLieOf(id, state)) || {};
    if (!(hint || scenario)) return null;
    const link = scenario && button({ class: "button button-small", "data-key": "scenario", "data-needs": "python" }, () => hands.open(scenario.query), scenario.label);
    return el("div", { class: "no-lie" }, el("p", { class: "muted" }, hint), link);
  }

  /** @param {State} state */
  function draw(state) {
    const { selection, trace, story } = state;
    const subject = subjectOf(state);
    const another = selection !== drawn;
    // While the run plays, a button must not move under the pointer.
    if (!another && subject && state.playing && root.querySelector("#action-list:hover, [data-prompted]:hover")) return;
    drawn = selection;
    show(root, subject !== null);
    show(byId("overview"), subject === null);
    const cause = subject && selection?.type !== "node" ? mainCause(story, subject.seq) : undefined;
    if (cause !== marked) hands.mark(cause === undefined ? null : selectionOf(trace.events[cause], cause));
    marked = cause;
    if (!subject || !selection) return;
    if (another) root.scrollTop = 0;
    root.dataset.type = selection.type;
    if (another) set(root, { "data-short": selection.type === "node" && !state.taskActions && actions().length > 0 });
    const focusedKey = root.contains(focused()) ? focused()?.dataset.key : undefined;
    const drawButtons = another ? fill : refill;
    drawButtons(byId("node-buttons"), ...selection.type === "node" && !state.taskActions ? nodeButtons(selection.id) : []);
    setText(byId("selected-kind"), subject.kind);
    setText(byId("selected-title"), subject.title);
    // Below a state view, only a few lines fit above the actions. The rest follows after them.
    const text = subject.text && el("p", { class: "muted" }, subject.text);
    const why = whyOf(state, subject.seq);
    const above = selection.type === "node" ? 0 : 2;
    fill(byId("selected-what"), selection.type === "message" ? bodyOf(state, selection.name) : text,
      selection.type === "node" && noLieHint(state, selection.id), clockOf(state, subject.seq));
    fill(byId("selected-why"), withoutBug(state, subject.seq), ...why.slice(0, above));
    fill(byId("selected-more"), selection.type === "message" && text, ...why.slice(above), cause !== undefined && button(
      { class: "cause", "data-key": "cause" }, () => hands.visit(cause),
      el("b", {}, "1"), `Tick ${trace.events[cause].at}: ${trace.events[cause].text}`));
    const timed = ["node", "event", "gap"].includes(selection.type);
    setText(byId("actions-when"), timed ? tickOfChange(viewFor(selection, viewOf(store)), subject.node) : "");
    if (another || !list.querySelector("form")) listActions("", drawButtons);
    // An action moves above the list when the situation begins to ask for it, and back again.
    if (focusedKey && !another && !root.contains(focused())) {
      /** @type {HTMLElement | null} */ (root.querySelector(`[data-key="${CSS.escape(focusedKey)}"]`))?.focus();
    }
    const then = stateOfSubject(state, subject);
    fill(byId("node"), ...subject.node === null ? [] : [
      el("h3", {}, `${nodeTitle(trace, subject.node)} at tick ${then.tick}`), ...nodeDetails(then, subject.node)]);
    fill(byId("selected-chain"), chainOf(state, subject.seq, {
      visit: hands.visit, redraw: () => draw(store.get()), showPast: () => store.set({ causality: true }),
    }));
  }

  /** The focus goes back first, because focusing something in the diagram selects it. */
  function close() {
    const { selection } = store.get();
    if (selection && root.contains(focused())) hands.back(selection);
    hands.select(null);
  }

  byId("deselect").addEventListener("click", close);
  root.addEventListener("keydown", (event) => {
    if (event.key === "Escape") close();
    else if (!keyInActions(root, event)) return;
    event.stopPropagation();
  });
  store.watch(["trace", "count", "tick", "selection", "step", "hidesSituation", "clocks", "textbookClocks", "taskActions"], draw);
  return { close, open: listActions, focus: () => byId("selected-title").focus() };
}

/** @param {State} state @param {number} seq */
function whyOf({ trace, story, selection }, seq) {
  const event = trace.events[seq];
  if (!event) return [];
  if (selection?.type !== "node") return [el("h3", {}, "Why"), ...reasonOf(event, story)];
  return [el("h3", {}, `Last step, at tick ${event.at}`), ...event.why ? reasonOf(event, story) : [el("p", {}, event.text)]];
}

/** What the correct rule does at the step that the diagram marks. A message stands for the step that handles it.
 * @param {State} state @param {number} seq */
function withoutBug({ trace, story, selection, count, step, hidesSituation, held, sees }, seq) {
  const short = step?.closeUp?.remarks ?? shortVersionAt(trace, count);
  const handled = selection?.type === "message" ? story.byName.get(selection.name)?.end : seq;
  if (hidesSituation || held || sees || !short?.without_bug || ![seq, handled].includes(short.bug)) return null;
  return el("p", { class: "traitor" }, el("b", {}, "Without the bug: "), short.without_bug);
}

/** The logical time of an event, while the diagram shows clocks. @param {State} state @param {number} seq */
function clockOf({ trace: { events, header }, clocks: kind, textbookClocks, selection, count }, seq) {
  if (kind === "none") return null;
  const clocks = clocksOf(events, (header?.nodes ?? []).map(({ id }) => id), textbookClocks);
  const line = clocks.lines[clocks.place.get(events[seq]?.node ?? "") ?? -1];
  // A node's last step may be a timer, which textbooks do not count.
  const timed = textbookClocks && selection?.type === "node" ? line?.findLast((one) => one < count) ?? -1 : seq;
  return clocks.lane[timed] >= 0 && el("p", {}, kind === "vector" ? "Vector clock: " : "Lamport clock: ",
    el("span", { class: "clock-now" }, clockText(clocks, kind, [timed])));
}

/** Why a message was dropped, and of a lie what an honest node would have sent.
 * @param {State} state @param {string} name */
function bodyOf({ story, trace }, name) {
  const message = story.byName.get(name);
  if (!message) return null;
  const end = message.end === null ? undefined : trace.events[message.end];
  const lost = message.fate === "dropped" && end?.text;
  return el("div", { class: "message-body" },
    lost && el("p", { class: "bad" }, lost),
    ...honestVersions(message, trace.events[(story.byName.get(message.base) ?? message).sent])
      .map((honest) => el("p", { class: "traitor" }, `This is a lie. An honest node would ${honest}.`)));
}

/** @param {import("../../types.js").StoryMessage} message @param {import("../../types.js").WireEvent} sent */
function honestVersions({ body, honest }, { follows, replaces, honest_label: label, arrow }) {
  if (follows) return ["not send this message"];
  if (replaces || (label && label !== arrow?.label)) return [`send “${label}”`];
  return Object.keys(honest ? body : {}).filter((field) => labelValue(body[field]) !== labelValue(honest?.[field]))
    .map((field) => `send ${field.replaceAll("_", " ")}: ${labelValue(honest?.[field])}`);
}
