/**
 * gzip decompression with GNU gzip's error messages.
 *
 * Known difference: data after the last member is ignored without a warning.
 */
import { Inflater } from './inflate.ts';
import { PackingError, type Damage } from './packing-error.ts';
import { unpackAll } from './unpacker.ts';

const MESSAGES: Readonly<Record<Damage, string>> = {
  format: 'not in gzip format',
  truncated: 'unexpected end of file',
  checksum: 'invalid compressed data--crc error',
  corrupt: 'invalid compressed data--format violated',
};

export class GzipUnpacker extends Inflater {
  constructor() {
    super('gzip', 16_384);
  }

  override next(): Uint8Array | undefined {
    try {
      return super.next();
    } catch (error) {
      if (!(error instanceof PackingError)) throw error;
      throw new PackingError(MESSAGES[error.kind], error.kind);
    }
  }
}

/** Decompresses gzip data, or throws a PackingError. */
export const gunzip = (data: Uint8Array, bytesMax = Infinity): Uint8Array =>
  unpackAll(new GzipUnpacker(), data, bytesMax);
