// The panel that says where two compared runs first differ, and which nodes could not tell the difference.
import { arrowText } from "./diff/divergence.js";
import { fateOf } from "../interventions/actions.js";
import { nodeTitle, plural } from "../text/format.js";
import { button, byId, el, fill, icon, setText, show } from "../ui/dom.js";

/** @typedef {import("../store.js").Store} Store */
/** @typedef {import("../store.js").State} State */
/** @typedef {import("./diff/diff.js").WhatIf} WhatIf */
/**
 * @typedef {object} Hands
 * @property {(count: number) => void} seek
 * @property {(node: string) => void} look shows only what this node sees
 */

/** The longest list of a kind; the rest is counted. */
const MOST = 8;

/** @param {Store} store @param {Hands} hands */
export function createWhatChangedPanel(store, hands) {
  store.watch(["whatif"], (state) => draw(state, hands));
}

/** @param {State} state @param {Hands} hands */
function draw(state, hands) {
  const { result } = state.whatif;
  show(byId("differences"), result !== null);
  if (!result) return;
  const { branches, description, whatif: { other } } = state;
  const sibling = other === branches.root ? undefined : description.presets.find(({ query }) => query === other);
  const name = sibling ? `“${sibling.title}”` : other === null ? "the run before the edit" : "the original run";
  setText(byId("whatif-title"), `Compared with ${name}`);
  fill(byId("whatif-body"), ...parting(result, hands), ...views(state, result, hands), arrows(result, state));
}

/** @param {WhatIf} result @param {Hands} hands */
function parting({ divergence }, { seek }) {
  if (!divergence) return [el("p", { class: "what" }, "Nothing differs between the two runs.")];
  const { sentence, seq, at } = divergence;
  return [
    el("p", { class: "what" }, sentence),
    button({ class: "button button-small", "data-key": "split" }, () => seek(seq + 1),
      icon("jump"), `Go to tick ${at}`),
  ];
}

/** @param {WhatIf} result @param {State} state */
function arrows({ ghosts }, { trace }) {
  if (ghosts.length === 0) return null;
  const lines = ghosts.slice(0, MOST).map((message) =>
    el("li", {}, `${arrowText(message, trace)} was ${fateOf(message)}`));
  const rest = ghosts.length - lines.length;
  return el("details", {},
    el("summary", { class: "small", "data-key": "ghosts" },
      `${plural(ghosts.length, "message")} missing or different now`),
    el("ul", { class: "small muted plain-list" }, ...lines,
      rest > 0 && el("li", {}, `and ${rest} more`)));
}

/** Who sees the same in both, and how far. @param {State} state @param {WhatIf} result
 * @param {Hands} hands */
function views({ trace }, { views: all }, { look }) {
  return [
    el("h3", {}, "Which honest nodes see a difference?"),
    el("ul", { class: "views" }, ...all.map((view) => el("li", {},
      button({ class: "button button-small", "data-key": `view ${view.node}`,
        title: "Show only what this node sees, in both runs" }, () => look(view.node),
      el("span", {}, nodeTitle(trace, view.node)),
      el("span", { class: view.whole ? "same" : "muted" }, reach(view)))))),
  ];
}

/** @param {import("./diff/indistinguishability.js").SameView} view */
function reach({ whole, events, at }) {
  if (whole) return "no difference";
  return events === 0 ? "from the start" : `none up to tick ${at}`;
}
