/** The module `stream`: what files, sockets and messages of HTTP are made of. */
'use strict';
const EventEmitter = require('events');
const { StringDecoder } = require('string_decoder');
const next = process.nextTick;
class Stream extends EventEmitter {
  constructor(options = {}) {
    super();
    Object.defineProperty(this, '__options', { value: options, configurable: true });
    this.destroyed = false;
    for (const name of ['read', 'write', 'final', 'destroy', 'transform', 'flush', 'writev'])
      if (typeof options[name] === 'function') this['_' + name] = options[name];
  }
  destroy(error) {
    if (this.destroyed) return this;
    this.destroyed = true;
    if (error) hide(this, 'errored', error);
    if (this.readable) this.readable = false;
    if (this.writable) this.writable = false;
    const done = (failed) =>
      next(() => {
        if (failed || error) {
          $.emittedAt(failed || error, true);
          this.emit('error', failed || error);
        }
        this.__close(!!(failed || error));
      });
    if (this._destroy) this._destroy(error || null, done);
    else done();
    return this;
  }
  __close() {
    this.closed = true;
    this.emit('close');
  }
}
// What packages look up in the real one's own records.
const state = (stream, kind) => ({
  objectMode: kind === 'writable' ? stream.__objectsIn : stream.__objects,
  ended: kind === 'writable' ? stream.writableEnded : stream.__ended,
  endEmitted: stream.readableEnded,
  finished: stream.writableFinished,
  flowing: stream.readableFlowing,
  length: 0,
  destroyed: stream.destroyed,
  errorEmitted: !!(stream.closed && stream.errored),
});
for (const kind of ['readable', 'writable'])
  Object.defineProperty(Stream.prototype, `_${kind}State`, {
    configurable: true,
    get() {
      return this[kind + 'Ended'] === undefined ? undefined : state(this, kind);
    },
    // Streams of packages keep records of their own there.
    set(value) {
      Object.defineProperty(this, `_${kind}State`, { value, writable: true, configurable: true });
    },
  });
