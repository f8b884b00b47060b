/**
 * A swarm's certificates (swarmkit `ca/certificates.go`, with cfssl's conventions): the root, a P-256
 * certificate for "swarm-ca" that is valid for 20 years, and the node certificates, which identify the node,
 * its role and the cluster.
 */
import {
  authorityKeyExtension,
  certificatePem,
  constraintsExtension,
  extendedUsageExtension,
  keyUsageExtension,
  makeCertificate,
  nameBytes,
  namesExtension,
  newKey,
  numberOf,
  privatePem,
  publicInfo,
  readCertificates,
  readPrivateKey,
  readPublicInfo,
  samePublicKey,
  subjectKeyExtension,
  type PrivateKey,
} from '../../../lib/pki/index.ts'; // deferred
import { fromBase64, toBase64, type RandomStream } from '../../../lib/base/index.ts';
import type { NodeRole } from '../../../api/index.ts';

const MINUTE_MS = 60_000;
const HOUR_MS = 60 * MINUTE_MS;
const YEAR_MS = 365 * 24 * HOUR_MS;
/**
 * How far in the past a root certificate's validity starts, as in cfssl. For a node certificate, swarmkit uses
 * an hour instead (`CertBackdate`).
 */
const ROOT_BACKDATE_MS = 5 * MINUTE_MS;

/** The signing CA's certificate and private key, as PEM text. */
export interface Signer {
  readonly CACert: string;
  readonly CAKey: string;
}

/** The subject and public key as base64-encoded DER, as in `TLSInfo`. */
export interface Issuer {
  readonly subject: string;
  readonly publicKey: string;
}

const serialOf = (random: RandomStream) => numberOf(random.bytes(20)) >> 1n;

export function makeRoot(random: RandomStream, unixUs: number): Signer {
  const key = newKey(random, 'ec');
  const name = nameBytes([['CN', 'swarm-ca']], true);
  const notBefore = Math.floor(unixUs / 1000 / MINUTE_MS) * MINUTE_MS - ROOT_BACKDATE_MS;
  const made = {
    serial: serialOf(random),
    issuer: name,
    subject: name,
    notBefore,
    notAfter: notBefore + 20 * YEAR_MS,
    key,
    extensions: [
      keyUsageExtension(['keyCertSign', 'cRLSign'], true),
      constraintsExtension(true, true),
      subjectKeyExtension(key),
    ],
  };
  return { CACert: certificatePem(makeCertificate(made, key)), CAKey: privatePem(key, true) };
}

export function issuerOf(caCert: string): Issuer {
  const [root] = readCertificates(caCert);
  if (!root) return { subject: '', publicKey: '' };
  return { subject: toBase64(root.subjectBytes), publicKey: toBase64(publicInfo(root.key)) };
}

/**
 * Validates a user-supplied root and returns the error, if any (`ca/config.go`,
 * `manager/controlapi/ca_rotation.go`).
 */
export function checkSigner(caCert: string, caKey: string): string | undefined {
  const [root] = readCertificates(caCert);
  const key = readPrivateKey(caKey);
  if (!root) return 'A valid CA certificate is necessary to rotate the root CA';
  if (typeof key === 'string') return 'A valid CA private key is necessary to rotate the root CA';
  return samePublicKey(root.key, key) ? undefined : 'certificate key mismatch';
}

/** Signs a new root with the old one, so that nodes which trust only the old one accept what it issues. */
export function crossSign(root: Signer, old: Signer): string {
  const [made, issuer] = readCertificates(root.CACert + old.CACert);
  const signed = { ...made!, issuer: issuer!.subjectBytes, subject: made!.subjectBytes };
  return certificatePem(makeCertificate(signed, readPrivateKey(old.CAKey) as PrivateKey));
}

export interface NodeNames {
  readonly nodeId: string;
  readonly role: NodeRole;
  readonly clusterId: string;
}

/** Signs a node's certificate for the key in its request. */
export function signNode(
  signer: Signer,
  names: NodeNames,
  publicKey: string,
  random: RandomStream,
  unixUs: number,
  expiryNs: number,
): string {
  const [root] = readCertificates(signer.CACert);
  const caKey = readPrivateKey(signer.CAKey) as PrivateKey;
  const key = readPublicInfo(fromBase64(publicKey)!);
  const unit = `swarm-${names.role}`;
  const now = Math.round(unixUs / 1000 / MINUTE_MS) * MINUTE_MS;
  const dns = [unit, names.nodeId, 'swarm-ca'].map((value) => ({ kind: 'DNS' as const, value }));
  const made = {
    serial: serialOf(random),
    issuer: root!.subjectBytes,
    subject: nameBytes(
      [
        ['O', names.clusterId],
        ['OU', unit],
        ['CN', names.nodeId],
      ],
      true,
    ),
    notBefore: now - HOUR_MS,
    notAfter: now + Math.floor(expiryNs / 1e6),
    key,
    extensions: [
      keyUsageExtension(['digitalSignature', 'keyEncipherment'], true),
      extendedUsageExtension(['serverAuth', 'clientAuth']),
      constraintsExtension(false, true),
      subjectKeyExtension(key),
      authorityKeyExtension(caKey),
      namesExtension(dns),
    ],
  };
  return certificatePem(makeCertificate(made, caKey));
}
