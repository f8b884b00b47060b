/** Certificates as `openssl x509` prints them (`crypto/x509/t_x509.c`, `x_name.c`). */
import { toHex, MONTH_NAMES, wordTable } from '../../../../lib/base/index.ts';
import {
  alternativeNames,
  bytesOf,
  elements,
  EXTENSION,
  extendedUsages,
  isAuthority,
  OID,
  parts,
  type Certificate,
  type Extension,
  type Name,
  type PublicKey,
} from '../../../../lib/pki/index.ts';

/** Formats a distinguished name, such as "O = b, CN = a". */
export function nameText(name: Name): string {
  const quote = (text: string) => (/[,+"\\<>;]/.test(text) ? JSON.stringify(text) : text);
  return name.map(([key, value]) => `${key} = ${quote(value)}`).join(', ');
}

/** Formats a time as openssl does, such as "Dec 17 05:59:20 2026 GMT". */
export function timeText(ms: number): string {
  const at = new Date(ms);
  const day = String(at.getUTCDate()).padStart(2);
  const time = at.toISOString().slice(11, 19);
  return `${MONTH_NAMES[at.getUTCMonth()]!} ${day} ${time} ${at.getUTCFullYear()} GMT`;
}

function colons(bytes: Uint8Array): string {
  return toHex(bytes).match(/../g)?.join(':') ?? '';
}

/** Formats bytes as indented rows of a fixed length. */
function rows(bytes: Uint8Array, each: number, indent: number): string {
  const lines: string[] = [];
  for (let at = 0; at < bytes.length; at += each) {
    const last = at + each >= bytes.length;
    lines.push(`${' '.repeat(indent)}${colons(bytes.subarray(at, at + each))}${last ? '' : ':'}`);
  }
  return `${lines.join('\n')}\n`;
}

function keyLines(key: PublicKey): string {
  if (key.kind === 'ec')
    return (
      '            Public Key Algorithm: id-ecPublicKey\n                Public-Key: (256 bit)\n' +
      `                pub:\n${rows(key.point, 15, 20)}` +
      '                ASN1 OID: prime256v1\n                NIST CURVE: P-256\n'
    );
  const modulus = bytesOf(key.n);
  const signed = modulus[0]! >= 128 ? Uint8Array.of(0, ...modulus) : modulus;
  return (
    '            Public Key Algorithm: rsaEncryption\n' +
    `                Public-Key: (${key.n.toString(2).length} bit)\n` +
    `                Modulus:\n${rows(signed, 15, 20)}` +
    `                Exponent: ${key.e} (0x${key.e.toString(16)})\n`
  );
}

const USAGE_TEXTS = [
  'Digital Signature',
  'Non Repudiation',
  'Key Encipherment',
  'Data Encipherment',
  'Key Agreement',
  'Certificate Sign',
  'CRL Sign',
  'Encipher Only',
];
const EXTENDED_TEXTS: Readonly<Record<string, string>> = wordTable({
  serverAuth: 'TLS Web Server Authentication',
  clientAuth: 'TLS Web Client Authentication',
  codeSigning: 'Code Signing',
  emailProtection: 'E-mail Protection',
});

function extensionText(certificate: Certificate, { id, value }: Extension): [string, string] {
  switch (id) {
    case EXTENSION.keyUsage: {
      const mask = elements(value)[0]!.content[1] ?? 0;
      const list = USAGE_TEXTS.filter((_text, i) => mask & (128 >> i));
      return ['Key Usage', list.join(', ')];
    }
    case EXTENSION.constraints:
      return ['Basic Constraints', `CA:${isAuthority(certificate) ? 'TRUE' : 'FALSE'}`];
    case EXTENSION.subjectKey:
      return ['Subject Key Identifier', colons(elements(value)[0]!.content).toUpperCase()];
    case EXTENSION.authorityKey: {
      const [id0] = parts(elements(value)[0]);
      return ['Authority Key Identifier', colons(id0!.content).toUpperCase()];
    }
    case EXTENSION.extendedUsage: {
      const list = (extendedUsages(certificate) ?? []).map((name) => EXTENDED_TEXTS[name] ?? name);
      return ['Extended Key Usage', list.join(', ')];
    }
    case EXTENSION.names: {
      const list = alternativeNames(certificate).map(
        ({ kind, value: text }) => `${kind === 'IP' ? 'IP Address' : kind}:${text}`,
      );
      return ['Subject Alternative Name', list.join(', ')];
    }
    default:
      return [id, toHex(value)];
  }
}

function extensionLines(certificate: Certificate): string {
  const { extensions } = certificate;
  if (extensions.length === 0) return '';
  const lines = extensions.map((extension) => {
    const [title, text] = extensionText(certificate, extension);
    const critical = extension.critical ? 'critical' : '';
    return `            X509v3 ${title}: ${critical}\n                ${text}\n`;
  });
  return `        X509v3 extensions:\n${lines.join('')}`;
}

export function certificateText(certificate: Certificate): string {
  const { serial, issuer, subject, notBefore, notAfter, key, algorithm, signature } = certificate;
  const name = algorithm === OID.sha256Ecdsa ? 'ecdsa-with-SHA256' : 'sha256WithRSAEncryption';
  const number =
    serial < 1n << 63n
      ? ` ${serial} (0x${serial.toString(16)})\n`
      : `\n            ${colons(bytesOf(serial))}\n`;
  const version = certificate.extensions.length > 0 ? '3 (0x2)' : '1 (0x0)';
  return (
    `Certificate:\n    Data:\n        Version: ${version}\n        Serial Number:${number}` +
    `        Signature Algorithm: ${name}\n        Issuer: ${nameText(issuer)}\n` +
    `        Validity\n            Not Before: ${timeText(notBefore)}\n` +
    `            Not After : ${timeText(notAfter)}\n        Subject: ${nameText(subject)}\n` +
    `        Subject Public Key Info:\n${keyLines(key)}${extensionLines(certificate)}` +
    `    Signature Algorithm: ${name}\n    Signature Value:\n${rows(signature, 18, 8)}`
  );
}
