// Creates the diagram with its playback and the place of its state views, and passes on what the user does in it.
import { nodesUpTo } from "../interventions/partition-names.js";
import { createDiagramAndMap } from "../panels/diagram-or-map.js";
import { playbackOptions } from "../player/live.js";
import { createPlayback } from "../player/playback.js";
import { byId } from "../ui/dom.js";
import { lacks } from "../ui/site.js";
import { placeViews } from "./place-views.js";

/** @typedef {import("./parts.js").Parts} Parts */
/**
 * @typedef {object} Receivers
 * @property {Parts["session"]} session
 * @property {import("./load-side-panel.js").Selecting} selection
 * @property {(from: number) => void} fold
 */

/**
 * @param {Parts["store"]} store
 * @param {() => Receivers} receivers a function, because they need the diagram
 * @returns {Pick<Parts, "diagram" | "playback" | "setSpeed">}
 */
export function connectDiagram(store, receivers) {
  const recorded = lacks("python");
  const diagram = createDiagramAndMap({
    onSelect: (selected) => store.get().pickForStep || receivers().selection.select(selected),
    onHover: (hovered) => store.set({ hovered }),
    onOpen: (held) => (store.get().pickForStep ?? receivers().selection.take)(held),
    onScrub: (count) => receivers().session.seek(count),
    onFold: (from) => receivers().fold(from),
    onGap: (left, anchor) => receivers().selection.offerPartition(nodesUpTo(store.get().trace, left), anchor),
    onSide: (side, anchor) => receivers().selection.offerPartition(side, anchor),
    onBand: (seq) => receivers().selection.selectPartition(seq),
    onAim: recorded ? undefined : (grip, want) => receivers().selection.aim(grip, want),
    onChange: recorded ? undefined : (change) => receivers().session.act(change),
    onDrop: (dragTarget) => receivers().selection.drop(dragTarget),
    onTimes: (trace) => playback.setTimes(diagram.times(), playbackOptions(trace)),
    onWholeRun: (showsWholeRun) => store.set({ showsWholeRun, asksForShort: !showsWholeRun }),
    onDrag: () => playback.pause(),
  });
  diagram.update({ description: store.get().description, recorded });
  store.watch(["hidesTwins", "hidesLies"], ({ hidesTwins, hidesLies }) => diagram.update({ hidesTwins, hidesLies }));
  placeViews(byId("state-views"), store);

  const playback = createPlayback({
    onMove: (count, fraction, rate) => {
      receivers().session.moved(count, fraction);
      diagram.move(count, fraction, rate);
    },
    onState: (playing) => store.set({ playing }),
  });

  /** @param {number} speed */
  function setSpeed(speed) {
    playback.setSpeed(speed);
    store.set({ speed });
  }

  return { diagram, playback, setSpeed };
}
