/**
 * Key files and signatures: RSA and P-256 key pairs in PKCS #8, PKCS #1 and SEC 1. An encrypted key (PKCS #8
 * with a passphrase) is only masked with a digest of the passphrase, not encrypted with PBES2.
 */
import { p256 } from '@noble/curves/nist.js';
import { sha256 } from '@noble/hashes/sha2.js';
import { concatBytes, encodeUtf8, type RandomStream } from '../base/index.ts';
import {
  DerError,
  TAG,
  bits,
  bytesOf,
  der,
  elements,
  integer,
  numberOf,
  oid,
  oidText,
  parts,
  pem,
  pemBlocks,
  sequence,
  type PemBlock,
} from './der.ts';
import {
  byteLength,
  newRsaKey,
  rsaSign,
  rsaVerify,
  type RsaPrivate,
  type RsaPublic,
} from './rsa.ts';

/**
 * Precompute smaller P-256 multiplication tables than the library's default. Building the default ones would take
 * longer than they save for the few keys that a run needs.
 */
p256.Point.BASE.precompute(4);

export const OID = {
  rsa: '1.2.840.113549.1.1.1',
  sha256Rsa: '1.2.840.113549.1.1.11',
  ec: '1.2.840.10045.2.1',
  p256: '1.2.840.10045.3.1.7',
  sha256Ecdsa: '1.2.840.10045.4.3.2',
  pbes2: '1.2.840.113549.1.5.13',
} as const;

export type PublicKey =
  | ({ readonly kind: 'rsa' } & RsaPublic)
  /** `point` is the public point on the elliptic curve, in uncompressed form. */
  | { readonly kind: 'ec'; readonly point: Uint8Array };
export type PrivateKey =
  | ({ readonly kind: 'rsa' } & RsaPrivate)
  | { readonly kind: 'ec'; readonly secret: Uint8Array; readonly point: Uint8Array };

export function newKey(random: RandomStream, type: 'ec' | number): PrivateKey {
  if (type !== 'ec') return { kind: 'rsa', ...newRsaKey(random, type) };
  const secret = random.bytes(32);
  // Keep the secret below the order of the curve.
  secret[0] = secret[0]! & 0x7f;
  return { kind: 'ec', secret, point: pointOf(secret) };
}

/** Recently derived public keys. Deriving one takes a millisecond, and a CA's key is read for each signature. */
const points = new Map<string, Uint8Array>();
const POINTS_MAX = 1000;

function pointOf(secret: Uint8Array): Uint8Array {
  const key = secret.join();
  if (points.size >= POINTS_MAX) points.clear();
  // Simulated keys protect nothing, so they don't need the slower constant-time multiplication.
  const point = points.get(key) ?? p256.Point.BASE.multiplyUnsafe(numberOf(secret)).toBytes(false);
  points.set(key, point);
  return point;
}

const RSA_ALGORITHM = sequence(oid(OID.rsa), der(TAG.null));
const EC_ALGORITHM = sequence(oid(OID.ec), oid(OID.p256));

/** Encodes the public key as a DER SubjectPublicKeyInfo structure (X.509). */
export function publicInfo(key: PublicKey | PrivateKey): Uint8Array {
  if (key.kind === 'ec') return sequence(EC_ALGORITHM, bits(key.point));
  return sequence(RSA_ALGORITHM, bits(sequence(integer(key.n), integer(key.e))));
}

export function readPublicInfo(info: Uint8Array): PublicKey {
  const [algorithm, value] = parts(elements(info)[0]);
  const type = oidText(parts(algorithm)[0]!.content);
  const content = value!.content.subarray(1);
  if (type === OID.ec) return { kind: 'ec', point: content };
  if (type !== OID.rsa) throw new DerError('unknown kind of key');
  const [n, e] = parts(elements(content)[0]);
  return { kind: 'rsa', n: numberOf(n!.content), e: numberOf(e!.content) };
}

export function samePublicKey(a: PublicKey | PrivateKey, b: PublicKey | PrivateKey): boolean {
  const one = publicInfo(a);
  const other = publicInfo(b);
  return one.length === other.length && one.every((byte, i) => byte === other[i]);
}

// --- signatures

export function signatureAlgorithm(key: PrivateKey): Uint8Array {
  return key.kind === 'ec'
    ? sequence(oid(OID.sha256Ecdsa))
    : sequence(oid(OID.sha256Rsa), der(TAG.null));
}

export function sign(key: PrivateKey, message: Uint8Array): Uint8Array {
  if (key.kind === 'rsa') return bytesOf(rsaSign(key, sha256(message)), byteLength(key.n));
  const pair = p256.sign(message, key.secret);
  return sequence(integer(numberOf(pair.subarray(0, 32))), integer(numberOf(pair.subarray(32))));
}

