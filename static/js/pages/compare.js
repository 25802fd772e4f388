// The compare page: two runs, one time axis, one playhead, one link.
import { onHtmxFailure } from "../connection/htmx-failures.js";
import { drawDifferences } from "../compare/differences.js";
import { showExcerpts } from "../compare/excerpts.js";
import {
  compareAddress, descriptionAddress, readTick, SIDES, withChange, withFault, withoutPiece,
} from "../compare/link.js";
import { createPane } from "../compare/pane.js";
import { createRunSwitch } from "../compare/run-in-front.js";
import { listenForImports } from "../import/drop-and-paste.js";
import { bestTick, createSharedPlayhead } from "../compare/shared-playhead.js";
import { leaderOf, scrollTogether } from "../compare/shared-scrolling.js";
import { sharedRuler } from "../compare/shared-time-scale.js";
import { sharedShortcuts } from "../compare/shortcuts.js";
import { createConnectionBanner } from "../connection/status.js";
import { printWhole } from "../diagram/before-and-after-print.js";
import { loadGlossary } from "../glossary/lazy-loading.js";
import { createMenu } from "../interventions/menu.js";
import { createHelp } from "../panels/help.js";
import { drawPlay, drawPosition, listenToControls } from "../panels/playback-controls.js";
import { listenToKeys } from "../panels/shortcuts.js";
import { createSidePanel } from "../panels/side-panel.js";
import { listenToUndoButtons } from "../panels/undo-buttons.js";
import { createHistory, entryOf } from "../player/undo-history.js";
import { shareComparison } from "../share/comparison.js";
import { fragmentOf } from "../text/link-text.js";
import { byId, el, set, setText } from "../ui/dom.js";
import { letBackClose, NARROW } from "../ui/back-closes.js";
import { createDropDowns } from "../ui/drop-down.js";
import { siteOrigin } from "../ui/site.js";
import { createToasts } from "../ui/toast.js";

/** @typedef {import("../interventions/intervention.js").Held} Held */
/** @typedef {import("../compare/link.js").Side} Side */

const STATE_HIDDEN = "&state=hidden";
const WRITE_MS = 250;

const toast = createToasts(byId("toasts"));
const retry = () => panes.forEach((pane) => pane.retry());
const banner = createConnectionBanner(byId("connection"), retry);
const links = new Map(SIDES.map((side) => [side, "connecting"]));
/** What the server has said of the link last. */
const told = () => byId("pair").dataset;
/** @type {{side: Side, held: Held} | null} what the menu is about */
let taken = null;
/** @type {ReturnType<typeof setTimeout> | undefined} */
let writing;
/** The element that sent the latest request, until its answer is on the page. @type {Element | null} */
let asking = null;
const linkHidesState = fragmentOf(location).includes(STATE_HIDDEN);
const linkedTick = readTick(fragmentOf(location));

/** @type {import("../compare/pane.js").Pane[]} */
const panes = SIDES.map((side) => createPane(side, told()[side] ?? "", linkedTick ?? Number(told().at ?? 0), {
  drawn: () => draw(),
  take: (held, anchor) => {
    taken = { side, held };
    menu.open(held, anchor);
  },
  scrub: (y) => joint.seekPlace(y),
  led: () => leaderOf(panes).side !== side,
  bad: (sentence, more) => toast(sentence, { ...more, bad: true }),
  link: (link, loss) => {
    links.set(side, link);
    banner([...links.values()].find((one) => one !== "open") ?? "open", loss);
  },
}));

const alignScrolling = scrollTogether(panes);

const browser = createHistory(window.history, told().pair ?? "", returnTo, compareAddress);
const joint = createSharedPlayhead({
  move: (spot, rate) => {
    for (const pane of panes) pane.move(spot, rate);
    if (rate === 0 || joint.count !== Number(byId("place").dataset.count)) moved(joint.count);
  },
  playing: (playing) => {
    drawPlay(playing);
    byId("joint-say").setAttribute("aria-live", playing ? "off" : "polite");
  },
});
joint.want(linkedTick);

