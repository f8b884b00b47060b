/**
 * One HTTP/1.1 request from the daemon over the simulated network, in the host's network namespace: DNS
 * lookup, connection, request and response (Go's net/http, one connection per request). As in Go, a server
 * that answers a TLS handshake with plain HTTP is detected. Client certificates are not sent.
 */
import { concatBytes, decodeUtf8, encodeUtf8, type Wakeable } from '../../../lib/base/index.ts';
import {
  attempt,
  SysError,
  type Errno,
  type Kernel,
  type NetworkNamespace,
  type PendingCall,
  type StreamSocket,
  type Waiter,
  isUnresolved,
} from '../../../linux/kernel/index.ts';
import { goFaultText, readCertificates, TlsClient } from '../../../lib/pki/index.ts'; // deferred
import { listHostFolder, readHostFile } from './host-file.ts';

export interface HttpTarget {
  /** The server as written in the URL: a hostname or address, with an optional port. */
  readonly host: string;
  readonly secure: boolean;
  /** Accept any certificate. */
  readonly skipsVerify?: boolean;
}

export interface HttpAsk {
  readonly method: string;
  /** The request path, including the query string. */
  readonly path: string;
  readonly headers?: Readonly<Record<string, string>>;
  readonly body?: Uint8Array;
}

export interface HttpAnswer {
  readonly status: number;
  /** Header names are lowercase. */
  readonly headers: Readonly<Record<string, string>>;
  readonly body: Uint8Array;
}

/**
 * Receives the outcome of an exchange. It is called once, and never before the exchange's constructor
 * returns.
 */
export interface HttpListener {
  httpAnswered(tag: string, answer: HttpAnswer): void;
  /** `reason` is the part of Go's error message after the URL. */
  httpFailed(tag: string, reason: string): void;
}

/** The part of the network stack that the exchange needs. */
export interface Dialler {
  connect(
    namespace: NetworkNamespace,
    request: {
      readonly address: string;
      readonly port: number;
      readonly protocol: 'tcp';
      readonly timeoutUs: number;
    },
    owner: { readonly pid: number; readonly program: string },
  ): PendingCall<StreamSocket>;
  resolve(
    namespace: NetworkNamespace,
    request: {
      readonly name: string;
      readonly type: 'A';
      readonly hostsFile: string;
      readonly resolvConf: string;
    },
  ): PendingCall<{ readonly addresses: readonly string[]; readonly server: string }>;
}

const DIAL_TIMEOUT_US = 30_000_000;
const OWNER = { pid: 0, program: 'dockerd' } as const;
/** A stub of a TLS ClientHello record. It ends in a blank line, so that a plain HTTP server responds to it. */
const CLIENT_HELLO = encodeUtf8('\u0016\u0003\u0001\u0000\u0005\u0001\r\n\r\n');
/** The "H" of "HTTP/1.1", which shows that a server answered in plain HTTP instead of TLS. */
const LETTER_H = 72;

const ERRNO_TEXT: Readonly<Partial<Record<Errno, string>>> = {
  ECONNREFUSED: 'connect: connection refused',
  EHOSTUNREACH: 'connect: no route to host',
  ENETUNREACH: 'connect: network is unreachable',
  ETIMEDOUT: 'i/o timeout',
};

export function splitHost({ host, secure }: HttpTarget): { name: string; port: number } {
  const [, name = host, port] = /^(.*?)(?::(\d+))?$/.exec(host) ?? [];
  return { name, port: port === undefined ? (secure ? 443 : 80) : Number(port) };
}

export class HttpExchange implements Waiter, Wakeable {
  private readonly kernel: Kernel;
  private readonly net: Dialler;
  private readonly target: HttpTarget;
  private readonly ask: HttpAsk;
  private readonly listener: HttpListener;
  private readonly tag: string;
  private lookUp: PendingCall<{ readonly addresses: readonly string[] }> | undefined;
  private dial: PendingCall<StreamSocket> | undefined;
  private socket: StreamSocket | undefined;
  private address = '';
  private readonly outgoing: Uint8Array[];
  private readonly received: Uint8Array[] = [];
  private scheduled = false;
  /** Number of bytes that must have arrived before the response can be complete. */
  private needed = 0;
  private over = false;
  /** Set when the first TLS record arrives from the server. */
  private tls: TlsClient | undefined;
  private isOpen: boolean;

  constructor(
    kernel: Kernel,
    net: Dialler,
    target: HttpTarget,
    ask: HttpAsk,
    listener: HttpListener,
    tag: string,
  ) {
    this.kernel = kernel;
    this.net = net;
    this.target = target;
    this.ask = ask;
    this.listener = listener;
    this.tag = tag;
    this.isOpen = !target.secure;
    this.outgoing = target.secure ? [CLIENT_HELLO] : requestBytes(target, ask);
    this.wakeUp();
  }

