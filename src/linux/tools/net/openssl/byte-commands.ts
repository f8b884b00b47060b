/**
 * openssl rand, dgst and base64 (`apps/rand.c`, `apps/dgst.c`, `apps/enc.c`). Difference: `enc` supports no
 * ciphers.
 */
import { hmac } from '@noble/hashes/hmac.js';
import { md5, sha1 } from '@noble/hashes/legacy.js';
import { sha224, sha256, sha384, sha512 } from '@noble/hashes/sha2.js';
import type { CHash } from '@noble/hashes/utils.js';
import { encodeUtf8, toBase64, toHex, wordTable } from '../../../../lib/base/index.ts';
import { sys, SysError, type Sys } from '../../../kernel/index.ts';
import { ByteOutput, openOutput } from '../../files/byte-streams.ts';
import { hashFile } from '../../hash-file.ts';
import { openInput } from '../../stream.ts';
import { BASE64, decode, encode } from '../../text/base-encodings.ts';
import type { Context } from '../../tool.ts';
import { fail, readArguments, type Arguments } from './arguments.ts';

/** The digests, with their display names. */
const DIGESTS: Readonly<Record<string, readonly [string, CHash]>> = wordTable({
  md5: ['MD5', md5],
  sha1: ['SHA1', sha1],
  sha224: ['SHA2-224', sha224],
  sha256: ['SHA2-256', sha256],
  sha384: ['SHA2-384', sha384],
  sha512: ['SHA2-512', sha512],
});
const NAMES = Object.keys(DIGESTS);
const LINE = 64;

function* outputOf(tool: Context, { values }: Arguments): Sys<ByteOutput> {
  const path = values.get('out') ?? '-';
  const fd = yield* sys.attempt(openOutput(path, 0o644));
  if (fd instanceof SysError)
    return yield* fail(tool, `Can't open "${path}" for writing, No such file or directory`);
  return new ByteOutput(tool, fd);
}

function* put(tool: Context, args: Arguments, bytes: Uint8Array): Sys<void> {
  const output = yield* outputOf(tool, args);
  yield* output.write(bytes);
  yield* output.end();
}

function lines(bytes: Uint8Array): string {
  return toBase64(bytes).replace(new RegExp(`.{1,${LINE}}`, 'g'), '$&\n');
}

export function* rand(tool: Context): Sys<number> {
  const args = yield* readArguments(tool, 'hex base64', 'out');
  const [count] = args.operands;
  if (count === undefined || !/^\d+$/.test(count)) {
    const why = count === undefined ? '' : `rand: Can't parse "${count}" as a number\n`;
    return yield* fail(tool, `${why}rand: Use -help for summary.`);
  }
  const bytes = yield* sys.random(Number(count));
  if (args.flags.has('hex')) yield* put(tool, args, encodeUtf8(`${toHex(bytes)}\n`));
  else yield* put(tool, args, args.flags.has('base64') ? encodeUtf8(lines(bytes)) : bytes);
  return 0;
}

export function* dgst(tool: Context): Sys<number> {
  const [command = ''] = tool.args;
  const args = yield* readArguments(tool, `hex binary r ${NAMES.join(' ')}`, 'out hmac');
  const { flags, values, operands } = args;
  const name = NAMES.find((own) => flags.has(own)) ?? (command === 'dgst' ? 'sha256' : command);
  const [shown, hash] = DIGESTS[name]!;
  const key = values.get('hmac');
  for (const path of operands.length === 0 ? [undefined] : operands) {
    const hasher = key === undefined ? hash.create() : hmac.create(hash, encodeUtf8(key));
    const sum = yield* hashFile(tool, path ?? '-', hasher);
    if (sum instanceof SysError) {
      yield* tool.say(`${path}: No such file or directory\n`);
      tool.status = 1;
      continue;
    }
    const from = path ?? 'stdin';
    const head = `${key === undefined ? '' : 'HMAC-'}${shown}(${from})= `;
    const text = flags.has('r') ? `${toHex(sum)} *${from}\n` : `${head}${toHex(sum)}\n`;
    yield* put(tool, args, flags.has('binary') ? sum : encodeUtf8(text));
  }
  return tool.status;
}

export function* base64(tool: Context): Sys<number> {
  const args = yield* readArguments(tool, 'base64 a d e A', 'in out');
  const { flags, values } = args;
  if (tool.args[0] === 'enc' && !flags.has('base64') && !flags.has('a'))
    return yield* tool.notSimulated('enc: ciphers');
  const path = values.get('in');
  const from = yield* openInput(path ?? '-');
  if (from instanceof SysError)
    return yield* fail(tool, `Can't open "${path}" for reading, No such file or directory`);
  const output = yield* outputOf(tool, args);
  const to = { states: [output.state], write: (bytes: Uint8Array) => output.write(bytes) };
  if (flags.has('d')) yield* decode(tool, BASE64, from, true, to);
  else yield* encode(tool, BASE64, from, flags.has('A') ? 0 : LINE, to);
  yield* output.end();
  return 0;
}
