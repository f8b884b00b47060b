/** The module `http`: servers and clients. */
'use strict';
const net = require('net');
const {
  STATUS_CODES,
  METHODS,
  HEAD_MAX,
  IncomingMessage,
  OutgoingMessage,
  Parser,
  readHead,
} = require('_http');
class ServerResponse extends OutgoingMessage {
  constructor(request) {
    super();
    this.statusCode = 200;
    this.statusMessage = undefined;
    Object.defineProperty(this, 'req', { value: request, writable: true });
    Object.defineProperty(this, 'socket', { value: request.socket, writable: true });
    Object.defineProperty(this, 'connection', { value: request.socket, writable: true });
    this.__noBody = request.method === 'HEAD';
  }
  writeHead(code, text, headers) {
    if (this.headersSent)
      throw $.coded(
        Error,
        'ERR_HTTP_HEADERS_SENT',
        'Cannot write headers after they are sent to the client',
      );
    if (!(code >= 100 && code <= 999))
      throw $.coded(RangeError, 'ERR_HTTP_INVALID_STATUS_CODE', 'Invalid status code: ' + code);
    if (typeof text !== 'string') {
      headers = text;
      text = undefined;
    }
    this.statusCode = code | 0;
    if (text) this.statusMessage = text;
    if (Array.isArray(headers))
      for (let i = 0; i < headers.length; i += 2) this.setHeader(headers[i], headers[i + 1]);
    else for (const name of Object.keys(headers || {})) this.setHeader(name, headers[name]);
    this.__written = true;
    this.headersSent = true;
    return this;
  }
  writeContinue() {}
  // Packages that answer requests of their own making look at these.
  assignSocket(socket) {
    this.socket = socket;
    this.connection = socket;
  }
  detachSocket() {
    this.assignSocket(null);
  }
  _implicitHeader() {
    this.writeHead(this.statusCode);
  }
  get _header() {
    if (!this.headersSent) return null;
    const extra = this.hasHeader('date') ? [] : ['Date: ' + new Date().toUTCString()];
    if (!this.hasHeader('connection')) extra.push('Connection: keep-alive');
    return 'HTTP/1.1 ' + this.statusCode + ' ' + this.statusMessage + '\r\n' + this.__lines(extra);
  }
  __begin(length) {
    if (this.__started) return;
    this.__started = true;
    this.headersSent = true;
    const request = this.req,
      code = this.statusCode,
      modern = request.httpVersion !== '1.0',
      extra = [];
    if (!(code >= 100 && code <= 999))
      throw $.coded(RangeError, 'ERR_HTTP_INVALID_STATUS_CODE', 'Invalid status code: ' + code);
    if (code === 204 || code === 304 || code < 200) this.__noBody = true;
    this.statusMessage = this.statusMessage || STATUS_CODES[code] || 'unknown';
    if (this.__sendDate && !this.hasHeader('date')) extra.push('Date: ' + new Date().toUTCString());
    const own = this.getHeader('connection'),
      wish = ((request.headers || {}).connection || '').toLowerCase();
    const knows =
      this.hasHeader('content-length') ||
      this.hasHeader('transfer-encoding') ||
      this.__noBody ||
      modern;
    const keeps =
      own === undefined
        ? request.server &&
          request.server.listening &&
          (modern ? wish !== 'close' : wish === 'keep-alive') &&
          knows
        : !/close/i.test(own);
    if (own === undefined) {
      extra.push('Connection: ' + (keeps ? 'keep-alive' : 'close'));
      if (keeps) extra.push('Keep-Alive: timeout=5');
    }
    this.__keeps = keeps;
    if (
      !this.__noBody &&
      !this.hasHeader('content-length') &&
      !this.hasHeader('transfer-encoding')
    ) {
      if (length !== undefined && modern && !this.__written)
        extra.push('Content-Length: ' + length);
      else if (modern) {
        this.__chunked = true;
        extra.push('Transfer-Encoding: chunked');
      }
    } else if (/chunked/i.test(this.getHeader('transfer-encoding') || '')) this.__chunked = true;
    this.__waiting = Buffer.from(
      'HTTP/1.1 ' + code + ' ' + this.statusMessage + '\r\n' + this.__lines(extra),
      'latin1',
    );
    if (length === undefined) process.nextTick(() => this._flush(() => {}));
  }
  __over() {
    if (!this.__keeps) this.socket.end();
    this.emit('\0over');
    process.nextTick(() => this.emit('close'));
  }
}
class Server extends net.Server {
  constructor(options, listener) {
    super();
    if (typeof options === 'function') listener = options;
    if (listener) this.on('request', listener);
    const limits = {
      timeout: 0,
      keepAliveTimeout: 5000,
      requestTimeout: 300000,
      headersTimeout: 60000,
    };
    require('_options').properties('http', this, { ...limits, maxConnections: undefined });
    this.on('connection', (socket) => serve(this, socket));
  }
  setTimeout(ms, done) {
    this.timeout = ms;
    if (done) this.on('timeout', done);
    return this;
  }
  close(done) {
    super.close(done);
    this.closeIdleConnections();
    return this;
  }
  closeAllConnections() {
    for (const socket of this.__sockets) socket.destroy();
  }
  closeIdleConnections() {
    for (const socket of this.__sockets) if (!socket._busy_) socket.destroy();
  }
}
function serve(server, socket) {
  const queue = [];
  const refuse = (code) => {
    parser.stopped = true;
    const error = $.coded(Error, 'HPE_INVALID', 'Parse Error');
    if (server.listenerCount('clientError') > 0) {
      server.emit('clientError', error, socket);
      return;
    }
    socket.end('HTTP/1.1 ' + code + ' ' + STATUS_CODES[code] + '\r\nConnection: close\r\n\r\n');
  };
  const parser = new Parser((lines) => {
    const found = /^([A-Z-]+) (\S+) HTTP\/(1\.[01])$/.exec(lines[0]);
    const request = new IncomingMessage(socket);
    if (!found || !METHODS.includes(found[1]) || !readHead(request, lines.slice(1))) {
      refuse(400);
      return;
    }
    request.method = found[1];
    request.url = found[2];
    request.httpVersion = found[3];
    Object.defineProperty(request, 'server', { value: server });
    if (found[3] === '1.1' && request.headers.host === undefined) {
      refuse(400);
      return;
    }
    if (
      request.headers.upgrade &&
      /upgrade/i.test(request.headers.connection || '') &&
      server.listenerCount('upgrade') > 0
    ) {
      parser.stopped = true;
      server.emit('upgrade', request, socket, Buffer.alloc(0));
      return;
    }
    if (/100-continue/i.test(request.headers.expect || ''))
      socket.write('HTTP/1.1 100 Continue\r\n\r\n');
    const response = new ServerResponse(request);
    queue.push([request, response]);
    response.once('\0over', () => {
      queue.shift();
      request.resume();
      socket._busy_ = queue.length > 0;
      if (!server.listening && !socket._busy_) socket.end();
      next();
    });
    if (queue.length === 1) next();
    return request;
  }, refuse);
  const next = () => {
    if (queue.length === 0 || queue[0].begun) return;
    queue[0].begun = true;
    socket._busy_ = true;
    const [request, response] = queue[0];
    process.nextTick(() => server.emit('request', request, response));
  };
  socket.on('data', (bytes) => parser.feed(bytes));
  socket.on('error', () => {});
  socket.on('close', () => {
    for (const [request, response] of queue) {
      request.destroyed = true;
      request.emit('aborted');
      request.emit('close');
      response.emit('close');
    }
  });
}
class Agent {
  constructor(options = {}) {
    require('_options').check('http', 'Agent()', options, '');
    this.options = options;
    this.maxSockets = Infinity;
  }
  destroy() {}
}
class ClientRequest extends OutgoingMessage {
  constructor(options, done) {
    super();
    this.method = (options.method || 'GET').toUpperCase();
    this.path = options.path || '/';
    this.host = options.hostname || options.host || 'localhost';
    Object.defineProperty(this, '__toLength', {
      value: !['GET', 'HEAD', 'DELETE', 'OPTIONS'].includes(this.method),
    });
    if (done) this.once('response', done);
    const port = options.port || 80,
      headers = options.headers || {};
    for (const name of Object.keys(headers)) this.setHeader(name, headers[name]);
    if (options.auth && !this.hasHeader('authorization'))
      this.setHeader('Authorization', 'Basic ' + Buffer.from(options.auth).toString('base64'));
    if (!this.hasHeader('host'))
      this.setHeader('Host', this.host + (+port === 80 ? '' : ':' + port));
    const socket = net.connect(port, this.host);
    Object.defineProperty(this, 'socket', { value: socket, writable: true });
    if (options.timeout) socket.setTimeout(options.timeout, () => this.emit('timeout'));
    if (options.signal)
      options.signal.addEventListener('abort', () => this.destroy(options.signal.reason));
    let response;
    const parser = new Parser(
      (lines) => {
        const found = /^HTTP\/(1\.[01]) (\d{3}) ?(.*)$/.exec(lines[0]);
        response = new IncomingMessage(socket);
        if (!found || !readHead(response, lines.slice(1))) {
          this.destroy($.coded(Error, 'HPE_INVALID_CONSTANT', 'Parse Error: Expected HTTP/'));
          return;
        }
        response.httpVersion = found[1];
        response.statusCode = +found[2];
        response.statusMessage = found[3];
        if (response.statusCode === 100) return;
        if (response.statusCode === 101 && this.listenerCount('upgrade') > 0) {
          parser.stopped = true;
          socket.removeAllListeners('data');
          socket.readableFlowing = null;
          process.nextTick(() => this.emit('upgrade', response, socket, parser.tail));
          return;
        }
        const empty =
          this.method === 'HEAD' || response.statusCode === 204 || response.statusCode === 304;
        response.__toEnd = !empty;
        if (empty) {
          delete response.headers['transfer-encoding'];
        }
        response.once('end', () => {
          socket.end();
          socket.destroy();
        });
        if (this.listenerCount('response') === 0) response.resume();
        process.nextTick(() => this.emit('response', response));
        return response;
      },
      (code) => this.destroy($.coded(Error, 'HPE_HEADER_OVERFLOW', 'Parse Error: Header overflow')),
    );
    socket.on('data', (bytes) => parser.feed(bytes));
    socket.on('end', () => {
      parser.end();
      if (!response && !this.destroyed)
        this.destroy(Object.assign(new Error('socket hang up'), { code: 'ECONNRESET' }));
    });
    socket.on('error', (error) => this.destroy(error));
    process.nextTick(() => this.emit('socket', socket));
  }
  __begin(length) {
    if (this.__started) return;
    this.__started = true;
    this.headersSent = true;
    const extra = ['Connection: close'];
    if (this.hasHeader('connection')) extra.pop();
    if (!this.hasHeader('content-length') && !this.hasHeader('transfer-encoding')) {
      if (length > 0 || (length === 0 && this.__toLength)) extra.push('Content-Length: ' + length);
      else if (length === undefined) {
        this.__chunked = true;
        extra.push('Transfer-Encoding: chunked');
      }
    }
    this.__waiting = Buffer.from(
      this.method + ' ' + this.path + ' HTTP/1.1\r\n' + this.__lines(extra),
      'latin1',
    );
  }
  _destroy(error, done) {
    this.socket.destroy();
    done();
  }
  abort() {
    this.destroy();
  }
  setNoDelay() {}
  setSocketKeepAlive() {}
}
const { URL } = require('url');
function request(target, options, done) {
  if (typeof target === 'string' || target instanceof URL) {
    const url = new URL(target);
    if (url.protocol !== 'http:') {
      if (url.protocol === 'https:') $.notSimulated('HTTPS');
      throw $.coded(
        TypeError,
        'ERR_INVALID_PROTOCOL',
        'Protocol "' + url.protocol + '" not supported. Expected "http:"',
      );
    }
    if (typeof options === 'function') {
      done = options;
      options = {};
    }
    options = {
      hostname: url.hostname,
      port: url.port,
      path: url.pathname + url.search,
      auth: url.username ? url.username + ':' + url.password : undefined,
      ...options,
    };
  } else {
    done = options;
    options = target;
  }
  return new ClientRequest(options, done);
}
const get = (...args) => request(...args).end();
// Node's is a function that also works without `new`, which is how lessons about socket.io call it.
function PlainServer(...args) {
  if (new.target) return Reflect.construct(Server, args, new.target);
  return this instanceof Server ? Server.apply(this, args) : new Server(...args);
}
PlainServer.prototype = Server.prototype;
Object.defineProperty(PlainServer, 'name', { value: 'Server' });
module.exports = {
  STATUS_CODES,
  METHODS,
  Server: PlainServer,
  IncomingMessage,
  ServerResponse,
  OutgoingMessage,
  ClientRequest,
  Agent,
  globalAgent: new Agent(),
  maxHeaderSize: HEAD_MAX,
  createServer: (options, listener) => new Server(options, listener),
  request,
  get,
};
