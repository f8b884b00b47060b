/** Creation, signing and parsing of X.509 certificates and PKCS #10 requests (RFC 5280, RFC 2986). */
import { sha1 } from '@noble/hashes/legacy.js';
import { decodeUtf8, encodeUtf8, parseDate, wordTable } from '../base/index.ts';
import {
  TAG,
  ascii,
  bits,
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
  type Element,
} from './der.ts';
import {
  publicInfo,
  readPublicInfo,
  sign,
  signatureAlgorithm,
  verifySignature,
  type PrivateKey,
  type PublicKey,
} from './keys.ts';

/** A distinguished name, as ordered pairs of attribute and value: [["O", "x"], ["CN", "y"]]. */
export type Name = readonly (readonly [string, string])[];

const ATTRIBUTES: Readonly<Record<string, string>> = wordTable({
  C: '2.5.4.6',
  ST: '2.5.4.8',
  L: '2.5.4.7',
  O: '2.5.4.10',
  OU: '2.5.4.11',
  CN: '2.5.4.3',
  emailAddress: '1.2.840.113549.1.9.1',
});
const ATTRIBUTE_NAMES = new Map(Object.entries(ATTRIBUTES).map(([name, id]) => [id, name]));

export function isAttribute(name: string): boolean {
  return Object.hasOwn(ATTRIBUTES, name);
}

/** `printable`: encode strings as PrintableString, as Go does; OpenSSL uses UTF-8. */
export function nameBytes(name: Name, printable = false): Uint8Array {
  const value = (key: string, text: string) =>
    der(
      key === 'emailAddress' ? TAG.ia5 : printable || key === 'C' ? TAG.printable : TAG.utf8,
      encodeUtf8(text),
    );
  const one = ([key, text]: readonly [string, string]) =>
    der(TAG.set, sequence(oid(ATTRIBUTES[key]!), value(key, text)));
  return sequence(...name.map(one));
}

function readName(element: Element | undefined): Name {
  return parts(element).flatMap((set) =>
    parts(set).map((pair): [string, string] => {
      const [type, value] = parts(pair);
      const id = oidText(type!.content);
      return [ATTRIBUTE_NAMES.get(id) ?? id, decodeUtf8(value!.content)];
    }),
  );
}

export const EXTENSION = {
  subjectKey: '2.5.29.14',
  keyUsage: '2.5.29.15',
  names: '2.5.29.17',
  constraints: '2.5.29.19',
  authorityKey: '2.5.29.35',
  extendedUsage: '2.5.29.37',
} as const;

export interface Extension {
  readonly id: string;
  readonly critical: boolean;
  readonly value: Uint8Array;
}

export interface Certificate {
  readonly serial: bigint;
  readonly issuer: Name;
  readonly subject: Name;
  /** DER-encoded names, which link certificates into chains. */
  readonly issuerBytes: Uint8Array;
  readonly subjectBytes: Uint8Array;
  /** The validity period, in Unix milliseconds. */
  readonly notBefore: number;
  readonly notAfter: number;
  readonly key: PublicKey;
  readonly extensions: readonly Extension[];
  readonly algorithm: string;
  readonly signature: Uint8Array;
  /** `body` is the part that the signature covers, and `bytes` is the whole encoded certificate. */
  readonly body: Uint8Array;
  readonly bytes: Uint8Array;
}

export interface CertificateRequest {
  readonly subject: Name;
  readonly subjectBytes: Uint8Array;
  readonly key: PublicKey;
  readonly valid: boolean;
}

export interface NewCertificate {
  readonly serial: bigint;
  /** The issuer's DER-encoded name. */
  readonly issuer: Uint8Array;
  readonly subject: Uint8Array;
  readonly notBefore: number;
  readonly notAfter: number;
  readonly key: PublicKey | PrivateKey;
  readonly extensions: readonly Extension[];
}

function timeBytes(ms: number): Uint8Array {
  const digits = new Date(ms).toISOString().replace(/[-T:]/g, '').slice(0, 14);
  return digits < '2050'
    ? der(TAG.utcTime, ascii(`${digits.slice(2)}Z`))
    : der(TAG.time, ascii(`${digits}Z`));
}

