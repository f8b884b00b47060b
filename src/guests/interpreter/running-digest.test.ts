import { blake2b, blake2s } from '@noble/hashes/blake2.js';
import { md5, sha1 } from '@noble/hashes/legacy.js';
import { sha256, sha512 } from '@noble/hashes/sha2.js';
import { sha3_256, shake128 } from '@noble/hashes/sha3.js';
import { expect, test } from 'vitest';
import { addToDigest, finishDigest } from './running-digest.ts';

const DATA = Uint8Array.from({ length: 1000 }, (_, i) => i * 7);

test.each(Object.entries({ md5, sha1, sha256, sha512, sha3_256, shake128, blake2b, blake2s }))(
  '%s of parts is that of the whole',
  (_, hash) => {
    let state: Uint8Array = new Uint8Array();
    for (let at = 0, length = 0; at < DATA.length; at += length, length += 32)
      state = addToDigest(hash.create(), state, DATA.subarray(at, at + length));
    expect(finishDigest(hash.create(), state)).toEqual(hash(DATA));
  },
);