  wakeUp(): void {
    if (this.scheduled || this.over) return;
    this.scheduled = true;
    this.kernel.runtime.setTimer(0, this, 'go');
  }

  wake(): void {
    this.scheduled = false;
    if (this.over) return;
    const failed = attempt(() => this.advance());
    if (failed instanceof SysError) this.fail(this.errorText(failed.errno));
  }

  private get namespace(): NetworkNamespace {
    return this.kernel.namespaces.net!;
  }

  private advance(): void {
    const socket = this.socket ?? this.connected();
    if (!socket) return;
    while (this.outgoing.length > 0) {
      const first = this.outgoing[0]!;
      const taken = socket.write(first);
      if (taken === 0) break;
      if (taken === first.length) this.outgoing.shift();
      else this.outgoing[0] = first.subarray(taken);
    }
    for (;;) {
      const bytes = socket.read(1 << 20);
      if (bytes === undefined) break;
      if (bytes.length === 0) return this.finish(true);
      if (!this.isOpen && (this.received[0] ?? bytes)[0] !== LETTER_H)
        return this.shakeHands(bytes);
      this.received.push(bytes);
    }
    if (!this.finishedBody()) socket.waitQueue.add(this);
  }

  private shakeHands(bytes: Uint8Array): void {
    const { kernel, target } = this;
    const { name: host } = splitHost(target);
    this.tls ??= new TlsClient({
      host,
      certificate: '',
      skipVerify: target.skipsVerify === true,
      roots: readCertificates(trustedFor(kernel, target.host)),
    });
    const nowMs = Math.floor(kernel.wallClock.now() / 1000);
    const { send, fault, open } = this.tls.receive(bytes, nowMs);
    if (fault) return this.fail(goFaultText(fault, host, nowMs));
    if (send.length > 0) this.outgoing.push(send);
    if (open) this.outgoing.push(...requestBytes(target, this.ask));
    this.isOpen = open !== undefined;
    this.wakeUp();
  }

  /** Returns the connected socket, or undefined during the DNS lookup and while connecting. */
  private connected(): StreamSocket | undefined {
    const { name, port } = splitHost(this.target);
    this.lookUp ??= this.net.resolve(this.namespace, {
      name,
      type: 'A',
      hostsFile: readHostFile(this.kernel, '/etc/hosts'),
      resolvConf: readHostFile(this.kernel, '/etc/resolv.conf'),
    });
    const found = this.lookUp.result();
    if (!found) {
      this.lookUp.waitQueue.add(this);
      return undefined;
    }
    this.address = found.addresses[0] ?? name;
    this.dial ??= this.net.connect(
      this.namespace,
      { address: this.address, port, protocol: 'tcp', timeoutUs: DIAL_TIMEOUT_US },
      OWNER,
    );
    const socket = this.dial.result();
    if (!socket) this.dial.waitQueue.add(this);
    this.socket = socket;
    return socket;
  }

  private errorText(errno: Errno): string {
    const { name, port } = splitHost(this.target);
    if (isUnresolved(errno)) {
      const server = /^nameserver\s+(\S+)/m.exec(
        readHostFile(this.kernel, '/etc/resolv.conf'),
      )?.[1];
      return `dial tcp: lookup ${name} on ${server ?? '127.0.0.1'}:53: no such host`;
    }
    // Go tries ::1 first when it connects to localhost, so its error message names that address.
    const shown = name === 'localhost' ? '[::1]' : this.address;
    const peer = `${shown}:${port}`;
    if (this.socket) return `read tcp ${peer}: read: connection reset by peer`;
    return `dial tcp ${peer}: ${ERRNO_TEXT[errno] ?? errno}`;
  }

  /** True if the response is complete. */
  private finishedBody(): boolean {
    const length = this.received.reduce((sum, part) => sum + part.length, 0);
    if (length < this.needed) return false;
    const bytes = concatBytes(this.received);
    const parsed = parseAnswer(bytes, this.ask.method, false);
    if (parsed === undefined) {
      this.needed = lengthOf(bytes);
      return false;
    }
    this.end(parsed);
    return true;
  }

  private finish(closed: boolean): void {
    const parsed = parseAnswer(concatBytes(this.received), this.ask.method, closed);
    if (parsed) this.end(parsed);
    else this.fail('EOF');
  }

  private end(answer: HttpAnswer): void {
    if (!this.isOpen) return this.fail(NOT_HTTPS);
    this.close();
    this.listener.httpAnswered(this.tag, answer);
  }

  private fail(reason: string): void {
    this.close();
    this.listener.httpFailed(this.tag, reason);
  }

