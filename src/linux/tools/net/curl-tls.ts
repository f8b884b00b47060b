/**
 * curl over HTTPS: its output, certificate verification and OpenSSL's messages (`lib/vtls/openssl.c`). Nodes
 * trust no CAs except those given with `--cacert`.
 */
import { decodeUtf8 } from '../../../lib/base/index.ts';
import { sys, SysError, type Sys } from '../../kernel/index.ts';
import {
  checkChain,
  isIssuedBy,
  onlyName,
  readCertificates,
  readPrivateKey,
  samePublicKey,
  TlsClient,
  type Certificate,
  type TlsFault,
} from '../../../lib/pki/index.ts';
import { CurlFault, note, type Transfer } from './curl-connect.ts';
import { nameText, timeText } from './openssl/text.ts';

const HELP = `
More details here: https://curl.se/docs/sslcerts.html

curl failed to verify the legitimacy of the server and therefore could not
establish a secure connection to it. To learn more about this situation and
how to fix it, please visit the web page mentioned above.`;

function* textOf(path: string): Sys<string | undefined> {
  const bytes = yield* sys.attempt(sys.readFile(path));
  return bytes instanceof SysError ? undefined : decodeUtf8(bytes);
}

function* rootsOf(t: Transfer): Sys<readonly Certificate[]> {
  const file = t.options.values.get('cacert');
  if (file === undefined) return [];
  const roots = readCertificates((yield* textOf(file)) ?? '');
  if (roots.length > 0 || t.options.flags.has('k')) return roots;
  throw new CurlFault(77, `error setting certificate file: ${file}`);
}

/** Loads the client certificate (`--cert`) and checks it against its key (`--key`, or the same file). */
function* ownCertificate(t: Transfer): Sys<string> {
  const file = t.options.values.get('E');
  if (file === undefined) return '';
  const text = (yield* textOf(file)) ?? '';
  const [own] = readCertificates(text);
  if (!own)
    throw new CurlFault(
      58,
      `could not load PEM client certificate from ${file}, OpenSSL error ` +
        'error:80000002:system library::No such file or directory, ' +
        '(no key found, wrong pass phrase, or wrong file format?)',
    );
  const keyFile = t.options.values.get('key') ?? file;
  const key = readPrivateKey((yield* textOf(keyFile)) ?? '');
  if (typeof key === 'string')
    throw new CurlFault(58, `unable to set private key file: '${keyFile}' type PEM`);
  if (!samePublicKey(own.key, key))
    throw new CurlFault(58, 'Private key does not match the certificate public key');
  return text;
}

const SENT = (name: string) => `* TLSv1.3 (OUT), TLS ${name}:\n`;
const RECEIVED = (name: string) => `* TLSv1.3 (IN), TLS ${name}:\n`;

/** Upgrades a connection to TLS. */
export function* secure(t: Transfer, fd: number): Sys<void> {
  const { host } = t.url;
  const roots = yield* rootsOf(t);
  const client = new TlsClient({
    host,
    roots,
    certificate: yield* ownCertificate(t),
    skipVerify: t.options.flags.has('k'),
    takesCommonName: true,
  });
  const file = t.options.values.get('cacert') ?? '/etc/ssl/certs/ca-certificates.crt';
  yield* note(t, `* ALPN: offers h2,http/1.1\n${SENT('handshake, Client hello (1)')}`);
  yield* note(t, `*  CAfile: ${file}\n*  CApath: /etc/ssl/certs\n`);
  yield* sys.write(fd, client.greeting());
  for (;;) {
    const bytes = yield* sys.read(fd);
    const nowMs = Math.floor((yield* sys.clock()).unixUs / 1000);
    const { send, fault, open } = client.receive(bytes, nowMs);
    if (send.length > 0) yield* sys.write(fd, send);
    if (fault) throw faultOf(fault, host, roots, nowMs);
    if (!open) continue;
    yield* note(t, establishedText(open, host, t.options.flags.has('k')));
    return;
  }
}

function establishedText(server: Certificate, host: string, unchecked: boolean): string {
  const { subject, issuer, notBefore, notAfter } = server;
  const short = (name: Certificate['subject']) =>
    nameText(name).replaceAll(' = ', '=').replaceAll(', ', '; ');
  const match = /^[\d.]+$/.test(host)
    ? `host "${host}" matched cert's IP address!`
    : `host "${host}" matched cert's "${host}"`;
  const common = onlyName(server);
  const named =
    common === undefined ? `subjectAltName: ${match}` : `common name: ${common} (matched)`;
  return (
    RECEIVED('handshake, Server hello (2)') +
    RECEIVED('handshake, Certificate (11)') +
    RECEIVED('handshake, Finished (20)') +
    SENT('handshake, Finished (20)') +
    '* SSL connection using TLSv1.3 / TLS_AES_128_GCM_SHA256\n* ALPN: server accepted http/1.1\n' +
    `* Server certificate:\n*  subject: ${short(subject)}\n*  start date: ${timeText(notBefore)}\n` +
    `*  expire date: ${timeText(notAfter)}\n` +
    (unchecked ? '' : `*  ${named}\n`) +
    `*  issuer: ${short(issuer)}\n` +
    (unchecked
      ? '*  SSL certificate verify result: unable to get local issuer certificate (20), continuing anyway.\n'
      : '*  SSL certificate verify ok.\n') +
    '* using HTTP/1.1\n'
  );
}

function faultOf(
  fault: TlsFault,
  host: string,
  roots: readonly Certificate[],
  nowMs: number,
): CurlFault {
  switch (fault.kind) {
    case 'alert':
      return new CurlFault(
        56,
        'OpenSSL SSL_read: OpenSSL/3.0.19: error:0A000412:SSL routines::sslv3 alert ' +
          `${fault.text}, errno 0`,
      );
    case 'no tls':
      return new CurlFault(35, 'OpenSSL/3.0.19: error:0A00010B:SSL routines::wrong version number');
    case 'closed':
      return new CurlFault(35, `OpenSSL SSL_connect: SSL_ERROR_SYSCALL in connection to ${host} `);
    default: {
      // OpenSSL verifies the chain first; curl checks the hostname afterward.
      const { server } = fault;
      const chain = checkChain([server], roots, nowMs, 'serverAuth');
      if (!chain) {
        const common = onlyName(server);
        const what =
          common === undefined
            ? `no alternative certificate subject name matches target host name '${host}'`
            : `certificate subject name '${common}' does not match target host name '${host}'`;
        return new CurlFault(60, `SSL: ${what}${HELP}`);
      }
      return new CurlFault(60, `SSL certificate problem: ${chainText(chain, server)}${HELP}`);
    }
  }
}

function chainText(fault: string, server: Certificate): string {
  if (fault === 'expired') return 'certificate has expired';
  if (fault === 'not yet valid') return 'certificate is not yet valid';
  if (fault === 'wrong usage') return 'unsuitable certificate purpose';
  return isIssuedBy(server, server)
    ? 'self-signed certificate'
    : 'unable to get local issuer certificate';
}
