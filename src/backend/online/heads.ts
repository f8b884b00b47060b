/**
 * Parsers for the host name at the start of a connection. Each returns the name, '' if there is no valid one, or
 * undefined while it needs more bytes. They never throw.
 */
import { isHostName } from './address-rule.ts';

export const HEAD_MAX_BYTES = 32 << 10;
const HANDSHAKE = 22;
const CLIENT_HELLO = 1;
const SERVER_NAME = 0;
const RECORD_HEADER = 5;

function checked(text: string): string {
  const name = text.toLowerCase().replace(/\.$/, '');
  return isHostName(name) ? name : '';
}

const wantsMore = (bytes: Buffer) => (bytes.length < HEAD_MAX_BYTES ? undefined : '');

/** The `Host` of an HTTP/1 request (RFC 9112). */
export function httpHost(bytes: Buffer): string | undefined {
  const text = bytes.toString('latin1', 0, HEAD_MAX_BYTES);
  if (!/^[A-Z]|^$/.test(text)) return '';
  const end = text.search(/\n\r?\n/);
  if (end < 0) return wantsMore(bytes);
  const [first = '', ...fields] = text.slice(0, end).replace(/\r$/, '').split(/\r?\n/);
  // A target that is a URL, as proxies get it, would overrule the Host header.
  if (!/^[A-Z-]+ (\/\S*|\*) HTTP\/1\.[01]$/.test(first)) return '';
  if (!fields.every((field) => /^[\w!#$%&'*+.^`|~-]+:[^\r]*$/.test(field))) return '';
  const [host = '', second] = fields.filter((field) => /^host:/i.test(field));
  return second ? '' : checked(host.slice('host:'.length).trim().replace(/:80$/, ''));
}

/** The server name of a TLS ClientHello (RFC 8446, RFC 6066), which may span several records. */
export function tlsName(bytes: Buffer): string | undefined {
  const hello = Buffer.allocUnsafe(bytes.length);
  let size = 0;
  for (let at = 0; at < bytes.length;) {
    if (bytes[at] !== HANDSHAKE) return '';
    if (at + RECORD_HEADER > bytes.length) break;
    const end = at + RECORD_HEADER + bytes.readUInt16BE(at + 3);
    if (end > bytes.length) break;
    size += bytes.copy(hello, size, at + RECORD_HEADER, end);
    at = end;
    if (size < 4) continue;
    if (hello[0] !== CLIENT_HELLO) return '';
    const whole = 4 + hello.readUIntBE(1, 3);
    if (size >= whole) return nameInHello(hello.subarray(4, whole));
  }
  return wantsMore(bytes);
}

/** Splits off a field that starts with its length. Throws a RangeError if the field is cut short. */
function field(bytes: Buffer, lengthBytes: number): [field: Buffer, rest: Buffer] {
  const end = lengthBytes + bytes.readUIntBE(0, lengthBytes);
  if (end > bytes.length) throw new RangeError('truncated field');
  return [bytes.subarray(lengthBytes, end), bytes.subarray(end)];
}

function nameInHello(hello: Buffer): string {
  try {
    // Skip the version and the random bytes, then the session ID, cipher suites and compression methods.
    const after = [1, 2, 1].reduce((rest, size) => field(rest, size)[1], hello.subarray(34));
    const lists: Buffer[] = [];
    for (let [extensions] = field(after, 2); extensions.length > 0;) {
      const [data, rest] = field(extensions.subarray(2), 2);
      if (extensions.readUInt16BE(0) === SERVER_NAME) lists.push(field(data, 2)[0]);
      extensions = rest;
    }
    const [list, second] = lists;
    if (!list || second || list[0] !== 0) return '';
    const [name, more] = field(list.subarray(1), 2);
    return more.length > 0 ? '' : checked(name.toString('latin1'));
  } catch {
    return '';
  }
}
