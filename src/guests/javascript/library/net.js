/** The module `net`: sockets and servers over the machine's network. */
'use strict';
const { Duplex } = require('stream');
const EventEmitter = require('events');
const PIECE = 16384;
class Socket extends Duplex {
  constructor(options = {}) {
    super({ ...options, decodeStrings: true, autoDestroy: false });
    this.connecting = false;
    Object.defineProperty(this, '_fd', { value: options.fd, writable: true });
    if (options.fd !== undefined) this._start();
    this.once('finish', () => {
      if (this.readableEnded) this.destroy();
    });
    this.once('end', () => {
      if (!this.allowHalfOpen) this.end();
      if (this.writableFinished) this.destroy();
    });
  }
  _start() {
    this.__watching = false;
    this.__reading = false;
    this.__ask();
  }
  _read() {
    if (this._fd === undefined || this.__watching) return;
    this.__watching = true;
    $.watch(this._fd, () => this._take(), false, this.__idle);
  }
  _take() {
    let bytes;
    try {
      bytes = $.read(this._fd, 65536);
    } catch (error) {
      $.watch(this._fd);
      this.__watching = false;
      this.destroy(error);
      return;
    }
    if (this.__timer) this.__touch();
    if (bytes.length === 0) {
      $.watch(this._fd);
      this.__watching = false;
      this.push(null);
      return;
    }
    if (this.readableFlowing === false && this.__chunks.length > 4) {
      $.watch(this._fd);
      this.__watching = false;
    }
    this.push(bytes);
  }
  _writev(items, done) {
    this._write(Buffer.concat(items.map(({ chunk }) => chunk)), 'buffer', done);
  }
  _write(chunk, encoding, done) {
    if (this._fd === undefined) {
      this.once('connect', () => this._write(chunk, encoding, done));
      return;
    }
    try {
      if (chunk.length <= 4096) {
        this.bytesWritten = (this.bytesWritten || 0) + $.write(this._fd, chunk);
        done();
        return;
      }
      let at = 0;
      const more = () => {
        try {
          at += $.write(this._fd, chunk.subarray(at, at + PIECE));
        } catch (error) {
          $.watch(this._fd, undefined, true);
          done(error);
          return;
        }
        if (at >= chunk.length) {
          $.watch(this._fd, undefined, true);
          done();
        }
      };
      $.watch(this._fd, more, true);
    } catch (error) {
      done(error);
    }
  }
  _final(done) {
    if (this._fd === undefined) {
      if (this.connecting) this.once('connect', () => this._final(done));
      else done();
      return;
    }
    $.shutdown(this._fd);
    done();
  }
  _destroy(error, done) {
    if (this.__timer) clearTimeout(this.__timer);
    if (this._fd !== undefined) {
      $.watch(this._fd);
      $.watch(this._fd, undefined, true);
      $.close(this._fd);
      this._fd = undefined;
    }
    done();
  }
  connect(port, host, done) {
    if (typeof port === 'object') {
      if (port.keepAlive) this.setKeepAlive(true, port.keepAliveInitialDelay);
      done = host;
      host = port.host;
      port = port.port;
    }
    if (typeof host === 'function') {
      done = host;
      host = undefined;
    }
    if (done) this.once('connect', done);
    this.connecting = true;
    $.later(() => {
      if (this.destroyed) return;
      try {
        const name = host || 'localhost',
          address = isIP(name) ? name : $.resolve(name)[0];
        this._fd = $.connect(address, port);
        this.remoteAddress = address;
        this.remotePort = +port;
        this.remoteFamily = 'IPv' + isIP(address);
      } catch (error) {
        this.connecting = false;
        this.destroy(error);
        return;
      }
      this.connecting = false;
      this.emit('connect');
      this.emit('ready');
      this._start();
    });
    return this;
  }
  setTimeout(ms, done) {
    if (done) this.once('timeout', done);
    this.__after = ms;
    this.__touch();
    return this;
  }
  __touch() {
    if (this.__timer) clearTimeout(this.__timer);
    this.__timer =
      this.__after > 0 ? setTimeout(() => this.emit('timeout'), this.__after) : undefined;
    if (this.__timer) this.__timer.unref();
  }
  setNoDelay() {
    return this;
  }
  setKeepAlive(enable = false, delay = 0) {
    if (this._fd >= 0) $.keepalive(this._fd, !!enable, delay);
    else this.once('connect', () => this.setKeepAlive(enable, delay));
    return this;
  }
  address() {
    return { address: this.localAddress, family: 'IPv4', port: this.localPort };
  }
  ref() {
    return this;
  }
  unref() {
    this.__idle = true;
    return this;
  }
  end(...args) {
    super.end(...args);
    return this;
  }
}
class Server extends EventEmitter {
  constructor(options, listener) {
    super();
    if (typeof options === 'function') listener = options;
    if (listener) this.on('connection', listener);
    this.listening = false;
    Object.defineProperty(this, '__sockets', { value: new Set() });
  }
  listen(port, host, backlog, done) {
    const args = [port, host, backlog, done];
    done = args.find((each) => typeof each === 'function');
    backlog = port?.backlog || [host, backlog].find((each) => typeof each === 'number') || 511;
    if (port !== null && typeof port === 'object') {
      host = port.host;
      port = port.port;
    }
    if (done) this.once('listening', done);
    if (typeof port === 'string' && isNaN(port)) $.notSimulated('listening on a Unix socket');
    if (port !== undefined && typeof port !== 'function' && !(+port >= 0 && +port < 65536))
      throw $.coded(
        RangeError,
        'ERR_SOCKET_BAD_PORT',
        'options.port should be >= 0 and < 65536. Received type ' +
          typeof port +
          ' (' +
          port +
          ').',
      );
    let address = typeof host === 'string' && host !== '' ? host : '::';
    try {
      if (address !== 'localhost' && !isIP(address)) address = $.resolve(address)[0];
      const wanted = typeof port === 'function' ? 0 : +port || 0;
      const at = address === 'localhost' ? '127.0.0.1' : address;
      let own = wanted;
      if (wanted === 0)
        for (own = 32768 + ((process.pid * 977) % 20000); ; own++) {
          try {
            this._fd = $.listen(address, own, backlog);
            break;
          } catch (e) {
            if (e.code !== 'EADDRINUSE') throw e;
          }
        }
      else this._fd = $.listen(address, own, backlog);
      this._address = { address: at, family: at.includes(':') ? 'IPv6' : 'IPv4', port: own };
    } catch (error) {
      process.nextTick(() => {
        $.emittedAt(error);
        this.emit('error', error);
      });
      return this;
    }
    $.watch(
      this._fd,
      () => {
        const [fd, remoteAddress, remotePort, localAddress, localPort] = $.accept(this._fd);
        const socket = new Socket({ fd });
        const mapped = (at) =>
          this._address.family === 'IPv6' && isIPv4(at) ? '::ffff:' + at : at;
        Object.assign(socket, {
          remoteAddress: mapped(remoteAddress),
          remotePort,
          remoteFamily: this._address.family,
          localAddress: mapped(localAddress),
          localPort,
          server: this,
        });
        this.__sockets.add(socket);
        socket.once('close', () => {
          this.__sockets.delete(socket);
          this._closed();
        });
        this.emit('connection', socket);
      },
      false,
      this.__idle,
    );
    this.listening = true;
    process.nextTick(() => {
      if (this.listening) this.emit('listening');
    });
    return this;
  }
  address() {
    return this.listening ? this._address : null;
  }
  close(done) {
    if (!this.listening) {
      if (done)
        process.nextTick(done, $.coded(Error, 'ERR_SERVER_NOT_RUNNING', 'Server is not running.'));
      return this;
    }
    if (done) this.once('close', done);
    this.listening = false;
    $.watch(this._fd);
    $.close(this._fd);
    this._closed();
    return this;
  }
  _closed() {
    if (!this.listening && this.__sockets.size === 0 && !this._told) {
      this._told = true;
      process.nextTick(() => {
        this._told = false;
        this.emit('close');
      });
    }
  }
  getConnections(done) {
    process.nextTick(done, null, this.__sockets.size);
  }
  ref() {
    return this;
  }
  unref() {
    this.__idle = true;
    return this;
  }
}
const isIPv4 = (text) =>
  /^(\d{1,3}\.){3}\d{1,3}$/.test(text) && text.split('.').every((part) => +part < 256);
const isIPv6 = (text) => /^[\da-f:]*:[\da-f:.]*$/i.test(text);
const isIP = (text) => (isIPv4(text) ? 4 : isIPv6(text) ? 6 : 0);
const connect = (...args) => new Socket().connect(...args);
module.exports = {
  Socket,
  Stream: Socket,
  Server,
  createServer: (options, listener) => new Server(options, listener),
  connect,
  createConnection: connect,
  isIP,
  isIPv4: (text) => isIPv4(text),
  isIPv6: (text) => isIPv6(text),
};
