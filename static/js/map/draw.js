/**
 * Draws the map as it is at the playhead: channels, partitions, nodes, and messages in flight.
 *
 * @typedef {import("./messages.js").Flight} Flight
 * @typedef {import("./arrangement.js").Places} Places
 * @typedef {import("../diagram/layout/view.js").View & {times: ArrayLike<number>}} View
 */

import { headsOf } from "../diagram/draw/lifeline-heads.js";
import { lengthOf, makeDot, makeLine, makeNode, put, shapeLine, shapeNode } from "./elements.js";
import { placePlates, spotsOn } from "./labels.js";
import { channelsOf } from "./messages.js";
import { ringOf } from "./node-positions.js";
import { partitionLine } from "./partitions.js";
import { chipFields, chipOf } from "../node-state/chips.js";
import { isPartial, partitionsAt, partitionText } from "../run/cut-links.js";
import { bothCopies, isSecondCopy, nodesAt } from "../run/twins.js";
import { labelOf, messageName, nodeTitle } from "../text/format.js";
import { html, reconcile, setAttributes, svg, textMeasure, write } from "../ui/svg.js";

/** Up to `each` messages in flight have a label each. Of more, equal ones share a label, and
 * beyond `most` labels only the chosen message has one. */
const LABELS = { each: 4, most: 10 };
/** The colours of the roles, in the order of their first nodes. Terms and values get these last. */
const ROLE_HUES = [5, 3, 4, 0, 2, 1];
/** The width of the band that joins the copies of a twin, in radii of a disc. */
const TWINS_RADII = 1.4;
/** Texts are measured at this size. */
const MEASURED_PX = 100;

/** @typedef {ReturnType<typeof createMapLayers>} Frame */

/** @param {HTMLElement} root */
export function createMapLayers(root) {
  const sheet = (/** @type {string} */ name) =>
    svg("svg", { class: `mp-sheet mp-${name}`, "aria-hidden": "true" });
  const channels = svg("path", { class: "mp-channels" });
  const ring = svg("polygon", { class: "mp-ring" });
  const walls = svg("g");
  const ground = sheet("ground");
  const gutters = svg("path", { class: "mp-gutters" });
  const twins = svg("path", { class: "mp-twins" });
  ground.append(ring, gutters, twins, channels, walls);
  const lines = sheet("lines");
  const nodes = html("div", { role: "group", "aria-label": "Nodes" });
  const dots = html("div", { role: "group", "aria-label": "Messages in flight" });
  const plates = html("div", { "aria-hidden": "true" });
  const more = html("p", { class: "mp-more" });
  const sides = html("p", { class: "mp-sides" });
  const part = html("button", { type: "button", class: "mp-part", hidden: true }, ["Partition…"]);
  root.classList.add("mp");
  root.replaceChildren(ground, lines, nodes, dots, plates, more, sides, part);
  const widthOf = textMeasure(`700 ${MEASURED_PX}px`);
  const measure = (/** @type {string} */ text) => widthOf(text) / MEASURED_PX;
  return { root, ground, ring, twins, channels, gutters, walls, lines, nodes, dots, plates, more, sides, part, measure };
}

/** @typedef {import("./labels.js").Label & {attributes: import("../ui/svg.js").Attributes}} Label */

/** What has been placed in an arrangement. It stays there for as long as it is shown.
 * @type {WeakMap<Places, {walls: Map<string, import("./partitions.js").Wall>, plates: Map<string, import("./labels.js").Plate>}>} */
const placed = new WeakMap();

/** @param {Places} places */
function placedIn(places) {
  const known = placed.get(places) ?? { walls: new Map(), plates: new Map() };
  placed.set(places, known);
  return known;
}

/** A declared ring, who has spoken to whom unless everybody does, and the partitions.
 * @param {Frame} frame @param {View} view @param {Places} places @returns {Label[]} of the partitions */
export function drawGround({ root, ring, twins, channels, gutters, walls }, { trace, description, story, count }, places) {
  const known = placedIn(places).walls;
  const ids = [...places.at.keys()];
  const cuts = partitionsAt(story, count).map((one) => {
    const { kind, groups, oneway } = one;
    const key = `${kind} ${oneway} ${JSON.stringify(groups)}`;
    const wall = known.get(key) ?? partitionLine(places, groups);
    known.set(key, wall);
    const look = isPartial(groups, ids) ? "link" : oneway ? "leaky" : kind === "hold" ? "holding" : "solid";
    const text = look === "solid" ? "partition" : kind === "hold" ? "partition: messages wait" : partitionText(one, ids, (id) => nodeTitle(trace, id));
    return { key, text, look, ...wall, attributes: { "data-kind": kind } };
  });
  const corners = ringOf(description?.layout, trace.header?.nodes ?? []).flatMap((id) => places.at.get(id) ?? []);
  setAttributes(ring, { points: corners.map(({ x, y }) => `${Math.round(x)},${Math.round(y)}`).join(" ") });
  setAttributes(channels, { d: places.shape === "clique" ? "" : channelsOf(story, places, count) });
  const pairs = ids.filter(isSecondCopy).map((id) => bothCopies(id).map((copy) => places.at.get(copy)));
  setAttributes(twins, { d: pairs.map(([a, b]) => `M${a?.x} ${a?.y}L${b?.x} ${b?.y}`).join(""), "stroke-width": TWINS_RADII * places.r });
  const sided = cuts.filter(({ look }) => look === "solid" || look === "holding");
  setAttributes(root, { "data-sides": sided.length > 0 });
  setAttributes(gutters, { d: sided.map(({ d }) => d).join("") });
  reconcile(walls, cuts, ({ key }) => key, () => svg("path", { class: "mp-wall" }),
    (path, { d, look }) => setAttributes(path, { d, "data-look": look }));
  return cuts;
}

