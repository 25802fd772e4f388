// Draws the parts of the stage that the server renders for a protocol of the library: title,
// scenarios and About. Here they follow the description, which changes with the code.
import { FAULT_WORDS } from "../text/fault-words.js";
import { addressOf } from "../player/undo-history.js";
import { byId, el, fill, set, setText } from "../ui/dom.js";

/** @typedef {import("../store.js").Description} Description */

const WORDS = new Map([
  ["partial-synchrony", "partial synchrony"], ["timer", "early timeout"], ["overtake", "overtaking"],
  ["powerloss", FAULT_WORDS.powerloss.noun], ["wipe", "empty disk"], ["clock", "fast or slow clock"],
  ["witness", "possible situation"],
]);
const inWords = (/** @type {string} */ name) => WORDS.get(name) ?? name;

/** @param {import("../stage/create-stage.js").Stage} stage @param {typeof addressOf} [address] */
export function followDescription({ store }, address = addressOf) {
  store.watch(["description"], ({ description, branches }) => {
    for (const title of document.querySelectorAll("[data-protocol-title], #about-title")) setText(title, description.title);
    set(byId("free-play"), { href: address(description.free_play, null, "") });
    for (const list of byId("presets").querySelectorAll("[data-group]")) {
      const presets = description.presets.filter(({ group }) => group === list.getAttribute("data-group"));
      fill(list, ...presets.map(({ name, title, query }) => el("li", {},
        el("a", { href: address(query, null, ""), "data-preset": name, "aria-current": query === branches.root && "true" },
          el("strong", {}, title)))));
    }
    const about = byId("about");
    fill(about, about.firstElementChild, ...aboutSections(description), about.lastElementChild);
    fill(byId("print-messages"), ...definitions(description.messages.map(({ kind, doc }) => [kind, doc])));
  });
}

/** Sources are not links here, because a stranger may have chosen their addresses.
 * @param {Description} description */
function aboutSections({ subtitle, family, timing, links, menu, essay, messages, properties, strategies, lies = [], sources }) {
  const facts = [["Family", family], ["Timing", inWords(timing)], ["Links", links], ["What can go wrong", menu.map(inWords).join(", ")]];
  return [
    el("p", { class: "lead" }, subtitle),
    el("dl", { class: "facts" }, ...definitions(facts.filter(([, value]) => value))),
    ...essay.map(({ heading, paragraphs }) => section(heading, ...paragraphs.map((text) => el("p", {}, text)))),
    legend("Messages", messages.map(({ kind, doc }) => [kind, doc])),
    legend("Properties", properties.map(({ title, sentence, type }) => [title, `${sentence} (${inWords(type)})`])),
    legend("What a traitor may do", [...lies, ...strategies].map(({ title, doc }) => [title, doc])),
    sources.length > 0 && section("Sources", el("ul", { class: "sources" }, ...sources.map((text) => el("li", {}, text)))),
  ];
}

/** @param {string} heading @param {HTMLElement[]} children */
const section = (heading, ...children) => el("section", {}, el("h3", {}, heading), ...children);

/** @param {string} heading @param {string[][]} pairs */
const legend = (heading, pairs) => pairs.length > 0 && section(heading, el("dl", { class: "legend" }, ...definitions(pairs)));

/** @param {string[][]} pairs */
const definitions = (pairs) => pairs.flatMap(([term, meaning]) => [el("dt", {}, term), el("dd", {}, meaning)]);
