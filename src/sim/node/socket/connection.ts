/**
 * One client connection to dockerd, over TCP or a Unix socket. Reads HTTP/1.1 requests, passes each to the
 * daemon, and writes the response whole, chunked, or as a raw stream (Go `net/http` server.go under moby
 * `api/server`). The next request is read once the previous one is answered.
 */
import {
  ApiCall,
  HttpReader,
  answerHead,
  hijackedHead,
  parseHead,
  type ApiHead,
  type ApiSink,
} from '../../../api/index.ts';
import {
  NO_BYTES,
  concatBytes,
  encodeUtf8,
  type Runtime,
  type Wakeable,
} from '../../../lib/base/index.ts';
import { TlsServer, type ServerTls } from '../../../lib/pki/index.ts'; // deferred
import {
  attempt,
  SysError,
  type WaitQueue,
  type Waiter,
  type WallClock,
} from '../../../linux/kernel/index.ts';

/** The socket operations that a connection needs. */
export interface Wire {
  readonly waitQueue: WaitQueue;
  read(max: number): Uint8Array | undefined;
  write(data: Uint8Array): number;
  shutdown(): void;
  close(): void;
}

/** The owner of the connection, which also handles its requests. */
export interface ConnectionHost {
  readonly runtime: Runtime;
  readonly clock: WallClock;
  readonly engineVersion: string;
  handle(call: ApiCall): void;
  forget(connection: Connection): void;
}

/** A response up to this size is sent whole, with its length (Go `bufferBeforeChunkingSize`). */
const WHOLE_BYTES_MAX = 2048;
/** The maximum size of a request's headers (Go's `DefaultMaxHeaderBytes`). */
const HEAD_BYTES_MAX = 1 << 20;

/** The Content-Type that Go's HTTP server adds, after the other headers, to a response that doesn't set one. */
const SNIFFED = 'text/plain; charset=utf-8';

function withoutSniffed(head: ApiHead): ApiHead {
  const { 'Content-Type': type, ...headers } = head.headers;
  return type === SNIFFED ? { ...head, headers } : head;
}

type Phase = 'request' | 'answer' | 'raw' | 'closing';

export class Connection implements Waiter, Wakeable, ApiSink {
  private readonly host: ConnectionHost;
  private readonly wire: Wire;
  private phase: Phase = 'request';
  /** The TLS handshake in progress; undefined once it has completed. */
  private handshake: TlsServer | undefined;
  private scheduled = false;
  private over = false;
  // --- the request
  private reader = new HttpReader('request');
  private readonly body: Uint8Array[] = [];
  private inputEnded = false;
  private call: ApiCall | undefined;
  /** Bytes that arrived after the request currently being answered. */
  private early: Uint8Array = NO_BYTES;
  // --- the response
  private answered: ApiHead | undefined;
  private form: 'undecided' | 'chunks' | 'plain' = 'undecided';
  private held: Uint8Array[] = [];
  private keepAlive = true;
  private readonly outgoing: Uint8Array[] = [];

  constructor(host: ConnectionHost, wire: Wire, tls: ServerTls | undefined) {
    this.host = host;
    this.wire = wire;
    this.handshake = tls && new TlsServer(tls);
    this.wakeUp();
  }

  wakeUp(): void {
    if (this.scheduled || this.over) return;
    this.scheduled = true;
    this.host.runtime.setTimer(0, this, 'go');
  }

  wake(tag: string): void {
    if (this.over) return;
    if (tag === 'flush') {
      this.startChunks();
      this.send();
      return;
    }
    this.scheduled = false;
    const failed = attempt(() => {
      this.receive();
      this.send();
    });
    if (failed instanceof SysError) this.abandon();
  }

  /** Drops the connection when the daemon has stopped or the client has disconnected. */
  abandon(): void {
    if (this.over) return;
    this.over = true;
    this.wire.waitQueue.remove(this);
    this.wire.close();
    this.call?.hangUp();
    this.host.forget(this);
  }

  // --- input

  private receive(): void {
    for (;;) {
      const bytes = this.inputEnded ? undefined : this.wire.read(65536);
      if (bytes === undefined) break;
      if (bytes.length === 0) this.endInput();
      else this.take(bytes);
      if (this.over) return;
    }
    this.wire.waitQueue.add(this);
  }

  private endInput(): void {
    this.inputEnded = true;
    if (this.phase === 'raw') this.call?.closeInput();
    // A client that closes its side of the connection gets no response. (Go's HTTP server notices the close
    // because it keeps reading while a handler runs.)
    else if (this.phase !== 'closing') this.abandon();
  }

  private take(bytes: Uint8Array): void {
    if (this.handshake) return this.shakeHands(this.handshake, bytes);
    if (this.phase === 'raw') this.call!.receive(bytes);
    else if (this.phase === 'request') this.readRequest(bytes);
    else this.early = concatBytes([this.early, bytes]);
  }

  private shakeHands(handshake: TlsServer, bytes: Uint8Array): void {
    const nowMs = Math.floor(this.host.clock.now() / 1000);
    const { send, state, rest } = handshake.receive(bytes, nowMs);
    if (send.length > 0) this.outgoing.push(send);
    if (state === 'more') return;
    this.handshake = undefined;
    if (state === 'closed') this.phase = 'closing';
    else if (rest.length > 0) this.take(rest);
  }