function readTime({ tag, content }: Element): number {
  const text = decodeUtf8(content);
  const century = Number(text.slice(0, 2)) < 50 ? '20' : '19';
  const full = tag === TAG.time ? text : century + text;
  const [, year, month, day, hour, minute, second] =
    /^(\d{4})(\d\d)(\d\d)(\d\d)(\d\d)(\d\d)Z$/.exec(full) ?? [];
  return parseDate(`${year}-${month}-${day}T${hour}:${minute}:${second}Z`);
}

/** Creates a DER-encoded certificate signed by `signer`. */
export function makeCertificate(made: NewCertificate, signer: PrivateKey): Uint8Array {
  const { extensions } = made;
  const algorithm = signatureAlgorithm(signer);
  const one = ({ id, critical, value }: Extension) =>
    sequence(
      oid(id),
      ...(critical ? [der(TAG.boolean, Uint8Array.of(255))] : []),
      der(TAG.octets, value),
    );
  const body = sequence(
    ...(extensions.length > 0 ? [der(0xa0, integer(2n))] : []),
    integer(made.serial),
    algorithm,
    made.issuer,
    sequence(timeBytes(made.notBefore), timeBytes(made.notAfter)),
    made.subject,
    publicInfo(made.key),
    ...(extensions.length > 0 ? [der(0xa3, sequence(...extensions.map(one)))] : []),
  );
  return sequence(body, algorithm, bits(sign(signer, body)));
}

export function certificatePem(bytes: Uint8Array): string {
  return pem('CERTIFICATE', bytes);
}

function readCertificate(bytes: Uint8Array): Certificate {
  const [body, algorithm, signature] = parts(elements(bytes)[0]);
  const fields = parts(body);
  if (fields[0]?.tag === 0xa0) fields.shift();
  const [serial, , issuer, validity, subject, info, ...rest] = fields;
  const [notBefore, notAfter] = parts(validity);
  const list = rest.find(({ tag }) => tag === 0xa3);
  return {
    serial: numberOf(serial!.content),
    issuer: readName(issuer),
    subject: readName(subject),
    issuerBytes: issuer!.whole,
    subjectBytes: subject!.whole,
    notBefore: readTime(notBefore!),
    notAfter: readTime(notAfter!),
    key: readPublicInfo(info!.whole),
    extensions: list ? parts(parts(list)[0]).map(readExtension) : [],
    algorithm: oidText(parts(algorithm)[0]!.content),
    signature: signature!.content.subarray(1),
    body: body!.whole,
    bytes,
  };
}

function readExtension(element: Element): Extension {
  const [id, ...rest] = parts(element);
  const critical = rest.length > 1 && rest[0]!.content[0] === 255;
  return { id: oidText(id!.content), critical, value: rest.at(-1)!.content };
}

/** Parses the certificates in a PEM text, skipping invalid ones. */
export function readCertificates(text: string): Certificate[] {
  return pemBlocks(text).flatMap(({ label, bytes }) => {
    if (label !== 'CERTIFICATE') return [];
    try {
      return [readCertificate(bytes)];
    } catch {
      return [];
    }
  });
}

// --- certificate signing requests

export function makeRequest(subject: Uint8Array, key: PrivateKey): string {
  const body = sequence(integer(0n), subject, publicInfo(key), der(0xa0));
  const whole = sequence(body, signatureAlgorithm(key), bits(sign(key, body)));
  return pem('CERTIFICATE REQUEST', whole);
}

export function readRequest(text: string): CertificateRequest | undefined {
  const block = pemBlocks(text).find(({ label }) => label.endsWith('CERTIFICATE REQUEST'));
  if (!block) return undefined;
  try {
    const [body, , signature] = parts(elements(block.bytes)[0]);
    const [, subject, info] = parts(body);
    const key = readPublicInfo(info!.whole);
    const valid = verifySignature(key, body!.whole, signature!.content.subarray(1));
    return { subject: readName(subject), subjectBytes: subject!.whole, key, valid };
  } catch {
    return undefined;
  }
}

// --- extensions

