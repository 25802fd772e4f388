// Where a state view has too little height and scrolls, the row at an edge is hidden rather than sliced.

/** A line's box is this much higher than its letters, at each side. */
const SLACK_PX = 1.5;

/** @param {HTMLElement} scroller @param {Element} heading stays at its top
 * @param {Element} content @returns {() => void} to be called after the content has been drawn */
export function showWholeRows(scroller, heading, content) {
  let scrolls = false;

  function hideSliced() {
    const edges = [heading, scroller].map((one) => one.getBoundingClientRect().bottom);
    const parts = [...content.querySelectorAll("text, rect, p")];
    const sliced = parts.map((part) => {
      const box = scrolls && part.getBoundingClientRect();
      return box && edges.some((y) => box.top + SLACK_PX < y && y < box.bottom - SLACK_PX);
    });
    for (const [at, part] of parts.entries()) part.toggleAttribute("data-sliced", sliced[at]);
  }

  const sizes = new ResizeObserver(() => {
    const before = scrolls;
    scrolls = scroller.scrollHeight > scroller.clientHeight;
    // The rows under a rule answer the view's question.
    const body = scrolls && !before && content.querySelector("[data-group=rule]")?.parentElement;
    if (body) scroller.scrollTop += body.getBoundingClientRect().bottom - scroller.getBoundingClientRect().bottom;
    if (scrolls || before) hideSliced();
  });
  for (const box of [scroller, ...content.children]) sizes.observe(box);
  scroller.addEventListener("scroll", hideSliced);
  return () => scrolls && requestAnimationFrame(hideSliced);
}
