/**
 * The wire protocol between ssh and a node's ssh server: frames with a type, a length and a payload. Nothing
 * is encrypted. The rest of the simulator sees an ordinary TCP connection to port 22.
 */
import {
  concatBytes,
  decodeGoJson,
  decodeUtf8,
  encodeUtf8,
  recordOf,
} from '../../../../lib/base/index.ts';
import { sys, type Sys } from '../../../kernel/index.ts';

export const SSH_PORT = 22;

export const KINDS = ['open', 'in', 'end', 'size', 'out', 'err', 'exit', 'refused'] as const;
export type Kind = (typeof KINDS)[number];

export interface Frame {
  readonly kind: Kind;
  readonly body: Uint8Array;
}

/** The first frame: the client's request. */
export interface SshRequest {
  readonly user: string;
  readonly command?: string;
  readonly tty?: { readonly cols: number; readonly rows: number };
  readonly term: string;
  /** True if the client runs directly on a node. Nodes trust each other's keys. */
  readonly isTrusted: boolean;
  /** The user's public keys, in authorized_keys format. */
  readonly keys?: readonly string[];
  readonly password?: string;
  /** A subsystem to run instead of a command. */
  readonly subsystem?: 'sftp';
}

const HEAD_BYTES = 5;
/** Maximum size of a frame's body. A larger size means that the peer is speaking another protocol. */
const BODY_MAX = 1 << 20;

export function frame(kind: Kind, body: string | Uint8Array = ''): Uint8Array {
  const bytes = typeof body === 'string' ? encodeUtf8(body) : body;
  const head = new Uint8Array(HEAD_BYTES);
  head[0] = KINDS.indexOf(kind);
  new DataView(head.buffer).setUint32(1, bytes.length);
  return concatBytes([head, bytes]);
}

function headOf(bytes: Uint8Array): { readonly kind: Kind; readonly length: number } {
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
  return { kind: KINDS[bytes[0]!] ?? 'end', length: view.getUint32(1) };
}

/** Reads exactly `length` bytes, or fewer if the connection closes. */
function* readWhole(fd: number, length: number): Sys<Uint8Array> {
  const all = new Uint8Array(length);
  let at = 0;
  while (at < length) {
    const part = yield* sys.read(fd, length - at);
    if (part.length === 0) return all.subarray(0, at);
    all.set(part, at);
    at += part.length;
  }
  return all;
}

export function* nextFrame(fd: number): Sys<Frame | undefined> {
  const head = yield* readWhole(fd, HEAD_BYTES);
  if (head.length < HEAD_BYTES) return undefined;
  const { kind, length } = headOf(head);
  return length > BODY_MAX ? undefined : { kind, body: yield* readWhole(fd, length) };
}

/** Reassembles frames from chunks. */
export class FrameReader {
  private bytes: Uint8Array = new Uint8Array(0);

  take(bytes: Uint8Array): Frame[] {
    this.bytes = concatBytes([this.bytes, bytes]);
    const frames: Frame[] = [];
    while (this.bytes.length >= HEAD_BYTES) {
      const { kind, length } = headOf(this.bytes);
      if (this.bytes.length < HEAD_BYTES + length) break;
      frames.push({ kind, body: this.bytes.slice(HEAD_BYTES, HEAD_BYTES + length) });
      this.bytes = this.bytes.slice(HEAD_BYTES + length);
    }
    return frames;
  }
}

/** Parses the request in an `open` frame. Returns undefined if the body is not a valid request. */
export function requestOf(body: Uint8Array): SshRequest | undefined {
  const record = recordOf(decodeGoJson(decodeUtf8(body)));
  const { user, command, term, tty, isTrusted, keys, password, subsystem } = record;
  const { cols, rows } = recordOf(tty);
  if (typeof user !== 'string' || typeof term !== 'string') return undefined;
  return {
    user,
    term,
    isTrusted: isTrusted === true,
    ...(Array.isArray(keys) ? { keys: keys.map(String) } : {}),
    ...(typeof password === 'string' ? { password } : {}),
    ...(subsystem === 'sftp' ? { subsystem } : {}),
    ...(typeof command === 'string' ? { command } : {}),
    ...(typeof cols === 'number' && typeof rows === 'number' ? { tty: { cols, rows } } : {}),
  };
}
