/** What Node has in common with browsers: fetch, events, aborting. */
'use strict';
const { URL, URLSearchParams } = require('url');
class Event {
  constructor(type, options = {}) {
    this.type = type;
    this.defaultPrevented = false;
    this.cancelable = !!options.cancelable;
    this.target = null;
  }
  preventDefault() {
    this.defaultPrevented = this.cancelable;
  }
  stopPropagation() {}
}
class EventTarget {
  constructor() {
    Object.defineProperty(this, '_listeners', { value: new Map() });
  }
  addEventListener(type, fn, options) {
    const list = this._listeners.get(type) || [];
    if (!list.some((each) => each.fn === fn)) list.push({ fn, once: !!(options && options.once) });
    this._listeners.set(type, list);
  }
  removeEventListener(type, fn) {
    this._listeners.set(
      type,
      (this._listeners.get(type) || []).filter((each) => each.fn !== fn),
    );
  }
  dispatchEvent(event) {
    event.target = this;
    for (const { fn, once } of Array.from(this._listeners.get(event.type) || [])) {
      if (once) this.removeEventListener(event.type, fn);
      if (typeof fn === 'function') fn.call(this, event);
      else fn.handleEvent(event);
    }
    if (typeof this['on' + event.type] === 'function') this['on' + event.type](event);
    return !event.defaultPrevented;
  }
}
const DOM_CODES = { AbortError: 20, TimeoutError: 23, DataCloneError: 25 };
class DOMException extends Error {
  constructor(message = '', name = 'Error') {
    super(message);
    Object.defineProperty(this, 'name', { value: name });
  }
  get code() {
    return DOM_CODES[this.name] ?? 0;
  }
}
class AbortSignal extends EventTarget {
  constructor() {
    super();
    this.aborted = false;
    this.reason = undefined;
  }
  throwIfAborted() {
    if (this.aborted) throw this.reason;
  }
  _abort(reason) {
    if (this.aborted) return;
    this.aborted = true;
    this.reason = reason;
    this.dispatchEvent(new Event('abort'));
  }
  static abort(reason = new DOMException('This operation was aborted', 'AbortError')) {
    const made = new AbortSignal();
    made._abort(reason);
    return made;
  }
  static any(signals) {
    const made = new AbortSignal();
    for (const signal of signals) $.onAbort(signal, () => made._abort(signal.reason));
    return made;
  }
  static timeout(ms) {
    const made = new AbortSignal();
    setTimeout(
      () =>
        made._abort(new DOMException('The operation was aborted due to timeout', 'TimeoutError')),
      ms,
    ).unref();
    return made;
  }
}
class AbortController {
  constructor() {
    this.signal = new AbortSignal();
  }
  abort(reason = new DOMException('This operation was aborted', 'AbortError')) {
    this.signal._abort(reason);
  }
}
class Headers {
  constructor(init = {}) {
    Object.defineProperty(this, '_map', { value: new Map() });
    if (init && init[Symbol.iterator]) for (const [name, value] of init) this.append(name, value);
    else for (const name of Object.keys(init)) this.append(name, init[name]);
  }
  append(name, value) {
    const key = name.toLowerCase(),
      before = this._map.get(key);
    this._map.set(key, before === undefined ? String(value) : before + ', ' + value);
  }
  set(name, value) {
    this._map.set(name.toLowerCase(), String(value));
  }
  get(name) {
    const found = this._map.get(name.toLowerCase());
    return found === undefined ? null : found;
  }
  has(name) {
    return this._map.has(name.toLowerCase());
  }
  delete(name) {
    this._map.delete(name.toLowerCase());
  }
  forEach(fn) {
    for (const [name, value] of this) fn(value, name, this);
  }
  keys() {
    return [...this._map.keys()].sort()[Symbol.iterator]();
  }
  values() {
    return [...this].map((each) => each[1])[Symbol.iterator]();
  }
  entries() {
    return this[Symbol.iterator]();
  }
  [Symbol.iterator]() {
    return [...this._map].sort((a, b) => (a[0] < b[0] ? -1 : 1))[Symbol.iterator]();
  }
}
const bodyBytes = (body) =>
  body === undefined || body === null
    ? Buffer.alloc(0)
    : body instanceof URLSearchParams
      ? Buffer.from(String(body))
      : Buffer.from(body);
