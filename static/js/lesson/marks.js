// Marks the nodes and messages that a lesson's text names with `data-named`.

/** @param {Element[]} roots */
export const createMarks = (...roots) => createFlags("data-named", ["data-id", "data-lane", "data-name"], roots);

/** The diagram creates elements as they scroll into view, so they get the flag when they appear.
 * @param {string} flag @param {string[]} naming the attributes that hold an element's name
 * @param {Element[]} roots @returns {(names: string[]) => void} */
export function createFlags(flag, naming, roots) {
  let named = new Set();
  function mark() {
    for (const element of roots.flatMap((root) => [...root.querySelectorAll(`[${naming.join("],[")}]`)])) {
      element.toggleAttribute(flag, naming.some((name) => named.has(element.getAttribute(name))));
    }
  }
  const observer = new MutationObserver(mark);
  for (const root of roots) observer.observe(root, { childList: true, subtree: true });
  return (names) => {
    named = new Set(names);
    mark();
  };
}
