/** `SSLEngine` and its certificate (`mod_ssl`); which port speaks TLS is settled at the start. */
import { SysError, sys, type Sys } from '../../../linux/kernel/index.ts';
import {
  readCertificates,
  readPrivateKey,
  samePublicKey,
  type ServerTls,
} from '../../../lib/pki/index.ts';
import type { Server } from './settings.ts';
import { ConfigFault, faultAt, type Directive, type Reading } from './syntax.ts';

const last = ({ directives }: Server, name: string): Directive | undefined =>
  directives.findLast((one) => one.name.toLowerCase() === name);

export function* readServerTls(
  { serverRoot }: Reading,
  hosts: readonly Server[],
  main: Server,
): Sys<Readonly<Record<number, ServerTls>>> {
  const found: Record<number, ServerTls> = {};
  for (const host of [main, ...hosts]) {
    if (last(host, 'sslengine')?.args[0]?.toLowerCase() !== 'on') continue;
    const certificate = yield* readPem(last(host, 'sslcertificatefile'), serverRoot);
    const keyText = yield* readPem(last(host, 'sslcertificatekeyfile'), serverRoot);
    const name = `${host.name ?? 'localhost'}:${host.port ?? 443}`;
    const [first] = readCertificates(certificate ?? '');
    const key = readPrivateKey(keyText ?? certificate ?? '');
    if (!first || typeof key === 'string')
      throw new ConfigFault(
        `AH02572: Failed to configure at least one certificate and key for ${name}`,
      );
    if (!samePublicKey(first.key, key))
      throw new ConfigFault(`AH02565: Certificate and private key ${name}:0 do not match`);
    const ports =
      host === main ? [443] : host.addresses.map((one) => Number(one.split(':').at(-1)));
    for (const port of ports) found[port] ??= { certificate: certificate!, clientRoots: undefined };
  }
  return found;
}

function* readPem(directive: Directive | undefined, serverRoot: string): Sys<string | undefined> {
  if (!directive) return undefined;
  const name = directive.args[0] ?? '';
  const path = name.startsWith('/') ? name : `${serverRoot}/${name}`;
  const text = yield* sys.attempt(sys.readText(path));
  if (!(text instanceof SysError) && text !== '') return text;
  throw faultAt(`${directive.name}: file '${path}' does not exist or is empty`, directive);
}
