// The button for the protocol's usual request in a live run. Python sends its label and its next
// requests beside the events.
import { isPastLimit } from "../interventions/intervention.js";
import { isLive } from "../player/live.js";
import { viewOf } from "../player/session.js";
import { interventionsOf } from "../text/run-names.js";
import { byId, set, setText, show } from "../ui/dom.js";

/** @param {import("../interventions/intervention.js").View} view */
function buttonAt(view) {
  const { trace, count } = view;
  const { events } = trace;
  if (!isLive(trace) || !events[0]?.button) return undefined;
  let seq = Math.max(count - 1, 0);
  while (!events[seq]?.button) seq -= 1;
  const { button } = events[seq];
  return button && isPastLimit(view) ? { ...button, do: [], why_not: "The run has reached its limit." } : button;
}

/** Each click counts, also within one tick and before the server has answered.
 * @param {string[]} offered requests without a tick @param {number} tick
 * @param {string[]} clicked since they were offered @param {string[]} inLink @returns {string} */
export function nextRequest(offered, tick, clicked, inLink) {
  const unused = offered.find(
    (one) => !inLink.includes(`${one}@${tick}`) && !clicked.some((old) => old.startsWith(`${one}@`)),
  );
  if (unused) return `${unused}@${tick}`;
  let free = tick;
  while ([...clicked, ...inLink].includes(`${offered[0]}@${free}`)) free += 1;
  return `${offered[0]}@${free}`;
}

/** @param {import("../store.js").Store} store
 * @param {(change: import("../interventions/intervention.js").Change) => void} act
 * @returns {() => void} sends the request */
export function createRequestButton(store, act) {
  const element = byId("usual-request");
  /** The requests that the link does not have yet. @type {string[]} */
  let clicked = [];

  function send() {
    const offered = buttonAt(viewOf(store))?.do ?? [];
    if (offered.length === 0) return;
    const add = nextRequest(offered, viewOf(store).next, clicked, interventionsOf(store.get().scenario));
    clicked.push(add);
    act({ add, remove: [] });
  }

  element.addEventListener("click", send);
  store.watch(["scenario"], ({ scenario }) => {
    clicked = clicked.slice(clicked.findLastIndex((one) => interventionsOf(scenario).includes(one)) + 1);
  });
  store.watch(["trace", "count", "tick"], () => {
    const button = buttonAt(viewOf(store));
    show(element, button !== undefined);
    if (!button) return;
    const possible = button.do.length > 0;
    setText(element, possible ? button.label : button.why_not);
    // With `disabled`, the button would lose the keyboard's focus.
    set(element, { "aria-disabled": String(!possible), title: `${button.label} (R)` });
  });
  return send;
}
