// Reads the addresses of “Which protocol?” and of a pair's costs. A published folder has no server to do that.
import { decoded, queryFields } from "../../text/link-text.js";

const SHOWN_VALUE_CHARS = 60;

/** A missing or bad value becomes the first valid one. @param {string} query @param {string} key @param {string[]} valid */
export function readValue(query, key, valid) {
  const value = queryFields(query).getAll(key).at(-1) ?? valid[0];
  if (valid.includes(value)) return { value, problem: "" };
  const rule = `${key} must be ${valid.join(" or ")}, not “${value.slice(0, SHOWN_VALUE_CHARS)}”`;
  return { value: valid[0], problem: `In the link, ${rule}. You see ${key}=${valid[0]}.` };
}

/** The table's f and its ticked rows, as in `?f=2#pbft,hotstuff`.
 * @param {{search: string, hash: string}} address @param {{f: string[], slugs: string[]}} valid */
export function readTableAddress({ search, hash }, { f, slugs }) {
  // An encoded # leaves the rows in the query.
  const fragment = decoded(hash) || (/#[^&]*/.exec(decoded(search))?.[0] ?? "");
  const rows = fragment.toLowerCase().split(/[?&]/)[0];
  const names = [...new Set(rows.match(/[\p{L}\p{N}]+(?:-[\p{L}\p{N}]+)*/gu))];
  const known = names.filter((one) => slugs.includes(one));
  const unknown = names.find((one) => !slugs.includes(one));
  const { value, problem } = readValue(search, "f", f);
  const problems = [problem, unknown && `The table has no protocol “${unknown.slice(0, SHOWN_VALUE_CHARS)}”.`];
  return { f: value, chosen: known, problem: problems.filter(Boolean).join(" ") };
}
