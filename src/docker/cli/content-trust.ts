/**
 * DOCKER_CONTENT_TRUST and `docker trust` (docker/cli: cli/trust, cli/command/trust). Signatures live on a
 * notary server, and the simulation has none: the cluster's network cannot resolve Docker Hub's, and a
 * registry that acts as its own notary server does not speak TLS. So signing, and anything that requires
 * signatures, fails with the real client's error messages.
 */
import { HAS_CONTENT_TRUST } from '../../api/versions/index.ts';
import { DEFAULT_DOMAIN, isReferenceError, parseReference } from '../../api/index.ts';
import { sys, SysError, type Sys } from '../../linux/kernel/index.ts';
import { CliError } from './errors.ts';
import { inRelease } from './release.ts';

const NOTARY = 'notary.docker.io';

/** Returns the reason the notary server for an image's registry is unreachable. */
export function* notaryReason(image: string): Sys<string> {
  const reference = parseReference(image);
  if (!isReferenceError(reference) && reference.domain !== DEFAULT_DOMAIN)
    return 'tls: first record does not look like a TLS handshake';
  let server = '127.0.0.1';
  const text = yield* sys.attempt(sys.readText('/etc/resolv.conf'));
  if (!(text instanceof SysError)) {
    server = /^nameserver\s+(\S+)/m.exec(text)?.[1] ?? server;
  }
  return `dial tcp: lookup ${NOTARY} on ${server}:53: no such host`;
}

export function* notaryFailure(image: string): Sys<CliError> {
  return new CliError(`Error: error contacting notary server: ${yield* notaryReason(image)}`);
}

type TrustFlags = { changed(name: string): boolean; bool(name: string): boolean };

/** Whether the environment enables content trust and the command line does not disable it. */
export function isTrustAsked(env: Readonly<Record<string, string>>, flags: TrustFlags): boolean {
  if (!inRelease(HAS_CONTENT_TRUST)) return false;
  const asked = /^(1|t|true)$/i.test(env['DOCKER_CONTENT_TRUST'] ?? '');
  const isOff = flags.changed('disable-content-trust') && flags.bool('disable-content-trust');
  const isOn = flags.changed('disable-content-trust') && !flags.bool('disable-content-trust');
  return isOn || (asked && !isOff);
}

export function* requireTrust(
  env: Readonly<Record<string, string>>,
  flags: TrustFlags,
  image: string,
): Sys<void> {
  if (isTrustAsked(env, flags)) throw yield* notaryFailure(image);
}
