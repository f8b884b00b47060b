/** The module `zlib`. Brotli is not simulated. */
'use strict';
const { Transform } = require('stream');
const bytesOf = (data) => {
  if (typeof data === 'string') return Buffer.from(data);
  if (data instanceof ArrayBuffer) return Buffer.from(data);
  if (!ArrayBuffer.isView(data))
    throw $.invalid(
      'buffer',
      'of type string or an instance of Buffer, TypedArray, DataView, or ArrayBuffer',
      data,
    );
  return Buffer.from(data.buffer, data.byteOffset, data.byteLength);
};
const NOTHING = Buffer.alloc(0);
const NO_FLUSH = 0;
const FULL_FLUSH = 3;
const FINISH = 4;
// A coder is a generator function that takes a chunk and a flush mode, and yields the output in pieces.
function packing(format) {
  const stream = $.packer(format);
  return function* (chunk, flush) {
    const piece = $.pack(stream, chunk, flush);
    if (piece.length > 0) yield piece;
  };
}
function unpacking(format) {
  let stream = $.unpacker(format),
    hasMembers,
    isOver = false;
  return function* (chunk, flush) {
    if (isOver) return;
    if (chunk.length > 0) {
      hasMembers ??= format === 'gzip' || (format === 'any' && chunk[0] === 0x1f);
      $.addPacked(stream, chunk);
    }
    for (;;) {
      const piece = $.unpack(stream);
      if (piece === null) {
        const rest = $.unusedPacked(stream);
        isOver = !hasMembers || rest[0] === 0;
        if (isOver || rest.length === 0) return;
        $.addPacked((stream = $.unpacker('gzip')), rest);
      } else if (piece.length > 0) yield piece;
      else if (flush === FINISH) $.addPacked(stream, NOTHING);
      else return;
    }
  };
}
const CODERS = {
  gzip: () => packing('gzip'),
  deflate: () => packing('zlib'),
  deflateRaw: () => packing('raw'),
  gunzip: () => unpacking('gzip'),
  inflate: () => unpacking('zlib'),
  inflateRaw: () => unpacking('raw'),
  unzip: () => unpacking('any'),
};
class Zlib extends Transform {
  #code;
  #options;
  constructor(code, options) {
    super();
    this.#code = code;
    this.#options = options;
  }
  _transform(chunk, encoding, done) {
    this.#pushAll(this.#code(chunk, chunk.__flush ?? this.#options?.flush ?? NO_FLUSH), done);
  }
  _flush(done) {
    this.#pushAll(this.#code(NOTHING, this.#options?.finishFlush ?? FINISH), done);
  }
  #pushAll(pieces, done) {
    try {
      for (let step; !(step = pieces.next()).done;) {
        this.push(step.value);
        if (this.__waitsForReader(() => this.#pushAll(pieces, done))) return;
      }
    } catch (error) {
      return done(error);
    }
    done();
  }
  flush(kind = FULL_FLUSH, done) {
    if (typeof kind === 'function') [kind, done] = [FULL_FLUSH, kind];
    if (!this.writableEnded) this.write(Object.assign(Buffer.alloc(0), { __flush: kind }), done);
    else if (done && this.writableFinished) process.nextTick(done);
    else if (done) this.once('end', done);
  }
}
const zlib = {
  constants: {
    Z_NO_FLUSH: 0,
    Z_PARTIAL_FLUSH: 1,
    Z_SYNC_FLUSH: 2,
    Z_FULL_FLUSH: 3,
    Z_FINISH: 4,
    Z_NO_COMPRESSION: 0,
    Z_BEST_SPEED: 1,
    Z_BEST_COMPRESSION: 9,
    Z_DEFAULT_COMPRESSION: -1,
  },
};
for (const [name, coder] of Object.entries(CODERS)) {
  const work = (bytes) => Buffer.concat([...coder()(bytes, FINISH)]),
    Name = name[0].toUpperCase() + name.slice(1);
  zlib[name + 'Sync'] = (data) => work(bytesOf(data));
  zlib[name] = (data, options, done = options) => {
    const bytes = bytesOf(data);
    $.later(() => {
      let made;
      try {
        made = work(bytes);
      } catch (error) {
        done(error);
        return;
      }
      done(null, made);
    });
  };
  zlib[Name] = class extends Zlib {
    constructor(options) {
      super(coder(), options);
    }
  };
  zlib['create' + Name] = (options) => new zlib[Name](options);
}
for (const name of ['brotliCompress', 'brotliDecompress'])
  for (const end of ['', 'Sync']) zlib[name + end] = () => $.notSimulated('zlib.' + name + end);
module.exports = zlib;
