/**
 * The map: the nodes of a run, and the messages in flight between them. It has the same
 * functions as the diagram (update, move, focus, anchor), so either can be shown.
 *
 * @typedef {import("../types.js").Selection} Selection
 * @typedef {import("./draw.js").View} View
 * @typedef {import("./messages.js").Flight} Flight
 * @typedef {{onSelect: (selection: Selection|null) => void,
 *   onOpen: (selection: Selection, anchor: DOMRect) => void,
 *   onSide?: (side: string[], anchor: DOMRect) => void,
 *   onChange?: (change: import("../interventions/intervention.js").Change) => void}} Callbacks
 */

import { createMessageControls } from "../diagram/controls/message-controls.js";
import { createNodeControls } from "../diagram/controls/node-controls.js";
import { allowedFaults, nodeControlCount } from "../diagram/controls/quick-actions.js";
import { createPlayheadAnimation } from "../diagram/draw/playhead-animation.js";
import { PHONE_PX } from "../diagram/layout/lifelines.js";
import { nowAt } from "../diagram/layout/time-scale.js";
import { arrange } from "./arrangement.js";
import { CONTROLS_PX, statusSizes } from "./captions.js";
import { createMapLayers, drawFlights, drawGround, drawNodes, drawPlates, flightLabels, twinSides } from "./draw.js";
import { put, trailOf } from "./elements.js";
import { flightsAt } from "./messages.js";
import { sideBeside } from "./partitions.js";
import { stateAt } from "../run/messages-and-faults.js";
import { nodesAt } from "../run/twins.js";
import { withCommas } from "../text/format.js";
import { watchPlainClicks } from "../ui/plain-click.js";
import { elementByKey, setAttributes, write } from "../ui/svg.js";

/** So many messages under way are drawn singly. */
const FLIGHTS = 120;
const KEYS = new Map([["ArrowDown", 1], ["ArrowUp", -1]]);

/** @param {HTMLElement} root @param {View} first @param {Callbacks} callbacks */
export function createMap(root, first, callbacks) {
  const frame = createMapLayers(root);
  const motion = createPlayheadAnimation();
  const closed = new AbortController();
  const view = { ...first };
  /** @type {import("./arrangement.js").Places} */
  let places = { at: new Map(), captions: new Map(), r: 0, em: 0, shape: "", width: 0, height: 0 };
  /** Everything that `places` depends on. */
  let arranged = "";
  let arrangedNodes = 0;
  let width = 0;
  /** @type {Flight[]} */
  let flights = [];

  const now = () => nowAt(view.times, view.count, view.fraction);
  const hasControls = () => Boolean(callbacks.onChange) && width >= PHONE_PX && nodeControlCount(view) > 0;
  const focus = (/** @type {Selection} */ selection) => elementOf(selection)?.focus();
  const messageControls = createMessageControls(root, view, {
    ...callbacks, focus, signal: closed.signal,
    highlight: (hovered) => hovered !== view.hovered && update({ hovered }),
    messageAt: ({ target }) => /** @type {Element} */ (target).closest("[data-name]")?.getAttribute("data-name") ?? null,
  });
  const nodeControls = createNodeControls(frame.nodes, view, callbacks.onChange);

  function move() {
    motion.place(moversOf(), now(), view.rate);
    nodeControls.move();
  }

  /** @param {HTMLElement} overlay @param {string} id */
  function placeOnDisc(overlay, id) {
    const { x, y } = places.at.get(id) ?? { x: 0, y: 0 };
    put(overlay, { x, y, w: 2 * places.r, h: 2 * places.r });
    // The control is the caption's last line, or its first below the disc, so it stays in place when the
    // status gets longer.
    const caption = places.captions.get(id);
    if (!caption) return;
    const { side, below, w, h } = caption;
    const foot = caption.y + (below ? CONTROLS_PX.h - h / 2 : h / 2);
    overlay.style.setProperty("--control-x", `${(caption.x - (side * w) / 2 - x + places.r).toFixed(1)}px`);
    overlay.style.setProperty("--control-y", `${(foot - y + places.r).toFixed(1)}px`);
    setAttributes(overlay, { "data-side": side });
    // Tab reaches one node of the map, and then only the control of that node.
    for (const button of overlay.querySelectorAll("button")) button.tabIndex = overlay.hasAttribute("data-selected") ? 0 : -1;
  }

  function settle() {
    width = root.clientWidth;
    const size = { width, height: root.clientHeight };
    const nodes = nodesAt(view.trace.header, stateAt(view.trace, view.count));
    const statuses = statusSizes(view.trace, frame.measure);
    const needs = { nodes, layout: view.description?.layout, controls: hasControls() };
    const key = JSON.stringify([size, needs, [...statuses]]);
    if (key !== arranged) places = arrange({ ...needs, statuses, measure: frame.measure }, size);
    arranged = key;
    arrangedNodes = nodes.length;
    const captioned = places.captions.size > 0;
    setAttributes(root, {
      "data-nodes": captioned ? "wide" : "compact", "data-shape": places.shape, "data-controls": captioned && hasControls() && "switch",
    });
    root.style.fontSize = `${places.em}px`;
    for (const sheet of [frame.ground, frame.lines]) setAttributes(sheet, size);
    draw();
  }

  /** @returns {void} */
  function draw() {
    const state = stateAt(view.trace, view.count);
    // The second copy of a twin gets its place only once it exists.
    if (nodesAt(view.trace.header, state).length !== arrangedNodes) return settle();
    const chosen = view.selection?.type === "message" ? view.selection.name : view.hovered;
    const scene = { story: view.story, places, count: view.count, inFlight: state.inFlight, only: view.stepMessages };
    const all = flightsAt(scene, view.times, chosen);
    flights = all.slice(0, FLIGHTS);
    const partitions = drawGround(frame, view, places);
    drawNodes(frame, view, places, state, hasControls());
    nodeControls.draw(state, placeOnDisc);
    setAttributes(frame.part, { hidden: !(callbacks.onSide && callbacks.onChange && allowedFaults(view).includes("partition")) });
    write(frame.sides, twinSides(view, state));
    drawFlights(frame, view, places, flights, chosen);
    drawPlates(frame, places, [...partitions, ...flightLabels(view, places, flights, chosen)]);
    write(frame.more, all.length > FLIGHTS
      ? `${withCommas(all.length - FLIGHTS)} more messages in flight are not drawn`
      : "");
    move();
    messageControls.draw();
  }

  const moversOf = () => flights.flatMap((flight) => {
    const { key, path, stage } = flight;
    const line = elementByKey(frame.lines, key);
    const element = /** @type {HTMLElement|undefined} */ (elementByKey(frame.dots, key));
    return element && line && stage !== "future" ? [{ element, way: path }, trailOf(line, flight)] : [];
  });

  /** @param {Partial<View>} next */
  function update(next) {
    const grown = Boolean(next.trace ?? next.description) || "controls" in next || "faults" in next || "hidesTwins" in next;
    Object.assign(view, next);
    if (grown) settle();
    else draw();
  }

  /** @param {number} count @param {number} fraction @param {number} rate */
  function advance(count, fraction, rate) {
    const turned = count !== view.count || rate !== view.rate;
    Object.assign(view, { count, fraction, rate });
    if (turned) draw();
    else move();
  }

  const elementOf = (/** @type {Selection} */ selection) => /** @type {HTMLElement|undefined} */ (
    selection.type === "node" ? elementByKey(frame.nodes, selection.id)
      : selection.type === "message" ? elementByKey(frame.dots, selection.name) : undefined);

  settle();
  const resized = new ResizeObserver(settle);
  resized.observe(root);
  takeHold(root, frame, callbacks, closed.signal);
  offerPartitions(frame, () => places, callbacks, closed.signal);
  return {
    update, move: advance, focus,
    /** A step that plays has an axis of its own. @param {View["times"]} times */
    retime: (times) => times === view.times || update({ times }),
    anchor: (/** @type {Selection} */ selection) =>
      elementOf(selection)?.getBoundingClientRect() ?? null,
    close() {
      messageControls.hide();
      closed.abort();
      resized.disconnect();
      motion.stop();
      root.replaceChildren();
    },
  };
}

