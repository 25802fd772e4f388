// Connects the state views with the diagram, on the stage and on the embed page.
import { withMovingPlayhead } from "../state-view/moving-playhead.js";
import { createStateViews } from "../state-view/state-views.js";
import { missingViews } from "../state-view/views-at.js";
import { byId } from "../ui/dom.js";

/** @param {import("../store.js").Store} store
 * @param {Pick<ReturnType<typeof import("../diagram/diagram.js").createDiagram>, "update" | "showEvent">} diagram
 * @param {import("../state-view/state-views.js").ViewOptions["loadWhole"]} [loadWhole] */
export function connectViews(store, diagram, loadWhole) {
  const container = byId("state-views");
  const views = createStateViews(container, withMovingPlayhead(store), {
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
        step,
      } = store.get();
      if (!past || !ghosts || !spoilers || step) return null;
      if (other === null) return { events: past.trace.events, name: "the run before the edit" };
      return other === branches.root ? { events: past.trace.events, name: "the original run" } : null;
    },
    only: () => store.get().stepView,
    step: () => store.get().step,
  });
  store.watch(["trace", "count"], ({ trace, count }) => store.set({ missingViews: missingViews(trace.events, count) }));
  store.watch(["hovered"], ({ hovered }) => {
    diagram.update({ hovered });
    views.highlight(hovered);
  });
}
