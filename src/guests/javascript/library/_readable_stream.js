/** The web's ReadableStream, as far as a response's body needs it: a source, a reader and iteration. */
'use strict';
const invalid = (text) => $.coded(TypeError, 'ERR_INVALID_STATE', 'Invalid state: ' + text);
class ReadableStream {
  #source;
  #controller;
  #started;
  #queue = [];
  /** The reads that wait for a chunk. */
  #reads = [];
  #state = 'readable';
  #error;
  #isLocked = false;
  #isPulling = false;
  #wasRead = false;
  constructor(source = {}, { highWaterMark = 1 } = {}) {
    const queue = this.#queue;
    this.#source = source;
    this.#controller = {
      get desiredSize() {
        return highWaterMark - queue.length;
      },
      enqueue: (value) => {
        if (this.#state !== 'readable') throw invalid('Controller is already closed');
        queue.push(value);
        this.#advance();
      },
      close: () => this.#end('closed'),
      error: (error) => this.#end('errored', error),
    };
    this.#started = Promise.resolve(source.start?.(this.#controller));
    this.#started.catch(this.#controller.error);
  }
  get [Symbol.toStringTag]() {
    return 'ReadableStream';
  }
  get locked() {
    return this.#isLocked;
  }
  get __wasRead() {
    return this.#wasRead;
  }
  #end(state, error) {
    if (this.#state !== 'readable') return;
    this.#state = state;
    this.#error = error;
    if (state === 'errored') this.#queue.length = 0;
    this.#advance();
  }
  /** Answers the reads that can be answered, and asks the source for more if one still waits. */
  #advance() {
    while (this.#reads.length > 0 && (this.#queue.length > 0 || this.#state !== 'readable')) {
      const { resolve, reject } = this.#reads.shift();
      const done = this.#queue.length === 0;
      if (this.#state === 'errored') reject(this.#error);
      else resolve({ value: this.#queue.shift(), done });
    }
    if (this.#reads.length === 0 || this.#isPulling) return;
    const first = this.#reads[0];
    this.#isPulling = true;
    this.#started
      .then(() => this.#state === 'readable' && this.#source.pull?.(this.#controller))
      .then(() => {
        this.#isPulling = false;
        if (this.#reads[0] !== first) this.#advance();
      }, this.#controller.error);
  }
  async #cancel(reason) {
    this.#wasRead = true;
    if (this.#state === 'errored') throw this.#error;
    const wasOpen = this.#state === 'readable';
    this.#queue.length = 0;
    this.#end('closed');
    if (wasOpen) await this.#source.cancel?.(reason);
  }
  async cancel(reason) {
    if (this.#isLocked) throw invalid('ReadableStream is locked');
    await this.#cancel(reason);
  }
  getReader(options) {
    if (options?.mode) $.notSimulated('ReadableStreamBYOBReader');
    if (this.#isLocked) throw invalid('ReadableStream is locked');
    this.#isLocked = true;
    return {
      read: () =>
        new Promise((resolve, reject) => {
          this.#wasRead = true;
          this.#reads.push({ resolve, reject });
          this.#advance();
        }),
      cancel: (reason) => this.#cancel(reason),
      releaseLock: () => {
        this.#isLocked = false;
      },
      get closed() {
        return $.notSimulated('ReadableStreamDefaultReader.closed');
      },
    };
  }
  async *values({ preventCancel = false } = {}) {
    const reader = this.getReader();
    try {
      for (let next = await reader.read(); !next.done; next = await reader.read()) yield next.value;
    } finally {
      if (!preventCancel) await reader.cancel();
      reader.releaseLock();
    }
  }
  [Symbol.asyncIterator]() {
    return this.values();
  }
}
for (const name of ['pipeTo', 'pipeThrough', 'tee'])
  ReadableStream.prototype[name] = () => $.notSimulated('ReadableStream.' + name);
module.exports = { ReadableStream };
