"""Scripts that find the menus, sheets and dialogs of a page, and what a finger reaches in them."""

# A skip link is only for keyboards, and comes late: it would change the numbers of the others.
OPENERS = (
    "[data-menu], [data-opens], [data-drawer], [data-tab], [aria-haspopup=dialog]:not(.skip),"
    " #share"
)
LAYERS = (
    "dialog[open], .drop-menu:not([hidden]), #setup:not([hidden]),"
    " [data-sheet]:not(.tour) > #side-panel"
)

REACH = """
const isShown = (one) => one.checkVisibility({visibilityProperty: true}) && one.offsetHeight > 1;
const name = (one) => one.id || one.ariaLabel || one.textContent.trim().slice(0, 40);
/** Scrolls as a finger can, only up and down. Gives the point to tap, or null. */
function reach(one) {
  for (let box = one.parentElement; box; box = box.parentElement) {
    if (!/auto|scroll/.test(getComputedStyle(box).overflowY)) continue;
    const [inner, outer] = [one.getClientRects()[0], box.getBoundingClientRect()];
    if (hit(one)) break;
    if (box === document.body) scrollBy({top: inner.top - innerHeight / 2, behavior: "instant"});
    const top = box.scrollTop + inner.top + inner.height / 2 - outer.top - outer.height / 2;
    box.scrollTo({top, behavior: "instant"});
  }
  return hit(one);
}
function hit(one) {
  const {x, y, width, height} = one.getClientRects()[0];
  const point = [x + width / 2, y + height / 2];
  const found = document.elementFromPoint(...point);
  return one.contains(found) || found?.closest("label")?.control === one ? point : null;
}
const topLayer = (layers) => document.querySelector("dialog[open]")
  ?? document.querySelector(".drop-menu:not([hidden])")
  ?? [...document.querySelectorAll(layers)].find(isShown);
"""
UNREACHABLE = f"""(layers) => {{ {REACH}
  const controls = [...topLayer(layers).querySelectorAll("a, button, input, select, summary")]
    .filter((one) => isShown(one) && !one.ariaLabel?.startsWith("Close"));
  return controls.length ? controls.filter((one) => !reach(one)).map(name) : ["no control"];
}}"""
FIND_OPENERS = f"""([openers, layers]) => {{ {REACH}
  const all = [...document.querySelectorAll(openers)];
  const top = topLayer(layers);
  const found = all.filter((one) => isShown(one) && !one.closest(".skip-links, .skip"))
    .filter((one) => !top || top.contains(one));
  return found.map((one) => [all.indexOf(one), name(one)]);
}}"""
