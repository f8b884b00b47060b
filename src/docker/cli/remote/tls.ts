/**
 * TLS connections to an engine: the client's certificate and trust settings, and Go's error messages for
 * failed handshakes.
 */
import {
  TlsClient,
  goFaultText,
  readCertificates,
  readPrivateKey,
  samePublicKey,
  type Certificate,
} from '../../../lib/pki/index.ts'; // deferred
import { SysError, sys, type Sys } from '../../../linux/kernel/index.ts';
import { CliError } from '../errors.ts';
import type { TlsMaterial } from './context-store.ts';

export interface TlsSettings {
  readonly roots: readonly Certificate[];
  readonly certificate: string;
  readonly skipVerify: boolean;
}

/** Builds the TLS settings and rejects invalid certificate files, like docker/cli's `Endpoint.tlsConfig`. */
export function tlsSettings(material: TlsMaterial, skipVerify: boolean): TlsSettings {
  const blame = 'failed to retrieve context tls info: ';
  const ca = material['ca.pem'];
  const roots = readCertificates(ca ?? '');
  if (ca !== undefined && roots.length === 0) throw new CliError(`${blame}ca.pem seems invalid`);
  const certificate = material['cert.pem'];
  const keyText = material['key.pem'];
  if (certificate === undefined || keyText === undefined)
    return { roots, certificate: '', skipVerify };
  const key = readPrivateKey(keyText);
  if (key === 'encrypted')
    throw new CliError(
      'private key is encrypted - support for encrypted private keys has been removed, see ' +
        'https://docs.docker.com/go/deprecated/',
    );
  if (typeof key === 'string') throw new CliError('no valid private key found');
  const [own] = readCertificates(certificate);
  if (!own) throw new CliError(`${blame}tls: failed to find any PEM data in certificate input`);
  if (!samePublicKey(own.key, key))
    throw new CliError(`${blame}tls: private key does not match public key`);
  return { roots, certificate, skipVerify };
}

/** Starts TLS on a connection. Returns Go's error message on failure. */
export function* openTls(fd: number, host: string, settings: TlsSettings): Sys<string | undefined> {
  const client = new TlsClient({ ...settings, host });
  yield* sys.write(fd, client.greeting());
  for (;;) {
    const bytes = yield* sys.attempt(sys.read(fd), 'ECONNRESET');
    if (bytes instanceof SysError) return 'EOF';
    const nowMs = Math.floor((yield* sys.clock()).unixUs / 1000);
    const { send, fault, open } = client.receive(bytes, nowMs);
    if (send.length > 0) yield* sys.write(fd, send);
    if (fault) return goFaultText(fault, host, nowMs);
    if (open) return undefined;
  }
}
