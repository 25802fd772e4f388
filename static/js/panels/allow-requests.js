// Where a run's parameters allow no request, this button offers the parameter of free play that does.
import { viewOf } from "../player/session.js";
import { withParameters } from "../player/undo-history.js";
import { isFreePlay, PERMISSION_KEYS, permissions } from "../run/permissions.js";
import { joinUntil } from "../text/live-text.js";
import { button, byId, set, show } from "../ui/dom.js";

/** @param {import("../store.js").Store} store @param {import("./way-out.js").Hands["replay"]} replay
 * @param {import("../ui/toast.js").Toast} toast */
export function createAllowRequests(store, replay, toast) {
  const element = button({ class: "button", id: "allow-requests" }, allow, "Allow requests");

  function allow() {
    const { trace, tick } = store.get();
    const offer = trace.header?.for_requests;
    if (!offer) return;
    byId("play").focus({ preventScroll: true });
    replay(withParameters(joinUntil(store.get()), offer.parameters), tick);
    toast(`Parley has changed the parameter “${offer.label}” to allow requests.`, {
      hint: "The earlier events may differ now.",
    });
  }

  byId("usual-request").before(element);
  store.watch(PERMISSION_KEYS, (state) => {
    const offer = permissions(state).wayOut && state.trace.header?.for_requests;
    show(element, Boolean(offer) && isFreePlay(viewOf(store)));
    set(element, { title: offer && `Changes the parameter “${offer.label}”, and replays this run` });
  });
}
