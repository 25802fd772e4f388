// Measures the stage as it stands in the window. It finds the parts by their roles, so it outlasts a new design.
import { box, boxInWindow, shared } from "./geometry.js";
import {
  all,
  alphaOf,
  ancestry,
  areaOf,
  clipsOf,
  contains,
  intersection,
  isEmpty,
  isOpaque,
  isShown,
  middleOf,
  paintedOver,
  SLACK_PX,
  sticksOut,
  windowArea,
  withAllHittable,
} from "./sight.js";

const DIAGRAM = '[aria-label="Sequence diagram"]';
const HEADS = '[role=group][aria-label="Nodes"]';
const HEAD = ".dg-node";
const ARROW = '[aria-label="Messages"] [role=button]';
const ROLES = ["button", "switch", "tab", "slider", "checkbox", "link"];
const CONTROL = `a[href], button, input, select, textarea, summary, ${ROLES.map((role) => `[role=${role}]`)}`;
const MESSAGE_NAME = /\w+~\w+\.[A-Z][\w.*]*/g;
const TEXT_MIN_PX = 11.95;
/** A higher shape behind a label is a band, not its tag. */
const TAG_MAX_PX = 45;
const ARROW_STEP_PX = 2;
const STILL_FRAMES = 15;
const PATIENCE_MS = 30_000;

const pen = document.createElement("canvas").getContext("2d");
const nameOf = (element) => (element.ariaLabel || element.textContent.trim() || element.tagName).slice(0, 40);
const boxOf = (area) => box(middleOf(area).x, middleOf(area).y, area.right - area.left, area.bottom - area.top);

/** Resolves once the page has neither changed nor scrolled for some frames. */
async function standstill() {
  const end = performance.now() + PATIENCE_MS;
  let frames = 0;
  const restart = () => {
    frames = 0;
  };
  const observer = new MutationObserver(restart);
  observer.observe(document, { subtree: true, childList: true, attributes: true, characterData: true });
  addEventListener("scroll", restart, true);
  for (; frames < STILL_FRAMES; frames += 1) {
    await new Promise(requestAnimationFrame);
    if (document.querySelector("[aria-busy=true]")) restart();
    if (performance.now() > end) throw new Error("The page never stands still.");
  }
  observer.disconnect();
  removeEventListener("scroll", restart, true);
}

/** `paper` is what shows of the diagram below its heads. */
function findParts() {
  const diagram = document.querySelector(DIAGRAM);
  const heads = diagram.querySelector(HEADS);
  const scroller = clipsOf(heads).find(({ scrolls }) => scrolls).owner;
  const paper = intersection(areaOf(scroller), { ...windowArea(), top: areaOf(heads).bottom });
  const isOnPaper = (element) => scroller.contains(element) && !heads.contains(element);
  const sightOf = (element) =>
    intersection(isOnPaper(element) ? paper : windowArea(), ...clipsOf(element).map(({ area }) => area));
  return { diagram, heads, scroller, paper, isOnPaper, sightOf };
}

/** Without arrows. `hit` is what a tap on the middle, or on a slider's handle, would reach. */
function* controlsInSight({ sightOf }) {
  for (const element of all(CONTROL)) {
    if (element.matches(ARROW) || !isShown(element) || element.closest("[inert]")) continue;
    const area = element.getClientRects()[0] ?? areaOf(element);
    const point = middleOf(area);
    if (element.type === "range") {
      const share = (element.value - element.min) / (element.max - element.min || 1);
      point.x = area.left + area.height / 2 + (area.width - area.height) * share;
    }
    const sight = sightOf(element);
    if (isEmpty(intersection(area, sight)) || !contains(sight, point)) continue;
    const takesTaps = getComputedStyle(element).pointerEvents !== "none";
    yield { element, point, hit: takesTaps ? document.elementFromPoint(point.x, point.y) : element };
  }
}

