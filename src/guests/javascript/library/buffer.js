/** The module `buffer`. */
'use strict';
const outOfRange = (name, range, value) =>
  $.coded(
    RangeError,
    'ERR_OUT_OF_RANGE',
    'The value of "' +
      name +
      '" is out of range. It must be ' +
      range +
      '. Received ' +
      String(value),
  );
const needBytes = (value, name) => {
  if (!(value instanceof Uint8Array))
    throw $.invalid(name, 'an instance of Buffer or Uint8Array', value);
};
const needNumber = (value, name) => {
  if (typeof value !== 'number') throw $.invalid(name, 'of type number', value);
};
const needWhole = (value, name) => {
  needNumber(value, name);
  if (!Number.isInteger(value)) throw outOfRange(name, 'an integer', value);
};
const needSize = (size) => {
  needNumber(size, 'size');
  if (!(size >= 0 && size <= 4294967296)) throw outOfRange('size', '>= 0 && <= 4294967296', size);
};
class Buffer extends Uint8Array {
  toString(encoding, start, end) {
    return $.decode(
      start === undefined && end === undefined ? this : this.subarray(start, end),
      encoding,
    );
  }
  toJSON() {
    return { type: 'Buffer', data: Array.from(this) };
  }
  equals(other) {
    needBytes(other, 'otherBuffer');
    return Buffer.compare(this, other) === 0;
  }
  compare(other) {
    needBytes(other, 'target');
    return Buffer.compare(this, other);
  }
  write(text, offset = 0, length, encoding) {
    if (typeof text !== 'string')
      throw $.coded(TypeError, 'ERR_INVALID_ARG_TYPE', 'argument must be a string');
    if (typeof offset === 'string') {
      encoding = offset;
      offset = 0;
    }
    if (typeof length === 'string') {
      encoding = length;
      length = undefined;
    }
    const bytes = $.encode(text, encoding).subarray(
      0,
      Math.min(length === undefined ? Infinity : length, this.length - offset),
    );
    this.set(bytes, offset);
    return bytes.length;
  }
  copy(target, at = 0, start = 0, end = this.length) {
    if (at >= target.length) return 0;
    const part = this.subarray(start, Math.min(end, start + target.length - at));
    target.set(part, at);
    return part.length;
  }
  slice(start, end) {
    return this.subarray(start, end);
  }
  indexOf(what, from, encoding) {
    if (typeof what === 'number') return super.indexOf(what);
    return $.find(this, typeof what === 'string' ? $.encode(what, encoding) : what, from);
  }
  includes(what, from, encoding) {
    return this.indexOf(what, from, encoding) >= 0;
  }
  fill(value, start, end, encoding) {
    if (typeof value !== 'string') return super.fill(value, start, end);
    const bytes = $.encode(value, encoding);
    const from = start || 0;
    const to = end === undefined ? this.length : end;
    if (!(from >= 0 && from <= this.length))
      throw outOfRange('offset', '>= 0 && <= ' + this.length, from);
    if (!(to >= 0 && to <= this.length)) throw outOfRange('end', '>= 0 && <= ' + this.length, to);
    const first = Math.min(bytes.length, to - from);
    for (let i = 0; i < first; i++) this[from + i] = bytes[i];
    for (let done = first; done > 0 && done < to - from; done *= 2)
      this.set(this.subarray(from, from + Math.min(done, to - from - done)), from + done);
    return this;
  }
  [Symbol.for('nodejs.util.inspect.custom')]() {
    const shown = $.decode(this.subarray(0, 50), 'hex').replace(/(..)(?=.)/g, '$1 ');
    const more = this.length - 50;
    return (
      '<' +
      this.constructor.name +
      (shown ? ' ' + shown : '') +
      (more > 0 ? ' ... ' + more + ' more byte' + (more > 1 ? 's' : '') : '') +
      '>'
    );
  }
}
const number = (size) => {
  for (const order of size > 1 ? ['BE', 'LE'] : ['']) {
    const at = (i, offset) => offset + (order === 'LE' ? i : size - 1 - i);
    const checked = (buffer, offset) => {
      needWhole(offset, 'offset');
      if (offset + size > buffer.length || offset < 0) {
        if (buffer.length < size)
          throw $.coded(
            RangeError,
            'ERR_BUFFER_OUT_OF_BOUNDS',
            'Attempt to access memory outside buffer bounds',
          );
        throw outOfRange('offset', '>= 0 and <= ' + (buffer.length - size), offset);
      }
    };
    for (const signed of [false, true]) {
      const full = (signed ? 'Int' : 'UInt') + size * 8 + order;
      Buffer.prototype['read' + full] = function (offset = 0) {
        checked(this, offset);
        let value = 0;
        for (let i = size - 1; i >= 0; i--) value = value * 256 + this[at(i, offset)];
        return signed && value >= 2 ** (size * 8 - 1) ? value - 2 ** (size * 8) : value;
      };
      Buffer.prototype['write' + full] = function (value, offset = 0) {
        value = +value;
        const least = signed ? -(2 ** (size * 8 - 1)) : 0;
        const most = 2 ** (size * 8 - (signed ? 1 : 0)) - 1;
        if (value < least || value > most)
          throw outOfRange('value', '>= ' + least + ' and <= ' + most, value);
        checked(this, offset);
        let rest = value < 0 ? value + 2 ** (size * 8) : value;
        for (let i = 0; i < size; i++) {
          this[at(i, offset)] = rest % 256;
          rest = Math.floor(rest / 256);
        }
        return offset + size;
      };
      if (!signed)
        for (const verb of ['read', 'write'])
          Buffer.prototype[verb + full.replace('UInt', 'Uint')] = Buffer.prototype[verb + full];
    }
  }
};
for (const size of [1, 2, 4]) number(size);
const viewOf = (buffer, offset, size) => {
  needWhole(offset, 'offset');
  if (offset < 0 || offset + size > buffer.length)
    throw outOfRange('offset', '>= 0 and <= ' + (buffer.length - size), offset);
  return new DataView(buffer.buffer, buffer.byteOffset + offset, size);
};
for (const [name, kind, size] of [
  ['Float', 'Float32', 4],
  ['Double', 'Float64', 8],
  ['BigInt64', 'BigInt64', 8],
  ['BigUInt64', 'BigUint64', 8],
])
  for (const order of ['LE', 'BE']) {
    const isLittle = order === 'LE';
    Buffer.prototype['read' + name + order] = function (offset = 0) {
      return viewOf(this, offset, size)['get' + kind](0, isLittle);
    };
    Buffer.prototype['write' + name + order] = function (value, offset = 0) {
      viewOf(this, offset, size)['set' + kind](0, value, isLittle);
      return offset + size;
    };
    if (name === 'BigUInt64')
      for (const verb of ['read', 'write'])
        Buffer.prototype[verb + 'BigUint64' + order] = Buffer.prototype[verb + name + order];
  }