  private readRequest(bytes: Uint8Array): void {
    this.body.push(this.reader.feed(bytes));
    const { head, done, rest } = this.reader;
    if (!head && rest.length > HEAD_BYTES_MAX) return this.refuse('400 Bad Request');
    if (!head || !done) return;
    const { first, headers } = parseHead(head.text.replace(/^(\r?\n)+/, ''));
    const [, method, path, version] = /^([!-~]+) (\S+) HTTP\/(1\.[01])$/.exec(first) ?? [];
    if (method === undefined || path === undefined) return this.refuse('400 Bad Request');
    if (version === '1.1' && headers['host'] === undefined)
      return this.refuse('400 Bad Request: missing required Host header');
    const wanted = (headers['connection'] ?? '').toLowerCase();
    this.keepAlive = version === '1.1' ? wanted !== 'close' : wanted === 'keep-alive';
    const request = { method, path, headers, body: concatBytes(this.body.splice(0)) };
    this.early = rest;
    this.phase = headers['upgrade'] === undefined ? 'answer' : 'raw';
    const call = new ApiCall(request, this, this.host.engineVersion);
    this.call = call;
    this.host.handle(call);
    if (this.phase === 'answer') call.closeInput();
    else if (this.early.length > 0) call.receive(this.early);
  }

  /** Answers a malformed request with an error, then closes the connection. */
  private refuse(text: string): void {
    const head = 'HTTP/1.1 400 Bad Request\r\nContent-Type: text/plain; charset=utf-8\r\n';
    this.outgoing.push(encodeUtf8(`${head}Connection: close\r\n\r\n${text}`));
    this.phase = 'closing';
  }

  // --- output

  head(head: ApiHead): void {
    this.answered = head;
    if (head.hijacked) {
      this.phase = 'raw';
      this.form = 'plain';
      this.outgoing.push(encodeUtf8(hijackedHead(head)));
    }
    this.host.runtime.setTimer(0, this, 'flush');
  }

  data(bytes: Uint8Array): void {
    if (this.over || bytes.length === 0) return;
    if (this.form === 'undecided') {
      this.held.push(bytes);
      const length = this.held.reduce((sum, part) => sum + part.length, 0);
      if (length > WHOLE_BYTES_MAX) this.startChunks();
    } else this.push(bytes);
    this.wakeUp();
  }

  end(): void {
    if (this.over) return;
    if (!this.answered) return this.abandon();
    if (this.form === 'undecided') this.sendWhole();
    else if (this.form === 'chunks') this.outgoing.push(encodeUtf8('0\r\n\r\n'));
    this.nextRequest();
    this.wakeUp();
  }

  private push(bytes: Uint8Array): void {
    if (this.form === 'plain') this.outgoing.push(bytes);
    else if (this.call?.method !== 'HEAD')
      this.outgoing.push(encodeUtf8(`${bytes.length.toString(16)}\r\n`), bytes, encodeUtf8('\r\n'));
  }

  private extraLines(last: string): string[] {
    const date = `Date: ${new Date(Math.floor(this.host.clock.now() / 1000)).toUTCString()}`;
    const { headers } = this.answered!;
    const named = headers['Content-Length'] !== undefined;
    return [
      date,
      ...(named || last === '' ? [] : [last]),
      ...(headers['Content-Type'] === SNIFFED ? [`Content-Type: ${SNIFFED}`] : []),
      ...(this.keepAlive ? [] : ['Connection: close']),
    ];
  }

  private sendWhole(): void {
    const body = concatBytes(this.held.splice(0));
    const { status } = this.answered!;
    const bare = status === 204 || status === 304;
    const lines = this.extraLines(bare ? '' : `Content-Length: ${body.length}`);
    this.outgoing.push(encodeUtf8(answerHead(withoutSniffed(this.answered!), lines)));
    if (body.length > 0 && this.call?.method !== 'HEAD') this.outgoing.push(body);
  }

  private startChunks(): void {
    if (!this.answered || this.form !== 'undecided') return;
    this.form = 'chunks';
    const lines = this.extraLines('Transfer-Encoding: chunked');
    this.outgoing.push(encodeUtf8(answerHead(withoutSniffed(this.answered), lines)));
    for (const part of this.held.splice(0)) this.push(part);
  }

  private nextRequest(): void {
    const raw = this.phase === 'raw' || this.form === 'plain';
    this.call = undefined;
    this.answered = undefined;
    this.form = 'undecided';
    this.reader = new HttpReader('request');
    this.phase = raw || !this.keepAlive ? 'closing' : 'request';
    const { early } = this;
    this.early = NO_BYTES;
    if (this.phase === 'request' && early.length > 0) this.readRequest(early);
  }

  private send(): void {
    while (this.outgoing.length > 0) {
      const first = this.outgoing[0]!;
      const taken = this.wire.write(first);
      if (taken === first.length) this.outgoing.shift();
      else this.outgoing[0] = first.subarray(taken);
      if (taken < first.length) return;
    }
    if (this.phase !== 'closing' || this.over) return;
    this.over = true;
    this.wire.waitQueue.remove(this);
    this.wire.close();
    this.host.forget(this);
  }
}
