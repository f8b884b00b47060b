/**
 * ssh-keygen: makes true keys in OpenSSH's own format (`PROTOCOL.key`). Knowingly different: no passphrases, no
 * picture of the key, and nothing but making them.
 */
import { ed25519 } from '@noble/curves/ed25519.js';
import { sha256 } from '@noble/hashes/sha2.js';
import {
  RandomStream,
  concatBytes,
  decodeUtf8,
  encodeUtf8,
  toBase64,
  toHex,
} from '../../../lib/base/index.ts';
import {
  errnoText,
  SysError,
  sys,
  type ProcessStart,
  type Sys,
} from '../../../linux/kernel/index.ts';
import { bytesOf, newKey } from '../../../lib/pki/index.ts';
import { err, optionsOf, out, refuse } from '../../builders/stand-in.ts';
import { findUser } from '../gosu.ts';

const number = (value: number) => bytesOf(BigInt(value), 4);
function field(value: string | Uint8Array): Uint8Array {
  const bytes = typeof value === 'string' ? encodeUtf8(value) : value;
  return concatBytes([number(bytes.length), bytes]);
}
/** A first bit that is set would be a sign. */
function large(value: bigint): Uint8Array {
  const bytes = bytesOf(value);
  return field(bytes[0]! < 0x80 ? bytes : concatBytes([Uint8Array.of(0), bytes]));
}

interface Key {
  readonly name: string;
  readonly open: readonly Uint8Array[];
  readonly secret: readonly Uint8Array[];
}

function keyOf(type: string, bits: number, random: RandomStream): Key {
  if (type === 'ed25519') {
    const seed = random.bytes(32);
    const point = ed25519.getPublicKey(seed);
    const secret = [field(point), field(concatBytes([seed, point]))];
    return { name: 'ssh-ed25519', open: [field(point)], secret };
  }
  const key = newKey(random, type === 'rsa' ? bits : 'ec');
  if (key.kind === 'rsa') {
    const { n, e, d, qInverse, p, q } = key;
    return {
      name: 'ssh-rsa',
      open: [e, n].map(large),
      secret: [n, e, d, qInverse, p, q].map(large),
    };
  }
  const open = [field('nistp256'), field(key.point)];
  const secret = [...open, large(BigInt(`0x${toHex(key.secret)}`))];
  return { name: 'ecdsa-sha2-nistp256', open, secret };
}

/** Writes both files; answers the fingerprint. */
function* writePair(path: string, type: string, bits: number, comment: string): Sys<string> {
  const random = new RandomStream(0, toHex(yield* sys.random(32)));
  const { name, open, secret } = keyOf(type, bits, random);
  const blob = concatBytes([field(name), ...open]);
  const check = random.bytes(4);
  const inner = concatBytes([check, check, field(name), ...secret, field(comment)]);
  const padding = Uint8Array.from({ length: -inner.length & 7 }, (_, i) => i + 1);
  const whole = concatBytes([
    encodeUtf8('openssh-key-v1\0'),
    field('none'),
    field('none'),
    field(''),
    number(1),
    field(blob),
    field(concatBytes([inner, padding])),
  ]);
  const lines = toBase64(whole).replace(/.{1,70}/g, '$&\n');
  const mark = (word: string) => `-----${word} OPENSSH PRIVATE KEY-----\n`;
  yield* sys.writeFile(path, mark('BEGIN') + lines + mark('END'), 0o600);
  yield* sys.writeFile(`${path}.pub`, `${name} ${toBase64(blob)} ${comment}\n`, 0o644);
  return `SHA256:${toBase64(sha256(blob)).replace(/=+$/, '')}`;
}

function* ask(question: string): Sys<string> {
  yield* sys.write(1, question);
  return decodeUtf8(yield* sys.readTo(0, 10)).trim();
}

const TYPES = ['rsa', 'ecdsa', 'ed25519'];
const USUAL_BITS = 3072;

/** `-A` */
function* hostKeys(comment: string): Sys<number> {
  const made: string[] = [];
  yield* sys.makeDirectories('/etc/ssh');
  for (const type of TYPES) {
    const path = `/etc/ssh/ssh_host_${type}_key`;
    if (yield* sys.exists(path)) continue;
    yield* writePair(path, type, USUAL_BITS, comment);
    made.push(`${type.toUpperCase()} `);
  }
  if (made.length > 0) yield* out(`ssh-keygen: generating new host keys: ${made.join('')}`);
  return 0;
}

export function* sshKeygen({ argv, env }: ProcessStart): Sys<number> {
  const { values, flags } = optionsOf(argv.slice(1), /^-[tbfNCPa]$/);
  const other = flags.find((flag) => !/^-[qAo]$/.test(flag));
  if (other !== undefined) return yield* refuse('ssh-keygen', other);
  const account = yield* findUser(String((yield* sys.getuid()).uid));
  const home = env['HOME'] ?? (typeof account === 'string' ? '/' : account.home);
  const user = env['USER'] ?? home.replace(/.*\//, '');
  const comment = values.get('-C') ?? `${user}@${(yield* sys.uname()).nodename}`;
  if (flags.includes('-A')) return yield* hostKeys(comment);
  const type = values.get('-t') ?? 'rsa';
  const bits = Number(values.get('-b') ?? USUAL_BITS);
  if (!TYPES.includes(type) || (type === 'rsa' && ![1024, 2048, 3072, 4096].includes(bits)))
    return yield* refuse('ssh-keygen', `such keys of the type ${type}`);
  const tell = (text: string) => sys.write(1, flags.includes('-q') ? '' : `${text}\n`);
  yield* tell(`Generating public/private ${type} key pair.`);
  const usual = `${home}/.ssh/id_${type}`;
  const path =
    values.get('-f') ?? ((yield* ask(`Enter file in which to save the key (${usual}): `)) || usual);
  if (path.startsWith(`${home}/.ssh/`)) yield* sys.attempt(sys.mkdir(`${home}/.ssh`, 0o700));
  const isThere = yield* sys.exists(path);
  if (isThere && (yield* ask(`${path} already exists.\nOverwrite (y/n)? `)) !== 'y') return 1;
  const phrase =
    values.get('-N') ??
    values.get('-P') ??
    ((yield* ask('Enter passphrase (empty for no passphrase): ')) ||
      (yield* ask('Enter same passphrase again: ')));
  if (phrase !== '') return yield* refuse('ssh-keygen', 'passphrases');
  const print = yield* sys.attempt(writePair(path, type, bits, comment));
  if (print instanceof SysError) {
    yield* err(`Saving key "${path}" failed: ${errnoText(print.errno)}`);
    return 1;
  }
  yield* tell(`Your identification has been saved in ${path}`);
  yield* tell(`Your public key has been saved in ${path}.pub`);
  yield* tell(`The key fingerprint is:\n${print} ${comment}`);
  return 0;
}
