/**
 * The parts of the TLS handshake (RFC 8446) that decide whether a connection succeeds: hello, certificates in
 * both directions, and alerts. Unlike in TLS 1.3, the client waits for the server's final confirmation. Records
 * use real framing, but their contents are readable, no keys are exchanged, and later traffic is not encrypted,
 * so that packets on the simulated network can be inspected.
 */
import { concatBytes, decodeUtf8, encodeUtf8, NO_BYTES } from '../base/index.ts';
import { readCertificates, type Certificate } from './certificate.ts';
import { checkChain, isFor, type ChainFault } from './verify.ts';

const ALERT = 21;
const HANDSHAKE = 22;
/** Size of a TLS record header: type, version and length. */
const HEAD_BYTES = 5;
/**
 * Appended to the client's hello, so that a plain HTTP server sees a complete (invalid) request and responds
 * instead of waiting for more.
 */
const END = '\r\n\r\n';

function record(type: number, text: string): Uint8Array {
  const body = encodeUtf8(text);
  const head = Uint8Array.of(type, 3, 1, (body.length >> 8) & 255, body.length & 255);
  return concatBytes([head, body]);
}

/** Splits a byte stream into records. */
class Records {
  private pending: Uint8Array = NO_BYTES;

  push(bytes: Uint8Array): void {
    this.pending = concatBytes([this.pending, bytes]);
  }

  get first(): number | undefined {
    return this.pending[0];
  }

  take(): { readonly type: number; readonly text: string } | undefined {
    const { pending } = this;
    if (pending.length < HEAD_BYTES) return undefined;
    const end = HEAD_BYTES + pending[3]! * 256 + pending[4]!;
    if (pending.length < end) return undefined;
    this.pending = pending.subarray(end);
    return { type: pending[0]!, text: decodeUtf8(pending.subarray(HEAD_BYTES, end)) };
  }

  get rest(): Uint8Array {
    return this.pending;
  }
}

// --- server side

export interface ServerTls {
  /** The server's certificate, in PEM format. */
  readonly certificate: string;
  /** If set, clients must present a certificate issued by one of these CAs. */
  readonly clientRoots: readonly Certificate[] | undefined;
}

export const PLAIN_HTTP_ANSWER =
  'HTTP/1.0 400 Bad Request\r\n\r\nClient sent an HTTP request to an HTTPS server.\n';

export interface ServerStep {
  readonly send: Uint8Array;
  readonly state: 'more' | 'open' | 'closed';
  /** Bytes received after the handshake. */
  readonly rest: Uint8Array;
}

export class TlsServer {
  private readonly options: ServerTls;
  private readonly records = new Records();
  private greeted = false;

  constructor(options: ServerTls) {
    this.options = options;
  }

  receive(bytes: Uint8Array, nowMs: number): ServerStep {
    const { records } = this;
    records.push(bytes);
    if (records.first !== undefined && records.first !== HANDSHAKE && records.first !== ALERT)
      return { send: encodeUtf8(PLAIN_HTTP_ANSWER), state: 'closed', rest: NO_BYTES };
    const next = records.take();
    if (!next) return { send: NO_BYTES, state: 'more', rest: NO_BYTES };
    if (next.type === ALERT) return { send: NO_BYTES, state: 'closed', rest: NO_BYTES };
    const { certificate, clientRoots } = this.options;
    if (!this.greeted) {
      this.greeted = true;
      const request = clientRoots ? 'certificate wanted' : '';
      return {
        send: record(HANDSHAKE, `${request}\n${certificate}`),
        state: 'more',
        rest: NO_BYTES,
      };
    }
    const shown = readCertificates(next.text);
    if (clientRoots && checkChain(shown, clientRoots, nowMs, 'clientAuth'))
      return { send: record(ALERT, 'bad certificate'), state: 'closed', rest: NO_BYTES };
    return { send: record(HANDSHAKE, 'finished'), state: 'open', rest: records.rest };
  }
}

// --- client side

export interface ClientTls {
  /** The host that the certificate must be valid for. */
  readonly host: string;
  readonly roots: readonly Certificate[];
  /** The client certificate to present if the server requests one; '' for none. */
  readonly certificate: string;
  readonly skipVerify: boolean;
  /** Programs that use OpenSSL fall back to the common name if there are no subject alternative names. */
  readonly takesCommonName?: boolean;
}

export type TlsFault =
  | { readonly kind: ChainFault | 'wrong name'; readonly server: Certificate }
  | { readonly kind: 'alert'; readonly text: string }
  /** The server responded with plain HTTP. */
  | { readonly kind: 'no tls' }
  | { readonly kind: 'closed' };

export interface ClientStep {
  readonly send: Uint8Array;
  readonly fault?: TlsFault;
  /** The server's certificate, set once the connection is established. */
  readonly open?: Certificate | undefined;
}

export class TlsClient {
  private readonly options: ClientTls;
  private readonly records = new Records();
  private server: Certificate | undefined;

  constructor(options: ClientTls) {
    this.options = options;
  }

  greeting(): Uint8Array {
    return record(HANDSHAKE, `hello ${this.options.host}${END}`);
  }

  /** Handles bytes from the server. An empty array means that the server closed the connection. */
  receive(bytes: Uint8Array, nowMs: number): ClientStep {
    const { records } = this;
    if (bytes.length === 0) return { send: NO_BYTES, fault: { kind: 'closed' } };
    records.push(bytes);
    if (records.first !== HANDSHAKE && records.first !== ALERT)
      return { send: NO_BYTES, fault: { kind: 'no tls' } };
    const next = records.take();
    if (!next) return { send: NO_BYTES };
    if (next.type === ALERT) return { send: NO_BYTES, fault: { kind: 'alert', text: next.text } };
    if (this.server) return { send: NO_BYTES, open: this.server };
    return this.answer(next.text, nowMs);
  }

  private answer(text: string, nowMs: number): ClientStep {
    const chain = readCertificates(text);
    const [server] = chain;
    if (!server) return { send: NO_BYTES, fault: { kind: 'closed' } };
    this.server = server;
    const kind = this.options.skipVerify ? undefined : this.judge(chain, server, nowMs);
    if (kind) return { send: record(ALERT, 'bad certificate'), fault: { kind, server } };
    return { send: record(HANDSHAKE, this.options.certificate) };
  }

  /** Verifies in the order of Go's `Certificate.Verify`: time, name, chain. */
  private judge(
    chain: readonly Certificate[],
    server: Certificate,
    nowMs: number,
  ): ChainFault | 'wrong name' | undefined {
    if (nowMs > server.notAfter) return 'expired';
    if (nowMs < server.notBefore) return 'not yet valid';
    const { host, takesCommonName } = this.options;
    if (!isFor(server, host, takesCommonName)) return 'wrong name';
    return checkChain(chain, this.options.roots, nowMs, 'serverAuth');
  }
}