function* coveredControls(controls) {
  for (const { element, point, hit } of controls) {
    const isReached = element.contains(hit) || hit?.closest("label")?.control === element;
    const cover = isReached ? paintedOver(element, point) : hit;
    if (!cover) continue;
    const isItsTag = isReached && element.type !== "range" && areaOf(cover).width <= areaOf(element).width;
    if (!isItsTag) yield `${nameOf(element)} under ${nameOf(cover.closest(CONTROL) ?? cover)}`;
  }
}

/** A piece of text has the `area` of its ink, and the same as a `shape` that turns with a slanted label. */
function* svgTexts() {
  for (const element of all("text")) {
    const { fill, fontSize } = getComputedStyle(element);
    if (!isShown(element) || element.getNumberOfChars() === 0 || alphaOf(fill) === 0) continue;
    const matrix = element.getScreenCTM();
    const scale = Math.hypot(matrix.a, matrix.b);
    const { x, y, w, h, angle } = boxInWindow(element, pen);
    const [cos, sin] = [Math.cos(angle), Math.sin(angle)].map((one) => Math.abs(one) * scale);
    const [width, height] = [w * cos + h * sin, w * sin + h * cos];
    const area = new DOMRect(x - width / 2, y - height / 2, width, height);
    const shape = box(x, y, w * scale, h * scale, angle);
    yield {
      element,
      block: element,
      text: element.textContent,
      size: Number.parseFloat(fontSize) * scale,
      area,
      shape,
    };
  }
}

/** One piece for each line of each text node. */
function* htmlTexts() {
  const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
  const range = new Range();
  while (walker.nextNode()) {
    const { data, parentElement: element } = walker.currentNode;
    const text = data.trim();
    if (!text || element instanceof SVGElement || !isShown(element)) continue;
    const { color, fontWeight, fontSize, fontFamily } = getComputedStyle(element);
    if (alphaOf(color) === 0) continue;
    const block = ancestry(element).find((one) => !/^(inline|contents)$/.test(getComputedStyle(one).display));
    pen.font = `${fontWeight} ${fontSize} ${fontFamily}`;
    const ink = pen.measureText(text);
    range.selectNode(walker.currentNode);
    for (const line of range.getClientRects()) {
      const top = line.top + ink.fontBoundingBoxAscent - ink.actualBoundingBoxAscent;
      const bottom = line.bottom - ink.fontBoundingBoxDescent + ink.actualBoundingBoxDescent;
      const area = new DOMRect(line.left, top, line.width, bottom - top);
      yield { element, block, text, size: Number.parseFloat(fontSize), area, shape: boxOf(area) };
    }
  }
}

function isInSight({ element, area }, { sightOf }) {
  const rest = intersection(area, sightOf(element));
  const points = [rest.left + 1, middleOf(rest).x, rest.right - 1].map((x) => ({ x, y: middleOf(rest).y }));
  return !isEmpty(rest) && points.some((point) => !paintedOver(element, point));
}

/** An edge goes through the piece, or hides the `next` line of its paragraph for good. The diagram may scroll. */
function isCut({ element, block, area }, next, { scroller, isOnPaper }) {
  if (isOnPaper(element)) return false;
  const clips = scroller.contains(element)
    ? clipsOf(element).filter(({ owner }) => !owner.contains(scroller))
    : [...clipsOf(element), { area: windowArea(), scrolls: true }];
  const hasEllipsis = getComputedStyle(block).textOverflow === "ellipsis" && block.scrollWidth > block.clientWidth;
  const hidesNext = next?.block === block && clips.find((clip) => sticksOut(next.area, clip.area))?.scrolls === false;
  return hasEllipsis || hidesNext || clips.some((clip) => sticksOut(area, clip.area));
}

/** The upright box around a slanted tag would reach into a label that runs beside it. */
function turnedBoxOf(element) {
  if (!(element instanceof SVGElement)) return boxOf(areaOf(element));
  const { a, b } = element.getScreenCTM();
  const { width, height } = element.getBBox();
  const [{ x, y }, scale] = [middleOf(areaOf(element)), Math.hypot(a, b)];
  return box(x, y, width * scale, height * scale, Math.atan2(b, a));
}

