// Remembers from which values an element was drawn. A step of the playhead changes few elements, and
// comparing values costs far less than building attributes and asking the document for them.

/** @type {WeakMap<object, unknown[]>} */
const drawnFrom = new WeakMap();

/** Whether the element already shows these values. If not, the caller must draw it from them.
 * @param {object} element @param {unknown[]} values */
export function isDrawn(element, ...values) {
  if (drawnFrom.get(element)?.every((value, index) => value === values[index])) return true;
  drawnFrom.set(element, values);
  return false;
}
