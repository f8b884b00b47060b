/**
 * Digests that take their data in parts, in constant memory. Between two parts, a program keeps the digest's state
 * as bytes, so it is an ordinary value in every language. The state before the first part is empty.
 */
import { decodeUtf8, encodeUtf8, fromBase64, toBase64 } from '../../lib/base/index.ts';

/** One of @noble's hashers, whose state is in its number fields and its typed arrays. */
export interface Hasher {
  update(bytes: Uint8Array): unknown;
  digest(): Uint8Array;
}

type Fields = Record<string, unknown>;

const bytesOf = ({ buffer, byteOffset, byteLength }: ArrayBufferView) =>
  new Uint8Array(buffer, byteOffset, byteLength);

function resume(hasher: Hasher, state: Uint8Array): Hasher {
  if (state.length === 0) return hasher;
  const fields = hasher as unknown as Fields;
  for (const [name, value] of JSON.parse(decodeUtf8(state)) as [string, number | string][]) {
    // A hasher has other views of its arrays, so they are filled and not replaced.
    if (typeof value === 'string') bytesOf(fields[name] as ArrayBufferView).set(fromBase64(value)!);
    else fields[name] = value;
  }
  return hasher;
}

/** Returns the state after `data`. `fresh` is a new hasher of the same kind each time. */
export function addToDigest(fresh: Hasher, state: Uint8Array, data: Uint8Array): Uint8Array {
  resume(fresh, state).update(data);
  const saved = Object.entries(fresh).flatMap(([name, value]: [string, unknown]) => {
    if (ArrayBuffer.isView(value)) return [[name, toBase64(bytesOf(value))]];
    // SHAKE gets its length only at the end.
    return typeof value === 'number' && name !== 'outputLen' ? [[name, value]] : [];
  });
  return encodeUtf8(JSON.stringify(saved));
}

export const finishDigest = (fresh: Hasher, state: Uint8Array): Uint8Array =>
  resume(fresh, state).digest();
