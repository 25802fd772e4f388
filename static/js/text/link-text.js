// Reads the fragment of a link that chat or mail programs have changed, and writes links that they
// leave alone. The server reads the query (link_text.py), but never sees the fragment.

/** How often a link may have been percent-encoded. */
export const ENCODINGS_MAX = 3;
const ENCODED_FRAGMENT = /%(?:25)*23((?:goal|with|locked|src|sees|step|vs|title|note|name|label|[ebdtkc])\b.*)/;
const AMPERSAND = /&(?:amp;|amp%3B|#0*38;|#x26;)*/i;
const NEVER_IN_A_LINK = /[\s\p{Cf}\p{Quotation_Mark}\x60\\]/gu;
/** Nothing in it needs repair. The expressions with Unicode classes take milliseconds to compile, before the first diagram. */
const PLAIN_FIELD = /^(?:[a-z]=[a-z\d]*)?$/;
/** The sender's words, such as the title or a note, which link-notes.js decodes. */
export const TEXT_FIELD = /^(?:title|note(?:\.[a-z]+)?|name|label)=/;
const ENCODED_TEXT_FIELD = /(?:^|%(?:25)*26)(?:title|note(?:\.[a-z]+)?|name|label)(?:=|%(?:25)*3[Dd])/;

/** The fragment as Parley wrote it, with its #; empty if there is none.
 * @param {{search: string, hash: string}} address */
export function fragmentOf({ search, hash }) {
  const inQuery = ENCODED_FRAGMENT.exec(search)?.[1] ?? "";
  const fields = splitFields(`${inQuery}&${hash.slice(1)}`, ENCODINGS_MAX).filter(Boolean);
  const last = fields.pop();
  if (!last) return "";
  return `#${[...fields, TEXT_FIELD.test(last) ? last.replace(/([\p{L}\p{N}])[^\p{L}\p{N}]+$/u, "$1") : last].join("&")}`;
}

/** For a page whose script reads its own query. @param {string} search with its ? */
export const queryFields = (search) => new URLSearchParams(splitFields(search.slice(1), ENCODINGS_MAX).join("&"));

/** @param {string} text @param {number} decodings how many more to try @returns {string[]} */
function splitFields(text, decodings) {
  return text.split(AMPERSAND).flatMap((part) => {
    if (TEXT_FIELD.test(part)) return part.split(/[?#]\w+=/)[0];
    const hidesText = decodings > 0 && !part.startsWith("vs=") && ENCODED_TEXT_FIELD.test(part);
    return hidesText ? splitFields(decoded(part, 1), decodings - 1) : fieldsOf(part);
  });
}

/** The fields between two `&`: several, if those between them were encoded. @param {string} part */
function fieldsOf(part) {
  if (PLAIN_FIELD.test(part)) return [part];
  const text = decoded(part).replace(NEVER_IN_A_LINK, "").split(/[?#]/)[0];
  // The value of `vs` is a query, whose `&` do not end the field.
  const [before, query] = text.split(AMPERSAND).join("&").split(/(?:^|&)vs=/);
  return [...before.split("&"), query ? `vs=${query}` : ""]
    .map((field) => field.replace(/[^\p{L}\p{N}=]+$/u, "").replace(/[%&+]/g, encodeURIComponent));
}

/** @param {string} text */
export function decoded(text, times = ENCODINGS_MAX) {
  let result = text;
  try {
    for (let count = 0; count < times; count += 1) result = decodeURIComponent(result);
  } catch {
    // A % that begins no escape: the text stays as far as it was decoded.
  }
  return result;
}

/** An address to pass on: Markdown reads `*` and `~` as markup. @param {string} address */
export const escapeMarkup = (address) => address.replaceAll("*", "%2A").replaceAll("~", "%7E");
