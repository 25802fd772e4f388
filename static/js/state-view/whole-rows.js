// Where a state view has too little height and scrolls, the row at an edge is hidden rather than sliced.

/** A line's box is this much higher than its letters, at each side. */
const SLACK_PX = 1.5;

/** @param {DOMRect} box @param {number} y */
const spans = ({ top, bottom }, y) => top + SLACK_PX < y && y < bottom - SLACK_PX;

/** @param {HTMLElement} scroller @param {Element} heading stays at its top
 * @param {Element} content @returns {() => void} to be called after the content has been drawn */
export function showWholeRows(scroller, heading, content) {
  let scrolls = false;

  function hideSliced() {
    const edges = [heading, scroller].map((one) => one.getBoundingClientRect().bottom);
    const parts = [...content.querySelectorAll("text, rect:not(.sv-ring), p")];
    const boxes = parts.map((part) => part.getBoundingClientRect());
    const sliced = boxes.filter((box) => scrolls && edges.some((y) => spans(box, y)));
    // A title goes with its cells, or the row would seem empty.
    for (const [at, { y, height }] of boxes.entries())
      parts[at].toggleAttribute(
        "data-sliced",
        sliced.some((box) => spans(box, y + height / 2)),
      );
  }

  const sizes = new ResizeObserver(() => {
    const before = scrolls;
    scrolls = scroller.scrollHeight > scroller.clientHeight;
    // The rows under a rule answer the view's question, unless a caption is about other cells.
    const mayScroll = scrolls && !before && !content.querySelector("[data-ringed]");
    const body = mayScroll && content.querySelector("[data-group=rule]")?.parentElement;
    if (body) scroller.scrollTop += body.getBoundingClientRect().bottom - scroller.getBoundingClientRect().bottom;
    if (scrolls || before) hideSliced();
  });
  for (const box of [scroller, ...content.children]) sizes.observe(box);
  scroller.addEventListener("scroll", hideSliced);
  return () => scrolls && requestAnimationFrame(hideSliced);
}
