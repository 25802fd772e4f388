// The row that searches the edited code for a counterexample, with the faults that it should tolerate.
import { createLabSocket } from "../connection/lab-socket.js";
import { bestCount } from "../player/opening-position.js";
import { button, byId, el, fill, set } from "../ui/dom.js";

const SEARCH_SECONDS = 10;
const INVITATION = "The search tries the faults that this protocol should tolerate.";

/** @param {import("../stage/create-stage.js").Stage} stage
 * @param {() => Promise<boolean>} loadEdits resolves to whether the code in the editor has loaded */
export function createSearchRow({ store, connect, open, seek, openTab }, loadEdits) {
  const row = byId("source-search");
  let [started, clock] = [0, 0];
  const seconds = () => (performance.now() - started) / 1000;
  const lab = createLabSocket(connect, "e", {
    line: hear, said: () => {}, over: (sentence) => sentence && end("The search failed", sentence),
  });

  /** The first counterexample is shown at once; the tab behind “Options” looks for smaller ones.
   * @param {import("../lab/counterexample-tab.js").Line} line */
  function hear({ progress, finding }) {
    const found = finding?.found ?? progress?.best;
    if (found) {
      if (!finding) lab.stop();
      end(`Counterexample found in ${seconds().toFixed(1)} s`, found.told[0].text, true);
      const { scenario, trace } = store.get();
      if (found.scenario === scenario) seek(bestCount(trace.events));
      else open(found.scenario);
    } else if (finding) end(`No counterexample found in ${Math.ceil(seconds())} s`, finding.said);
  }

  async function start() {
    draw("", "The search starts when the code has loaded.");
    if (!await loadEdits()) return end("", "Correct the error first.");
    const tick = () => draw(`Searching, ${Math.floor(seconds())} s`, INVITATION);
    started = performance.now();
    clearInterval(clock);
    clock = setInterval(tick, 1000);
    tick();
    return lab.start({ find: { scenario: store.get().scenario, property: "", seconds: SEARCH_SECONDS } });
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
