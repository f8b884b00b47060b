/** The module `url`, with the old parser. */
'use strict';
const querystring = require('querystring');
const PORTS = { 'http:': '80', 'https:': '443', 'ftp:': '21', 'ws:': '80', 'wss:': '443' };
const special = (protocol) => protocol in PORTS || protocol === 'file:';
class URLSearchParams {
  constructor(init = '') {
    Object.defineProperty(this, '_list', { value: [], writable: true });
    if (typeof init === 'string') {
      for (const part of init.replace(/^\?/, '').split('&')) {
        if (part === '') continue;
        const at = part.indexOf('='),
          plain = (text) => querystring.unescape(text.replace(/\+/g, ' '));
        this._list.push(
          at < 0 ? [plain(part), ''] : [plain(part.slice(0, at)), plain(part.slice(at + 1))],
        );
      }
    } else if (init && init[Symbol.iterator])
      for (const [key, value] of init) this._list.push([String(key), String(value)]);
    else for (const key of Object.keys(init || {})) this._list.push([key, String(init[key])]);
  }
  _tell() {
    if (this._url) {
      const text = this.toString();
      this._url.search = text ? '?' + text : '';
    }
  }
  append(key, value) {
    this._list.push([String(key), String(value)]);
    this._tell();
  }
  delete(key) {
    this._list = this._list.filter((each) => each[0] !== key);
    this._tell();
  }
  get(key) {
    const found = this._list.find((each) => each[0] === key);
    return found ? found[1] : null;
  }
  getAll(key) {
    return this._list.filter((each) => each[0] === key).map((each) => each[1]);
  }
  has(key) {
    return this._list.some((each) => each[0] === key);
  }
  set(key, value) {
    const found = this._list.find((each) => each[0] === key);
    if (found) {
      found[1] = String(value);
      this._list = this._list.filter((each) => each[0] !== key || each === found);
    } else this._list.push([key, String(value)]);
    this._tell();
  }
  sort() {
    this._list.sort((a, b) => (a[0] < b[0] ? -1 : a[0] > b[0] ? 1 : 0));
    this._tell();
  }
  get size() {
    return this._list.length;
  }
  forEach(fn, self) {
    for (const [key, value] of this._list) fn.call(self, value, key, this);
  }
  keys() {
    return this._list.map((each) => each[0])[Symbol.iterator]();
  }
  values() {
    return this._list.map((each) => each[1])[Symbol.iterator]();
  }
  entries() {
    return this._list.map((each) => [...each])[Symbol.iterator]();
  }
  [Symbol.iterator]() {
    return this.entries();
  }
  toString() {
    const code = (text) =>
      encodeURIComponent(text)
        .replace(/%20/g, '+')
        .replace(/[!'()~]/g, (c) => '%' + c.charCodeAt(0).toString(16).toUpperCase());
    return this._list.map(([key, value]) => code(key) + '=' + code(value)).join('&');
  }
  [Symbol.for('nodejs.util.inspect.custom')](depth, options, inspect) {
    const items = this._list.map(
      ([key, value]) => inspect(key, options) + ' => ' + inspect(value, options),
    );
    return items.length ? 'URLSearchParams { ' + items.join(', ') + ' }' : 'URLSearchParams {}';
  }
}
const safe = (text, keep) => text.replace(keep, (c) => encodeURIComponent(c));
class URL {
  constructor(text, base) {
    text = String(text).trim();
    const found = /^([a-zA-Z][a-zA-Z\d+.-]*:)([^?#]*)(\?[^#]*)?(#.*)?$/.exec(text);
    const fail = () => {
      throw Object.assign($.coded(TypeError, 'ERR_INVALID_URL', 'Invalid URL', true), {
        code: 'ERR_INVALID_URL',
        input: text,
        ...(base === undefined ? {} : { base: String(base) }),
      });
    };
    const data = {
      protocol: '',
      username: '',
      password: '',
      hostname: '',
      port: '',
      pathname: '',
      search: '',
      hash: '',
    };
    Object.defineProperty(this, '_', { value: data });
    if (!found) {
      if (base === undefined) fail();
      const from = new URL(base),
        [, path, search, hash] = /^([^?#]*)(\?[^#]*)?(#.*)?$/.exec(text);
      Object.assign(data, from._);
      if (path.startsWith('//')) {
        const other = new URL(data.protocol + text);
        Object.assign(data, other._);
      } else {
        if (path !== '')
          data.pathname = resolvePath(
            path[0] === '/' ? path : from.pathname.replace(/[^/]*$/, '') + path,
          );
        if (path !== '' || search !== undefined)
          data.search = search && search !== '?' ? search : '';
        data.hash = hash && hash !== '#' ? hash : '';
      }
    } else {
      const [, protocol, rest, search, hash] = found;
      data.protocol = protocol.toLowerCase();
      const authority = /^[\\/]{2}([^\\/]*)(.*)$/.exec(rest);
      if (special(data.protocol) || authority) {
        if (!authority) fail();
        const [, user, pass, host, port] =
          /^(?:([^:@]*)(?::([^@]*))?@)?(\[[^\]]*\]|[^:]*)(?::(\d*))?$/.exec(authority[1]) || fail();
        if ((host === '' && data.protocol !== 'file:') || /[\s<>^|%]/.test(host) || +port > 65535)
          fail();
        Object.assign(data, {
          username: user || '',
          password: pass || '',
          hostname: host.toLowerCase(),
          port: port && port !== PORTS[data.protocol] ? String(+port) : '',
        });
        data.pathname = resolvePath(
          authority[2].replace(/\\/g, '/') || (special(data.protocol) ? '/' : ''),
        );
      } else data.pathname = rest;
      data.search = search && search !== '?' ? search : '';
      data.hash = hash && hash !== '#' ? hash : '';
    }
    data.pathname = safe(data.pathname, /[^\x21\x24-\x3b\x3d\x40-\x5f\x61-\x7a\x7c\x7e]/gu);
    data.search = safe(data.search, /[^\x21\x24-\x26\x28-\x3b\x3d\x3f-\x7e]/gu);
    data.hash = safe(data.hash, /[^\x21\x23-\x3b\x3d\x3f-\x5f\x61-\x7e]/gu);
  }
  get href() {
    const { protocol, username, password, pathname, search, hash } = this._;
    const login = username || password ? username + (password ? ':' + password : '') + '@' : '';
    return (
      protocol +
      (this.host || special(protocol) ? '//' : '') +
      login +
      this.host +
      pathname +
      search +
      hash
    );
  }
  get origin() {
    return special(this.protocol) && this.protocol !== 'file:'
      ? this.protocol + '//' + this.host
      : 'null';
  }
  get host() {
    return this._.hostname + (this._.port ? ':' + this._.port : '');
  }
  set host(text) {
    [this._.hostname, this._.port = ''] = String(text).split(':');
  }
  get searchParams() {
    const made = new URLSearchParams(this._.search);
    Object.defineProperty(made, '_url', { value: this });
    return made;
  }
  toString() {
    return this.href;
  }
  toJSON() {
    return this.href;
  }
  static parse(text, base) {
    return URL.canParse(text, base) ? new URL(text, base) : null;
  }
  static canParse(text, base) {
    try {
      new URL(text, base);
      return true;
    } catch {
      return false;
    }
  }
  [Symbol.for('nodejs.util.inspect.custom')](depth, options, inspect) {
    const shown = {};
    for (const name of [
      'href',
      'origin',
      'protocol',
      'username',
      'password',
      'host',
      'hostname',
      'port',
      'pathname',
      'search',
      'searchParams',
      'hash',
    ])
      shown[name] = this[name];
    return 'URL ' + inspect(shown, options);
  }
}
for (const name of [
  'protocol',
  'username',
  'password',
  'hostname',
  'port',
  'pathname',
  'search',
  'hash',
])
  Object.defineProperty(URL.prototype, name, {
    configurable: true,
    enumerable: true,
    get() {
      return this._[name];
    },
    set(value) {
      value = String(value);
      if (name === 'search' && value && value[0] !== '?') value = '?' + value;
      if (name === 'hash' && value && value[0] !== '#') value = '#' + value;
      if (name === 'port' && value === PORTS[this._.protocol]) value = '';
      if (name === 'protocol' && !value.endsWith(':')) value += ':';
      this._[name] = value;
    },
  });
function resolvePath(path) {
  const made = [],
    parts = path.split('/').slice(1);
  parts.forEach((part, i) => {
    if (part === '..') {
      made.pop();
      if (i === parts.length - 1) made.push('');
    } else if (part === '.') {
      if (i === parts.length - 1) made.push('');
    } else made.push(part);
  });
  return (path[0] === '/' ? '/' : '') + made.join('/');
}
class Url {}
function parse(text, withQuery) {
  const made = Object.assign(new Url(), {
    protocol: null,
    slashes: null,
    auth: null,
    host: null,
    port: null,
    hostname: null,
    hash: null,
    search: null,
    query: null,
    pathname: null,
    path: null,
    href: text,
  });
  const [, protocol, slashes, authority, path, search, hash] =
    /^([a-zA-Z][\w+.-]*:)?(\/\/)?((?:(?<=\/\/)[^/?#]*)?)([^?#]*)(\?[^#]*)?(#.*)?$/.exec(text) || [];
  if (protocol) made.protocol = protocol.toLowerCase();
  if (slashes) {
    made.slashes = true;
    const at = authority.lastIndexOf('@');
    if (at >= 0) made.auth = decodeURIComponent(authority.slice(0, at));
    made.host = authority.slice(at + 1).toLowerCase();
    const port = /:(\d+)$/.exec(made.host);
    if (port) made.port = port[1];
    made.hostname = port ? made.host.slice(0, -port[0].length) : made.host;
  }
  if (hash) made.hash = hash;
  made.pathname = path || (slashes ? '/' : null);
  if (search) {
    made.search = search;
    made.query = search.slice(1);
  }
  if (withQuery) {
    made.query = querystring.parse(search ? search.slice(1) : '');
    if (!search) made.search = '';
  }
  if (made.pathname !== null || search) made.path = (made.pathname || '') + (search || '');
  made.href = format(made);
  return made;
}
function format(url) {
  if (url instanceof URL) return url.href;
  const query =
    url.search ||
    (url.query && typeof url.query === 'object' && Object.keys(url.query).length
      ? '?' + querystring.stringify(url.query)
      : '');
  const host = url.host || (url.hostname ? url.hostname + (url.port ? ':' + url.port : '') : '');
  const protocol = url.protocol ? url.protocol.replace(/:?$/, ':') : '';
  return (
    protocol +
    (host || url.slashes ? '//' : '') +
    (url.auth ? encodeURIComponent(url.auth).replace('%3A', ':') + '@' : '') +
    host +
    (url.pathname || '') +
    query +
    (url.hash || '')
  );
}
module.exports = {
  URL,
  URLSearchParams,
  Url,
  parse,
  format,
  resolve: (from, to) => {
    const made = new URL(to, new URL(from, 'resolve://'));
    return made.protocol === 'resolve:' ? made.pathname + made.search + made.hash : made.href;
  },
  fileURLToPath: (url) => decodeURIComponent(new URL(url).pathname),
  pathToFileURL: (path) =>
    new URL(
      'file://' + encodeURI(require('path').resolve(path)).replace(/[?#]/g, encodeURIComponent),
    ),
};
