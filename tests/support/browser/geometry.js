// Draws runs with the page's own diagram and styles, and finds what lies on what. It judges everything
// that is written: labels, marks, notes, plates, the names of phases and partitions.
const SLIVER = 3;
/** A thick line that passes so near to the letters seems to touch them. */
const HALO_PX = 4;
/** The height of the diagram in a window of 1366 × 768, and one that holds most whole runs. */
const HEIGHTS = { window: 618, whole: 6_000 };

const load = (name) => import(`/js-as-it-is/${name}.js`);

export const box = (x, y, w, h, angle = 0) => ({ x, y, w, h, angle });

/** By how much two boxes overlap at their least (separating axes). */
export function shared(one, other) {
  const reach = ({ w, h, angle }, ux, uy) => {
    const [c, s] = [Math.cos(angle), Math.sin(angle)];
    return (w / 2) * Math.abs(ux * c + uy * s) + (h / 2) * Math.abs(uy * c - ux * s);
  };
  let least = Infinity;
  for (const angle of [one.angle, other.angle]) {
    for (const turn of [angle, angle + Math.PI / 2]) {
      const [ux, uy] = [Math.cos(turn), Math.sin(turn)];
      const away = Math.abs((one.x - other.x) * ux + (one.y - other.y) * uy);
      least = Math.min(least, reach(one, ux, uy) + reach(other, ux, uy) - away);
    }
  }
  return least;
}

function* collisions(things) {
  const sorted = things.toSorted((a, b) => a.box.y - b.box.y);
  for (const [at, one] of sorted.entries()) {
    for (const other of sorted.slice(at + 1)) {
      if (other.box.y - one.box.y > 160) break;
      const much = shared(one.box, other.box);
      if (much > 0) yield `${one.what} × ${other.what}: ${much.toFixed(0)} px`;
    }
  }
}

function* cut(things, width, left) {
  for (const { what, text, box: { x, y, w, h, angle } } of things) {
    const half = (w / 2) * Math.cos(angle);
    const high = (w / 2) * Math.abs(Math.sin(angle)) + (h / 2) * Math.cos(angle);
    const least = text.closest(".dg-axis") ? 0 : left;
    if (x - half < least - 1 || x + half > width + 1 || y - high < -1) yield `${what} is cut off at ${[x, y].map(Math.round)}`;
    if (/\S…/.test(text.textContent) && text.closest(".dg-label, .dg-mark, .dg-phase-name")) yield `${what} is shortened`;
  }
}

/** Labels on the cross where a message died. */
function* onCrosses(things, crosses) {
  for (const { what, text, box: own } of things) {
    if (text.closest(".dg-label") && crosses.some((cross) => shared(own, cross) > SLIVER)) yield `${what} lies on a cross`;
  }
}

/** Draws each run at each width. A preset is drawn whole, a live run as the window shows its end.
 * The playhead also goes through each run in the window. */
export async function judge(runs, widths, styles) {
  const [{ createDiagram }, { layout }, { readStory }, { applyTrace, emptyTrace }] = await Promise.all([
    "diagram/diagram", "diagram/layout/layout", "run/messages-and-faults", "run/trace"].map(load));
  if (document.adoptedStyleSheets.length === 0) document.adoptedStyleSheets = [await new CSSStyleSheet().replace(styles)];
  const found = [];
  for (const { name, description, frame } of runs) {
    const { trace } = applyTrace(emptyTrace(), frame);
    const story = readStory(trace);
    const { length } = trace.events;
    const spoilers = !trace.header.live;
    function drawn(width, height, counts) {
      const root = document.createElement("div");
      Object.assign(root.style, { width: `${width}px`, height: `${height}px` });
      document.body.replaceChildren(root);
      const diagram = createDiagram(root);
      const wrong = counts.flatMap((count, index) => {
        diagram.update(index === 0 ? { trace, story, description, spoilers, count } : { count });
        for (const animation of document.getAnimations()) animation.finish();
        return judgeDrawn().map((one) => `after ${count} events: ${one}`);
      });
      diagram.destroy();
      return wrong;
    }
    for (const width of widths) {
      const stops = Array.from({ length: 11 }, (_, n) => Math.ceil((length * (n + 2)) / 12));
      const wrong = [...drawn(width, spoilers ? HEIGHTS.whole : HEIGHTS.window, [length]),
        ...drawn(width, HEIGHTS.window, stops)];
      const arrows = [...layout(trace, story, { width, description }).byKey.values()]
        .filter(({ type, weight }) => type === "arrow" && weight !== "quiet");
      const unnamed = arrows.filter(({ label, inBand }) => !(inBand || (label && (!label.tight || label.shared))));
      // The equal messages of a broadcast or of an all-to-all exchange would share one label.
      const missing = new Set(unnamed.map(({ inExchange, message, label }) =>
        `${inExchange || message.from} ${message.sentAt} ${label?.text}`)).size;
      found.push({ name, width, arrows: arrows.length, shown: arrows.length - unnamed.length, missing, wrong });
    }
  }
  return found;
}

/** The ink of a text in the window, turned as it stands there. The height of `getBBox` would include
 * the empty space that a font asks for around its lines: 15 px in DejaVu Sans, 18 px in Noto Sans. */
export function boxInWindow(text, pen) {
  const { x, width } = text.getBBox();
  const { fontWeight, fontSize, fontFamily } = getComputedStyle(text);
  pen.font = `${fontWeight} ${fontSize} ${fontFamily}`;
  const ink = pen.measureText(text.textContent);
  const top = text.getStartPositionOfChar(0).y - ink.actualBoundingBoxAscent;
  const bottom = text.getStartPositionOfChar(text.getNumberOfChars() - 1).y + ink.actualBoundingBoxDescent;
  const matrix = text.getScreenCTM();
  const middle = new DOMPoint(x + width / 2, (top + bottom) / 2).matrixTransform(matrix);
  return box(middle.x, middle.y, width, bottom - top, Math.atan2(matrix.b, matrix.a));
}

