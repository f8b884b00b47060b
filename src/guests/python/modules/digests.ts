/** Hashes, base64 and the facts about characters: native parts of hashlib, binascii and unicodedata. */
import { typeError, valueError } from '../classes.ts';
import { blake2b, blake2s } from '@noble/hashes/blake2.js';
import { md5, sha1 } from '@noble/hashes/legacy.js';
import { pbkdf2 } from '@noble/hashes/pbkdf2.js';
import { scrypt } from '@noble/hashes/scrypt.js';
import { sha224, sha256, sha384, sha512 } from '@noble/hashes/sha2.js';
import { sha3_224, sha3_256, sha3_384, sha3_512, shake128, shake256 } from '@noble/hashes/sha3.js';
import { fromBase64, toBase64 } from '../../../lib/base/index.ts';
import { addToDigest, finishDigest, type Hasher } from '../../interpreter/running-digest.ts';
import { natives } from '../builtins.ts';
import { codeNamed, nameOf } from '../character-names.ts';
import { NATIVE_MODULES } from '../importing.ts';
import { tuple, type Native, type Value } from '../values.ts';

const HASHES = {
  md5,
  sha1,
  sha224,
  sha256,
  sha384,
  sha512,
  sha3_224,
  sha3_256,
  sha3_384,
  sha3_512,
};
type Hash = keyof typeof HASHES;

const bytes = (v: Value | undefined): Uint8Array => {
  if (v instanceof Uint8Array) return v;
  throw typeError('a bytes-like object is required');
};
const text = (v: Value | undefined): string => {
  if (typeof v === 'string' && v !== '') return v;
  throw typeError('must be str');
};
const hash = (v: Value | undefined) => {
  const found = Object.hasOwn(HASHES, text(v)) ? HASHES[v as Hash] : undefined;
  if (!found) throw valueError(`unsupported hash type ${text(v)}`);
  return found;
};
const size = (v: Value | undefined): number => {
  if (typeof v === 'number' && v > 0 && v <= LONGEST) return v;
  throw valueError('digest_size out of range');
};
const LONGEST = 1 << 24;

function hasherOf([name, length, key]: readonly Value[]): Hasher {
  const dkLen = size(length);
  const keyed = bytes(key).length === 0 ? { dkLen } : { dkLen, key: bytes(key) };
  if (name === 'blake2b') return blake2b.create(keyed);
  if (name === 'blake2s') return blake2s.create(keyed);
  if (name === 'shake_128') return shake128.create({ dkLen });
  if (name === 'shake_256') return shake256.create({ dkLen });
  return hash(name).create();
}

const DIGESTS: Record<string, Native> = {
  update: (_vm, [state, data, ...kind]) => addToDigest(hasherOf(kind), bytes(state), bytes(data)),
  digest: (_vm, [state, ...kind]) => finishDigest(hasherOf(kind), bytes(state)),
  pbkdf2: (_vm, [name, password, salt, c, dkLen]) =>
    pbkdf2(hash(name), bytes(password), bytes(salt), { c: size(c), dkLen: size(dkLen) }),
  scrypt: (_vm, [password, salt, N, r, p, dkLen]) =>
    scrypt(bytes(password), bytes(salt), {
      N: size(N),
      r: size(r),
      p: size(p),
      dkLen: size(dkLen),
    }),
  to_base64: (_vm, [data]) => toBase64(bytes(data)),
  /** Its bytes, how many letters there were, and how much padding. */
  from_base64: (_vm, [given]) => {
    const clean = (given === '' ? '' : text(given)).replace(/[^A-Za-z0-9+/=]/g, '');
    const [, letters = '', padding = ''] = /^([^=]*)(=*)/.exec(clean)!;
    return tuple(fromBase64(letters) ?? null, letters.length, padding.length);
  },
};
NATIVE_MODULES.set('_digest', () => new Map<string, Value>(natives(DIGESTS)));

const KINDS =
  'Lu Ll Lt Lm Lo Mn Mc Me Nd Nl No Pc Pd Ps Pe Pi Pf Po Sm Sc Sk So Zs Zl Zp Cc Cf Cs Co'
    .split(' ')
    .map((kind) => [kind, new RegExp(`^\\p{${kind}}$`, 'u')] as const);
const CHARACTERS: Record<string, Native> = {
  name: (_vm, [c]) => nameOf(text(c).codePointAt(0)!) ?? null,
  named: (_vm, [name]) => {
    const code = codeNamed(text(name));
    return code === undefined ? null : String.fromCodePoint(code);
  },
  category: (_vm, [c]) => KINDS.find(([, test]) => test.test(text(c)))?.[0] ?? 'Cn',
  normalize: (_vm, [form, given]) =>
    typeof given === 'string' ? given.normalize(text(form)) : given!,
  digit: (_vm, [c]) => {
    if (!/^\p{Nd}$/u.test(text(c))) return null;
    // Each script has its ten digits in a row.
    const code = text(c).codePointAt(0)!;
    let zero = code;
    while (zero > code - 9 && /^\p{Nd}$/u.test(String.fromCodePoint(zero - 1))) zero--;
    return (code - zero) % 10;
  },
};
NATIVE_MODULES.set('_characters', () => new Map<string, Value>(natives(CHARACTERS)));
