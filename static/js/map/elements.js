/**
 * Makes the elements of the map. Nodes and messages in flight are buttons; everything else is
 * only a picture.
 *
 * @typedef {import("./messages.js").Flight} Flight
 * @typedef {import("./arrangement.js").Places} Places
 * @typedef {import("../diagram/draw/lifeline-heads.js").Head & {roleHue: number}} Body
 */

import { CONTROLS_PX, titleInDisc } from "./captions.js";
import { html, setAttributes, svg, write } from "../ui/svg.js";

/** The length of an arrow's tip, in em. */
const TIP_EM = 0.65;
const CROSS = "M-6 -6L6 6M6 -6L-6 6";
const BAR = "M0 -8V8";
/** So short that it fits under a small disc. @type {{[status: string]: string}} */
const SIGNS = { down: "✕", paused: "‖", traitor: "⚑" };

/** @param {Element} element @param {{x: number, y: number, w: number, h: number}} box centre and size, px */
export function put(element, { x, y, w, h }) {
  const edges = { left: x - w / 2, top: y - h / 2, width: w, height: h };
  for (const [name, value] of Object.entries(edges)) {
    /** @type {HTMLElement} */ (element).style.setProperty(name, `${px(value)}px`);
  }
}

/** @param {Body} body */
export const makeNode = ({ id }) => html("button", { type: "button", class: "mp-node", "data-id": id }, [
  html("span", { class: "mp-disc", "aria-hidden": "true" }, [html("span"), " ", html("span"), html("span", { class: "mp-sign" })]),
  " ",
  html("span", { class: "mp-caption" }, ["title", "status", "detail"].flatMap((part) => [" ", html("span", { class: `mp-${part}` })])),
]);

/** @param {Element} element @param {Body} body @param {Places} places
 * @param {{chosen: boolean, tabbed: boolean, controls: boolean, measure: import("./captions.js").Measure}} look */
export function shapeNode(element, body, { at, captions, r }, { chosen, tabbed, controls, measure }) {
  const [disc, caption] = element.children;
  const [title, status, detail] = caption.children;
  const inDisc = titleInDisc(body.title, r, measure);
  const lines = inDisc ?? titleInDisc(body.initial, r, measure) ?? [{ text: body.initial, px: r }];
  for (const index of [0, 1]) {
    write(disc.children[index], lines[index]?.text ?? "");
    /** @type {HTMLElement} */ (disc.children[index]).style.fontSize = `${px(lines[index]?.px ?? 0)}px`;
  }
  write(disc.children[2], body.powerLost ? "ϟ" : SIGNS[body.status] ?? "");
  write(title, inDisc ? "" : body.title);
  write(status, body.word);
  write(detail, body.clock ?? body.detail);
  const { x, y } = at.get(body.id) ?? { x: 0, y: 0 };
  put(element, { x, y, w: 2 * r, h: 2 * r });
  const room = captions.get(body.id);
  const control = controls ? CONTROLS_PX.h : 0;
  if (room) put(caption, { x: room.x - x + r, y: room.y - y + r + (room.below ? control : -control) / 2, w: room.w, h: room.h - control });
  else caption.removeAttribute("style");
  setAttributes(caption, { "data-side": room?.side, "data-align": room?.below ? "start" : controls || (room && room.y < y - r) ? "end" : null });
  setAttributes(element, {
    "data-hue": body.hue ?? body.roleHue, "data-by-role": (body.hue ?? null) === null,
    "data-lasts": body.lasts || null, "data-filled": body.filled, "data-status": body.status, "data-chosen": chosen,
    "aria-current": chosen,
    tabindex: tabbed ? 0 : -1, title: body.title,
    // Voice control finds a button by its visible words, in their order.
    "aria-label": [!inDisc && body.initial, body.title, body.word, body.clock ?? body.detail].filter(Boolean).join(", "),
  });
}

/** @param {Flight} flight */
export const makeDot = ({ key }) => html("button", {
  type: "button", class: "mp-dot", "data-name": key, tabindex: -1,
}, [html("span", { class: "mp-head", "aria-hidden": "true" })]);

/** A line is dotted, and solid as far as its message has come: the trail slides into a window along it.
 * @param {Flight} flight */
export const makeLine = ({ key }) => svg("g", { class: "mp-line", "data-name": key }, [
  ...["hit", "way", "tip", "cross"].map((part) => svg("path", { class: `mp-${part}` })),
  svg("g", {}, [svg("svg", { y: -5, height: 10 }, [svg("path", { class: "mp-trail" })])]),
]);

/** @param {Flight} flight @returns {number} px */
export const lengthOf = ({ path: { x0, y0 }, to }) => Math.hypot(to.x - x0, to.y - y0);

/** The trail of a line, and how it moves. @param {Element} group @param {Flight} flight
 * @returns {import("../diagram/draw/playhead-animation.js").Mover} */
export const trailOf = (group, { path }) => ({
  element: /** @type {HTMLElement} */ (group.querySelector(".mp-trail")),
  way: { ...path, x0: 0, y0: 0, x1: Math.hypot(path.x1 - path.x0, path.y1 - path.y0), y1: 0 },
});

/** @param {number} n */
const px = (n) => Math.round(n * 10) / 10;

/** @param {Element} group @param {Flight} flight @param {{hue: number|null, chosen: boolean, em: number}} look */
export function shapeLine(group, flight, { hue, chosen, em }) {
  const { message, path, to, stage } = flight;
  const [hit, way, tip, cross, turned] = group.children;
  const degrees = (Math.atan2(to.y - path.y0, to.x - path.x0) * 180) / Math.PI;
  setAttributes(turned, { transform: `translate(${px(path.x0)} ${px(path.y0)}) rotate(${degrees.toFixed(2)})` });
  setAttributes(turned.children[0], { width: px(Math.max(lengthOf(flight) - (TIP_EM * em) / 2, 0)) });
  setAttributes(turned.children[0].children[0], { d: `M0 5h${-px(lengthOf(flight))}` });
  const d = `M${px(path.x0)} ${px(path.y0)}L${px(to.x)} ${px(to.y)}`;
  setAttributes(group, {
    "data-hue": hue, "data-stage": stage, "data-fate": message.fate, "data-lie": message.lie,
    "data-weight": message.look?.weight, "data-chosen": chosen,
  });
  setAttributes(hit, { d });
  setAttributes(way, { d });
  setAttributes(tip, { d: tipOf(path, to, TIP_EM * em) });
  const died = stage === "lost" || (stage === "done" && message.fate !== "delivered");
  setAttributes(cross, {
    d: died ? (message.fate === "withheld" ? BAR : CROSS) : "",
    transform: `translate(${px(path.x1)} ${px(path.y1)})`,
  });
}

/** @param {Flight["path"]} path @param {import("./node-positions.js").Point} to @param {number} size px */
function tipOf({ x0, y0 }, to, size) {
  const angle = Math.atan2(to.y - y0, to.x - x0);
  const corner = (/** @type {number} */ side) =>
    `L${px(to.x - size * Math.cos(angle + side))} ${px(to.y - size * Math.sin(angle + side))}`;
  return `M${px(to.x)} ${px(to.y)}${corner(0.45)}${corner(-0.45)}Z`;
}