// Whole numbers of one to six bytes.
for (const order of ['LE', 'BE']) {
  const place = (i, offset, size) => offset + (order === 'LE' ? i : size - 1 - i);
  for (const signed of [false, true]) {
    const name = (signed ? 'Int' : 'UInt') + order;
    Buffer.prototype['read' + name] = function (offset, size) {
      viewOf(this, offset, size);
      let value = 0;
      for (let i = size - 1; i >= 0; i--) value = value * 256 + this[place(i, offset, size)];
      return signed && value >= 2 ** (size * 8 - 1) ? value - 2 ** (size * 8) : value;
    };
    Buffer.prototype['write' + name] = function (value, offset, size) {
      viewOf(this, offset, size);
      let rest = value < 0 ? value + 2 ** (size * 8) : value;
      for (let i = 0; i < size; i++) {
        this[place(i, offset, size)] = rest % 256;
        rest = Math.floor(rest / 256);
      }
      return offset + size;
    };
    if (!signed)
      for (const verb of ['read', 'write'])
        Buffer.prototype[verb + 'Uint' + order] = Buffer.prototype[verb + name];
  }
}
// Not documented, but packages use them.
for (const encoding of ['utf8', 'latin1', 'ascii', 'hex', 'base64', 'base64url', 'ucs2'])
  Object.defineProperties(Buffer.prototype, {
    [encoding + 'Slice']: {
      value(from, to) {
        return this.toString(encoding, from, to);
      },
    },
    [encoding + 'Write']: {
      value(text, offset, length) {
        return this.write(text, offset, length, encoding);
      },
    },
  });
Object.defineProperty(Buffer, Symbol.species, { get: () => Buffer });
$.bufferType(Buffer.prototype);
Object.assign(Buffer, {
  poolSize: 8192,
  from(value, encoding, length) {
    if (typeof value === 'string') return $.encode(value, encoding);
    if (value instanceof ArrayBuffer) return new Buffer(value, encoding, length);
    if (value && value.type === 'Buffer' && Array.isArray(value.data))
      return new Buffer(value.data);
    if (
      value &&
      typeof value === 'object' &&
      (value.length !== undefined || value[Symbol.iterator])
    )
      return new Buffer(Array.from(value));
    throw $.invalid(
      'first argument',
      'of type string or an instance of Buffer, ArrayBuffer, or Array or an Array-like Object',
      value,
    );
  },
  alloc(size, fill, encoding) {
    needSize(size);
    const made = new Buffer(size);
    return fill === undefined ? made : made.fill(fill, 0, size, encoding);
  },
  allocUnsafe: (size) => Buffer.alloc(size),
  allocUnsafeSlow: (size) => Buffer.alloc(size),
  concat(list, length) {
    if (!Array.isArray(list)) throw $.invalid('list', 'an instance of Array', list);
    list.forEach((each, i) => needBytes(each, 'list[' + i + ']'));
    const made = $.concat(list);
    if (length === undefined || length === made.length) return made;
    const cut = new Buffer(length);
    cut.set(made.subarray(0, length));
    return cut;
  },
  byteLength(value, encoding) {
    if (typeof value === 'string') return $.encode(value, encoding).length;
    if (value instanceof ArrayBuffer || ArrayBuffer.isView(value)) return value.byteLength;
    throw $.invalid('string', 'of type string or an instance of Buffer or ArrayBuffer', value);
  },
  isBuffer: (value) => value instanceof Buffer,
  isEncoding: (name) =>
    /^(utf-?8|hex|base64(url)?|latin1|binary|ascii|ucs-?2|utf-?16le)$/i.test(name),
  compare(a, b) {
    needBytes(a, 'buf1');
    needBytes(b, 'buf2');
    for (let i = 0; i < a.length && i < b.length; i++)
      if (a[i] !== b[i]) return a[i] < b[i] ? -1 : 1;
    return Math.sign(a.length - b.length);
  },
});
module.exports = {
  Buffer,
  kMaxLength: 4294967296,
  constants: { MAX_LENGTH: 4294967296, MAX_STRING_LENGTH: 536870888 },
};
