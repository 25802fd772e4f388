// Connects the state views with the diagram, on the stage and on the embed page.
import { createStateViews } from "../state-view/state-views.js";
import { missingViews } from "../state-view/views-at.js";
import { byId } from "../ui/dom.js";

/** What the tabs, “Try this” and the folded rows need of the side panel. */
const PANEL_REST_PX = 290;
/** What the explanation of a selection or a violation needs of the side panel. */
const TEXT_PX = 150;

/** @param {import("../store.js").Store} store
 * @param {Pick<ReturnType<typeof import("../diagram/diagram.js").createDiagram>, "update" | "showEvent">} diagram
 * @param {import("../state-view/state-views.js").ViewOptions["loadWhole"]} [loadWhole] */
export function connectViews(store, diagram, loadWhole) {
  const container = byId("state-views");
  let [width, height] = [0, 0];
  const views = createStateViews(container, store, {
    loadWhole,
    onHover: (hovered) => store.set({ hovered }),
    onSelect(selection, seq) {
      diagram.showEvent(seq);
      store.set({ selection });
    },
    other() {
      const {
        whatif: { past, other, ghosts },
        branches,
        spoilers,
      } = store.get();
      if (!past || !ghosts || !spoilers) return null;
      if (other === null) return { events: past.trace.events, name: "the run before the edit" };
      return other === branches.root ? { events: past.trace.events, name: "the original run" } : null;
    },
    room() {
      const { selection, story, count, aim, whatif, stepView } = store.get();
      const place = document.body.dataset.views;
      if (stepView || place === "present") return { width, height, only: stepView || "" };
      const crowded = selection || aim || whatif.result || story.violations.some(({ seq }) => seq < count);
      return { width, height: height - (place === "panel" ? PANEL_REST_PX + (crowded ? TEXT_PX : 0) : 0) };
    },
  });
  // Only one of the two has the views, and the size of neither depends on them.
  const sizes = new ResizeObserver(() => {
    ({ clientWidth: width, clientHeight: height } = container.parentElement ?? container);
    views.draw();
  });
  for (const box of document.querySelectorAll("#side-panel, #view-dock")) sizes.observe(box);
  store.watch(["trace", "count"], ({ trace, count }) => store.set({ missingViews: missingViews(trace.events, count) }));
  store.watch(["hovered"], ({ hovered }) => {
    diagram.update({ hovered });
    views.highlight(hovered);
  });
}