const readable = {
  _startReading(options) {
    this.readable = true;
    this.readableEnded = false;
    this.readableFlowing = null;
    const hidden = {
      __chunks: [],
      __ended: false,
      __reading: false,
      __encoding: options.encoding || null,
      __objects: !!(options.objectMode || options.readableObjectMode),
      __mark: options.highWaterMark || 65536,
    };
    for (const name of Object.keys(hidden))
      Object.defineProperty(this, name, { value: hidden[name], writable: true });
  },
  setEncoding(encoding) {
    this.__encoding = encoding;
    return this;
  },
  push(chunk, encoding) {
    this.__reading = false;
    if (chunk === null) {
      this.__ended = true;
      this.__flowSoon();
      return false;
    }
    if (!this.__objects && typeof chunk === 'string') chunk = Buffer.from(chunk, encoding);
    else if (!this.__objects && !(chunk instanceof Buffer) && chunk instanceof Uint8Array)
      chunk = Buffer.from(chunk.buffer, chunk.byteOffset, chunk.length);
    this.__chunks.push(chunk);
    this.__flowSoon();
    return this.__chunks.length < 16;
  },
  unshift(chunk) {
    this.__chunks.unshift(chunk);
  },
  __flowSoon() {
    if (this.__soon) return;
    this.__soon = true;
    next(() => {
      this.__soon = false;
      this.__flow();
    });
  },
  __ask() {
    if (!this.__reading && !this.__ended && !this.destroyed && this._read) {
      this.__reading = true;
      this._read(this.__mark);
    }
  },
  __out(chunk) {
    return this.__encoding && !this.__objects ? decode(this, chunk) : chunk;
  },
  __flow() {
    if (
      this.listenerCount('readable') > 0 &&
      (this.__chunks.length > 0 || (this.__ended && !this.readableEnded))
    )
      this.emit('readable');
    while (this.readableFlowing && this.__chunks.length > 0 && !this.destroyed)
      this.emit('data', this.__out(this.__chunks.shift()));
    if (this.__ended && this.__chunks.length === 0) {
      if (this.readableFlowing || this.listenerCount('readable') > 0) this.__finish();
    } else if (this.readableFlowing) this.__ask();
  },
  __finish() {
    if (this.readableEnded || this.destroyed) return;
    this.readableEnded = true;
    this.readable = false;
    this.emit('end');
    if (
      this.__options.autoDestroy !== false &&
      (this.writable === undefined || this.writableFinished)
    )
      this.destroy();
  },
  read(count) {
    if (this.__chunks.length === 0) {
      if (this.__ended) this.__flowSoon();
      else this.__ask();
      return null;
    }
    if (this.__objects) return this.__chunks.shift();
    const all = this.__chunks.length === 1 ? this.__chunks[0] : Buffer.concat(this.__chunks);
    if (count !== undefined && count < all.length) {
      this.__chunks = [all.subarray(count)];
      return this.__out(all.subarray(0, count));
    }
    if (count > all.length && !this.__ended) return null;
    this.__chunks = [];
    if (this.__ended) this.__flowSoon();
    else this.__ask();
    return this.__out(all);
  },
  on(type, listener) {
    EventEmitter.prototype.on.call(this, type, listener);
    if (type === 'data' && this.readableFlowing !== false) this.resume();
    if (type === 'readable') {
      this.__ask();
      this.__flowSoon();
    }
    return this;
  },
  resume() {
    this.readableFlowing = true;
    this.__flowSoon();
    return this;
  },
  pause() {
    this.readableFlowing = false;
    return this;
  },
  isPaused() {
    return this.readableFlowing === false;
  },
  pipe(target, options) {
    this.on('data', (chunk) => {
      if (target.write(chunk) === false) {
        this.pause();
        target.once('drain', () => this.resume());
      }
    });
    if (!options || options.end !== false)
      if (target !== process.stdout && target !== process.stderr)
        this.on('end', () => target.end());
    target.emit('pipe', this);
    return target;
  },
  unpipe() {
    this.removeAllListeners('data');
    return this.pause();
  },
  async *[Symbol.asyncIterator]() {
    let wake,
      error = this.errored,
      over = this.closed;
    const stir = () => {
      if (wake) wake();
    };
    this.on('error', (e) => {
      error = e;
      stir();
    });
    this.on('end', () => {
      over = true;
      stir();
    });
    this.on('close', () => {
      over = true;
      stir();
    });
    this.on('readable', stir);
    try {
      for (;;) {
        const chunk = this.read();
        if (chunk !== null) yield chunk;
        else if (error) throw error;
        else if (over) return;
        else
          await new Promise((resolve) => {
            wake = resolve;
          });
      }
    } finally {
      if (!over) this.destroy();
    }
  },
};
readable.addListener = readable.on;
function decode(stream, chunk) {
  if (!stream.__decoder) hide(stream, '__decoder', new StringDecoder(stream.__encoding));
  return stream.__decoder.write(chunk);
}
const hide = (target, name, value) =>
  Object.defineProperty(target, name, { value, writable: true, configurable: true });
const afterDestroy = () =>
  $.coded(Error, 'ERR_STREAM_DESTROYED', 'Cannot call write after a stream was destroyed');
