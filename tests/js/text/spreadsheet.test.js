// CSV for spreadsheets with English, German and Swiss settings.
import assert from "node:assert/strict";
import test from "node:test";
import { forSpreadsheet } from "../../../static/js/text/spreadsheet.js";

const CSV = '"Wer, ""Jörg""?",a;b,v1.5\r\n1.125,,7\n';

test("separator and decimal mark follow the locale, and text stays as it is", () => {
  assert.equal(forSpreadsheet(CSV, "en-US"), '\ufeff"Wer, ""Jörg""?","a;b",v1.5\r\n1.125,,7\r\n');
  assert.equal(forSpreadsheet(CSV, "de"), '\ufeff"Wer, ""Jörg""?";"a;b";v1.5\r\n"1,125";;7\r\n');
  assert.equal(forSpreadsheet(CSV, "de-CH"), '\ufeff"Wer, ""Jörg""?";"a;b";v1.5\r\n1.125;;7\r\n');
});