const menu = createMenu(byId("menu"), view, {
  act: (action) => taken && change(withChange(browser.current(), action, whereTo(taken))),
  back: (held) => (held.type === "node" || held.type === "message")
    && paneOf().diagram.focus(held),
});
const sidePanel = createSidePanel({ drawn: () => {}, closed: menu.close });
const table = sharedShortcuts(joint, {
  undo: browser.undo, redo: browser.redo, help: () => help.open(), release: sidePanel.close,
  flip: createRunSwitch(),
});
const help = createHelp(table, ["help"]);
listenToKeys(document, table, {
  single: help.single, busy: () => document.querySelector("dialog[open]") !== null,
});
listenToControls(joint);
byId("replay").addEventListener("click", () => {
  joint.seek(0);
  joint.toggle();
});
const dropDowns = createDropDowns(document.body);
letBackClose(window, {
  closerOfTopmost: () => {
    if (menu.isOpen()) return menu.close;
    if (dropDowns.isOpen()) return () => dropDowns.close(true);
    return byId("sheet-close").offsetParent === null ? null : sidePanel.close;
  },
  isPrevious: (state) => entryOf(state)?.index === browser.index() - 1,
  isOnlyEntry: () => browser.index() === 0 && !browser.canRedo(),
});
listenToUndoButtons({
  ...browser,
  undo() {
    // Undo goes back in the browser's history, which would only close the sheet.
    if (matchMedia(NARROW).matches) sidePanel.close();
    browser.undo();
  },
});
shareComparison(document.body, () => {
  if (joint.playing) joint.seek(joint.count);
  return link() + (byId("diagram").hasAttribute("data-folded") ? STATE_HIDDEN : "");
}, { arrange: () => showExcerpts(document.body, panes, joint.tick) });
listenForImports(document);
printWhole(window, draw, link, SIDES.map((side) => byId(`${side}-picture`)));
for (const side of SIDES) byId(`${side}-fold`).addEventListener("click", toggleViews);
if (linkHidesState || matchMedia("(max-height: 27rem)").matches) toggleViews();
settle();

/** Hides or shows the state views of both runs, so that the diagrams stay aligned. */
function toggleViews() {
  const folded = byId("diagram").toggleAttribute("data-folded");
  for (const side of SIDES) setText(byId(`${side}-fold`), folded ? "Show state" : "Hide state");
}

/** Both runs have grown or changed: one ruler for them, and the playhead on it. */
function draw() {
  const states = panes.map((pane) => pane.get());
  const ruler = sharedRuler(states);
  for (const pane of panes) pane.draw(ruler);
  const open = !panes.every((pane) => pane.ready());
  if (!open) loadGlossary(states.map(({ description }) => description.slug));
  const best = bestTick(states.map(({ trace }) => trace.events), Number(told().at));
  // The end of a long run is not loaded, so its link opens at the start.
  const start = best === Infinity && laterEnd() > 0 ? 0 : best;
  joint.measure(ruler, panes.map(({ diagram }) => diagram.times()), open, start);
  alignScrolling();
  loadAhead(joint.tick);
}

/** The last tick of the link's runs while only their beginnings are loaded; else 0. */
function laterEnd() {
  return Math.max(...panes.map((pane) => pane.laterEnd()));
}

/** @param {number} tick that the playhead needs */
function loadAhead(tick) {
  if (!panes.every((pane) => pane.ready())) return;
  for (const pane of panes) pane.loadAhead({ tick, isAtEnd: joint.count >= joint.length });
}

/** The playhead stands after another tick. @param {number} count */
function moved(count) {
  const states = panes.map((pane) => pane.get());
  const said = SIDES.map((side, n) => `${states[n]?.name}: ${byId(`${side}-situation`).textContent} ${byId(`${side}-say`).textContent}`);
  set(byId("place"), { "data-count": count });
  const spoken = `Tick ${joint.tick}. ${said.join(" ")}`;
  drawPosition(joint, `Tick ${joint.tick} of ${Math.max(joint.lastTick, laterEnd())}`, spoken);
  setText(byId("joint-say"), spoken);
  drawDifferences(states);
  loadAhead(joint.tick);
  clearTimeout(writing);
  writing = setTimeout(write, WRITE_MS);
}

/** The address follows the playhead, until another one is asked for. */
function write() {
  clearTimeout(writing);
  if (!asking) browser.write(joint.auto ? null : joint.tick, "");
}

