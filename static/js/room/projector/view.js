// What the projector view adds to the layout of Present: the slide of a question, a game or a lesson,
// and how to join.
import { LAYERS, SLIDE_EVENT } from "./slide.js";
import { crowdWords, NOBODY } from "../audience-texts.js";
import { whyOutside } from "../header.js";
import { nodesFit } from "../../present/scaling.js";
import { byId, set, setText, show } from "../../ui/dom.js";
import { fitText } from "../../ui/fit-text.js";
import { writeChildren } from "../../ui/written.js";

/** @typedef {import("./slide.js").Slide} Slide */
/** @typedef {import("../types.js").Place} Place */

const OFFLINE = "No connection. This picture may be out of date. Reconnecting…";
const STALLED = "The run has stopped. To continue, go back to the teacher’s page.";
const FITTED = ["projector-title", "projector-picture", "projector-side", "projector-foot"];
/** Of the screen's width, between the options and a state view; see room-projector.css. */
const DIAGRAM_SHARE = 0.42;
/** The options shrink to this share of their size to make room for the state view below them. */
const OPTIONS_MIN_FIT = 0.7;

/** @param {Place} place */
export function createProjector(place) {
  const { body } = byId("stage").ownerDocument;
  /** @type {Map<string, Slide | null>} */
  const slides = new Map();
  let fitted = "";
  let showsView = false;

  function draw() {
    const slide = LAYERS.map((layer) => slides.get(layer)).find(Boolean);
    for (const part of /** @type {const} */ (["headline", "explanation", "clock", "picture", "side", "foot", "request"])) {
      setContent(byId(`projector-${part}`), slide?.[part]);
    }
    showsView = Boolean(slide?.showsView);
    set(body, {
      "data-slide": Boolean(slide), "data-side": Boolean(slide?.side), "data-picture": Boolean(slide?.picture),
      "data-asking": Boolean(slide?.question), "data-answered": Boolean(slide?.question?.isAnswered),
      "data-long-question": Boolean(slide?.question?.isLong), "data-foot": Boolean(slide?.foot),
    });
    show(byId("projector-found"), !slide && Boolean(place.state?.found));
    drawProgress(slide?.progress);
    const warning = place.over || whyOutside(place) || (place.me && place.link !== "open" ? OFFLINE : place.stalled ? STALLED : "");
    setText(byId("projector-warning"), warning);
    show(byId("room-card"), !warning);
    // Fitting takes many layouts, and a vote changes none of the fitted texts.
    const texts = [body.dataset.sees, Boolean(slide?.clock), ...FITTED.map((id) => byId(id).textContent)].join();
    if (!slide?.question || texts !== fitted) resize();
    fitted = texts;
  }

  /** @param {Slide["progress"]} progress */
  function drawProgress(progress) {
    // Without the secret in its link, the projector is not told who is here.
    const informed = place.me && place.me.role !== "viewer" && place.crowd !== NOBODY;
    setText(byId("room-count"), informed ? progress?.text ?? crowdWords({ ...place.crowd, exploring: 0 }) : "");
    set(byId("projector-progress"), { hidden: !informed || !progress, value: progress?.done, max: progress?.of || 1 });
  }

  function resize() {
    if (body.hasAttribute("data-asking")) placeStateView(body);
    else set(body, { "data-view-place": showsView && hasView(body) && hasRoomBeside(body) ? "between" : null });
    for (const id of [...FITTED, "narration"]) fitText(byId(id));
  }

  // A state view gets its rows after the slide has come, and more of them during a reveal.
  new MutationObserver(() => (showsView || body.hasAttribute("data-asking")) && resize())
    .observe(byId("state-views"), { subtree: true, attributeFilter: ["viewBox", "hidden"] });
  new MutationObserver(() => fitText(byId("narration"))).observe(byId("narration"), { subtree: true, childList: true });
  body.ownerDocument.addEventListener(SLIDE_EVENT, (event) => {
    const { layer, slide } = /** @type {CustomEvent} */ (event).detail;
    slides.set(layer, slide);
    draw();
  });
  body.ownerDocument.defaultView?.addEventListener("resize", resize);
  return { draw };
}

/** Nobody can scroll a projector. So the state view stands below the options if it is whole there, else beyond the
 * diagram if all nodes still fit, else nowhere. @param {HTMLElement} body */
function placeStateView(body) {
  const [side, views] = [byId("projector-side"), byId("state-views")];
  if (!hasView(body)) return set(body, { "data-view-place": "none" });
  set(body, { "data-view-place": "below" });
  views.style.maxHeight = "0";
  body.style.setProperty("--view-least", `${views.scrollHeight}px`);
  views.style.maxHeight = "";
  if (fitText(side) && Number(side.style.getPropertyValue("--fit")) >= OPTIONS_MIN_FIT) return;
  set(body, { "data-view-place": hasRoomBeside(body) ? "beyond" : "none" });
}

/** @param {HTMLElement} body */
const hasView = (body) => !byId("state-views").hidden && !body.hasAttribute("data-sees");

/** @param {HTMLElement} body */
const hasRoomBeside = (body) =>
  nodesFit(byId("diagram").getElementsByClassName("dg-node").length, DIAGRAM_SHARE, body.clientWidth);

/** An element that is already there stays, so that its animations do not start again.
 * @param {HTMLElement} box @param {Slide["headline"]} content */
function setContent(box, content) {
  if (content && content === box.firstChild) return;
  writeChildren(box, [content].flat().filter(Boolean).map((child) => (child instanceof Node ? child : String(child))));
}
