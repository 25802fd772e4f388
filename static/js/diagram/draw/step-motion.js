// Uncovers the finished picture of a step from the top down. So nothing moves but the messages.
import { inkOf } from "./arrows.js";
import { positionAt } from "./playhead-animation.js";
import { reconcile, setAttributes, svg } from "../../ui/svg.js";

/** @typedef {import("../layout/layout-types.js").Marks} Marks */
/** @typedef {import("../layout/layout-types.js").Arrow} Arrow */
/** @typedef {import("../layout/view.js").StepMoment} StepMoment */

/** These layers grow downwards. */
const GROWING = ["arrows", "bars", "spans"];
/** These are there from the start. The things in all other layers appear one by one. */
const BACKGROUND = ["phases", "ground", "lanes", "twins", "titles", "names", "flight"];
const FAR_PX = 10_000;
const CLIP_ID = "dg-step-past";
const HEAD_RADIUS = 5;

/** @param {import("./layers.js").Frame} frame */
export function createStepMotion({ root, sheet, layers }) {
  const past = svg("rect", { x: -FAR_PX, y: -FAR_PX, width: 3 * FAR_PX });
  const heads = svg("g", { class: "dg-step-heads", "aria-hidden": "true" });
  const appearing = Object.keys(layers).filter((name) => !GROWING.includes(name) && !BACKGROUND.includes(name));
  /** Until the picture is drawn again. @type {{element: Element, seq: number, y: number}[] | null} */
  let things = null;

  /** A thing waits for its event. One that names no event waits until the motion has reached its height.
   * @param {Marks} marks */
  function findThings(marks) {
    const toPaper = /** @type {SVGGraphicsElement} */ (sheet).getScreenCTM()?.inverse();
    return appearing
      .flatMap((name) => [...layers[name].children])
      .map((element) => {
        const arrow = marks.byKey.get(`message ${element.getAttribute("data-message")}`);
        const seq = Number(element.getAttribute("data-event") ?? arrow?.seq ?? -1);
        const { x, top } = element.getBoundingClientRect();
        return { element, seq, y: seq < 0 ? new DOMPoint(x, top).matrixTransform(toPaper).y : -Infinity };
      });
  }

  /** @param {boolean} isMoving */
  function turn(isMoving) {
    if (root.hasAttribute("data-moving") === isMoving) return;
    root.toggleAttribute("data-moving", isMoving);
    if (!heads.isConnected) {
      sheet.append(svg("clipPath", { id: CLIP_ID }, [past]));
      layers.marks.before(heads);
    }
    for (const name of GROWING) setAttributes(layers[name], { "clip-path": isMoving ? `url(#${CLIP_ID})` : null });
  }

  function finish() {
    turn(false);
    for (const element of root.querySelectorAll("[data-to-come]")) element.removeAttribute("data-to-come");
    reconcile(heads, [], String, () => heads, String);
    things = null;
  }

  /** @param {Marks} marks @param {StepMoment} moment */
  function show(marks, { count, next, fraction }) {
    const { times } = marks.scale;
    const from = times[count - 1] ?? 0;
    const now = from + ((times[next] ?? from) - from) * fraction;
    turn(true);
    things ??= findThings(marks);
    setAttributes(past, { height: (now + FAR_PX).toFixed(1) });
    for (const { element, seq, y } of things) element.toggleAttribute("data-to-come", seq >= count || y > now);
    const isFlying = (/** @type {Arrow} */ { seq, end, way }) =>
      seq < count && (end ?? Infinity) >= count && now < way.y1;
    const flying = [...marks.byKey.values()].flatMap((one) => (one.type === "arrow" && isFlying(one) ? one : []));
    reconcile(
      heads,
      flying,
      ({ key }) => key,
      makeDot,
      (dot, { way }) => {
        const { x, y } = positionAt(way, now);
        setAttributes(dot, { cx: x.toFixed(1), cy: y.toFixed(1) });
      },
    );
  }

  function redrawn() {
    things = null;
  }

  return { show, finish, redrawn };
}

/** @param {Arrow} arrow */
const makeDot = (arrow) => svg("circle", { r: HEAD_RADIUS, ...inkOf(arrow), "data-of": arrow.message.name });
