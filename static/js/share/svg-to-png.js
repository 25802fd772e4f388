// Turns an SVG picture into a PNG in the browser, with the link inside as in the server's pictures.
import { html } from "../ui/svg.js";

const SCALE = 2;
/** Safari on phones draws no larger canvas. */
const PIXELS_MAX = 16_000_000;
/** The signature and the chunk IHDR, which must come first. */
const HEADER_BYTES = 33;

/** @param {string} svg */
export const dataAddress = (svg) => `data:image/svg+xml;charset=utf-8,${encodeURIComponent(svg)}`;

/** Rejects if the picture is too large. @param {string} svg @param {string} link */
export async function asPng(svg, link) {
  const image = Object.assign(new Image(), { src: dataAddress(svg) });
  await image.decode();
  const scale = Math.min(SCALE, Math.sqrt(PIXELS_MAX / (image.width * image.height)));
  if (scale < 1) throw new Error("This run is too long for a PNG picture. Choose a range of ticks, or save it as SVG.");
  const canvas = html("canvas", { width: Math.floor(image.width * scale), height: Math.floor(image.height * scale) });
  canvas.getContext("2d")?.drawImage(image, 0, 0, canvas.width, canvas.height);
  const png = await new Promise((resolve) => canvas.toBlob(resolve));
  if (!png) throw new Error("Your browser cannot draw a PNG picture of this size. Save it as SVG.");
  const chunk = new TextEncoder().encode(`tEXtparley-link\0${link}`);
  return new Blob([png.slice(0, HEADER_BYTES), uint32(chunk.length - "tEXt".length), chunk, uint32(crc32(chunk)),
    png.slice(HEADER_BYTES)], { type: "image/png" });
}

/** @param {number} value */
const uint32 = (value) => Uint8Array.of(value >>> 24, value >>> 16, value >>> 8, value);

/** @param {Uint8Array} bytes */
function crc32(bytes) {
  let crc = ~0;
  for (const byte of bytes) {
    crc ^= byte;
    for (let bit = 0; bit < 8; bit += 1) crc = (crc >>> 1) ^ (crc & 1 ? 0xedb88320 : 0);
  }
  return ~crc;
}
