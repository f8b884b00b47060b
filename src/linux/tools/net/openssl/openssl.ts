/**
 * A subset of openssl 3.0: genrsa, ecparam, req, x509, verify, rand, dgst and base64. These commands create
 * and show a Docker engine's keys and certificates, and produce random strings and checksums. The key and
 * certificate files (see pki/) are compatible with real OpenSSL.
 */
import { wordTable } from '../../../../lib/base/index.ts';
import type { Sys } from '../../../kernel/index.ts';
import type { Context, Tool } from '../../tool.ts';
import { base64, dgst, rand } from './byte-commands.ts';
import { verify, x509 } from './certificates.ts';
import { ecparam, genrsa } from './key-commands.ts';
import { req } from './requests.ts';

const COMMANDS: Readonly<Record<string, (tool: Context) => Sys<number>>> = wordTable({
  base64,
  enc: base64,
  rand,
  dgst,
  md5: dgst,
  sha1: dgst,
  sha224: dgst,
  sha256: dgst,
  sha384: dgst,
  sha512: dgst,
  ecparam,
  genrsa,
  req,
  verify,
  x509,
});
/** Real openssl commands that are not simulated. */
const ABSENT =
  /^(asn1parse|ca|ciphers|cms|crl|ec|genpkey|pkcs12|pkcs8|pkey|rsa|s_client|s_server|speed)$/;

function* run(tool: Context): Sys<number> {
  const [name = ''] = tool.args;
  if (name === 'version') {
    yield* tool.print('OpenSSL 3.0.19 27 Jan 2026 (Library: OpenSSL 3.0.19 27 Jan 2026)\n');
    return 0;
  }
  if (Object.hasOwn(COMMANDS, name)) return yield* COMMANDS[name]!(tool);
  if (name === '' || name === 'help' || ABSENT.test(name))
    return yield* tool.notSimulated(name === '' ? 'its own prompt' : name);
  yield* tool.say(`Invalid command '${name}'; type "help" for a list.\n`);
  return 1;
}

export const openssl: Tool = { name: 'openssl', readsOwnWords: true, run };