/** SHA-1 of the key's bits, which certificates use as the key identifier. */
export function keyId(key: PublicKey | PrivateKey): Uint8Array {
  const [, value] = parts(elements(publicInfo(key))[0]);
  return sha1(value!.content.subarray(1));
}

export function subjectKeyExtension(key: PublicKey | PrivateKey): Extension {
  return { id: EXTENSION.subjectKey, critical: false, value: der(TAG.octets, keyId(key)) };
}
export function authorityKeyExtension(key: PublicKey | PrivateKey): Extension {
  return { id: EXTENSION.authorityKey, critical: false, value: sequence(der(0x80, keyId(key))) };
}
export function constraintsExtension(ca: boolean, critical: boolean): Extension {
  const value = sequence(...(ca ? [der(TAG.boolean, Uint8Array.of(255))] : []));
  return { id: EXTENSION.constraints, critical, value };
}

/** The flags of the X.509 key usage extension, in order from the most significant bit. */
export const KEY_USAGES = [
  'digitalSignature',
  'nonRepudiation',
  'keyEncipherment',
  'dataEncipherment',
  'keyAgreement',
  'keyCertSign',
  'cRLSign',
  'encipherOnly',
] as const;

export function keyUsageExtension(usages: readonly string[], critical: boolean): Extension {
  const mask = KEY_USAGES.reduce((sum, name, i) => sum | (usages.includes(name) ? 128 >> i : 0), 0);
  let unused = 0;
  while (unused < 7 && ((mask >> unused) & 1) === 0) unused++;
  return { id: EXTENSION.keyUsage, critical, value: der(TAG.bits, Uint8Array.of(unused, mask)) };
}

export const EXTENDED_USAGES: Readonly<Record<string, string>> = wordTable({
  serverAuth: '1.3.6.1.5.5.7.3.1',
  clientAuth: '1.3.6.1.5.5.7.3.2',
  codeSigning: '1.3.6.1.5.5.7.3.3',
  emailProtection: '1.3.6.1.5.5.7.3.4',
});

export function extendedUsageExtension(usages: readonly string[], critical = false): Extension {
  const value = sequence(...usages.map((name) => oid(EXTENDED_USAGES[name]!)));
  return { id: EXTENSION.extendedUsage, critical, value };
}

export interface AlternativeName {
  readonly kind: 'DNS' | 'IP';
  readonly value: string;
}

export function namesExtension(names: readonly AlternativeName[], critical = false): Extension {
  const one = ({ kind, value }: AlternativeName) =>
    kind === 'DNS'
      ? der(0x82, ascii(value))
      : der(0x87, Uint8Array.from(value.split('.').map(Number)));
  return { id: EXTENSION.names, critical, value: sequence(...names.map(one)) };
}

const extensionOf = ({ extensions }: Certificate, id: string) =>
  extensions.find((extension) => extension.id === id)?.value;

export function alternativeNames(certificate: Certificate): AlternativeName[] {
  const value = extensionOf(certificate, EXTENSION.names);
  if (!value) return [];
  return parts(elements(value)[0]).flatMap(({ tag, content }): AlternativeName[] =>
    tag === 0x82
      ? [{ kind: 'DNS', value: decodeUtf8(content) }]
      : tag === 0x87
        ? [{ kind: 'IP', value: content.join('.') }]
        : [],
  );
}

export function isAuthority(certificate: Certificate): boolean {
  const value = extensionOf(certificate, EXTENSION.constraints);
  // Accept a certificate without any extensions as a CA: it is X.509 version 1, which has no CA flag.
  if (!value) return certificate.extensions.length === 0;
  return parts(elements(value)[0])[0]?.content[0] === 255;
}

/** Extended key usages by name; undefined if the extension is absent, which allows all. */
export function extendedUsages(certificate: Certificate): readonly string[] | undefined {
  const value = extensionOf(certificate, EXTENSION.extendedUsage);
  if (!value) return undefined;
  const names = new Map(Object.entries(EXTENDED_USAGES).map(([name, id]) => [id, name]));
  return parts(elements(value)[0]).map(({ content }) => {
    const id = oidText(content);
    return names.get(id) ?? id;
  });
}
