/**
 * The messages that wait to be sent on one WebSocket. A large one goes out in pieces, each when the last has left,
 * so a connection holds one piece at a time. Sending it whole would copy it for each connection, as TLS does.
 */
import type { WebSocket } from 'ws';
import { ASSIGNMENT_MAX_BYTES } from '../../labs/class/index.ts';

const PIECE_BYTES = 64 * 1024;
/**
 * The maximum unsent data per connection, apart from what all connections share. A client that falls further
 * behind is disconnected, and catches up when it reconnects.
 */
const UNSENT_MAX_BYTES = 4 * ASSIGNMENT_MAX_BYTES;

/** Fields of a message that is the same for many connections, encoded once. */
export const sharedFields = (fields: object): Buffer =>
  Buffer.from(`,${JSON.stringify(fields).slice(1)}`);

export class Outbox {
  private readonly socket: WebSocket;
  isClosed = false;
  private unsent = 0;
  private last = Promise.resolve();

  constructor(socket: WebSocket) {
    this.socket = socket;
  }

  /** `shared` comes from `sharedFields`, and is added to the message. */
  send(message: unknown, shared?: Buffer): void {
    if (this.unsent > UNSENT_MAX_BYTES) return this.socket.terminate();
    const text = JSON.stringify(message);
    const own = Buffer.from(shared ? text.slice(0, -1) : text);
    this.unsent += own.length;
    this.last = this.last.then(async () => {
      await this.write(own, !shared);
      if (shared) await this.write(shared, true);
      this.unsent -= own.length;
    });
  }

  /** Closes the connection after the waiting messages. */
  close(code: number, reason: string): void {
    this.isClosed = true;
    this.last = this.last.then(() => this.socket.close(code, reason));
  }

  private async write(bytes: Buffer, endsMessage: boolean): Promise<void> {
    const { socket } = this;
    for (let at = 0; at < bytes.length && socket.readyState === socket.OPEN; at += PIECE_BYTES) {
      const piece = bytes.subarray(at, at + PIECE_BYTES);
      const fin = endsMessage && at + PIECE_BYTES >= bytes.length;
      await new Promise((resolve) => socket.send(piece, { binary: false, fin }, resolve));
    }
  }
}
