// The buttons for the protocol's usual requests. Python sends their labels and their next
// requests beside the events.
import { isPastLimit } from "../interventions/intervention.js";
import { viewOf } from "../player/session.js";
import { latestAnnotation } from "../run/latest-annotation.js";
import { isFreePlay, PERMISSION_KEYS } from "../run/permissions.js";
import { parseIntervention } from "../text/intervention-text.js";
import { interventionsOf } from "../text/run-names.js";
import { button, byId, el, set, setText, show } from "../ui/dom.js";

/** @typedef {import("../wire.js").RequestButton} RequestButton */

/** For so long, a disabled button that was pressed says why. */
const REASON_MS = 4_000;

/** The main button and the further ones at the playhead.
 * @param {import("../interventions/intervention.js").View} view @returns {RequestButton[]} */
function buttonsAt(view) {
  const { trace, count } = view;
  const { events } = trace;
  if (!isFreePlay(view)) return [];
  const buttons = /** @type {const} */ (["button", "further_buttons"]).flatMap(
    (key) => (events[0]?.[key] && latestAnnotation(events, key, Math.max(count, 1))) ?? [],
  );
  const stopped = { do: [], why_not: "The run has reached its limit." };
  return isPastLimit(view) ? buttons.map((one) => ({ ...one, ...stopped })) : buttons;
}

/** Each click counts, also within one tick and before the server has answered.
 * @param {string[]} offered requests without a tick @param {number} tick
 * @param {string[]} clicked since they were offered @param {string[]} inLink @returns {string} */
export function nextRequest(offered, tick, clicked, inLink) {
  const unused = offered.find(
    (one) => !inLink.includes(`${one}@${tick}`) && !clicked.some((old) => parseIntervention(old).withoutTick === one),
  );
  if (unused) return `${unused}@${tick}`;
  let free = tick;
  while ([...clicked, ...inLink].includes(`${offered[0]}@${free}`)) free += 1;
  return `${offered[0]}@${free}`;
}

/** @param {import("../store.js").Store} store
 * @param {(change: import("../interventions/intervention.js").Change) => void} act
 * @returns {() => void} sends the main button's request */
export function createRequestButton(store, act) {
  const main = byId("usual-request");
  const further = el("div", { class: "further-requests", hidden: true });
  const reason = el("span", { class: "request-reason", id: "request-reason", role: "status", hidden: true });
  /** The requests that the link does not have yet. @type {string[]} */
  let clicked = [];
  /** The disabled button that was just pressed, or -1. */
  let asked = -1;
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  let timer;

  /** @param {number} index */
  function showReason(index) {
    asked = index;
    clearTimeout(timer);
    if (index >= 0) timer = setTimeout(() => showReason(-1), REASON_MS);
    draw();
  }

  /** @param {number} index of the button */
  function send(index) {
    const offered = buttonsAt(viewOf(store))[index]?.do ?? [];
    showReason(offered.length > 0 ? -1 : index);
    if (offered.length === 0) return;
    const add = nextRequest(offered, viewOf(store).next, clicked, interventionsOf(store.get().scenario));
    clicked.push(add);
    act({ add, remove: [] });
  }

  function draw() {
    const buttons = buttonsAt(viewOf(store));
    const count = Math.max(buttons.length - 1, 0);
    if (further.childElementCount !== count) {
      further.replaceChildren(...buttons.slice(1).map((_, at) => button({ class: "button" }, () => send(at + 1))));
    }
    show(main, buttons.length > 0);
    show(reason, buttons.length > 0);
    show(further, count > 0);
    const elements = [main, .../** @type {HTMLElement[]} */ ([...further.children])];
    for (const [index, { label, title = label, why_not: whyNot }] of buttons.entries()) {
      setText(elements[index], label);
      // With `disabled`, the button would lose the keyboard's focus.
      set(elements[index], {
        "aria-disabled": String(Boolean(whyNot)),
        title: whyNot || `${title}${index ? "" : " (R)"}`,
      });
    }
    setText(reason, buttons[asked]?.why_not ?? "");
  }

  main.after(further, reason);
  main.addEventListener("click", () => send(0));
  store.watch(["scenario"], ({ scenario }) => {
    clicked = clicked.slice(clicked.findLastIndex((one) => interventionsOf(scenario).includes(one)) + 1);
  });
  store.watch([...PERMISSION_KEYS, "count", "tick"], draw);
  return () => send(0);
}