  /** Aborts the HTTP request without notifying the listener. */
  close(): void {
    this.over = true;
    this.socket?.close();
    this.socket?.waitQueue.remove(this);
    if (!this.socket) this.dial?.cancel();
    this.lookUp?.waitQueue.remove(this);
    this.dial?.waitQueue.remove(this);
  }
}

export const NOT_HTTPS = 'http: server gave HTTP response to HTTPS client';

/** PEM certificates of the host's CAs, plus those configured in the daemon for this registry. */
function trustedFor(kernel: Kernel, host: string): string {
  const folder = `/etc/docker/certs.d/${host}`;
  const own = listHostFolder(kernel, folder).filter((name) => name.endsWith('.crt'));
  return [...own.map((name) => `${folder}/${name}`), '/etc/ssl/certs/ca-certificates.crt']
    .map((path) => readHostFile(kernel, path))
    .join('\n');
}

function requestBytes(target: HttpTarget, ask: HttpAsk): Uint8Array[] {
  const { method, path, headers = {}, body } = ask;
  const lines = [
    `${method} ${path} HTTP/1.1`,
    `Host: ${target.host}`,
    'User-Agent: docker/20.10.24 go/go1.19.8 git-commit/5d6db84 kernel/6.1.0 os/linux arch/amd64 ' +
      'UpstreamClient(Docker-Client/20.10.24 \\(linux\\))',
    ...Object.entries(headers).map(([name, value]) => `${name}: ${value}`),
    ...(body ? [`Content-Length: ${body.length}`] : method === 'POST' ? ['Content-Length: 0'] : []),
    'Accept-Encoding: gzip',
    'Connection: close',
  ];
  const head = encodeUtf8(`${lines.join('\r\n')}\r\n\r\n`);
  return body && body.length > 0 ? [head, body] : [head];
}

/**
 * Parses the response; returns undefined while it is incomplete. With `closed`, parses whatever has arrived.
 */
export function parseAnswer(
  bytes: Uint8Array,
  method: string,
  closed: boolean,
): HttpAnswer | undefined {
  const end = headEnd(bytes);
  if (end < 0) return undefined;
  const [first = '', ...lines] = decodeUtf8(bytes.subarray(0, end)).split('\r\n');
  const status = Number(/^HTTP\/\d\.\d (\d{3})/.exec(first)?.[1] ?? '0');
  const headers: Record<string, string> = {};
  for (const line of lines) {
    const colon = line.indexOf(':');
    if (colon > 0) headers[line.slice(0, colon).toLowerCase()] = line.slice(colon + 1).trim();
  }
  const rest = bytes.subarray(end + 4);
  if (method === 'HEAD' || status === 204 || status === 304)
    return { status, headers, body: rest.subarray(0, 0) };
  if (headers['transfer-encoding'] === 'chunked') {
    const body = chunkedBody(rest);
    return body && { status, headers, body };
  }
  const length = headers['content-length'];
  if (length === undefined) return closed ? { status, headers, body: rest } : undefined;
  if (rest.length < Number(length)) return undefined;
  return { status, headers, body: rest.subarray(0, Number(length)) };
}

/**
 * The response's expected length in bytes: its headers plus their Content-Length, if any. Returns 0 until all
 * headers have arrived.
 */
function lengthOf(bytes: Uint8Array): number {
  const end = headEnd(bytes);
  if (end < 0) return 0;
  const head = decodeUtf8(bytes.subarray(0, end));
  return end + 4 + Number(/\r\ncontent-length: *(\d+)/i.exec(head)?.[1] ?? '0');
}

/** Offset of the blank line after the headers; -1 until it arrives. */
export function headEnd(bytes: Uint8Array): number {
  for (let i = 0; i + 3 < bytes.length; i++)
    if (bytes[i] === 13 && bytes[i + 1] === 10 && bytes[i + 2] === 13 && bytes[i + 3] === 10)
      return i;
  return -1;
}

/** Decodes a chunked body; returns undefined until the last chunk arrives. */
export function chunkedBody(bytes: Uint8Array): Uint8Array | undefined {
  const parts: Uint8Array[] = [];
  for (let at = 0; ;) {
    let eol = at;
    while (eol < bytes.length && bytes[eol] !== 10) eol++;
    if (eol >= bytes.length) return undefined;
    const size = Number.parseInt(decodeUtf8(bytes.subarray(at, eol)), 16);
    if (!(size >= 0)) return undefined;
    if (size === 0) return concatBytes(parts);
    if (bytes.length < eol + 1 + size + 2) return undefined;
    parts.push(bytes.subarray(eol + 1, eol + 1 + size));
    at = eol + 1 + size + 2;
  }
}
