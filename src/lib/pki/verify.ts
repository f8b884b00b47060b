/** Certificate chain and hostname verification (RFC 5280 section 6, RFC 6125). */
import { equalBytes } from '../base/index.ts';
import { alternativeNames, extendedUsages, isAuthority, type Certificate } from './certificate.ts';
import { verifySignature } from './keys.ts';

export type ChainFault = 'unknown authority' | 'expired' | 'not yet valid' | 'wrong usage';

export function isIssuedBy(certificate: Certificate, issuer: Certificate): boolean {
  return (
    equalBytes(certificate.issuerBytes, issuer.subjectBytes) &&
    verifySignature(issuer.key, certificate.body, certificate.signature)
  );
}

/**
 * Verifies the first certificate in `chain`, using the others as intermediates that lead to one of `roots`.
 * Returns the error, if any.
 */
export function checkChain(
  chain: readonly Certificate[],
  roots: readonly Certificate[],
  nowMs: number,
  usage: 'serverAuth' | 'clientAuth' | undefined,
): ChainFault | undefined {
  let [at, ...between] = chain;
  if (!at) return 'unknown authority';
  const usages = extendedUsages(at);
  for (;;) {
    const certificate: Certificate = at;
    if (nowMs > certificate.notAfter) return 'expired';
    if (nowMs < certificate.notBefore) return 'not yet valid';
    if (roots.some((root) => equalBytes(root.bytes, certificate.bytes))) break;
    const root = roots.find((one) => isAuthority(one) && isIssuedBy(certificate, one));
    if (root) {
      if (nowMs > root.notAfter) return 'expired';
      break;
    }
    const next = between.find((one) => isAuthority(one) && isIssuedBy(certificate, one));
    if (!next) return 'unknown authority';
    between = between.filter((one) => one !== next);
    at = next;
  }
  return usage && usages && !usages.includes(usage) ? 'wrong usage' : undefined;
}

/**
 * Whether the certificate is valid for this hostname or address. Without subject alternative names, Go
 * accepts it for no host, while OpenSSL falls back to the common name (`takesCommon`).
 */
export function isFor(certificate: Certificate, host: string, takesCommon = false): boolean {
  const common = takesCommon ? onlyName(certificate) : undefined;
  if (common !== undefined) return isNameOf(host, common);
  const isAddress = /^\d+(\.\d+){3}$/.test(host);
  return alternativeNames(certificate).some(({ kind, value }) =>
    isAddress ? kind === 'IP' && value === host : kind === 'DNS' && isNameOf(host, value),
  );
}

/** The common name of a certificate that has no subject alternative names. */
export function onlyName(certificate: Certificate): string | undefined {
  const hasOthers = alternativeNames(certificate).some(
    ({ kind }) => kind === 'DNS' || kind === 'IP',
  );
  return hasOthers
    ? undefined
    : certificate.subject.findLast(([attribute]) => attribute === 'CN')?.[1];
}

/** Whether a certificate's name matches a host. A wildcard such as `*.shop.test` matches one additional label. */
function isNameOf(host: string, name: string): boolean {
  const wanted = host.toLowerCase();
  const given = name.toLowerCase();
  if (!given.startsWith('*.')) return wanted === given;
  return wanted.slice(wanted.indexOf('.')) === given.slice(1);
}
