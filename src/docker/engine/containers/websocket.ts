/**
 * A container's streams over a WebSocket (`GET /containers/{name}/attach/ws`; RFC 6455, as
 * `golang.org/x/net/websocket` serves it): the handshake, and frames in both directions. Output is never
 * multiplexed.
 */
import { sha1 } from '@noble/hashes/legacy.js';
import { NO_BYTES, concatBytes, encodeUtf8, toBase64 } from '../../../lib/base/index.ts';
import type { ApiCall, ApiReceiver } from '../../../api/index.ts';

const GUID = '258EAFA5-E914-47DA-95CA-C5AB0DC85B11';
const VERSION = '13';

const TEXT = 1;
const BINARY = 2;
const CLOSE = 8;
const PING = 9;
const PONG = 10;
/** The FIN bit in a frame's first byte, set when the frame is the only one of its message. */
const FINAL = 0x80;
const MASKED = 0x80;
/** The maximum payload size of a frame (`DefaultMaxPayloadBytes` in Go's `x/net/websocket`). */
const PAYLOAD_MAX = 32 << 20;

/** The reason a request is not a valid WebSocket handshake. */
function handshakeFlaw({ headers }: ApiCall): string | undefined {
  const upgrades = (headers['connection'] ?? '').toLowerCase().includes('upgrade');
  if (headers['upgrade']?.toLowerCase() !== 'websocket' || !upgrades)
    return 'not websocket protocol';
  if ((headers['sec-websocket-key'] ?? '') === '') return 'mismatch challenge/response';
  if (headers['sec-websocket-version'] !== VERSION) return 'missing or bad WebSocket Version';
  return undefined;
}

/** Receives message payloads. */
export type MessageReceiver = Pick<ApiReceiver, 'receive' | 'hangUp'>;

/** The daemon's end of a WebSocket connection, including the handshake. */
export class WebSocketLink implements ApiReceiver {
  private readonly call: ApiCall;
  private held: Uint8Array = NO_BYTES;
  receiver: MessageReceiver | undefined;

  private constructor(call: ApiCall) {
    this.call = call;
  }

  /**
   * Accepts a WebSocket connection. If the request is not a valid handshake, sends the client an error and
   * returns undefined.
   */
  static open(call: ApiCall): WebSocketLink | undefined {
    const flaw = handshakeFlaw(call);
    if (flaw !== undefined) {
      const isOld = flaw.endsWith('Version');
      call.beginRaw(400, isOld ? { 'Sec-WebSocket-Version': VERSION } : {});
      call.write(flaw);
      call.end();
      return undefined;
    }
    const link = new WebSocketLink(call);
    const accept = toBase64(sha1(encodeUtf8(call.headers['sec-websocket-key']! + GUID)));
    call.switchTo('websocket', link, { 'Sec-WebSocket-Accept': accept });
    return link;
  }

  /** Sends a message. Before API 1.28, all messages were text. */
  write(data: Uint8Array): void {
    this.send(this.call.speaks('1.28') ? BINARY : TEXT, data);
  }

  end(): void {
    this.send(CLOSE, NO_BYTES);
    this.call.end();
  }

  private send(kind: number, data: Uint8Array): void {
    this.call.write(concatBytes([Uint8Array.from([FINAL | kind, ...lengthOf(data.length)]), data]));
  }

  receive(bytes: Uint8Array): void {
    this.held = concatBytes([this.held, bytes]);
    for (let frame = readFrame(this.held); frame; frame = readFrame(this.held)) {
      this.held = this.held.subarray(frame.end);
      if (frame.kind === CLOSE || frame.data === undefined) return this.leave();
      if (frame.kind === PING) this.send(PONG, frame.data);
      else if (frame.kind <= BINARY) this.receiver?.receive(frame.data);
    }
  }

  private leave(): void {
    this.receiver?.hangUp();
    this.end();
  }

  closeInput(): void {
    this.leave();
  }

  hangUp(): void {
    this.receiver?.hangUp();
  }
}

function lengthOf(length: number): number[] {
  if (length < 126) return [length];
  const bytes = [24, 16, 8, 0].map((shift) => (length >>> shift) & 255);
  return length < 65_536 ? [126, ...bytes.slice(2)] : [127, 0, 0, 0, 0, ...bytes];
}

interface Frame {
  readonly kind: number;
  /** The frame's payload; undefined if it is too long, or is not masked as a client's frames must be. */
  readonly data: Uint8Array | undefined;
  readonly end: number;
}

/** Reads the first frame; undefined until it is complete. */
function readFrame(bytes: Uint8Array): Frame | undefined {
  if (bytes.length < 2) return undefined;
  const kind = bytes[0]! & 15;
  const short = bytes[1]! & 127;
  const extra = short === 126 ? 2 : short === 127 ? 8 : 0;
  if (bytes.length < 2 + extra) return undefined;
  const size = bytes.subarray(2, 2 + extra).reduce((sum, byte) => sum * 256 + byte, 0);
  const length = extra === 0 ? short : size;
  if (length > PAYLOAD_MAX || (bytes[1]! & MASKED) === 0)
    return { kind, data: undefined, end: bytes.length };
  const start = 2 + extra + 4;
  const end = start + length;
  if (bytes.length < end) return undefined;
  const mask = bytes.subarray(start - 4, start);
  return { kind, data: bytes.slice(start, end).map((byte, i) => byte ^ mask[i % 4]!), end };
}
