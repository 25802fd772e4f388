// Diagram or map in a room: all who follow see the one that the host has chosen. A game is played on
// the diagram.
import { isPlayed } from "./state.js";
import { byId } from "../ui/dom.js";

/** @param {Omit<import("./types.js").Parts, "reins">} parts */
export function createMapSwitch({ stage: { diagram }, place, socket }) {
  const map = byId("map");
  const isShown = () => !map.hidden;
  /** What the room asked for last; null while the person chooses alone. @type {boolean | null} */
  let applied = null;
  let shown = isShown();

  function draw() {
    const { state, exploring, over } = place;
    const wanted = state && !exploring && !over ? Boolean(state.map) && !isPlayed(state) : null;
    if (wanted === applied) return;
    applied = wanted;
    if (wanted === null || wanted === isShown()) return;
    shown = wanted;
    diagram.turn();
  }

  new MutationObserver(() => {
    if (shown === isShown()) return;
    shown = isShown();
    if (place.mode === "host" && !place.idle && place.state && !place.over) socket.command({ map: shown });
  }).observe(map, { attributeFilter: ["hidden"] });
  return { draw };
}
