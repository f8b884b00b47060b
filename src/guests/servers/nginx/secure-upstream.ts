/** A TLS connection to an upstream (`ngx_http_upstream.c`, `ngx_event_openssl.c`). */
import { sys, type Sys } from '../../../linux/kernel/index.ts';
import { TlsClient, checkChain, isIssuedBy, type TlsFault } from '../../../lib/pki/index.ts';
import type { ProxyTls } from './settings.ts';

/** Answers why there is none, for the error log. */
export function* secureUpstream(
  fd: number,
  { verifies, roots }: ProxyTls,
  host: string,
  timeoutUs: number,
): Sys<string | undefined> {
  const client = new TlsClient({
    host,
    roots,
    certificate: '',
    skipVerify: !verifies,
    takesCommonName: true,
  });
  yield* sys.write(fd, client.greeting());
  for (;;) {
    if ((yield* sys.poll([{ fd, read: true }], timeoutUs)).length === 0)
      return 'upstream timed out (110: Connection timed out) while SSL handshaking to upstream';
    const bytes = yield* sys.read(fd);
    const nowMs = Math.floor((yield* sys.clock()).unixUs / 1000);
    const { send, fault, open } = client.receive(bytes, nowMs);
    if (send.length > 0) yield* sys.write(fd, send);
    if (fault) return `${faultText(fault, roots, host, nowMs)} while SSL handshaking to upstream`;
    if (open) return undefined;
  }
}

const NUMBERS = {
  'unknown authority': '20:unable to get local issuer certificate',
  expired: '10:certificate has expired',
  'not yet valid': '9:certificate is not yet valid',
  'wrong usage': '26:unsuitable certificate purpose',
} as const;

function faultText(fault: TlsFault, roots: ProxyTls['roots'], host: string, nowMs: number): string {
  switch (fault.kind) {
    case 'no tls':
      return 'SSL_do_handshake() failed (SSL: error:0A00010B:SSL routines::wrong version number)';
    case 'closed':
      return 'peer closed connection in SSL handshake (104: Connection reset by peer)';
    case 'alert':
      return `SSL_do_handshake() failed (SSL: error:0A000412:SSL routines::sslv3 alert ${fault.text})`;
    default: {
      // OpenSSL looks at the chain first, nginx at the name behind it.
      const { server } = fault;
      const chain = checkChain([server], roots, nowMs, 'serverAuth');
      if (!chain) return `upstream SSL certificate does not match "${host}"`;
      const isOwn = chain === 'unknown authority' && isIssuedBy(server, server);
      const why = isOwn ? '18:self-signed certificate' : NUMBERS[chain];
      return `upstream SSL certificate verify error: (${why})`;
    }
  }
}
