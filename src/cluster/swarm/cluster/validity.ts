/**
 * Checks of a certificate's validity period against a node's clock, with the errors of Go's `crypto/x509` and
 * swarmkit's `ca/certificates.go`.
 */
import { readCertificates } from '../../../lib/pki/index.ts';
import { rpcInvalid, rpcRefusal, rpcText, type RpcError } from '../store/index.ts';
import type { NodeIdentity } from './identity.ts';

/** A validity period in Unix milliseconds. */
export interface Validity {
  readonly notBefore: number;
  readonly notAfter: number;
}

/** The client's side of a TLS handshake: its clock, and its certificate if it has one. */
export interface Handshake {
  readonly unixUs: number;
  readonly validity?: Validity;
  readonly authorities?: readonly string[];
}

const INVALID = 'x509: certificate has expired or is not yet valid: ';

export const UNKNOWN_AUTHORITY =
  'x509: certificate signed by unknown authority (possibly because of "x509: ECDSA verification failure" ' +
  'while trying to verify candidate authority certificate "swarm-ca")';

const failedHandshake = (cause: string) =>
  `connection error: desc = ${JSON.stringify(`transport: authentication handshake failed: ${cause}`)}`;
const distrusted = () => rpcInvalid(failedHandshake(UNKNOWN_AUTHORITY), 'Unavailable');
export const handshakeRefusal = (): string => rpcText(distrusted());

/**
 * The keys of the root that a node trusts and of its certificate's issuer, which differ during a CA rotation. Two
 * nodes accept each other if they share one.
 */
export const authoritiesOf = ({ root, certificate }: NodeIdentity): readonly string[] => [
  root.IssuerPublicKey,
  certificate?.issuerPublicKey ?? root.IssuerPublicKey,
];

export function validityOf(pem: string): Validity {
  const { notBefore = 0, notAfter = Number.MAX_SAFE_INTEGER } = readCertificates(pem)[0] ?? {};
  return Object.freeze({ notBefore, notAfter });
}

function violation({ notBefore, notAfter }: Validity, unixUs: number) {
  const now = Math.floor(unixUs / 1000);
  if (now < notBefore) return { now, side: 'before', limit: notBefore };
  return now > notAfter ? { now, side: 'after', limit: notAfter } : undefined;
}

function verifyError(validity: Validity, unixUs: number): string | undefined {
  const found = violation(validity, unixUs);
  const time = (ms: number) => new Date(ms).toISOString().replace(/\.\d+/, '');
  return found && `${INVALID}current time ${time(found.now)} is ${found.side} ${time(found.limit)}`;
}

export function rootError(pem: string, unixUs: number): string | undefined {
  const error = verifyError(validityOf(pem), unixUs);
  return error && `error while validating Root CA Certificate: ${error}`;
}

/** The error that a node reports when its own certificate has expired or isn't valid yet. */
export function chainError(pem: string, nodeId: string, unixUs: number): string | undefined {
  const found = violation(validityOf(pem), unixUs);
  if (!found) return undefined;
  const time = (ms: number) => new Date(ms).toUTCString().replace('GMT', 'UTC');
  return (
    `certificate (1 - ${nodeId}) not valid ${found.side} ${time(found.limit)}, ` +
    `and it is currently ${time(found.now)}: ${INVALID}`
  );
}

/** Verifies each side's certificate with the other side's clock, and returns the error that the client sees. */
export function handshakeError(
  client: Handshake,
  server: Required<Handshake>,
): RpcError | undefined {
  if (client.authorities?.every((key) => !server.authorities.includes(key))) return distrusted();
  const local = verifyError(server.validity, client.unixUs);
  if (!local && !(client.validity && violation(client.validity, server.unixUs))) return undefined;
  const cause = local
    ? `tls: failed to verify certificate: ${local}`
    : 'remote error: tls: bad certificate';
  return rpcRefusal('Unavailable', { rule: 'certificate-time', problem: failedHandshake(cause) });
}
