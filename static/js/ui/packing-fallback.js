// Compression for Safari before 16.4, which has no compression streams. No other browser loads this.
import { Deflate, Gunzip, Gzip, Inflate } from "../../vendor/fflate/fflate.js";

export const CODERS = {
  gzip: { compress: Gzip, decompress: Gunzip },
  "deflate-raw": { compress: Deflate, decompress: Inflate },
};
