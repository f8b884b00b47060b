/**
 * An Engine API request and response over a connection that the process opened (TCP or a Unix socket). Writes
 * the request, reads the response headers, then yields the body. Models the client side of Go's `net/http`.
 * It is part of the kernel so that programs can use it in the same way as an `ApiFile`, the direct connection
 * to the local daemon.
 */
import { HttpReader, type ApiHead, type ApiRequest } from '../../api/index.ts';
import { NO_BYTES, concatBytes, encodeUtf8 } from '../../lib/base/index.ts';
import { ByteQueue } from './files/pipe.ts';
import type { OpenFile, Readiness } from './open-file.ts';
import type { Process } from './process.ts';
import type { FileStat } from './syscalls.ts';
import type { WaitQueue } from './wait-queue.ts';

/** Capitalizes a header name the way Go does. */
function canonical(name: string): string {
  return name.replace(/(^|-)[a-z]/g, (letter) => letter.toUpperCase());
}

/** Serializes the request to its wire format. */
function requestBytes(request: ApiRequest, upgrades: boolean): Uint8Array {
  const { method, path, headers, body } = request;
  const named = { host: 'docker', ...headers };
  const lines = [`${method} ${path} HTTP/1.1`];
  for (const [name, value] of Object.entries(named)) lines.push(`${canonical(name)}: ${value}`);
  if (upgrades && headers['upgrade'] === undefined)
    lines.push('Connection: Upgrade', 'Upgrade: tcp');
  if (body.length > 0 || method === 'POST' || method === 'PUT')
    lines.push(`Content-Length: ${body.length}`);
  return concatBytes([encodeUtf8(`${lines.join('\r\n')}\r\n\r\n`), body]);
}

/** Header fields with their names as the server wrote them. */
function fieldsOf(head: string): Record<string, string> {
  const fields: Record<string, string> = {};
  for (const [, name, value] of head.matchAll(/^([\w-]+):[ \t]*(.*?)\r?$/gm))
    fields[name!] = value!;
  return fields;
}

export class HttpFile implements OpenFile {
  private readonly socket: OpenFile;
  readonly waitQueue: WaitQueue;
  answer: ApiHead | undefined;
  private outgoing: Uint8Array;
  private readonly reader: HttpReader;
  private readonly body = new ByteQueue();
  private ended = false;

  constructor(socket: OpenFile, request: ApiRequest, stream: boolean) {
    this.socket = socket;
    this.waitQueue = socket.waitQueue;
    this.outgoing = requestBytes(request, stream);
    this.reader = new HttpReader(request.method === 'HEAD' ? 'no body' : 'answer');
  }

  /**
   * Sends the rest of the request. Returns true once the response head has arrived or the connection has
   * ended.
   */
  advance(caller: Process): boolean {
    while (this.outgoing.length > 0) {
      const taken = this.socket.write(this.outgoing, caller);
      if (taken === 0) break;
      this.outgoing = this.outgoing.subarray(taken);
    }
    while (!this.answer && !this.ended) if (!this.pull(65536, caller)) return false;
    return true;
  }

  /** Reads from the connection. Returns false if no bytes are available yet. */
  private pull(max: number, caller: Process): boolean {
    const bytes = this.socket.read(max, caller);
    if (bytes === undefined) return false;
    this.body.push(bytes.length === 0 ? this.reader.end() : this.reader.feed(bytes));
    if (!this.answer && this.reader.head) {
      const { status, text } = this.reader.head;
      this.answer = { status, headers: fieldsOf(text), hijacked: status === 101 };
    }
    if (bytes.length === 0 || this.reader.done) this.ended = true;
    return true;
  }

  read(max: number, caller: Process): Uint8Array | undefined {
    while (this.body.size === 0 && !this.ended) if (!this.pull(max, caller)) return undefined;
    return this.body.size > 0 ? this.body.take(max) : NO_BYTES;
  }

  write(data: Uint8Array, caller: Process): number {
    return this.socket.write(data, caller);
  }

  readiness(): Readiness {
    const { read, write } = this.socket.readiness();
    return { read: read || this.ended || this.body.size > 0, write };
  }

  shutdown(): void {
    this.socket.shutdown?.();
  }

  stat(): FileStat {
    return this.socket.stat();
  }

  describe(): string {
    return this.socket.describe();
  }

  close(): void {
    this.socket.close();
  }

  /** Called when the process waiting for the response head is killed. */
  cancel(): void {
    this.close();
  }
}
