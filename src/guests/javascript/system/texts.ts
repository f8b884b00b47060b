/** Text for Node's library: `util.inspect`, the console, encodings of `Buffer`, and hashes. */
import { md5, sha1 } from '@noble/hashes/legacy.js';
import { pbkdf2 } from '@noble/hashes/pbkdf2.js';
import { sha256, sha384, sha512 } from '@noble/hashes/sha2.js';
import {
  checkBuffer,
  checkItems,
  checkText,
  concatBytes,
  decodeUtf8,
  encodeUtf8,
  fromBase64,
  textOfBytes,
  toBase64,
  toHex,
  wordTable,
} from '../../../lib/base/index.ts';
import { addToDigest, finishDigest } from '../../interpreter/running-digest.ts';
import { sys, type Sys } from '../../../linux/kernel/index.ts';
import { newBytes, toBytes } from '../builtins/bytes.ts';
import { Fault } from '../fault.ts';
import { format } from '../inspect/format.ts';
import { inspect, newContext } from '../inspect/inspect.ts';
import { DEFAULTS, type InspectOptions } from '../inspect/style.ts';
import { get } from '../properties.ts';
import { natives } from '../realm.ts';
import { JsArray, JsObject, type Value } from '../values.ts';
import type { Vm } from '../vm.ts';

export function inspectOptions(vm: Vm, v: Value): InspectOptions {
  const made: InspectOptions = { ...DEFAULTS };
  if (!(v instanceof JsObject)) return made;
  const fields = made as unknown as Record<string, unknown>;
  for (const name of Object.keys(DEFAULTS)) {
    const value = get(vm, v, name);
    if (value !== undefined) fields[name] = value === null ? Infinity : value;
  }
  return made;
}

function encode(text: string, encoding: string): Uint8Array {
  switch (encoding.toLowerCase().replace('-', '')) {
    case 'hex': {
      const pairs = /^(?:[\da-f]{2})*/i.exec(text)![0].match(/../g) ?? [];
      return Uint8Array.from(pairs, (pair) => parseInt(pair, 16));
    }
    case 'base64':
    case 'base64url': {
      const plain = text
        .replaceAll('-', '+')
        .replaceAll('_', '/')
        .replace(/[^A-Za-z0-9+/]/g, '');
      const whole = plain.length % 4 === 1 ? plain.slice(0, -1) : plain;
      return fromBase64(whole.padEnd(Math.ceil(whole.length / 4) * 4, '=')) ?? new Uint8Array(0);
    }
    case 'latin1':
    case 'binary':
    case 'ascii':
      return Uint8Array.from(text, (char) => char.charCodeAt(0) & 255);
    case 'utf16le':
    case 'ucs2':
      return Uint8Array.from(
        { length: text.length * 2 },
        (_, i) => text.charCodeAt(i >> 1) >> (i % 2 === 0 ? 0 : 8),
      );
    default:
      return encodeUtf8(text);
  }
}

function decode(bytes: Uint8Array, encoding: string): string {
  checkText(bytes.length * (encoding === 'hex' ? 2 : 1));
  switch (encoding.toLowerCase().replace('-', '')) {
    case 'hex':
      return toHex(bytes);
    case 'base64':
      return toBase64(bytes);
    case 'base64url':
      return toBase64(bytes).replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', '');
    case 'latin1':
    case 'binary':
      return textOfBytes(bytes);
    case 'ascii':
      return textOfBytes(bytes.map((byte) => byte & 127));
    case 'utf16le':
    case 'ucs2':
      return Array.from({ length: checkItems(bytes.length >> 1, 2) }, (_, i) =>
        String.fromCharCode(bytes[2 * i]! | (bytes[2 * i + 1]! << 8)),
      ).join('');
    default:
      return decodeUtf8(bytes);
  }
}

const HASHES: Readonly<Record<string, typeof sha256 | typeof sha1>> = wordTable({
  md5,
  sha1,
  sha256,
  sha384,
  sha512,
});

function hashNamed(name: Value) {
  const key = String(name as string)
    .toLowerCase()
    .replace('-', '');
  const digest = HASHES[key];
  if (!digest) throw new Fault('Error', 'Digest method not supported', 'ERR_CRYPTO_INVALID_DIGEST');
  return digest;
}

export const TEXTS = natives(
  {
    encode: (vm, _self, [text, encoding]) =>
      newBytes(vm, encode(text as string, String(encoding ?? 'utf8'))),
    decode: (_vm, _self, [bytes, encoding]) => decode(toBytes(bytes), String(encoding ?? 'utf8')),
    concat: (vm, _self, [list]) => {
      const parts = (list as JsArray).items.map(toBytes);
      checkBuffer(parts.reduce((sum, part) => sum + part.length, 0));
      return newBytes(vm, concatBytes(parts));
    },
    /** Where bytes begin in others, or -1. */
    find: (_vm, _self, [where, what, from]) => {
      const bytes = toBytes(where);
      const wanted = toBytes(what);
      for (let at = Number(from ?? 0); at + wanted.length <= bytes.length; at++) {
        let same = 0;
        while (same < wanted.length && bytes[at + same] === wanted[same]) same++;
        if (same === wanted.length) return at;
      }
      return -1;
    },
    addToDigest: (vm, _self, [name, state, bytes]) =>
      newBytes(vm, addToDigest(hashNamed(name).create(), toBytes(state), toBytes(bytes))),
    finishDigest: (vm, _self, [name, state]) =>
      newBytes(vm, finishDigest(hashNamed(name).create(), toBytes(state))),
    pbkdf2: (vm, _self, [name, password, salt, c, dkLen]) => {
      const options = { c: Number(c), dkLen: checkBuffer(Number(dkLen)) };
      return newBytes(vm, pbkdf2(hashNamed(name), toBytes(password), toBytes(salt), options));
    },
  },
  {
    *inspect(vm, _self, [v, options]) {
      return yield* inspect(vm, newContext(inspectOptions(vm, options)), v);
    },
    *format(vm, _self, [args, options]) {
      return yield* format(vm, (args as JsArray).items, inspectOptions(vm, options));
    },
    /** Writes a line of the console; a reader that has gone is no error. */
    *print(vm, _self, [fd, text]) {
      yield* printTo(vm, Number(fd), String(text as string));
      return undefined;
    },
  },
);

export function* printTo(vm: Vm, fd: number, text: string): Sys<void> {
  yield* sys.attempt(vm.wait(() => sys.write(fd, text)));
}
