/** Blob, File and FormData, and how fetch sends a form. */
'use strict';
const BYTES = Symbol('bytes');
const bytesOf = (part) =>
  part instanceof Blob
    ? part[BYTES]
    : Buffer.from(part instanceof ArrayBuffer || ArrayBuffer.isView(part) ? part : String(part));
class Blob {
  constructor(parts = [], { type = '' } = {}) {
    Object.defineProperty(this, BYTES, { value: Buffer.concat([...parts].map(bytesOf)) });
    this.size = this[BYTES].length;
    this.type = type.toLowerCase();
  }
  get [Symbol.toStringTag]() {
    return this.constructor.name;
  }
  slice(start, end, type) {
    return new Blob([this[BYTES].subarray(start, end)], { type });
  }
  async text() {
    return this[BYTES].toString();
  }
  async arrayBuffer() {
    return new Uint8Array(this[BYTES]).buffer;
  }
  stream() {
    $.notSimulated('Blob.stream');
  }
}
class File extends Blob {
  constructor(parts, name, options = {}) {
    super(parts, options);
    this.name = name;
    this.lastModified = options.lastModified ?? Date.now();
  }
}
class FormData {
  #entries = [];
  get [Symbol.toStringTag]() {
    return 'FormData';
  }
  append(name, value, filename = value?.name ?? 'blob') {
    const own = value instanceof Blob ? new File([value], filename, value) : String(value);
    this.#entries.push([String(name), own]);
  }
  set(name, ...more) {
    this.delete(name);
    this.append(name, ...more);
  }
  delete(name) {
    this.#entries = this.#entries.filter(([each]) => each !== name);
  }
  getAll(name) {
    return this.#entries.filter(([each]) => each === name).map(([, value]) => value);
  }
  get(name) {
    return this.getAll(name)[0] ?? null;
  }
  has(name) {
    return this.get(name) !== null;
  }
  forEach(fn) {
    for (const [name, value] of this) fn(value, name, this);
  }
  entries() {
    return this.#entries[Symbol.iterator]();
  }
  keys() {
    return this.#entries.map(([name]) => name)[Symbol.iterator]();
  }
  values() {
    return this.#entries.map(([, value]) => value)[Symbol.iterator]();
  }
  [Symbol.iterator]() {
    return this.entries();
  }
}
const quoted = (text) => `"${text.replace(/["\r\n]/g, encodeURIComponent)}"`;
/** The type and the bytes of a form or a blob as a body. */
function encoded(body) {
  if (body instanceof Blob) return [body.type, body[BYTES]];
  const boundary = `----formdata-undici-0${String(Math.floor(Math.random() * 1e11)).padStart(11, '0')}`;
  const parts = [...body].flatMap(([name, value]) => {
    const head = `--${boundary}\r\nContent-Disposition: form-data; name=${quoted(name)}`;
    const file =
      value instanceof Blob
        ? `; filename=${quoted(value.name)}\r\nContent-Type: ${value.type || 'application/octet-stream'}`
        : '';
    return [`${head}${file}\r\n\r\n`, value, '\r\n'];
  });
  return [
    `multipart/form-data; boundary=${boundary}`,
    bytesOf(new Blob([...parts, `--${boundary}--`])),
  ];
}
module.exports = { Blob, File, FormData, encoded };
