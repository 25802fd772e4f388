// Applies the parameters of a task to a run. An empty value stands for a default, which a link leaves out.
// The value of `do` is added to the run's interventions.

/** What the task's button applies. @param {import("../wire.js").LessonTask} task @returns {Record<string, string>} */
export const buttonSettings = ({ button, parameters, interventions }) =>
  button && Object.keys(parameters).length === 0 ? { do: interventions[0] } : parameters;

/** @param {string} text a canonical scenario @param {Record<string, string>} parameters */
export function hasSettings(text, parameters) {
  const query = new URLSearchParams(text.split("?")[1]);
  return Object.entries(parameters).every(([key, value]) =>
    value ? query.getAll(key).includes(value) : !query.get(key),
  );
}

/** @param {string} text a canonical scenario @param {Record<string, string>} parameters */
export function withSettings(text, parameters) {
  const [slug, query = ""] = text.split("?");
  const kept = query
    .split("&")
    .filter((part) => part.startsWith("do=") || !Object.hasOwn(parameters, part.split("=")[0]));
  const changed = Object.entries(parameters).flatMap(([key, value]) => (value ? `${key}=${value}` : []));
  return `${slug}?${[...kept, ...changed].filter(Boolean).join("&")}`;
}
