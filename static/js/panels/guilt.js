// “Who is guilty?” in the side panel, and the marks on the arrows that prove it.
import { button, byId, el, fill, show } from "../ui/dom.js";
import { addEmptySheet } from "../ui/empty-sheet.js";

/** @typedef {import("../wire.js").Guilt} Guilt */
/** @typedef {import("../store.js").State} State */

/** @param {(name: string) => void} showMessage @returns {(guilt: Guilt | undefined, state: State) => void} */
export function createGuiltPanel(showMessage) {
  // The diagram makes and removes arrows as it scrolls. A rule also marks those that it makes later.
  const setMarks = addEmptySheet();

  /** @param {string} name @param {State} state */
  function messageButton(name, { story, trace }) {
    const message = story.byName.get(name);
    const receiver = trace.header?.nodes.find(({ id }) => id === message?.to);
    const label = message?.look && receiver ? `“${message.look.label}” to ${receiver.title}` : name;
    return button({ class: "button button-small" }, () => showMessage(name), label);
  }

  return (guilt, state) => {
    const names = guilt?.proofs.flatMap(({ messages }) => messages) ?? [];
    setMarks(names.map(markingRule).join("\n"));
    show(byId("guilt"), guilt !== undefined);
    if (!guilt) return;
    fill(
      byId("guilt-proofs"),
      el("p", {}, guilt.text),
      ...guilt.proofs.map(({ text, messages }) =>
        el("div", { class: "proof" }, el("p", {}, text), ...messages.map((name) => messageButton(name, state))),
      ),
    );
  };
}

/** A selected arrow keeps the mark of the selection. @param {string} name */
const markingRule = (name) =>
  `#diagram .dg-arrow[data-name="${CSS.escape(name)}"]:not([data-chosen], :focus-visible) .dg-hit {
    stroke: var(--proof-mark); stroke-width: 12;
  }`;
