/** md5sum, sha*sum, cksum and base64. Models coreutils and BusyBox; the hash functions come from @noble. */
import { md5, sha1 } from '@noble/hashes/legacy.js';
import { blake2b } from '@noble/hashes/blake2.js';
import { sha224, sha256, sha384, sha512 } from '@noble/hashes/sha2.js';
import { sha3_224, sha3_256, sha3_384, sha3_512 } from '@noble/hashes/sha3.js';
import { toHex, wordTable } from '../../../lib/base/index.ts';
import { errnoText, SysError, type Sys } from '../../kernel/index.ts';
import { BASE64, runEncoding } from './base-encodings.ts';
import { checkLists, type Hash } from './checksum-lists.ts';
import { hashFile } from '../hash-file.ts';
import type { Context, Options, Tool } from '../tool.ts';

const HASHES: Readonly<Record<string, Hash>> = wordTable({
  md5sum: md5,
  sha1sum: sha1,
  sha224sum: sha224,
  sha256sum: sha256,
  sha384sum: sha384,
  sha512sum: sha512,
  b2sum: blake2b,
  sha3sum: sha3_224,
});
/** Tools that exist only in GNU coreutils or only in BusyBox. All others exist in both. */
const ONLY: Readonly<Record<string, 'gnu' | 'busybox'>> = wordTable({
  sha224sum: 'gnu',
  sha384sum: 'gnu',
  b2sum: 'gnu',
  sha3sum: 'busybox',
});
const SHA3: Readonly<Record<string, Hash>> = wordTable({
  224: sha3_224,
  256: sha3_256,
  384: sha3_384,
  512: sha3_512,
});

/** Returns the hash function, with the digest length requested by `-l` or `-a`. */
function* hashFor(tool: Context, { values }: Options): Sys<Hash> {
  const bits = values.get('a') ?? values.get('l');
  const plain = HASHES[tool.tool.name]!;
  if (bits === undefined) return plain;
  if (values.has('a')) return SHA3[bits] ?? (yield* tool.fail(`bad -a${bits}`));
  const length = Number(bits);
  if (!/^\d+$/.test(bits) || length % 8 !== 0) yield* tool.fail(`invalid length: '${bits}'`);
  return length === 0 ? plain : { create: () => blake2b.create({ dkLen: length / 8 }) };
}

/** Hashes an input file. BusyBox and GNU word the error differently. */
function* digestOf(tool: Context, hash: Hash, path: string): Sys<Uint8Array | undefined> {
  const result = yield* hashFile(tool, path, hash.create());
  if (!(result instanceof SysError)) return result;
  const verb = result.errno === 'EISDIR' ? 'read' : 'open';
  const quoted = tool.busybox ? `can't ${verb} '${path}'` : path;
  yield* tool.warn(`${quoted}: ${errnoText(result.errno)}`);
  return undefined;
}

function* runHash(tool: Context): Sys<number> {
  const options = yield* tool.options({
    short: tool.busybox ? (tool.name === 'sha3sum' ? 'cswa:' : 'csw') : 'bctwzl:',
    long: {
      check: 'c',
      status: 's',
      quiet: 'q',
      warn: 'w',
      binary: 'b',
      text: 't',
      zero: 'z',
      tag: 'tag',
      length: '=l',
      strict: 'strict',
      'ignore-missing': 'ignore',
    },
  });
  const { flags, operands } = options;
  const hash = yield* hashFor(tool, options);
  const paths = operands.length > 0 ? operands : ['-'];
  if (flags.has('c')) return yield* checkLists(tool, hash, paths, flags);
  for (const path of paths) {
    const bytes = yield* digestOf(tool, hash, path);
    if (!bytes) continue;
    const digest = toHex(bytes);
    if (flags.has('tag'))
      yield* tool.print(
        `${tool.tool.name.replace('sum', '').toUpperCase()} (${path}) = ${digest}\n`,
      );
    else
      yield* tool.print(
        `${digest} ${flags.has('b') ? '*' : ' '}${path}${flags.has('z') ? '\0' : '\n'}`,
      );
  }
  return tool.status;
}

export const DIGEST_TOOLS: readonly Tool[] = [
  ...Object.keys(HASHES).map((name): Tool => ({
    name,
    usage: `${name} [-c[sw]] [FILE]...`,
    gnuUsage: `Usage: ${name} [OPTION]... [FILE]...`,
    ...(ONLY[name] ? { only: ONLY[name] } : {}),
    run: runHash,
  })),
  {
    name: 'base64',
    usage: 'base64 [-d] [-w COL] [FILE]',
    gnuUsage: 'Usage: base64 [OPTION]... [FILE]',
    run: runEncoding(BASE64),
  },
];
