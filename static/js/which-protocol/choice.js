// Which rows of “Which protocol?” are chosen, and how a sentence says so.

/**
 * The chosen rows after one was ticked or unticked.
 * @param {string[]} chosen
 * @param {string} slug
 */
export const toggled = (chosen, slug) =>
  chosen.includes(slug) ? chosen.filter((one) => one !== slug) : [...chosen, slug];

/** @param {string[]} titles of the chosen rows */
export function choiceSentence([first, second, ...more]) {
  if (more.length > 0) return `${more.length + 2} are chosen. Only two fit side by side.`;
  if (second) return `${first} and ${second} are chosen.`;
  return first ? `${first} is chosen. Tick one more.` : "Tick two protocols in the table.";
}