/** @param {Frame} frame @param {View} view @param {Places} places
 * @param {import("../run/state.js").State} state @param {boolean} controls whether the captions have one */
export function drawNodes({ nodes, measure }, { trace, description, selection, count }, places, state, controls) {
  const chosen = selection?.type === "node" ? selection.id : null;
  const all = nodesAt(trace.header, state);
  const roles = [...new Set(all.map(({ role }) => role))];
  const fields = description?.raw_fields ? chipFields(description, trace.header) : null;
  const bodies = headsOf(all, state).map((head, index) => {
    const node = state.nodes[head.id];
    const chip = fields && node?.up ? chipOf(head.id, node.state, fields) : "";
    return {
      ...head, detail: (head.status === "traitor" && head.ownWord) || head.detail || (chip === head.word ? "" : chip),
      hue: (node?.status ?? (node?.up ? null : lastStatus(trace, head.id, count)))?.hue,
      roleHue: ROLE_HUES[roles.indexOf(all[index].role) % ROLE_HUES.length],
    };
  });
  const tabbed = chosen ?? bodies[0]?.id;
  reconcile(nodes, bodies, ({ id }) => id, makeNode, (element, body) =>
    shapeNode(element, body, places, { chosen: body.id === chosen, tabbed: body.id === tabbed, controls, measure }));
}

/** Whom each copy of a twin talks to. @param {View} view @param {import("../run/state.js").State} state */
export const twinSides = ({ trace }, state) =>
  headsOf(nodesAt(trace.header, state), state).flatMap(({ side }) => side ?? []).join("\n");

/** A node that is down is hatched in the colour of this status.
 * @param {import("../types.js").Trace} trace @param {string} id @param {number} count */
function lastStatus({ events }, id, count) {
  let seq = count - 1;
  while (seq >= 0 && !(events[seq].node === id && events[seq].status)) seq -= 1;
  return events[seq]?.status;
}

/** @param {Flight} flight */
const isQuiet = ({ message }) => message.look?.weight === "quiet";

/** @param {Flight} flight */
const hueOf = (flight) => (isQuiet(flight) ? null : flight.message.look?.hue ?? null);

/** @param {View} view @param {Places} places @param {Flight[]} flights @param {string|null} chosen
 * @returns {Label[]} */
export function flightLabels({ description, stepMessages }, places, flights, chosen) {
  const textOf = (/** @type {Flight} */ { message }) => labelOf(message, description);
  const keyOf = (/** @type {Flight} */ flight) => `${flight.key} ${textOf(flight)}`;
  const loud = flights.filter((one) => stepMessages || !isQuiet(one));
  // A shared label stays on its line. A new one takes the longest line, which has the most room.
  const rank = (/** @type {Flight} */ one) => (one.stage === "lost" ? 0 : placedIn(places).plates.has(keyOf(one)) ? Number.MAX_VALUE : lengthOf(one));
  const bestLast = loud.sort((one, other) => rank(one) - rank(other));
  const shared = [...new Map(bestLast.map((one) => [textOf(one), one])).values()];
  const usual = loud.length <= LABELS.each ? [...shared, ...loud] : shared.length <= LABELS.most ? shared : [];
  return [...new Set([...flights.filter(({ key }) => key === chosen), ...usual])].map((flight) => ({
    key: keyOf(flight), text: textOf(flight), spots: spotsOn(flight, places.em),
    attributes: {
      "data-name": flight.key, "data-hue": hueOf(flight), "data-lie": flight.message.lie,
      "data-stage": flight.stage, "data-chosen": flight.key === chosen,
    },
  }));
}

/** @param {Frame} frame @param {Places} places @param {Label[]} labels */
export function drawPlates({ plates, measure }, places, labels) {
  const known = placedIn(places);
  known.plates = placePlates(labels, places, measure, known.plates);
  const shown = labels.flatMap((label) => {
    const plate = known.plates.get(label.key);
    return plate ? [{ ...label, plate }] : [];
  });
  reconcile(plates, shown, ({ key }) => key, () => html("span", { class: "mp-plate" }), (element, { plate, attributes }) => {
    write(element, plate.lines.join("\n"));
    put(element, plate);
    setAttributes(element, attributes);
  });
}

/** @param {Frame} frame @param {View} view @param {Places} places @param {Flight[]} flights
 * @param {string|null} chosen */
export function drawFlights({ lines, dots }, view, { em }, flights, chosen) {
  const look = (/** @type {Flight} */ flight) => ({ hue: hueOf(flight), chosen: flight.key === chosen, em });
  const keyOf = (/** @type {Flight} */ { key }) => key;
  reconcile(lines, flights, keyOf, makeLine, (group, flight) => shapeLine(group, flight, look(flight)));
  const tabbed = flights.find(({ key }) => key === chosen) ?? flights[0];
  reconcile(dots, flights, keyOf, makeDot, (element, flight) => {
    const { hue, chosen: picked } = look(flight);
    const label = labelOf(flight.message, view.description);
    setAttributes(element, {
      "data-hue": hue, "data-lie": flight.message.lie, "data-stage": flight.stage,
      "data-weight": flight.message.look?.weight, "data-chosen": picked, "aria-current": picked, title: label,
      tabindex: flight === tabbed ? 0 : -1,
      "aria-label": messageName(flight.message, { ...view, spoilers: false }),
    });
  });
}
