/**
 * The ring, Crash and the traitor switch of each node. A node is itself a button, so these lie in a layer above the nodes.
 *
 * @typedef {import("../layout/view.js").View} View
 * @typedef {import("../../interventions/intervention.js").Action} Action
 * @typedef {import("../../interventions/intervention.js").Change} Change
 */

import { actionView, crashControl } from "./quick-actions.js";
import { traitorSwitch } from "../../interventions/traitor/switch-action.js";
import { tickAt } from "../../player/playback.js";
import { countdownsOf, timeLeft } from "../../run/countdowns.js";
import { identity, isSecondCopy } from "../../run/twins.js";
import { timerTitle } from "../../text/titles.js";
import { elementByKey, html, reconcile, setAttributes, svg, write } from "../../ui/svg.js";

const CONTROLS = [
  { name: "node-control", actionOf: crashControl },
  { name: "node-switch", actionOf: traitorSwitch },
];

/** @param {Element} nodes the layer of the nodes' own buttons
 * @param {View} view which its owner changes in place @param {(change: Change) => void} [onChange] */
export function createNodeControls(nodes, view, onChange) {
  const layer = html("div");
  /** @type {import("../../run/countdowns.js").NodeCountdown[]} */
  let countdowns = [];
  nodes.after(layer);

  /** @param {{id: string}} node */
  function makeOverlay({ id }) {
    const buttons = CONTROLS.map(({ name, actionOf }) => {
      const button = html("button", { type: "button", class: name, "data-node": id, "data-once": true });
      button.addEventListener("click", (event) => {
        event.stopPropagation();
        const now = actionView(view);
        const action = now && actionOf(id, now);
        if (action && !action.reason) onChange?.(action.change({}));
      });
      return button;
    });
    return html("div", { class: "node-overlay" }, [html("div", { class: "node-controls" }, buttons)]);
  }

  /** @param {import("../../run/state.js").State} state
   * @param {(overlay: HTMLElement, id: string) => void} place puts an overlay on its node */
  function draw(state, place) {
    const now = onChange ? actionView(view, state) : null;
    // In the diagram, both copies of a twin have one head. Its ring shows the earlier timeout.
    countdowns = (view.countdowns && !view.closeUp ? countdownsOf(state) : [])
      .map((one) => (elementByKey(nodes, one.node) ? one : { ...one, node: identity(one.node) }))
      .sort((a, b) => a.deadline - b.deadline)
      .filter(({ node }, index, all) => index === all.findIndex((one) => one.node === node));
    reconcile(
      layer,
      (view.trace.header?.nodes ?? []).filter(({ id }) => elementByKey(nodes, id)),
      ({ id }) => id,
      makeOverlay,
      (overlay, { id, title }) => {
        const [buttons, ring] = overlay.children;
        const countdown = countdowns.find(({ node }) => node === id);
        if (!countdown) ring?.remove();
        else {
          const timer = timerTitle(view.description, view.trace.header?.nodes ?? [], countdown.timer);
          setAttributes(ring ?? overlay.appendChild(makeRing(id)), { title: `Ticks until the ${timer}` });
        }
        setAttributes(overlay, {
          "data-selected": view.selection?.type === "node" && view.selection.id === id,
          "data-ring": elementByKey(nodes, id)?.getAttribute("data-ring"),
        });
        for (const [index, { actionOf }] of CONTROLS.entries())
          shapeControl(buttons.children[index], title || id, now && !isSecondCopy(id) ? actionOf(id, now) : null);
        place(/** @type {HTMLElement} */ (overlay), id);
      },
    );
    // Only a live run reports its playhead often enough for the rings to look smooth without a transition.
    setAttributes(layer, { "data-eased": view.rate > 0 && !view.trace.header?.live });
  }

  function move() {
    for (const countdown of countdowns) {
      const tick = view.spot?.tick ?? tickAt(view.trace.events, view.count, view.fraction);
      const { ticks, share } = timeLeft(countdown, tick);
      const [picture, number] = elementByKey(layer, countdown.node)?.children[1].children ?? [];
      setAttributes(picture.children[1], { "stroke-dashoffset": (1 - share).toFixed(3) });
      write(number, String(ticks));
    }
  }

  return { draw, move };
}

/** A screen reader finds the timers in the node's panel. @param {string} id */
const makeRing = (id) =>
  html("span", { class: "countdown", "data-node": id, "data-id": id, "aria-hidden": true }, [
    svg("svg", { viewBox: "-16 -16 32 32" }, [svg("circle", { r: 14 }), svg("circle", { r: 14, pathLength: 1 })]),
    html("span"),
  ]);

/** @param {Element} button @param {string} title of its node @param {Action & {checked?: boolean} | null} action */
function shapeControl(button, title, action) {
  setAttributes(button, { hidden: !action });
  if (!action) return;
  const { id, label, checked, reason } = action;
  const isSwitch = checked !== undefined;
  write(button, label);
  setAttributes(button, {
    "data-control": id,
    role: isSwitch && "switch",
    "aria-checked": isSwitch && String(checked),
    "aria-label": isSwitch ? `Traitor: ${title}` : `${label} ${title}`,
    "aria-disabled": Boolean(reason),
    title: reason ? `Not possible: ${reason}.` : isSwitch && action.help,
  });
}
