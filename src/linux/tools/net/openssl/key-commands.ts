/** openssl genrsa, ecparam, version (`apps/genrsa.c`, `apps/ecparam.c`). */
import type { Sys } from '../../../kernel/index.ts';
import { encryptedPem, newKey, privatePem, type PrivateKey } from '../../../../lib/pki/index.ts';
import type { Context } from '../../tool.ts';
import { fail, passphrase, randomStream, readArguments, store } from './arguments.ts';

const CIPHERS = 'aes128 aes192 aes256 des3 camellia256';

/** Returns the text of the key file, encrypted with a passphrase if a cipher was given. */
export function* keyText(tool: Context, key: PrivateKey, source: string | undefined): Sys<string> {
  const first = yield* passphrase(tool, source, 'Enter PEM pass phrase:');
  if (source === undefined) {
    const again = yield* passphrase(tool, source, 'Verifying - Enter PEM pass phrase:');
    if (again !== first) yield* fail(tool, 'Verify failure');
  }
  return encryptedPem(key, first);
}

export function* genrsa(tool: Context): Sys<number> {
  const args = yield* readArguments(tool, `${CIPHERS} traditional verbose`, 'out passout');
  const size = Number(args.operands[0] ?? 2048);
  if (!Number.isInteger(size)) return yield* fail(tool, 'genrsa: Use -help for summary.');
  if (size % 1024 !== 0 || size < 1024 || size > 8192)
    return yield* tool.notSimulated(`RSA keys of ${size} bits`);
  const key = newKey(yield* randomStream(), size);
  const encrypted = CIPHERS.split(' ').some((cipher) => args.flags.has(cipher));
  const text = encrypted
    ? yield* keyText(tool, key, args.values.get('passout'))
    : privatePem(key, args.flags.has('traditional'));
  yield* store(args, tool, text, 0o600);
  return 0;
}

const EC_PARAMETERS =
  '-----BEGIN EC PARAMETERS-----\nBggqhkjOPQMBBw==\n-----END EC PARAMETERS-----\n';

export function* ecparam(tool: Context): Sys<number> {
  const args = yield* readArguments(tool, 'genkey noout list_curves', 'name out');
  if (args.flags.has('list_curves')) {
    yield* tool.print('  prime256v1: X9.62/SECG curve over a 256 bit prime field\n');
    return 0;
  }
  const curve = args.values.get('name') ?? '';
  if (curve !== 'prime256v1' && curve !== 'P-256')
    return yield* tool.notSimulated(`the curve ${curve || '(none)'}`);
  const parameters = args.flags.has('noout') ? '' : EC_PARAMETERS;
  const key = args.flags.has('genkey') ? privatePem(newKey(yield* randomStream(), 'ec'), true) : '';
  yield* store(args, tool, parameters + key, 0o600);
  return 0;
}