/** Whether the opaque tag on which one label stands is painted over the other label. */
function tagHides({ block, area }, other) {
  const shapes = block instanceof SVGElement ? all(":scope > rect", block.parentElement) : [block];
  return shapes.some((shape) => {
    const tag = areaOf(shape);
    if (tag.height > TAG_MAX_PX || !contains(tag, middleOf(area))) return false;
    if (shared(turnedBoxOf(shape), other.shape) <= 2 * SLACK_PX) return false;
    return isOpaque(shape) && paintedOver(other.element, middleOf(intersection(tag, other.area))) === shape;
  });
}

function* overlaps(labels) {
  for (const [index, one] of labels.entries()) {
    for (const other of labels.slice(index + 1)) {
      if (one.block === other.block) continue;
      if (shared(one.shape, other.shape) > SLACK_PX || tagHides(one, other) || tagHides(other, one))
        yield `${one.text} / ${other.text}`;
    }
  }
}

/** A label and its arrow have their message's name in an attribute of their own or of a close group. */
const messagesOf = (element) =>
  ancestry(element)
    .slice(0, 3)
    .flatMap((one) => [...one.attributes])
    .flatMap(({ value }) => value.match(MESSAGE_NAME) ?? []);

function* arrowLines({ paper }) {
  for (const arrow of all(ARROW)) {
    for (const line of all("path, line, polyline", arrow)) {
      if (!isShown(line) || alphaOf(getComputedStyle(line).stroke) <= 0.5 || areaOf(line).bottom < paper.top) continue;
      const matrix = line.getScreenCTM();
      const pointAt = (_, step) => line.getPointAtLength(step * ARROW_STEP_PX).matrixTransform(matrix);
      const points = Array.from({ length: line.getTotalLength() / ARROW_STEP_PX }, pointAt);
      yield { line, messages: messagesOf(arrow), points: points.filter((point) => contains(paper, point)) };
    }
  }
}

function isCrossed({ block, area, shape }, lines) {
  const own = messagesOf(block);
  const isInside = (point) => contains(area, point) && shared(shape, box(point.x, point.y, 0, 0)) > SLACK_PX;
  return lines
    .filter(({ messages }) => !messages.some((name) => own.includes(name)))
    .some(({ line, points }) => points.some((point) => isInside(point) && !paintedOver(line, point)));
}

/** What no fault may move, as if the diagram were not scrolled sideways. */
function placesOf({ diagram, heads, scroller, paper }) {
  const places = { "top edge": [areaOf(diagram).top, paper.top - areaOf(diagram).top] };
  for (const head of all(HEAD, heads)) {
    const { x, y } = middleOf(areaOf(head));
    places[head.dataset.id] ??= [x + scroller.scrollLeft, y];
  }
  return places;
}

/** The fields of `Screen` in soak/test_random_layout.py. */
export async function measureStage() {
  await standstill();
  const parts = findParts();
  const { scroller, paper } = parts;
  const controls = [...controlsInSight(parts)];
  return withAllHittable(() => {
    const texts = [...svgTexts(), ...htmlTexts()];
    const seen = texts.filter((one) => isInSight(one, parts));
    const situation = seen.find(({ element }) => element.closest("#situation"));
    if (!situation || paintedOver(scroller, middleOf(paper)))
      throw new Error("The situation or the diagram is hidden.");
    const labels = seen.filter(({ element, area }) => scroller.contains(element) && contains(paper, middleOf(area)));
    const lines = [...arrowLines(parts)];
    const wordsOf = (pieces) => pieces.map(({ text }) => text);
    return {
      cut: wordsOf(seen.filter((one) => isCut(one, texts[texts.indexOf(one) + 1], parts))),
      covered: [...coveredControls(controls)],
      overlapping: [...overlaps(labels)],
      crossed: wordsOf(labels.filter((one) => isCrossed(one, lines))),
      small: wordsOf(seen.filter(({ size }) => size < TEXT_MIN_PX)),
      controls: controls.map(({ element }) => nameOf(element)),
      places: placesOf(parts),
      diagram_share: (paper.bottom - paper.top) / innerHeight,
      situation_px: situation.size,
    };
  });
}
