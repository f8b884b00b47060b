/** The protocol between a web server and PHP's processes (the FastCGI specification 1.0). */
import { concatBytes, decodeUtf8, encodeUtf8 } from '../../../lib/base/index.ts';

const BEGIN = 1;
const END = 3;
const PARAMS = 4;
const STDIN = 5;
const STDOUT = 6;
const STDERR = 7;
const HEAD_BYTES = 8;
const BODY_BYTES_MAX = 65_535;

function records(type: number, body: Uint8Array): Uint8Array[] {
  const made: Uint8Array[] = [];
  for (let at = 0; at < body.length; at += BODY_BYTES_MAX) {
    const part = body.subarray(at, at + BODY_BYTES_MAX);
    made.push(Uint8Array.of(1, type, 0, 1, part.length >> 8, part.length & 255, 0, 0), part);
  }
  return made;
}
/** An empty record ends a stream. */
const stream = (type: number, body: Uint8Array) => [
  ...records(type, body),
  Uint8Array.of(1, type, 0, 1, 0, 0, 0, 0),
];

const length = (size: number) =>
  size < 128
    ? Uint8Array.of(size)
    : Uint8Array.of((size >>> 24) | 128, (size >> 16) & 255, (size >> 8) & 255, size & 255);

export function fastcgiRequest(
  params: readonly (readonly [string, string])[],
  body: Uint8Array,
): Uint8Array {
  const pairs = params.flatMap(([name, value]) => {
    const a = encodeUtf8(name);
    const b = encodeUtf8(value);
    return [length(a.length), length(b.length), a, b];
  });
  // Role 1 answers requests; the connection ends with the answer.
  const begin = records(BEGIN, Uint8Array.of(0, 1, 0, 0, 0, 0, 0, 0));
  return concatBytes([...begin, ...stream(PARAMS, concatBytes(pairs)), ...stream(STDIN, body)]);
}

export interface FastcgiAnswer {
  readonly output: Uint8Array;
  readonly errors: string;
  readonly isWhole: boolean;
}

/** What has come so far. Undefined where it is another protocol. */
export function readFastcgi(bytes: Uint8Array): FastcgiAnswer | undefined {
  const output: Uint8Array[] = [];
  const errors: Uint8Array[] = [];
  let isWhole = false;
  for (let at = 0; !isWhole && at + HEAD_BYTES <= bytes.length;) {
    const version = bytes[at];
    const type = bytes[at + 1];
    if (version !== 1) return undefined;
    const size = bytes[at + 4]! * 256 + bytes[at + 5]!;
    const end = at + HEAD_BYTES + size;
    if (end > bytes.length) break;
    const body = bytes.subarray(at + HEAD_BYTES, end);
    if (type === STDOUT) output.push(body);
    if (type === STDERR) errors.push(body);
    isWhole = type === END;
    at = end + bytes[at + 6]!;
  }
  return { output: concatBytes(output), errors: decodeUtf8(concatBytes(errors)), isWhole };
}

/** Parameters and body of a request; undefined while it is not whole. */
export function readFastcgiRequest(
  bytes: Uint8Array,
): { readonly params: Readonly<Record<string, string>>; readonly body: Uint8Array } | undefined {
  const parts: Record<number, Uint8Array[]> = { [PARAMS]: [], [STDIN]: [] };
  for (let at = 0; at + HEAD_BYTES <= bytes.length;) {
    const type = bytes[at + 1]!;
    const size = bytes[at + 4]! * 256 + bytes[at + 5]!;
    const end = at + HEAD_BYTES + size;
    if (end > bytes.length) return undefined;
    parts[type]?.push(bytes.subarray(at + HEAD_BYTES, end));
    at = end + bytes[at + 6]!;
    if (type !== STDIN || size > 0) continue;
    return { params: paramsOf(concatBytes(parts[PARAMS]!)), body: concatBytes(parts[STDIN]!) };
  }
  return undefined;
}

function paramsOf(bytes: Uint8Array): Readonly<Record<string, string>> {
  const params: Record<string, string> = {};
  let at = 0;
  const size = () => {
    const first = bytes[at++] ?? 0;
    if (first < 128) return first;
    at += 3;
    return ((first & 127) << 24) | (bytes[at - 3]! << 16) | (bytes[at - 2]! << 8) | bytes[at - 1]!;
  };
  while (at < bytes.length) {
    const name = size();
    const value = size();
    const text = (from: number, long: number) => decodeUtf8(bytes.subarray(from, from + long));
    params[text(at, name)] = text(at + name, value);
    at += name + value;
  }
  return params;
}

export function fastcgiResponse(text: Uint8Array, errors = ''): Uint8Array {
  return concatBytes([
    ...(errors === '' ? [] : stream(STDERR, encodeUtf8(errors))),
    ...stream(STDOUT, text),
    ...records(END, new Uint8Array(8)),
  ]);
}
