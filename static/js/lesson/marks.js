// Marks the nodes and messages that a lesson's text names with `data-named`.

const NAMING = ["data-id", "data-lane", "data-name"];

/** The diagram creates elements as they scroll into view, so they are marked when they appear.
 * @param {Element[]} roots @returns {(names: string[]) => void} */
export function createMarks(...roots) {
  let named = new Set();
  function mark() {
    for (const element of roots.flatMap((root) => [...root.querySelectorAll(`[${NAMING.join("],[")}]`)])) {
      element.toggleAttribute("data-named", NAMING.some((name) => named.has(element.getAttribute(name))));
    }
  }
  const observer = new MutationObserver(mark);
  for (const root of roots) observer.observe(root, { childList: true, subtree: true });
  return (names) => {
    named = new Set(names);
    mark();
  };
}
