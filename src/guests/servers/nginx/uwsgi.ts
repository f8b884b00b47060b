/**
 * The protocol between a web server and uWSGI: a packet of variables, then the body (uwsgi protocol, version 1).
 */
import { concatBytes, encodeUtf8 } from '../../../lib/base/index.ts';

const sized = (text: string): Uint8Array[] => {
  const bytes = encodeUtf8(text);
  return [Uint8Array.of(bytes.length & 255, bytes.length >> 8), bytes];
};

export function uwsgiRequest(
  params: readonly (readonly [string, string])[],
  body: Uint8Array,
): Uint8Array {
  const pairs = concatBytes(params.flatMap(([name, value]) => [...sized(name), ...sized(value)]));
  const head = Uint8Array.of(0, pairs.length & 255, pairs.length >> 8, 0);
  return concatBytes([head, pairs, body]);
}