/** What the actions are judged by, on the side that is in hand. */
function view() {
  const { trace, story, description, count, now } = paneOf().get();
  return { trace, story, description, count, now, next: joint.next };
}

function paneOf() {
  return panes[taken ? SIDES.indexOf(taken.side) : 0] ?? panes[0];
}

/** A node is changed on both sides, a message on its own.
 * @param {{side: Side, held: Held}} thing */
function whereTo({ side, held }) {
  const { accidents } = paneOf().get().description;
  const mishap = accidents.find((one) => one.name === told().accident)?.do ?? [];
  return { side, mishap, shared: held.type !== "message" };
}

/** The change is a step of the history at once, so the next action builds on it, and Undo takes it back,
 * also before the server has answered. @param {string} text */
function change(text) {
  write();
  const step = browser.push(text, joint.auto ? null : joint.tick);
  showUndo();
  ask(text, step);
}

/** Asks the server what a link comes to. Only the answer to the latest request reaches the page.
 * @param {string} text @param {import("../player/undo-history.js").Step | null} [step] is withdrawn if the request fails */
async function ask(text, step) {
  // htmx queues and drops the requests of one element, so each request gets its own.
  const source = document.body.appendChild(el("div", { hidden: true }));
  asking = source;
  source.addEventListener("htmx:before:swap", (event) => asking === source || event.preventDefault());
  onHtmxFailure(source, (sentence) => {
    if (asking !== source) return;
    toast(sentence, { bad: true });
    if (step) browser.withdraw(step, () => told().pair ?? "");
  });
  joint.hold();
  const { htmx } = /** @type {any} */ (window);
  if (htmx) await htmx.ajax("GET", descriptionAddress(text), { source, target: "#pair", swap: "outerMorph" });
  else toast("A part of this page could not be loaded. Reload the page.", { bad: true });
  source.remove();
  if (asking !== source) return;
  asking = null;
  answered();
}

function answered() {
  const { pair = "", problem, hint } = told();
  if (problem) toast(problem, { hint, bad: true });
  if (pair !== browser.current()) {
    browser.settle(pair);
    browser.write(readTick(fragmentOf(location)), "");
  }
  for (const pane of panes) pane.open(told()[pane.side] ?? "", joint.wantedTick);
  settle();
  drawDifferences(panes.map((pane) => pane.get()));
}

/** The way back and on, as far as there is one; and the accident that has happened. */
function settle() {
  const { accident, look = "" } = told();
  setText(byId("look"), look);
  if (accident) /** @type {HTMLSelectElement} */ (byId("accident")).value = accident;
  showUndo();
}

function showUndo() {
  byId("undo").toggleAttribute("disabled", !browser.canUndo());
  byId("redo").toggleAttribute("disabled", !browser.canRedo());
}

/** @param {any} state of the history */
function returnTo(state) {
  const text = browser.moved(state);
  const tick = readTick(fragmentOf(location));
  showUndo();
  if (text !== null && (asking || text !== told().pair)) {
    joint.want(tick);
    ask(text);
  } else if (tick !== null) {
    loadAhead(tick);
    joint.seekTick(tick);
    if (!panes.every((pane) => pane.ready())) joint.want(tick);
  }
}

window.addEventListener("popstate", ({ state }) => returnTo(state));
byId("notices").addEventListener("click", ({ target }) => {
  const close = /** @type {Element} */ (target).closest("[data-dismiss]");
  close?.closest(".notice")?.remove();
});
byId("side-panel").addEventListener("change", ({ target }) => {
  const { id, value } = /** @type {HTMLSelectElement} */ (target);
  if (id === "accident") change(withFault(browser.current(), value));
});
byId("side-panel").addEventListener("click", (event) => {
  const hit = /** @type {Element} */ (event.target).closest("[data-remove]");
  if (!hit) return;
  byId("changes-title").focus();
  change(withoutPiece(browser.current(), hit.getAttribute("data-remove") ?? ""));
});
/** The canonical link to both runs at this tick. */
function link() {
  const text = siteOrigin() + compareAddress(browser.current(), joint.tick);
  setText(byId("print-link"), text);
  return text;
}
