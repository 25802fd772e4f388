// Lays out runs in the page whose fonts they are measured by, and finds what lies on what. Everything
// that is written: labels, chips, notes, plates, the words of partitions.
const FONT = "600 13px system-ui, sans-serif";
const AIR = 3; // what of a line of text is no ink, above and below
const SLIVER = 3;

const load = (name) => import(`/js-as-it-is/${name}.js`);

/** @returns {Promise<(text: string) => number>} */
async function measure() {
  const pen = document.createElement("canvas").getContext("2d");
  pen.font = FONT;
  const known = new Map();
  return (text) => {
    if (!known.has(text)) known.set(text, pen.measureText(text).width);
    return known.get(text);
  };
}

const box = (x, y, w, h, angle = 0) => ({ x, y, w, h, angle });

/** The titles of rounds and partitions, the plates of violations, and the labels of status bars. */
function* captions(marks, story, { bandsIn }, { barsIn, labelsOf }) {
  for (const { text, words } of bandsIn(marks, story, 0, marks.height)) {
    if (words) yield { what: `caption “${text}”`, box: words };
  }
  for (const bar of barsIn(marks, 0, marks.height)) {
    for (const label of labelsOf(marks, bar, 0, marks.height)) yield { what: `bar ${label.key}`, box: label.box };
  }
}

function* written(marks) {
  for (const thing of marks.byKey.values()) {
    if (thing.type === "arrow" && thing.label && !thing.label.tight) {
      const { text, x, y, w, angle } = thing.label;
      yield { what: `label “${text}”`, box: box(x, y, w - 6, 15 - AIR, angle) };
    }
    if (thing.until !== undefined) continue; // a broken cell takes its place
    if (thing.caption) yield { what: `label of cell “${thing.text}”`, box: thing.caption.box };
    if (thing.kind === "chip" || thing.kind === "cell") {
      yield { what: `chip “${thing.text}”`, box: box(thing.x, thing.y, thing.w, 2 * (thing.y1 - thing.y)) };
    } else if (thing.type === "mark" && thing.text) {
      const x = thing.x + thing.side * (14 + thing.w / 2);
      yield { what: `note “${thing.text}”`, box: box(x, thing.y + thing.dy, thing.w, 15 - AIR) };
    }
  }
}

/** By how much two boxes overlap at their least (separating axes). */
function shared(one, other) {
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

function* collisions(things, sliver = SLIVER) {
  const sorted = things.toSorted((a, b) => a.box.y - b.box.y);
  for (const [at, one] of sorted.entries()) {
    for (const other of sorted.slice(at + 1)) {
      if (other.box.y - one.box.y > 160) break;
      const much = shared(one.box, other.box);
      if (much > sliver) yield `${one.what} × ${other.what}: ${much.toFixed(0)} px`;
    }
  }
}

function* cut(things, width) {
  for (const { what, box: { x, y, w, h, angle } } of things) {
    const half = (w / 2) * Math.cos(angle);
    const high = (w / 2) * Math.abs(Math.sin(angle)) + (h / 2) * Math.cos(angle);
    if (x - half < -1 || x + half > width + 1 || y - high < -1) yield `${what} is cut off`;
  }
}

/** Labels that lie under the time axis, or on the cross where a message died. */
function* covered(marks) {
  const arrows = [...marks.byKey.values()].filter(({ type }) => type === "arrow");
  const crosses = arrows.filter(({ message }) => message.fate === "dropped")
    .map(({ way }) => box(way.x1, way.y1, 8, 8));
  for (const { label } of arrows) {
    if (!label || label.tight) continue;
    const { text, x, y, w, angle } = label;
    const own = box(x, y, w - 6, 15 - AIR, angle);
    if (x - ((w - 6) / 2) * Math.cos(angle) < marks.lanes.axis - 1) yield `label “${text}” lies under the axis`;
    if (crosses.some((cross) => shared(own, cross) > SLIVER)) yield `label “${text}” lies on a cross`;
  }
}

export async function judge(runs, widths) {
  const [{ layout }, { readStory }, { applyTrace, emptyTrace }, bands, bars] = await Promise.all([
    "diagram/layout/layout", "run/messages-and-faults", "run/trace", "diagram/layout/rounds-and-faults",
    "diagram/layout/status-bars"].map(load));
  const measured = await measure();
  const found = [];
  for (const { name, description, frame } of runs) {
    const { trace } = applyTrace(emptyTrace(), frame);
    const story = readStory(trace);
    for (const width of widths) {
      const marks = layout(trace, story, { width, description, measure: measured });
      const things = [...written(marks), ...captions(marks, story, bands, bars)];
      const arrows = [...marks.byKey.values()].filter(({ type, weight }) => type === "arrow" && weight !== "quiet");
      const shown = arrows.filter(({ label }) => label && (!label.tight || label.shared)).length;
      const wrong = [...collisions(things), ...cut(things, marks.lanes.width), ...covered(marks)];
      found.push({ name, width, arrows: arrows.length, shown, height: marks.height, wrong });
    }
  }
  return found;
}

/** The ink of a text in the window, turned as it stands there. The height of `getBBox` would include
 * the empty space that a font asks for around its lines: 15 px in DejaVu Sans, 18 px in Noto Sans. */
function boxInWindow(text, pen) {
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
    return { what: `“${text.textContent}”`, box: { ...seen, x: seen.x - left, y: seen.y - top } };
  });
  const small = texts.filter((text) => parseFloat(getComputedStyle(text).fontSize) < 12);
  return [...collisions(things, 0), ...cut(things, width), ...texts.length ? [] : ["nothing is drawn"],
    ...small.map((text) => `“${text.textContent}” is smaller than 12 px`)];
}
