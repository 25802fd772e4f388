// Binary search in a sorted list.

/** How many items pass the test. Those that do must come first.
 * @template T @param {ArrayLike<T>} items @param {(item: T) => boolean} passes */
export function countWhile(items, passes) {
  let [low, high] = [0, items.length];
  while (low < high) {
    const middle = (low + high) >> 1;
    if (passes(items[middle])) low = middle + 1;
    else high = middle;
  }
  return low;
}