export function verifySignature(
  key: PublicKey,
  message: Uint8Array,
  signature: Uint8Array,
): boolean {
  if (key.kind === 'rsa') return rsaVerify(key, sha256(message), numberOf(signature));
  try {
    const [r, s] = parts(elements(signature)[0]);
    const pair = [r, s].map((part) => bytesOf(numberOf(part!.content), 32));
    return p256.verify(concatBytes(pair), message, key.point, { lowS: false });
  } catch {
    return false;
  }
}

// --- private key files

function rsaBody(key: RsaPrivate): Uint8Array {
  const { n, e, d, p, q, dp, dq, qInverse } = key;
  return sequence(...[0n, n, e, d, p, q, dp, dq, qInverse].map(integer));
}

function ecBody(key: Extract<PrivateKey, { kind: 'ec' }>, withCurve: boolean): Uint8Array {
  return sequence(
    integer(1n),
    der(TAG.octets, key.secret),
    ...(withCurve ? [der(0xa0, oid(OID.p256))] : []),
    der(0xa1, bits(key.point)),
  );
}

/** Encodes a private key as a DER PrivateKeyInfo structure (PKCS #8). */
function pkcs8(key: PrivateKey): Uint8Array {
  const [algorithm, body] =
    key.kind === 'ec' ? [EC_ALGORITHM, ecBody(key, false)] : [RSA_ALGORITHM, rsaBody(key)];
  return sequence(integer(0n), algorithm, der(TAG.octets, body));
}

/**
 * Encodes a private key as PEM: PKCS #8 by default or, with `traditional`, the older RSA PRIVATE KEY or EC
 * PRIVATE KEY form.
 */
export function privatePem(key: PrivateKey, traditional = false): string {
  if (!traditional) return pem('PRIVATE KEY', pkcs8(key));
  return key.kind === 'ec'
    ? pem('EC PRIVATE KEY', ecBody(key, true))
    : pem('RSA PRIVATE KEY', rsaBody(key));
}

function masked(bytes: Uint8Array, passphrase: string): Uint8Array {
  const pad = sha256(encodeUtf8(passphrase));
  return bytes.map((byte, i) => byte ^ pad[i % 32]!);
}

export function encryptedPem(key: PrivateKey, passphrase: string): string {
  const plain = pkcs8(key);
  // These fake parameters are as long as real PBES2 ones, and hold the digest that detects a wrong
  // passphrase.
  const parameters = sequence(oid(OID.pbes2), der(TAG.octets, sha256(plain), new Uint8Array(39)));
  const body = der(TAG.octets, masked(plain, passphrase));
  return pem('ENCRYPTED PRIVATE KEY', sequence(parameters, body));
}

function readRsa(bytes: Uint8Array): PrivateKey {
  const numbers = parts(elements(bytes)[0]).map(({ content }) => numberOf(content));
  const [, n, e, d, p, q, dp, dq, qInverse] = numbers as [bigint, ...bigint[]];
  if (qInverse === undefined) throw new DerError('no RSA key');
  return { kind: 'rsa', n: n!, e: e!, d: d!, p: p!, q: q!, dp: dp!, dq: dq!, qInverse };
}

function readEc(bytes: Uint8Array): PrivateKey {
  const [, secret] = parts(elements(bytes)[0]);
  if (secret?.content.length !== 32) throw new DerError('not a P-256 key');
  return { kind: 'ec', secret: secret.content, point: pointOf(secret.content) };
}

function readPkcs8(bytes: Uint8Array): PrivateKey {
  const [, algorithm, body] = parts(elements(bytes)[0]);
  const type = oidText(parts(algorithm)[0]!.content);
  return type === OID.ec ? readEc(body!.content) : readRsa(body!.content);
}

export type ReadKey = PrivateKey | 'none' | 'encrypted' | 'wrong passphrase';

/** Reads the first private key of a PEM text. */
export function readPrivateKey(text: string, passphrase?: string): ReadKey {
  const block = pemBlocks(text).find(({ label }) => label.endsWith('PRIVATE KEY'));
  if (!block) return 'none';
  try {
    return readBlock(block, passphrase);
  } catch {
    // The key type is not supported, or the data is not DER at all.
    return 'none';
  }
}

function readBlock({ label, bytes }: PemBlock, passphrase: string | undefined): ReadKey {
  if (label === 'RSA PRIVATE KEY') return readRsa(bytes);
  if (label === 'EC PRIVATE KEY') return readEc(bytes);
  if (label !== 'ENCRYPTED PRIVATE KEY') return readPkcs8(bytes);
  if (passphrase === undefined) return 'encrypted';
  const [parameters, body] = parts(elements(bytes)[0]);
  const plain = masked(body!.content, passphrase);
  const digest = parts(parameters)[1]!.content.subarray(0, 32);
  return sha256(plain).every((byte, i) => byte === digest[i])
    ? readPkcs8(plain)
    : 'wrong passphrase';
}