const writable = {
  _startWriting(options) {
    this.writable = true;
    this.writableEnded = false;
    this.writableFinished = false;
    const hidden = {
      __queue: [],
      __busy: false,
      __corked: 0,
      __plain: options.decodeStrings === false,
      __objectsIn: !!(options.objectMode || options.writableObjectMode),
      __room: options.highWaterMark || 16384,
      writableLength: 0,
    };
    for (const name of Object.keys(hidden))
      Object.defineProperty(this, name, { value: hidden[name], writable: true });
  },
  write(chunk, encoding, done) {
    if (typeof encoding === 'function') {
      done = encoding;
      encoding = undefined;
    }
    if (chunk === null)
      throw $.coded(TypeError, 'ERR_STREAM_NULL_VALUES', 'May not write null values to stream');
    if (!this.__objectsIn && typeof chunk !== 'string' && !(chunk instanceof Uint8Array))
      throw $.invalid('chunk', 'of type string or an instance of Buffer or Uint8Array', chunk);
    if (this.writableEnded || this.destroyed) {
      const error = this.writableEnded
        ? $.coded(Error, 'ERR_STREAM_WRITE_AFTER_END', 'write after end')
        : afterDestroy();
      const isOpen = !this.destroyed;
      next(() => {
        if (done) done(error);
        if (isOpen) this.emit('error', error);
      });
      return false;
    }
    if (typeof chunk === 'string' && !this.__objectsIn && !this.__plain)
      chunk = Buffer.from(chunk, encoding);
    const size = this.__objectsIn ? 1 : chunk.length;
    this.writableLength += size;
    this.__queue.push({ chunk, encoding: encoding || 'buffer', done, size });
    if (!this.__busy) this._writeNext();
    const room = this.writableLength < this.__room;
    if (!room) this._full = true;
    return room;
  },
  _writeNext() {
    if (this.destroyed) {
      for (const { done } of this.__queue.splice(0)) done?.(this.errored ?? afterDestroy());
      return;
    }
    if (this.__corked > 0) return;
    const all = this._writev && this.__queue.length > 1 ? this.__queue.splice(0) : undefined;
    const item = all
      ? {
          size: all.reduce((sum, { size }) => sum + size, 0),
          done: (error) => all.forEach(({ done }) => done && done(error)),
        }
      : this.__queue.shift();
    if (!item) {
      if (this._full) {
        this._full = false;
        this.emit('drain');
      }
      if (this.writableEnded) this._end();
      return;
    }
    this.__busy = true;
    let called = false;
    let isAtOnce = true;
    const written = (error) => {
      if (called) return;
      called = true;
      this.writableLength -= item.size;
      // After a write that is done at once the next one need not wait; only the callback does.
      const isFree = isAtOnce && !error && this.__queue.length === 0;
      if (isFree) this.__busy = false;
      next(() => {
        if (!isFree) this.__busy = false;
        if (item.done) item.done(error || null);
        if (error) this.destroy(error);
        if (!this.__busy) this._writeNext();
      });
    };
    if (all) this._writev(all, written);
    else this._write(item.chunk, item.encoding, written);
    isAtOnce = false;
  },
  _write(chunk, encoding, done) {
    throw $.coded(Error, 'ERR_METHOD_NOT_IMPLEMENTED', 'The _write() method is not implemented');
  },
  end(chunk, encoding, done) {
    if (typeof chunk === 'function') {
      done = chunk;
      chunk = undefined;
    } else if (typeof encoding === 'function') {
      done = encoding;
      encoding = undefined;
    }
    if (chunk !== undefined && chunk !== null) this.write(chunk, encoding);
    if (done) {
      if (this.writableFinished) next(done);
      else this.once('finish', done);
    }
    if (this.writableEnded) return this;
    while (this.__corked > 0) this.uncork();
    this.writableEnded = true;
    this.writable = false;
    if (!this.__busy && this.__queue.length === 0) this._end();
    return this;
  },
  _end() {
    if (this.__ending || this.destroyed) return;
    this.__ending = true;
    const done = (error) =>
      next(() => {
        if (error) {
          this.destroy(error);
          return;
        }
        this.writableFinished = true;
        this.emit('finish');
        if (
          this.__options.autoDestroy !== false &&
          (this.readable === undefined || this.readableEnded)
        )
          this.destroy();
      });
    if (this._final) this._final(done);
    else done();
  },
  cork() {
    this.__corked++;
  },
  uncork() {
    if (this.__corked > 0 && --this.__corked === 0 && !this.__busy) this._writeNext();
  },
  setDefaultEncoding() {
    return this;
  },
};
const mix = (type, methods) => {
  for (const key of Reflect.ownKeys(methods))
    Object.defineProperty(type.prototype, key, {
      value: methods[key],
      writable: true,
      configurable: true,
    });
};
class Readable extends Stream {
  constructor(options = {}) {
    super(options);
    this._startReading(options);
  }
}
mix(Readable, readable);
Readable.from = (items, options) => {
  const iterator = items[Symbol.asyncIterator]
    ? items[Symbol.asyncIterator]()
    : (typeof items === 'string' || items instanceof Buffer ? [items] : items)[Symbol.iterator]();
  return new Readable({
    objectMode: true,
    ...options,
    async read() {
      try {
        const { value, done } = await iterator.next();
        this.push(done ? null : await value);
      } catch (error) {
        this.destroy(error);
      }
    },
  });
};
Readable.fromWeb = (stream, options) => Readable.from(stream, { objectMode: false, ...options });
class Writable extends Stream {
  constructor(options = {}) {
    super(options);
    this._startWriting(options);
  }
}
mix(Writable, writable);
class Duplex extends Readable {
  constructor(options = {}) {
    super(options);
    this._startWriting(options);
  }
}
mix(Duplex, writable);
class Transform extends Duplex {
  _write(chunk, encoding, done) {
    this._transform(chunk, encoding, (error, made) => {
      if (!error && made !== undefined && made !== null) this.push(made);
      if (error || this.writableEnded || !this.__waitsForReader(done)) done(error);
    });
  }
  /** Backpressure: if too much output is unread, returns true, and calls `resume` once it is read. */
  __waitsForReader(resume) {
    const chunks = this.__chunks;
    if (this.__reading || chunks.length < 16) return false;
    const isFull = this.__objects
      ? chunks.length >= (this.__options.highWaterMark ?? 0)
      : chunks.length * chunks.at(-1).length >= this.__mark &&
        chunks.reduce((sum, { length }) => sum + length, 0) >= this.__mark;
    if (isFull) hide(this, '__resume', resume);
    return isFull;
  }
  _read() {
    const resume = this.__resume;
    hide(this, '__resume', undefined);
    resume?.();
  }
  _final(done) {
    const end = (error, made) => {
      if (!error && made !== undefined && made !== null) this.push(made);
      if (!error) this.push(null);
      done(error);
    };
    if (this._flush) this._flush(end);
    else end();
  }
}
class PassThrough extends Transform {
  _transform(chunk, encoding, done) {
    done(null, chunk);
  }
}
function finished(stream, options, done) {
  if (typeof options === 'function') done = options;
  let told = false;
  const tell = (error) => {
    if (!told) {
      told = true;
      done(error);
    }
  };
  const listeners = {
    error: tell,
    end() {
      if (stream.writable === undefined || stream.writableFinished) tell();
    },
    finish() {
      if (stream.readable === undefined || stream.readableEnded) tell();
    },
    close() {
      if (stream.readableEnded || stream.writableFinished) tell();
      else tell(stream.errored ?? $.coded(Error, 'ERR_STREAM_PREMATURE_CLOSE', 'Premature close'));
    },
  };
  for (const type in listeners) stream.on(type, listeners[type]);
  if (stream.closed) next(listeners.close);
  return () => {
    told = true;
    for (const type in listeners) stream.removeListener(type, listeners[type]);
  };
}
function pipeline(...streams) {
  const done = typeof streams[streams.length - 1] === 'function' ? streams.pop() : () => {};
  if (Array.isArray(streams[0])) streams = streams[0];
  if (streams[0].getReader) streams = [Readable.fromWeb(streams[0]), ...streams.slice(1)];
  let told = false;
  const tell = (error) => {
    if (told) return;
    told = true;
    if (error) for (const each of streams) each.destroy();
    done(error);
  };
  for (const each of streams) each.on('error', tell);
  const last = streams[streams.length - 1];
  // The standard streams are never ended.
  if (last === process.stdout || last === process.stderr) streams.at(-2).once('end', tell);
  else finished(last, tell);
  return streams.reduce((from, to) => from.pipe(to));
}
require('_stream_operators')(Readable);
Object.assign(Stream, {
  Stream,
  Readable,
  Writable,
  Duplex,
  Transform,
  PassThrough,
  finished,
  pipeline,
});
Stream.promises = {
  pipeline: (...streams) =>
    new Promise((resolve, reject) =>
      pipeline(...streams, (error) => (error ? reject(error) : resolve())),
    ),
  finished: (stream) =>
    new Promise((resolve, reject) =>
      finished(stream, (error) => (error ? reject(error) : resolve())),
    ),
};
module.exports = Stream;
