// Scrolls the account by whole lines. A line that the list's edge would cut is not shown, and is counted below the list.
import { byId, set, setText } from "../../ui/dom.js";

/** Boxes are measured in whole pixels. */
const ROUNDING_PX = 1;

/** @param {HTMLElement} list @returns {() => void} brings the newest fault into view */
export function scrollByWholeLines(list) {
  const lines = () => /** @type {HTMLElement[]} */ ([...list.children]);
  const bottomOf = (/** @type {HTMLElement} */ line) => line.offsetTop + line.offsetHeight;

  function hideCutLines() {
    const { scrollTop, clientHeight } = list;
    const fitting = lines().filter((line) => line.offsetHeight <= clientHeight);
    const above = fitting.filter((line) => line.offsetTop < scrollTop - ROUNDING_PX);
    const below = fitting.filter((line) => bottomOf(line) > scrollTop + clientHeight + ROUNDING_PX);
    for (const line of lines()) set(line, { "data-outside": above.includes(line) || below.includes(line) });
    const counts = [above.length > 0 && `↑ ${above.length} more`, below.length > 0 && `↓ ${below.length} more`];
    setText(byId("account-rest"), counts.filter(Boolean).join(" "));
  }

  function showNewest() {
    const all = lines();
    const last = all.find((line) => line.matches(".account-actions"));
    // The list begins with a fault, so that no effect stands there without its cause.
    const first =
      last &&
      all.find(
        (line) =>
          line.dataset.newest === "row" ||
          (line.dataset.sort === "fault" && bottomOf(last) - line.offsetTop <= list.clientHeight),
      );
    const top = first && last && bottomOf(last) > list.clientHeight ? first.offsetTop : 0;
    list.style.setProperty("--scroll-end", `${top}px`);
    list.scrollTop = top;
    hideCutLines();
  }

  list.addEventListener("scroll", hideCutLines, { passive: true });
  // The state view above it comes later, and takes its room from the list.
  new ResizeObserver(showNewest).observe(list);
  return showNewest;
}
