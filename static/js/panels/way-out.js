// The button beside an amber or red situation. Python says what it does; see Situation and WayOut in wire.js.
import { inForce, isPastLimit } from "../interventions/intervention.js";
import { withoutTheirCopy } from "../interventions/traitor/twins.js";
import { isLive } from "../player/live.js";
import { viewOf } from "../player/session.js";
import { withChanges, withParameters } from "../player/undo-history.js";
import { faultsOf } from "../player/without-faults.js";
import { explainedAt, troubleSince } from "../run/latest-annotation.js";
import { joinUntil } from "../text/live-text.js";
import { byId, focused, setText, show } from "../ui/dom.js";
import { suggestionOf } from "./suggested-change.js";

/**
 * @typedef {object} Hands
 * @property {(change: import("../interventions/intervention.js").Change) => void} act
 * @property {(text: string, tick: number) => void} replay plays another live run from a tick
 * @property {(text: string) => void} open shows the result of another run
 * @property {(text: string) => void} [noteRepair] told before the parameters change to those of this run
 */

/** What the button does at the playhead; null if there is none.
 * @param {import("../store.js").Store} store */
function offerOf(store) {
  const state = store.get();
  if (!state.offersActions || state.hidesSituation || state.aim) return null;
  const { way_out: wayOut, collusion } = explainedAt(state.trace, state.count) ?? {};
  if (collusion) {
    const remove = faultsOf(state.scenario, state.description.free_play);
    return { label: "Make the traitors collude", add: collusion, remove, parameters: "", fromStart: true };
  }
  if (!wayOut) return null;
  const view = viewOf(store);
  if (wayOut.do.length > 0 && isPastLimit(view)) return null;
  const remove = [...wayOut.remove, ...withoutTheirCopy(inForce(state.trace, ""), wayOut.remove)];
  return { ...wayOut, remove, add: wayOut.do.map((one) => `${one}@${view.next}`), fromStart: false };
}

/** @param {import("../store.js").Store} store @param {Hands} hands
 * @param {boolean} besideSuggestion whether the page has a button for the scenario's suggested change */
export function createWayOut(store, { act, replay, open, noteRepair }, besideSuggestion) {
  const element = byId("way-out");

  element.addEventListener("click", () => {
    const offer = offerOf(store);
    if (!offer) return;
    const { add, remove, parameters, fromStart } = offer;
    const { trace, count, tick } = store.get();
    const changed = withChanges(joinUntil(store.get()), remove, add);
    if (fromStart) return isLive(trace) ? replay(changed, 0) : open(changed);
    if (!parameters) return act({ add: null, also: add, remove, plays: true });
    const text = withParameters(changed, parameters);
    noteRepair?.(text);
    if (!isLive(trace)) return open(text);
    // A repair that is added happens now. A parameter alone shows its effect where the trouble began.
    return replay(text, add.length > 0 ? tick : Math.max(troubleSince(trace.events, count + 1) - 1, 0));
  });

  store.watch(["trace", "count", "tick", "offersActions", "hidesSituation", "aim", "branches"], draw);

  /** @param {import("../store.js").State} state */
  function draw(state) {
    const label = offerOf(store)?.label;
    const isOffered = label !== undefined && !(besideSuggestion && label === suggestionOf(state)?.label);
    if (!isOffered && focused() === element) byId("play").focus({ preventScroll: true });
    show(element, isOffered);
    if (isOffered) setText(element, label);
  }
}
