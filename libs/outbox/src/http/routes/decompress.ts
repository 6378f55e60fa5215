import { promisify } from 'node:util';
import zlib from 'node:zlib';
import { PayloadTooLargeException } from '@nestjs/common';

type Decompressor = (bytes: Buffer, options: { maxOutputLength: number }, done: zlib.CompressCallback) => void;

const DECOMPRESSORS: ReadonlyMap<string, Decompressor | undefined> = new Map([
  ['gzip', zlib.unzip],
  ['x-gzip', zlib.unzip],
  ['deflate', zlib.unzip],
  ['br', zlib.brotliDecompress],
  ['zstd', Reflect.get(zlib, 'zstdDecompress')], // since Node 22.15
]);

/**
 * Undoes the content encoding of a body. Returns the body unchanged if it is not compressed as declared: some senders
 * put a charset into that header, and a plugin may have decompressed the body already.
 *
 * @throws PayloadTooLargeException if the result exceeds `maxBytes`.
 */
export async function decompress(bytes: Buffer, encoding: string | undefined, maxBytes: number): Promise<Buffer> {
  const decompressor = DECOMPRESSORS.get(encoding?.toLowerCase() ?? '');
  if (decompressor === undefined) return bytes;
  try {
    return await promisify(decompressor)(bytes, { maxOutputLength: maxBytes });
  } catch (error) {
    if (Object(error).code !== 'ERR_BUFFER_TOO_LARGE') return bytes;
    throw new PayloadTooLargeException(`The decompressed body exceeds the limit of ${maxBytes} bytes.`);
  }
}
