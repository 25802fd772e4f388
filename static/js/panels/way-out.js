// The button beside an amber or red situation. Python says what it does; see Situation and WayOut in wire.js.
import { inForce, isPastLimit } from "../interventions/intervention.js";
import { withoutTheirCopy } from "../interventions/traitor/twins.js";
import { viewOf } from "../player/session.js";
import { withChanges, withParameters } from "../player/undo-history.js";
import { faultsOf } from "../player/without-faults.js";
import { explainedAt, troubleSince } from "../run/latest-annotation.js";
import { isSameChange, suggestionOf } from "../run/original.js";
import { isFreePlay, PERMISSION_KEYS, permissions } from "../run/permissions.js";
import { joinUntil } from "../text/live-text.js";
import { byId, focused, set, setText, show } from "../ui/dom.js";

/** A longer label would take three lines in a phone's usual button. */
const SHORT_LABEL_MAX_CHARS = 24;

/**
 * @typedef {object} Hands
 * @property {(change: import("../interventions/intervention.js").Change) => void} act
 * @property {(text: string, tick: number) => void} replay plays another run from a tick
 * @property {(text: string) => void} open shows the result of another run
 * @property {(text: string) => void} [noteRepair] told before the parameters change to those of this run
 */

/** What the button does at the playhead; null if there is none.
 * @param {import("../store.js").Store} store */
function offerOf(store) {
  const state = store.get();
  if (!permissions(state).wayOut) return null;
  const { way_out: wayOut, collusion } = explainedAt(state.trace, state.count) ?? {};
  if (collusion) {
    const remove = faultsOf(state.scenario, state.description.free_play);
    return { label: "Make the traitors collude", add: collusion, remove, parameters: "", fromStart: true };
  }
  if (!wayOut) return null;
  const view = viewOf(store);
  if (wayOut.do.length > 0 && isPastLimit(view)) return null;
  const remove = [...wayOut.remove, ...withoutTheirCopy(inForce(state.trace), wayOut.remove)];
  return { ...wayOut, remove, add: wayOut.do.map((one) => `${one}@${view.next}`), fromStart: false };
}

/** Whether the button makes this change of the run now, so that no second button needs to.
 * @param {import("../store.js").Store} store @param {{label: string, query: string}} change */
export function isWayOut(store, { label, query }) {
  const offer = offerOf(store);
  if (!offer) return false;
  const text = joinUntil(store.get());
  const changed = withChanges(text, offer.remove, offer.add);
  return (
    offer.label === label ||
    isSameChange(text, offer.parameters ? withParameters(changed, offer.parameters) : changed, query)
  );
}

/** @param {import("../store.js").Store} store @param {Hands} hands */
export function createWayOut(store, { act, replay, open, noteRepair }) {
  const element = byId("way-out");

  /** The scenario's suggested change replaces a way out that does the same, because its author explains it. */
  function sameSuggestion() {
    const suggestion = suggestionOf(store.get());
    return suggestion && isWayOut(store, suggestion) ? suggestion : null;
  }

  element.addEventListener("click", () => {
    const [offer, suggestion] = [offerOf(store), sameSuggestion()];
    if (!offer) return;
    if (suggestion) return open(suggestion.query);
    const { add, remove, parameters, fromStart } = offer;
    const { trace, count, tick } = store.get();
    const changed = withChanges(joinUntil(store.get()), remove, add);
    const play = isFreePlay(viewOf(store)) ? replay : (/** @type {string} */ text) => open(text);
    if (fromStart) return play(changed, 0);
    if (!parameters) return act({ add: null, also: add, remove, plays: true });
    const text = withParameters(changed, parameters);
    noteRepair?.(text);
    // A repair that is added happens now. A parameter alone shows its effect where the trouble began.
    return play(text, add.length > 0 ? tick : Math.max(troubleSince(trace.events, count + 1) - 1, 0));
  });

  store.watch([...PERMISSION_KEYS, "count", "tick", "branches"], () => {
    const label = (sameSuggestion() ?? offerOf(store))?.label;
    if (label === undefined && focused() === element) byId("play").focus({ preventScroll: true });
    show(element, label !== undefined);
    if (label !== undefined) {
      setText(element, label);
      set(element, { "data-long": label.length > SHORT_LABEL_MAX_CHARS });
    }
  });
}
