/*! `node compress.mjs FILE… --quick FILE…` writes FILE.br and FILE.gz. Files before `--quick` get maximum compression, and
 * files after it a faster level.
 */

import { readFile, writeFile } from "node:fs/promises";
import { promisify } from "node:util";
import { brotliCompress, constants, gzip } from "node:zlib";

const QUICK_LEVEL = 5;

/**
 * @param {string} file
 * @param {boolean} isQuick
 */
async function compress(file, isQuick) {
  const content = await readFile(file);
  const params = {
    [constants.BROTLI_PARAM_QUALITY]: isQuick ? QUICK_LEVEL : constants.BROTLI_MAX_QUALITY,
    // The default window of 4 MB is smaller than the main module.
    [constants.BROTLI_PARAM_LGWIN]: constants.BROTLI_MAX_WINDOW_BITS,
    // WebAssembly compresses a little better with small blocks, and with codes of their own for short distances.
    [constants.BROTLI_PARAM_LGBLOCK]: constants.BROTLI_MIN_INPUT_BLOCK_BITS,
    [constants.BROTLI_PARAM_NDIRECT]: 15,
  };
  await writeFile(`${file}.br`, await promisify(brotliCompress)(content, { params }));
  await writeFile(`${file}.gz`, await promisify(gzip)(content, { level: isQuick ? QUICK_LEVEL : constants.Z_BEST_COMPRESSION }));
}

const words = process.argv.slice(2);
const flag = words.indexOf("--quick");
await Promise.all(words.map((file, place) => place !== flag && compress(file, flag >= 0 && place > flag)));