const isStream = (body) => body?.[Symbol.toStringTag] === 'ReadableStream';
async function readAll(stream) {
  const reader = stream.getReader();
  const parts = [];
  for (let next = await reader.read(); !next.done; next = await reader.read())
    parts.push(next.value);
  return Buffer.concat(parts);
}
/** A stream of one chunk, which `make` returns when it is first read. */
const streamOf = (make) =>
  new (require('_readable_stream').ReadableStream)({
    async pull(controller) {
      const bytes = await make();
      if (bytes.length > 0)
        controller.enqueue(new Uint8Array(bytes.buffer, bytes.byteOffset, bytes.length));
      controller.close();
    },
  });
class Body {
  #stream;
  constructor(body = null) {
    const bytes = body === null || isStream(body) ? body : bodyBytes(body);
    Object.defineProperty(this, '_body', { value: bytes });
    if (bytes === null || isStream(bytes)) this.#stream = bytes;
  }
  get body() {
    if (this.#stream === undefined) this.#stream = streamOf(() => this._body);
    return this.#stream;
  }
  get bodyUsed() {
    return this.#stream?.__wasRead ?? false;
  }
  async _take() {
    if (this.bodyUsed || this.body?.locked) throw new TypeError('Body is unusable');
    return this.body ? readAll(this.body) : Buffer.alloc(0);
  }
  async text() {
    return (await this._take()).toString();
  }
  async json() {
    return JSON.parse(await this.text());
  }
  async blob() {
    return new Blob([await this._take()], { type: this.headers.get('content-type') ?? '' });
  }
  async arrayBuffer() {
    const bytes = await this._take();
    return bytes.buffer.slice(bytes.byteOffset, bytes.byteOffset + bytes.length);
  }
}
// A request may be made of another one, and be changed on the way.
const asked = (request, options) => ({
  method: request.method,
  headers: request.headers,
  signal: request.signal,
  ...(request._body ? { body: request._body } : {}),
  ...options,
});
class Request extends Body {
  constructor(url, given = {}) {
    const options = url instanceof Request ? asked(url, given) : given;
    super(options.body);
    this.url = new URL(url.url || url).href;
    this.method = (options.method || 'GET').toUpperCase();
    this.headers = new Headers(options.headers);
    this.signal = options.signal;
  }
}
class Response extends Body {
  constructor(body, options = {}) {
    super(body);
    this.status = options.status === undefined ? 200 : options.status;
    this.statusText = options.statusText || '';
    this.headers = new Headers(options.headers);
    this.url = options.url || '';
    this.redirected = !!options.redirected;
    this.type = 'default';
  }
  get ok() {
    return this.status >= 200 && this.status < 300;
  }
  static json(value, options = {}) {
    return new Response(JSON.stringify(value), {
      ...options,
      headers: { 'content-type': 'application/json', ...options.headers },
    });
  }
}
function unpacked(stream, encoding) {
  if (!/^(gzip|deflate)$/.test(encoding)) return stream;
  const zlib = require('zlib');
  const finishFlush = zlib.constants.Z_SYNC_FLUSH;
  const unpacker = new zlib[encoding === 'gzip' ? 'Gunzip' : 'Inflate']({ finishFlush });
  const reader = stream.getReader();
  const feed = async () => {
    for (let step; !(step = await reader.read()).done;)
      await new Promise((resolve) => unpacker.write(Buffer.from(step.value), resolve));
    unpacker.end();
  };
  const parts = unpacker[Symbol.asyncIterator]();
  let feeding;
  return new (require('_readable_stream').ReadableStream)({
    async pull(controller) {
      feeding ??= feed().catch((error) => unpacker.destroy(error));
      const { done, value } = await parts.next();
      if (done) controller.close();
      else controller.enqueue(new Uint8Array(value));
    },
    cancel: () => reader.cancel(),
  });
}
function fetch(target, given = {}) {
  // Node has no cache, cookie jar or origin, so the options for those do nothing there either.
  const working = 'method headers body signal cache credentials mode keepalive duplex';
  const isHandled = /^(follow|manual)$/.test(given?.redirect);
  require('_options').check('node', 'fetch()', given, working + (isHandled ? ' redirect' : ''));
  const options = target instanceof Request ? asked(target, given) : given;
  if (isStream(options?.body)) $.notSimulated('a stream as the body of a request');
  return new Promise((resolve, reject) => {
    let url;
    try {
      url = new URL(target.url || target);
    } catch (cause) {
      reject(Object.assign(new TypeError('Failed to parse URL from ' + target), { cause }));
      return;
    }
    const headers = new Headers(options.headers);
    const isForm = /^(FormData|Blob|File)$/.test(options.body?.[Symbol.toStringTag]);
    const [type, body] = isForm ? require('_form_data').encoded(options.body) : ['', options.body];
    if (type !== '' && !headers.has('content-type')) headers.set('content-type', type);
    if (body !== undefined && !headers.has('content-type'))
      headers.set(
        'content-type',
        body instanceof URLSearchParams
          ? 'application/x-www-form-urlencoded;charset=UTF-8'
          : 'text/plain;charset=UTF-8',
      );
    for (const [name, value] of [
      ['accept', '*/*'],
      ['accept-language', '*'],
      ['sec-fetch-mode', 'cors'],
      ['user-agent', 'node'],
      ['accept-encoding', 'gzip, deflate'],
    ])
      if (!headers.has(name)) headers.set(name, value);
    const sent = { ...options, headers, body: body === undefined ? undefined : bodyBytes(body) };
    require('_dispatcher')(url, sent, reject, (response, stream) => {
      const { statusCode: status, headers: given } = response;
      if (status >= 300 && status < 400 && given.location && options.redirect !== 'manual') {
        fetch(
          new URL(given.location, url),
          status === 303 || (status < 303 && options.method === 'POST')
            ? { ...options, method: 'GET', body: undefined }
            : options,
        ).then((made) => {
          made.redirected = true;
          resolve(made);
        }, reject);
        return;
      }
      const isEmpty = /^head$/i.test(options.method) || [204, 205, 304].includes(status);
      const content = isEmpty ? null : unpacked(stream, given['content-encoding']);
      const statusText = response.statusMessage;
      resolve(new Response(content, { status, statusText, headers: given, url: url.href }));
    });
  });
}
function structuredClone(value, options, seen = new Map()) {
  if (typeof value === 'function' || typeof value === 'symbol')
    throw new DOMException(String(value) + ' could not be cloned.', 'DataCloneError');
  if (typeof value !== 'object' || value === null) return value;
  if (seen.has(value)) return seen.get(value);
  const again = (each) => structuredClone(each, options, seen),
    keep = (made) => {
      seen.set(value, made);
      return made;
    };
  if (value instanceof Date) return keep(new Date(value));
  if (value instanceof RegExp) return keep(new RegExp(value));
  if (value instanceof Map) {
    const made = keep(new Map());
    for (const [key, item] of value) made.set(again(key), again(item));
    return made;
  }
  if (value instanceof Set) {
    const made = keep(new Set());
    for (const item of value) made.add(again(item));
    return made;
  }
  if (ArrayBuffer.isView(value)) return keep(new Uint8Array(value));
  if (value instanceof Error) {
    const made = keep(
      new globalThis[value.name in globalThis ? value.name : 'Error'](value.message),
    );
    made.stack = value.stack;
    return made;
  }
  const made = keep(Array.isArray(value) ? [] : {});
  for (const key of Object.keys(value)) made[key] = again(value[key]);
  return made;
}
module.exports = {
  DOMException,
  Event,
  EventTarget,
  AbortController,
  AbortSignal,
  Headers,
  Request,
  Response,
  fetch,
  structuredClone: (value, options) => structuredClone(value, options),
  atob: (text) => Buffer.from(String(text), 'base64').toString('latin1'),
  btoa: (text) => Buffer.from(String(text), 'latin1').toString('base64'),
};