/** @param {Element} root @param {import("./draw.js").Frame} frame
 * @param {Callbacks} callbacks @param {AbortSignal} signal */
function takeHold(root, { nodes, dots }, { onSelect, onOpen }, signal) {
  root.addEventListener("click", ({ target }) => {
    const found = /** @type {Element} */ (target).closest("[data-id], [data-name]");
    const selection = found && selectionOf(found);
    onSelect(selection);
    if (!selection) return;
    const dot = selection.type === "message" ? elementByKey(dots, selection.name) : null;
    onOpen(selection, (dot ?? found).getBoundingClientRect());
  }, { signal });
  for (const row of [nodes, dots]) {
    row.addEventListener("keydown", (event) => walk(event, [...row.children], onSelect));
    // Tab is released on the element that it has moved the focus to.
    row.addEventListener("keyup", ({ key, target }) =>
      key === "Tab" && onSelect(selectionOf(/** @type {Element} */ (target))));
  }
}

/** A click on empty ground offers the partition that runs there, and the button one through the middle.
 * @param {import("./draw.js").Frame} frame @param {() => import("./arrangement.js").Places} places
 * @param {Callbacks} callbacks @param {AbortSignal} signal */
function offerPartitions({ root, part }, places, { onSide }, signal) {
  const isPlainClick = watchPlainClicks(root, signal);
  part.addEventListener("click", () => {
    const ids = [...places().at.keys()];
    onSide?.(ids.slice(0, Math.ceil(ids.length / 2)), part.getBoundingClientRect());
  });
  root.addEventListener("click", (event) => {
    if (part.hidden || !isPlainClick(event) || /** @type {Element} */ (event.target).closest("button, [data-name]")) return;
    const { left, top } = root.getBoundingClientRect();
    const side = sideBeside(places(), { x: event.clientX - left, y: event.clientY - top });
    if (side.length > 0) onSide?.(side, new DOMRect(event.clientX, event.clientY, 0, 0));
  }, { signal });
}

/** @param {Element} element @returns {Selection} */
function selectionOf(element) {
  const id = element.getAttribute("data-id");
  return id === null ? { type: "message", name: element.getAttribute("data-name") ?? "" }
    : { type: "node", id };
}

/** The arrow keys go from one to the next. @param {KeyboardEvent} event @param {Element[]} all
 * @param {(selection: Selection) => void} select */
function walk(event, all, select) {
  const by = KEYS.get(event.key);
  if (!by || event.ctrlKey || event.metaKey || event.altKey) return;
  event.preventDefault();
  event.stopPropagation();
  const here = all.indexOf(/** @type {Element} */ (event.target));
  const next = /** @type {HTMLElement} */ (all[(here + by + all.length) % all.length]);
  select(selectionOf(next));
  next.focus();
}
