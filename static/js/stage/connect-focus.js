// Short ways through the stage for the keyboard: the skip links, and a focus that stays on the page and in sight.
import { openMessageChooser } from "../panels/message-chooser.js";
import { button, byId, el, focused, inputById, set, show } from "../ui/dom.js";
import { focusFirstUsable, keepFocusOnPage } from "../ui/focus.js";
import { writeText, writtenText } from "../ui/written.js";

/** Between the heads and a focused element below them. */
const BELOW_HEADS_PX = 8;

/** @param {import("./parts.js").Parts} parts @param {import("./selection.js").SelectionActions} selection
 * @param {{closePanel: () => void, closeDrawer: () => void}} sheets */
export function connectFocus({ store, diagram, playback, inRoom }, selection, { closePanel, closeDrawer }) {
  const chooser = button(
    { class: "skip", id: "choose-message", "aria-haspopup": "dialog" },
    () => openMessageChooser(store.get(), choose),
    "Choose a message to inspect or drop",
  );
  const toState = skipLink("state-views", "Skip to the state of the nodes", openDock);
  if (document.body.matches(".tour")) byId("skip").before(skipLink("tour-scroll", "Skip to the tour", openTour));
  byId("skip").after(chooser, wayOutLink(), skipLink("transport", "Skip to the situation and playback"), toState);
  store.watch(["sees", "description"], ({ sees, description }) => show(chooser, !sees && !description.drawn));
  keepFocusOnPage(["sees", "map", "diagram"].map(byId));

  document.addEventListener("keydown", followKey, true);

  /** @param {KeyboardEvent} event */
  function followKey({ key }) {
    const browses = (key === "ArrowUp" || key === "ArrowDown") && focused()?.matches(".dg-arrow");
    // Play would scroll and fold the messages that the user is going through. A class has one playhead for all.
    if (browses && !inRoom.code) playback.pause();
    if (browses || key === "Tab") requestAnimationFrame(uncoverFocus);
  }

  function uncoverFocus() {
    scrollFromUnderHeads();
    if (coversFocus("#side-panel")) closePanel();
    if (coversFocus("#setup")) closeDrawer();
  }

  /** @param {import("../types.js").StoryMessage} message */
  function choose({ name, sent }) {
    diagram.showEvent(sent);
    selection.take({ type: "message", name });
    // If the message cannot be dropped, this is the reason. The next Enter must not do something else.
    const drop = /** @type {HTMLElement | null} */ (byId("action-list").querySelector('[data-action~="drop"]'));
    drop?.closest("details")?.setAttribute("open", "");
    (drop ?? byId("action-list").querySelector("button"))?.focus();
  }
}

/** @param {string} id @param {string} text @param {() => void} [uncover] shows the target */
function skipLink(id, text, uncover) {
  const link = el("a", { class: "skip", id: `skip-to-${id}`, href: `#${id}` }, text);
  link.addEventListener("click", (event) => {
    event.preventDefault(); // the fragment holds the playhead or a lesson
    uncover?.();
    focusFirstUsable([byId(id), byId("side-panel")]);
  });
  return link;
}

function openDock() {
  if (document.body.hasAttribute("data-views-collapsed")) byId("view-toggle").click();
}

function openTour() {
  if (byId("tour-panel").hidden) byId("tab-tour").click();
}

/** The link is there while the button is. The button names its key while that key works. */
function wayOutLink() {
  const [wayOut, singleKeys] = [byId("way-out"), inputById("single-keys")];
  const link = skipLink("way-out", "");
  function draw() {
    show(link, !wayOut.hidden);
    writeText(link, `Skip to “${writtenText(wayOut)}”`);
    set(wayOut, { "aria-keyshortcuts": singleKeys.checked && "H" });
  }
  new MutationObserver(draw).observe(wayOut, { childList: true, attributeFilter: ["hidden"] });
  singleKeys.addEventListener("change", draw);
  draw();
  return link;
}

/** @param {string} sheet a selector */
function coversFocus(sheet) {
  const element = focused();
  if (!element || element === document.body || element.closest(sheet)) return false;
  const { x, y, width, height } = element.getBoundingClientRect();
  return Boolean(document.elementFromPoint(x + width / 2, y + height / 2)?.closest(sheet));
}

/** To the browser, what lies under the sticky heads is in sight. */
function scrollFromUnderHeads() {
  const element = focused();
  const heads = element?.closest(".dg-paper")?.previousElementSibling;
  if (!element || !heads) return;
  const covered = heads.getBoundingClientRect().bottom - element.getBoundingClientRect().top;
  if (covered > 0) heads.parentElement?.scrollBy(0, -covered - BELOW_HEADS_PX);
}
