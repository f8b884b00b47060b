/**
 * The format of the swarm folder's binary files: a series of records, each with its length and a checksum, as in
 * etcd's write-ahead log. Differs: a record is compressed JSON instead of an encrypted protocol buffer.
 */
import { deflateSync, inflateSync } from 'fflate';
import {
  concatBytes,
  crc32,
  decodeUtf8,
  encodeUtf8,
  fromJson,
  toJson,
} from '../../../lib/base/index.ts';

/** The length, its complement and the checksum. */
const HEAD_BYTES = 12;

export function packRecords(records: readonly unknown[]): Uint8Array {
  return concatBytes(
    records.flatMap((record) => {
      const body = deflateSync(encodeUtf8(toJson(record)));
      const head = new DataView(new ArrayBuffer(HEAD_BYTES));
      [body.length, ~body.length, crc32(body)].forEach((word, i) => head.setInt32(4 * i, word));
      return [new Uint8Array(head.buffer), body];
    }),
  );
}

/** A damaged record: its position in the file, the checksum that it carries, and the one of its bytes. */
export interface Damage {
  readonly at: number;
  readonly expected: number;
  readonly computed: number;
}

/** Returns undefined if a record is damaged. */
export function unpackRecords(bytes: Uint8Array): unknown[] | undefined {
  const records = readRecords(bytes);
  return Array.isArray(records) ? records : undefined;
}

/** A record that the end of the file cuts off is dropped. */
export function readRecords(bytes: Uint8Array): unknown[] | Damage {
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
  const records: unknown[] = [];
  for (let at = 0; at + HEAD_BYTES <= bytes.length;) {
    const length = view.getInt32(at);
    const isFramed = length > 0 && view.getInt32(at + 4) === ~length;
    const body = bytes.subarray(at + HEAD_BYTES, at + HEAD_BYTES + length);
    if (isFramed && body.length < length) break;
    const expected = view.getUint32(at + 8);
    const computed = crc32(isFramed ? body : bytes.subarray(at)) >>> 0;
    if (!isFramed || expected !== computed) return { at, expected, computed };
    records.push(fromJson(decodeUtf8(inflateSync(body))));
    at += HEAD_BYTES + length;
  }
  return records;
}
