// The row that searches the edited code for a counterexample, with the faults that it should tolerate.
// The search is widened, because nobody has written a scenario that shows a new mistake.
import { createLabSocket } from "../connection/lab-socket.js";
import { bestCount } from "../player/opening-position.js";
import { joinUntil } from "../text/live-text.js";
import { button, byId, el, fill, set } from "../ui/dom.js";

/** For all safety properties together, and then for each liveness property. */
const [SAFETY_SECONDS, LIVENESS_SECONDS] = [10, 3];
const INVITATION = "The search tries the faults that this protocol should tolerate.";
const LIVENESS_KEPT = "Further searches found no violation of liveness either.";

/** @param {import("../stage/create-stage.js").Stage} stage
 * @param {() => Promise<boolean>} loadEdits resolves to whether the code in the editor has loaded */
export function createSearchRow({ store, connect, open, seek, openTab }, loadEdits) {
  const row = byId("source-search");
  let [started, clock] = [0, 0];
  /** The properties that are still to be searched. @type {string[]} */
  let remaining = [];
  /** What each search that found nothing has tried. @type {string[]} */
  let tried = [];
  const seconds = () => (performance.now() - started) / 1000;
  const lab = createLabSocket(connect, "e", {
    line: hear, said: () => {}, over: (sentence) => (sentence ? end("The search failed", sentence) : searchNext()),
  });

  /** The first counterexample is shown at once; the tab behind “Options” looks for smaller ones.
   * @param {import("../lab/counterexample-tab.js").Line} line */
  function hear({ progress, finding }) {
    const found = finding?.found ?? progress?.best;
    if (found) {
      if (!finding) lab.stop();
      end(`Counterexample found in ${seconds().toFixed(1)} s`, `${found.told[0].text} ${found.changed}`.trim(), true);
      const { scenario, trace } = store.get();
      if (found.scenario === scenario) seek(bestCount(trace.events));
      else open(found.scenario);
    } else if (finding) tried.push(finding.said);
  }

  function searchNext() {
    if (!clock) return;
    const next = remaining.shift();
    if (next) return search(next, LIVENESS_SECONDS);
    end(`No counterexample found in ${Math.ceil(seconds())} s`, tried.length > 1 ? `${tried[0]} ${LIVENESS_KEPT}` : tried[0]);
  }

  /** @param {string} property empty for all safety properties @param {number} limit in seconds */
  function search(property, limit) {
    lab.start({ find: { scenario: joinUntil(store.get()), property, seconds: limit, widen: true } });
  }

  async function start() {
    draw("", "The search starts when the code has loaded.");
    if (!await loadEdits()) return end("", "Correct the error first.");
    const tick = () => draw(`Searching, ${Math.floor(seconds())} s`, INVITATION);
    started = performance.now();
    clearInterval(clock);
    clock = setInterval(tick, 1000);
    tick();
    remaining = store.get().description.properties.filter(({ type }) => type === "liveness").map(({ name }) => name);
    tried = [];
    return search("", SAFETY_SECONDS);
  }

  function reset() {
    if (clock) lab.stop();
    end("", INVITATION);
  }

  /** @param {string} title @param {string} detail */
  function end(title, detail, broken = false) {
    clearInterval(clock);
    clock = 0;
    draw(title, detail, broken);
  }

  /** @param {string} title @param {string} detail */
  function draw(title, detail, broken = false) {
    set(row, { "data-state": broken && "broken", "aria-busy": clock > 0 && "true" });
    const label = clock ? "Stop" : title ? "Search again" : "Find a counterexample";
    fill(row, el("p", { tabindex: 0 }, title && el("strong", {}, title), detail),
      button({ class: "button button-small", "data-key": "search" }, clock ? reset : start, label),
      button({ class: "button button-small button-quiet wide-only", "data-key": "options" }, () => openTab("tab-counterexample"), "Options"));
  }

  store.watch(["description"], reset); // a result belongs to the code that was searched
}
