/** The module `crypto`: hashes and random bytes. Ciphers and keys are not simulated. */
'use strict';
const BLOCK = { md5: 64, sha1: 64, sha256: 64, sha384: 128, sha512: 128 };
const bytesOf = (data, encoding) => (typeof data === 'string' ? Buffer.from(data, encoding) : data);
const out = (bytes, encoding) =>
  encoding && encoding !== 'buffer' ? bytes.toString(encoding) : bytes;
class Hash {
  constructor(name, first = Buffer.alloc(0), state = Buffer.alloc(0)) {
    Object.defineProperty(this, '_', { value: { name, state: $.addToDigest(name, state, first) } });
  }
  update(data, encoding) {
    if (this._.over) throw $.coded(Error, 'ERR_CRYPTO_HASH_FINALIZED', 'Digest already called');
    if (typeof data !== 'string' && !ArrayBuffer.isView(data))
      throw $.invalid(
        'data',
        'of type string or an instance of Buffer, TypedArray, or DataView',
        data,
      );
    this._.state = $.addToDigest(this._.name, this._.state, Buffer.from(bytesOf(data, encoding)));
    return this;
  }
  digest(encoding) {
    if (this._.over) throw $.coded(Error, 'ERR_CRYPTO_HASH_FINALIZED', 'Digest already called');
    this._.over = true;
    return out($.finishDigest(this._.name, this._.state), encoding);
  }
  copy() {
    return new Hash(this._.name, undefined, this._.state);
  }
}
class Hmac extends Hash {
  constructor(name, key) {
    const size = BLOCK[name.toLowerCase().replace('-', '')] || 64;
    let secret = key instanceof KeyObject ? key._bytes : bytesOf(key);
    if (secret.length > size) secret = new Hash(name, secret).digest();
    const padded = Buffer.alloc(size);
    padded.set(secret);
    super(
      name,
      padded.map((byte) => byte ^ 0x36),
    );
    this._.outer = padded.map((byte) => byte ^ 0x5c);
  }
  digest(encoding) {
    return new Hash(this._.name, this._.outer).update(super.digest()).digest(encoding);
  }
}
const pbkdf2Sync = (password, salt, rounds, length, name) =>
  $.pbkdf2(name, Buffer.from(bytesOf(password)), Buffer.from(bytesOf(salt)), rounds, length);
/** Keys are secrets here; those of pairs are not simulated. */
class KeyObject {
  constructor(type, bytes) {
    this.type = type;
    Object.defineProperty(this, '_bytes', { value: bytes });
  }
  get symmetricKeySize() {
    return this._bytes.length;
  }
  export({ format } = {}) {
    return format === 'jwk' ? { kty: 'oct', k: this._bytes.toString('base64url') } : this._bytes;
  }
  equals(other) {
    return this._bytes.equals(other._bytes);
  }
}
function pair(key) {
  const text = String(key !== null && typeof key === 'object' && key.key ? key.key : key);
  if (text.includes('-----BEGIN')) $.notSimulated('public-key cryptography');
  throw Object.assign(new Error('error:1E08010C:DECODER routines::unsupported'), {
    library: 'DECODER routines',
    reason: 'unsupported',
    code: 'ERR_OSSL_UNSUPPORTED',
  });
}
const missing = (name) => () => $.notSimulated('crypto.' + name);
const crypto = {
  createHash: (name) => new Hash(name),
  createHmac: (name, key) => new Hmac(name, key),
  Hash,
  Hmac,
  KeyObject,
  createSecretKey: (key, encoding) => new KeyObject('secret', Buffer.from(bytesOf(key, encoding))),
  createPrivateKey: pair,
  createPublicKey: pair,
  pbkdf2Sync,
  pbkdf2: (...args) => {
    const done = args.pop();
    $.later(() => done(null, pbkdf2Sync(...args)));
  },
  randomBytes(count, done) {
    if (typeof count !== 'number') throw $.invalid('size', 'of type number', count);
    if (!(count >= 0 && count <= 2147483647))
      throw $.coded(
        RangeError,
        'ERR_OUT_OF_RANGE',
        'The value of "size" is out of range. It must be >= 0 && <= 2147483647. Received ' + count,
      );
    if (!done) return $.random(count);
    $.later(() => done(null, $.random(count)));
  },
  randomFillSync(buffer, offset = 0, size = buffer.byteLength - offset) {
    const bytes = ArrayBuffer.isView(buffer)
      ? new Uint8Array(buffer.buffer, buffer.byteOffset, buffer.byteLength)
      : new Uint8Array(buffer);
    bytes.set($.random(size), offset);
    return buffer;
  },
  randomFill(buffer, ...rest) {
    const done = rest.pop();
    $.later(() => done(null, crypto.randomFillSync(buffer, ...rest)));
  },
  randomInt(low, high, done) {
    if (high === undefined || typeof high === 'function') {
      done = high;
      high = low;
      low = 0;
    }
    const made = low + Math.floor(Math.random() * (high - low));
    if (!done) return made;
    $.later(() => done(null, made));
  },
  randomUUID() {
    const bytes = $.random(16);
    bytes[6] = (bytes[6] & 15) | 64;
    bytes[8] = (bytes[8] & 63) | 128;
    return bytes.toString('hex').replace(/^(.{8})(.{4})(.{4})(.{4})/, '$1-$2-$3-$4-');
  },
  getRandomValues: (array) => {
    array.set($.random(array.length));
    return array;
  },
  timingSafeEqual(a, b) {
    if (a.length !== b.length)
      throw $.coded(
        RangeError,
        'ERR_CRYPTO_TIMING_SAFE_EQUAL_LENGTH',
        'Input buffers must have the same byte length',
      );
    return Buffer.compare(a, b) === 0;
  },
  getHashes: () => Object.keys(BLOCK),
};
for (const name of [
  'createCipheriv',
  'createDecipheriv',
  'createSign',
  'createVerify',
  'generateKeyPairSync',
  'generateKeyPair',
  'scrypt',
  'scryptSync',
  'publicEncrypt',
  'privateDecrypt',
])
  crypto[name] = missing(name);
crypto.webcrypto = { getRandomValues: crypto.getRandomValues, randomUUID: crypto.randomUUID };
module.exports = crypto;
