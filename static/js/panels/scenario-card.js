// The card of a scenario: its title, its text and its suggested change. It stands above the account, or in the bottom
// bar where the side panel is closed. It also explains a deliberate bug that the scenario's text does not.
import { tickOf } from "../player/after-change.js";
import { hasCaptions, watchLabel } from "../run/captions.js";
import { bugOf, isOriginal, isSuggestedRun, openedPreset, preparedChanges, suggestionOf } from "../run/original.js";
import { PERMISSION_KEYS } from "../run/permissions.js";
import { interventionsOf } from "../text/run-names.js";
import { byId, el, fill, focused, set, setText, show } from "../ui/dom.js";
import { isDrawn } from "../ui/skip-unchanged.js";
import { isWayOut } from "./way-out.js";

/** @typedef {import("../store.js").State} State */
/**
 * @typedef {object} Hands
 * @property {(text: string) => void} open a run that becomes the original
 * @property {(text: string) => void} openChanged
 * @property {(text: string, atResult: boolean) => void} openWithParameters
 * @property {(text: string) => boolean} hasSender the link's own buttons then play this run and return to it
 */

/** The side panel is a sheet, and the bottom bar has room for more; see phone-layout-and-bars.css. */
const UPRIGHT_PHONE = "(max-width: 54rem) and (min-height: 34rem)";
const ROOM_FOR_TEXT = "(min-height: 40rem)";
const FIX = "Fix the bug";

/** @param {import("../store.js").Store} store @param {Hands} hands */
export function createScenarioCard(store, { open, openChanged, openWithParameters, hasSender }) {
  const card = byId("scenario-card");
  const { body } = card.ownerDocument;
  const page = /** @type {Window} */ (card.ownerDocument.defaultView);
  const [phone, roomy] = [UPRIGHT_PHONE, ROOM_FOR_TEXT].map((query) => page.matchMedia(query));

  /** @param {boolean} isOpen matters only in the bottom bar */
  const unfold = (isOpen) => set(byId("scenario-more"), { "aria-expanded": String(isOpen) });

  /** @param {string} id @param {(state: State) => void} act */
  const onClick = (id, act) => byId(id).addEventListener("click", () => act(store.get()));

  /** @param {string} id @param {boolean} isShown */
  function offer(id, isShown) {
    if (!isShown && focused() === byId(id)) byId("play").focus({ preventScroll: true });
    show(byId(id), isShown);
  }

  /** @param {boolean} hasPreset */
  function place(hasPreset) {
    const isClosed =
      body.matches("[data-presenting]") ||
      (phone.matches ? !body.matches(".in-room, .with-source") : body.matches(".with-source"));
    const isInBar = hasPreset && isClosed;
    if (isInBar === (card.parentElement === byId("transport"))) return;
    if (isInBar) byId("transport").firstElementChild?.after(card);
    else byId("account").before(card);
  }

  function draw() {
    const state = store.get();
    // A title often tells how its scenario ends.
    const isSecret = state.hidesSituation || body.matches(".tour, [data-lesson]");
    const preset = isSecret ? undefined : openedPreset(state);
    const suggestion = preset && suggestionOf(state);
    const isTold = preset && (isSuggestedRun(state) || bugOf(preset.query) === bugOf(state.scenario));
    const bug = isTold ? undefined : state.trace.header?.mutation;
    const hasButtons = preset !== undefined && !hasSender(preset.query);
    const text = preset ? textOf(preset, state) : "";
    show(card, Boolean(preset || bug));
    place(preset !== undefined);
    show(byId("scenario-title"), preset !== undefined);
    setText(byId("scenario-title"), preset?.title ?? "");
    if (!isDrawn(card, text, bug?.plate, bug?.sentence)) {
      fill(byId("scenario-text"), text || null);
      fill(byId("mutation"), bug && el("strong", {}, `${bug.plate}. `), bug?.sentence);
    }
    set(card, { "data-changed": !(isOriginal(state) || isSuggestedRun(state)) });
    offer("scenario-play", hasButtons && isOriginal(state));
    setText(byId("scenario-play"), watchLabel(state));
    byId("scenario-play").classList.toggle("button-main", hasCaptions(state));
    offer("scenario-back", hasButtons && !isOriginal(state));
    offer("suggested-change", Boolean(suggestion && !isWayOut(store, suggestion)));
    offer("fix-bug", Boolean(bug && !isWayOut(store, { label: FIX, query: bug.mended })));
    setText(byId("suggested-change"), suggestion?.label ?? "");
  }

  onClick("scenario-more", () => unfold(byId("scenario-more").matches('[aria-expanded="false"]')));
  onClick("scenario-back", ({ branches }) => open(branches.root));
  onClick("suggested-change", (state) => openChanged(suggestionOf(state)?.query ?? state.scenario));
  onClick("fix-bug", ({ trace, scenario }) => openWithParameters(trace.header?.mutation?.mended ?? scenario, true));
  store.watch([...PERMISSION_KEYS, "branches", "count", "tellsFuture"], draw);
  store.watch(["branches"], () => unfold(roomy.matches && !card.matches("[data-changed], .with-source *")));
  // The diagram needs the room while it plays.
  store.watch(["playing"], ({ playing }) => {
    set(card, { "data-plays": playing });
    if (playing) unfold(false);
  });
  phone.addEventListener("change", draw);
  new MutationObserver(draw).observe(body, { attributeFilter: ["class", "data-presenting", "data-lesson"] });
}

/** The author's texts describe the scenario and its suggested change, and no other run.
 * @param {import("../store.js").Preset} preset @param {State} state */
function textOf({ text, hint, action }, state) {
  if (isOriginal(state)) return state.tellsFuture ? `${text} ${action ? "" : hint}`.trim() : "";
  if (isSuggestedRun(state)) return state.tellsFuture && hint ? `What you tried: ${hint}` : "";
  const prepared = preparedChanges(state);
  const tick = Math.min(
    ...interventionsOf(state.branches.current).flatMap((one) => (prepared.has(one) ? [] : tickOf(one))),
  );
  return `You changed this scenario${tick >= 0 && tick < Infinity ? ` at tick ${tick}` : ""}, so its title may no longer hold.`;
}
