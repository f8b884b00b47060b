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
  return data;
};
// Who unpacks anything looks what it is.
const any = (data) => $.unpack(data[0] === 0x1f && data[1] === 0x8b ? 'gzip' : 'deflate', data);
const WORK = {
  gzip: (data) => $.pack('gzip', data),
  deflate: (data) => $.pack('deflate', data),
  deflateRaw: (data) => $.pack('raw', data),
  gunzip: (data) => $.unpack('gzip', data),
  inflate: (data) => $.unpack('deflate', data),
  inflateRaw: (data) => $.unpack('raw', data),
  unzip: any,
};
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
for (const name of Object.keys(WORK)) {
  const work = WORK[name],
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
  // All of it is packed at its end.
  zlib[Name] = class extends Transform {
    _transform(chunk, encoding, done) {
      (this._parts ||= []).push(chunk);
      if ((this._size = (this._size ?? 0) + chunk.length) >= 2 ** 20) $.held('zlib');
      done();
    }
    _flush(done) {
      try {
        done(null, work(Buffer.concat(this._parts || [])));
      } catch (error) {
        done(error);
      }
    }
  };
  zlib['create' + Name] = (options) => new zlib[Name](options);
}
for (const name of ['brotliCompress', 'brotliDecompress'])
  for (const end of ['', 'Sync']) zlib[name + end] = () => $.notSimulated('zlib.' + name + end);
module.exports = zlib;
