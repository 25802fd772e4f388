// Puts the state views at the head of the side panel. Where that panel is closed or has another use,
// they go into a collapsible dock beside or below the diagram; see view-dock.css. While the page
// is presented, the dock is a column of its own. As a step's main picture, it covers the diagram; see watch-view.css.
import { byId, set } from "../ui/dom.js";

/** The dock below the diagram begins collapsed on the stage, and in an embed that is lower than this. */
const OPEN_MIN_HEIGHT_PX = 650;

/** @param {HTMLElement} container @param {import("../store.js").Store} store */
export function placeViews(container, store) {
  const { body } = document;
  const [dock, toggle] = [byId("view-dock"), byId("view-toggle")];
  /** The user's choice. @type {boolean | undefined} */
  let opened;

  function draw() {
    const { description, trace, sees, step } = store.get();
    const exist = trace.done
      ? trace.events.some(({ views }) => views)
      : description.views.length > 0 && body.dataset.game !== "on";
    const place = exist && !sees ? bestPlace() : null;
    const cramped =
      !media(`(min-height: ${OPEN_MIN_HEIGHT_PX}px)`) ||
      body.matches(".stage:not([data-room=follow]), [data-question], [data-lesson=task]");
    const isMain = place !== null && step?.picture === "view";
    const inPanel = place === "panel" && !isMain;
    const open =
      place === "present" ||
      place === "panel" ||
      isMain ||
      Boolean(step?.view && !body.matches(".tour")) || // there, the open dock replaces a phone's diagram
      (opened ?? !(place === "below" && cramped));
    set(body, { "data-views": place, "data-views-collapsed": !open, "data-views-main": isMain });
    set(toggle, { "aria-expanded": String(open) });
    if (inPanel !== dock.contains(container)) return;
    if (inPanel) byId("why-panel").before(container);
    else dock.append(container);
  }

  toggle.addEventListener("click", () => {
    opened = body.hasAttribute("data-views-collapsed");
    draw();
  });
  window.addEventListener("resize", draw);
  new MutationObserver(draw).observe(body, {
    attributeFilter: ["class", "data-presenting", "data-question", "data-lesson", "data-game"],
  });
  store.watch(["description", "trace", "sees", "step"], draw);
}

/** @param {string} query */
const media = (query) => matchMedia(query).matches;

function bestPlace() {
  const { body } = document;
  if (body.matches(".tour")) return media("(max-width: 39.99rem) and (min-height: 36rem)") ? "below" : "panel";
  if (body.matches("[data-presenting], .in-room-screen")) return "present";
  if (body.matches(".with-source, .in-room-host[data-question]"))
    return media("(min-width: 75rem)") ? "beside" : "below";
  if (body.matches(".stage") && media("(min-width: 54.01rem)")) return "panel";
  return media("(min-width: 40rem) and (orientation: landscape)") ? "beside" : "below";
}
