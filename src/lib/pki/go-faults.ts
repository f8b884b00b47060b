/** Go's error messages for failed TLS connections, used by the CLI and the daemon. */
import { alternativeNames, type Certificate } from './certificate.ts';
import type { TlsFault } from './handshake.ts';

const goTime = (ms: number) => new Date(ms).toISOString().replace(/\.\d+Z$/, 'Z');

export function goFaultText(fault: TlsFault, host: string, nowMs: number): string {
  switch (fault.kind) {
    case 'alert':
      return `remote error: tls: ${fault.text}`;
    case 'no tls':
      return 'http: server gave HTTP response to HTTPS client';
    case 'closed':
      return 'EOF';
    case 'unknown authority':
      return 'x509: certificate signed by unknown authority';
    case 'wrong usage':
      return 'x509: certificate specifies an incompatible key usage';
    case 'expired':
    case 'not yet valid': {
      const { notAfter, notBefore } = fault.server;
      const where =
        fault.kind === 'expired' ? `after ${goTime(notAfter)}` : `before ${goTime(notBefore)}`;
      const what = `current time ${goTime(nowMs)} is ${where}`;
      return `x509: certificate has expired or is not yet valid: ${what}`;
    }
    default:
      return wrongName(fault.server, host);
  }
}

/** Returns the message for a certificate that doesn't match the host, like Go's `x509.HostnameError`. */
function wrongName(server: Certificate, host: string): string {
  const names = alternativeNames(server);
  const isAddress = /^\d+(\.\d+){3}$/.test(host);
  const fitting = names.filter(({ kind }) => kind === (isAddress ? 'IP' : 'DNS'));
  if (isAddress && fitting.length === 0)
    return `x509: cannot validate certificate for ${host} because it doesn't contain any IP SANs`;
  if (names.length === 0)
    return 'x509: certificate relies on legacy Common Name field, use SANs instead';
  const list = fitting.map(({ value }) => value).join(', ');
  return list === ''
    ? `x509: certificate is not valid for any names, but wanted to match ${host}`
    : `x509: certificate is valid for ${list}, not ${host}`;
}
