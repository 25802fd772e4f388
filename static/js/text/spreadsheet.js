// Writes CSV as the user's spreadsheet expects it. With German settings, Excel splits rows only at
// semicolons and reads 1.125 as 1125.

/** Without it, Excel does not read the file as UTF-8. */
const BYTE_ORDER_MARK = "\ufeff";
/** Regions with a decimal point whose list separator is the semicolon. */
const SEMICOLON_REGIONS = /-(?:CH|LI)\b/;
const CELL = /("(?:[^"]|"")*"|[^,\r\n]*)(,|\r?\n)/g;

/** @param {string} csv with commas and decimal points; every row ends with a line break
 * @param {string} [locale] such as `de-DE`; by default the one in which the browser writes numbers */
export function forSpreadsheet(csv, locale = new Intl.NumberFormat().resolvedOptions().locale) {
  const decimalComma = (0.5).toLocaleString(locale).includes(",");
  const separator = decimalComma || SEMICOLON_REGIONS.test(locale) ? ";" : ",";
  return BYTE_ORDER_MARK + csv.replace(CELL, (_, cell, end) => {
    const text = decimalComma && /^-?\d+\.\d+(?:e[+-]\d+)?$/.test(cell) ? cell.replace(".", ",") : cell;
    // LibreOffice offers to split at all three.
    const needsQuotes = /[,;\t]/.test(text) && !text.startsWith('"');
    return (needsQuotes ? `"${text}"` : text) + (end === "," ? separator : "\r\n");
  });
}
