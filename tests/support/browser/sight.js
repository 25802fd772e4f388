// What of an element is in sight: the boxes that clip it, and what is painted over it. Areas are in window pixels.

/** Less than this is rounding, or the tail of a letter. */
export const SLACK_PX = 1.5;
const FAINT = 0.1;
const SOLID = 0.9;

export const all = (selector, root = document) => [...root.querySelectorAll(selector)];
export const areaOf = (element) => element.getBoundingClientRect();
export const ancestry = (element) => (element ? [element, ...ancestry(element.parentElement)] : []);
export const windowArea = () => ({ left: 0, top: 0, right: innerWidth, bottom: innerHeight });
export const middleOf = ({ left, top, right, bottom }) => ({ x: (left + right) / 2, y: (top + bottom) / 2 });
export const isEmpty = ({ left, top, right, bottom }) => Math.min(right - left, bottom - top) <= SLACK_PX;
export const contains = ({ left, top, right, bottom }, { x, y }) => x > left && x < right && y > top && y < bottom;

export const intersection = (...areas) => ({
  left: Math.max(...areas.map(({ left }) => left)),
  top: Math.max(...areas.map(({ top }) => top)),
  right: Math.min(...areas.map(({ right }) => right)),
  bottom: Math.min(...areas.map(({ bottom }) => bottom)),
});

export const sticksOut = (inner, outer) =>
  Math.max(outer.left - inner.left, outer.top - inner.top, inner.right - outer.right, inner.bottom - outer.bottom) >
  SLACK_PX;

const opacityOf = (element) => ancestry(element).reduce((product, one) => product * getComputedStyle(one).opacity, 1);

export const isShown = (element) => element.checkVisibility({ visibilityProperty: true }) && opacityOf(element) > FAINT;

/** Of a computed colour, such as `rgba(0, 0, 0, 0.5)` or `color(srgb 0 0 0 / 0.5)`. A pattern hides nothing. */
export const alphaOf = (colour) =>
  /^(none|url)/.test(colour) ? 0 : Number(/(?:\/|rgba\(.*,) *([\d.]+)\)/.exec(colour)?.[1] ?? 1);

export function isOpaque(element) {
  const { fill, fillOpacity, backgroundColor } = getComputedStyle(element);
  const alpha = element instanceof SVGGeometryElement ? alphaOf(fill) * fillOpacity : alphaOf(backgroundColor);
  return alpha * opacityOf(element) > SOLID;
}

/** The ancestors that clip an element, from the inside out, each with the area that it leaves. */
export function clipsOf(element) {
  const clips = [];
  let position = "static";
  for (const owner of ancestry(element)) {
    const style = getComputedStyle(owner);
    const escapes = position === "fixed" || (position === "absolute" && style.position === "static");
    if (style.display === "contents" || (escapes && style.transform === "none")) continue;
    position = style.position;
    const canClip = owner instanceof SVGElement ? owner.tagName === "svg" : style.display !== "inline";
    if (style.clipPath === "inset(50%)")
      clips.push({ owner, area: new DOMRect() }); // for screen readers only
    else if (canClip && style.overflow !== "visible") {
      const { left, top, right, bottom } = areaOf(owner);
      const [x, y] = [style.overflowX, style.overflowY].map((one) => (one === "visible" ? Infinity : 0));
      const area = { left: left - x, top: top - y, right: right + x, bottom: bottom + y };
      clips.push({ owner, area, scrolls: /auto|scroll/.test(style.overflow) });
    }
  }
  return clips;
}

/** Meanwhile, hit tests also find the elements that let clicks through. */
export function withAllHittable(work) {
  const sheet = new CSSStyleSheet();
  sheet.replaceSync("* { pointer-events: visiblePainted !important }");
  document.adoptedStyleSheets.push(sheet);
  try {
    return work();
  } finally {
    document.adoptedStyleSheets.pop();
  }
}

/** The opaque element over this one at a point, if any. Call it within `withAllHittable`. */
export function paintedOver(element, { x, y }) {
  const stack = document.elementsFromPoint(x, y);
  const own = stack.findIndex((one) => element.contains(one) || one.contains(element));
  return stack.slice(0, Math.max(own, 0)).find(isOpaque);
}