/** What is wrong with the texts that the page's diagram has drawn. */
export function judgeDrawn() {
  const paper = document.querySelector(".dg-paper");
  const { left, top, width } = paper.getBoundingClientRect();
  const texts = [...paper.querySelectorAll("text")].filter((text) => text.getBBox().width > 0);
  const pen = document.createElement("canvas").getContext("2d");
  const things = texts.map((text) => {
    const seen = boxInWindow(text, pen);
    return { what: `“${text.textContent}”`, text, box: { ...seen, x: seen.x - left, y: seen.y - top } };
  });
  const small = texts.filter((text) => parseFloat(getComputedStyle(text).fontSize) < 12);
  const crosses = [...paper.querySelectorAll('.dg-cross[data-fate="dropped"]')].map((cross) => cross.getBoundingClientRect())
    .filter((rect) => rect.width > 0).map((rect) => box(rect.x + rect.width / 2 - left, rect.y + rect.height / 2 - top, 8, 8));
  const axis = paper.querySelector(".dg-axis").offsetWidth;
  return [...collisions(things), ...cut(things, width, axis), ...onCrosses(things, crosses), ...texts.length ? [] : ["nothing is drawn"],
    ...small.map((text) => `“${text.textContent}” is smaller than 12 px`)];
}

const all = (selector) => [...document.querySelectorAll(`.dg-paper :is(${selector})`)];

function rectOf(element) {
  const { x, y, width, height } = element.getBoundingClientRect();
  return box(x + width / 2, y + height / 2, width, height);
}

/** Tells whether a drawn line passes through a box. */
function passes(line, through) {
  const matrix = line.getScreenCTM();
  const length = line.getTotalLength();
  for (let at = 0; at <= length; at += 3) {
    const { x, y } = line.getPointAtLength(at).matrixTransform(matrix);
    if (shared(box(x, y, 0, 0), through) > 1) return true;
  }
  return false;
}

function* struck({ text, own }) {
  const any = (selector) => all(selector).some((line) => passes(line, own));
  const withHalo = { ...own, w: own.w + 2 * HALO_PX, h: own.h + 2 * HALO_PX };
  if (!text.matches(".dg-alarm") && (any(".dg-concerned") || all(".dg-violation").some((line) => passes(line, withHalo)))) yield "is on the violation's line";
  if (any(".dg-remark line")) yield "is struck by a pointer";
  const hasPlate = all(".dg-text-plate, .dg-plate, .dg-bug-tag rect").some((plate) => shared(rectOf(plate), box(own.x, own.y, 0, 0)) > 0);
  if (!hasPlate && any(".dg-wall")) yield "is struck by a wall";
  if (text.matches(".dg-words") && text.textContent.startsWith("Link") && any(".dg-arrow .dg-line")) yield "lies on an arrow";
  const crossed = (selector) => all(selector).filter((line) => passes(line, own)).length;
  const loud = ".dg-arrow:not([data-weight=quiet], [data-lie]) .dg-line";
  if (text.closest(".dg-remark[data-kind=quorum], .dg-remark[data-kind=lie]") && crossed(loud) > 1) yield "covers arrows";
}

/** A caption is nearest to its own mark, and a remark does not stand right at the mark of another node. */
function* misplaced({ text, own }, marks) {
  const holder = text.closest(".dg-mark, .dg-bug-tag");
  if (!holder || text.matches(".dg-chip")) return;
  const x = holder.matches(".dg-mark") ? holder.getScreenCTM().e : pointedX(holder.parentNode);
  const away = (lane) => Math.max(Math.abs(lane - own.x) - own.w / 2, 0);
  if (x === undefined || away(x) === 0) return;
  const isAtOther = marks.some((mark) => Math.abs(mark.x - x) > 20 && away(mark.x) === 0 && shared(mark, own) > -10);
  if (isAtOther && /finalised|bug acts/.test(text.textContent)) yield "stands at the mark of another node";
  const lanes = all(".dg-lane").map((lane) => rectOf(lane).x);
  const isAtOwn = marks.some((mark) => Math.abs(mark.x - x) < 2 && shared(mark, own) > -16);
  if (holder.matches(".dg-mark") && !isAtOwn && away(x) > (lanes[1] - lanes[0]) / 2) yield "begins at another lifeline";
}

function pointedX(remark) {
  const line = remark.querySelector("line");
  return line?.getPointAtLength(line.getTotalLength()).matrixTransform(line.getScreenCTM()).x;
}

/** Lists the texts that a line strikes or that seem to be another node's, and the rings below a message's dot. */
export function overlaps() {
  const pen = document.createElement("canvas").getContext("2d");
  const texts = all(".dg-sheet text").filter((text) => text.getBBox().width > 0).map((text) => ({ text, own: boxInWindow(text, pen) }));
  const marks = all(".dg-mark :is(rect, circle)").map(rectOf).filter(({ w }) => w > 0);
  const isBelow = (ring, dot) => ring.compareDocumentPosition(dot) & Node.DOCUMENT_POSITION_FOLLOWING;
  const covered = all(".dg-side-ring").filter((ring) => all(".dg-head").some((dot) => isBelow(ring, dot) && shared(rectOf(ring), rectOf(dot)) > 6));
  return [
    ...texts.flatMap((one) => [...struck(one), ...misplaced(one, marks)].map((what) => `“${one.text.textContent}” ${what}`)),
    ...covered.map(() => "a dot covers the ring of the harm"),
  ];
}
