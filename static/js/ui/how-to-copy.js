// What to tell somebody whose browser has refused to copy.

/** @param {string} subject what is selected on the page, such as "link" */
export function howToCopy(subject) {
  if (matchMedia("(pointer: coarse)").matches) return `Press and hold the ${subject} to copy it.`;
  return `Press ${navigator.userAgent.includes("Mac") ? "⌘C" : "Ctrl+C"} to copy the ${subject}.`;
}
