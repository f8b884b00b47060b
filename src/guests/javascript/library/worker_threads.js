/**
 * The module `worker_threads`. A worker is a process of its own here, which shares no memory; ports between workers
 * are not simulated.
 */
'use strict';
const EventEmitter = require('events');
const { Channel, packed, opened } = require('_channel');
const { env } = process;
const about = env.NODE_WORKER === undefined ? undefined : JSON.parse(env.NODE_WORKER);
delete env.NODE_WORKER;
let threads = 0;
class Worker extends EventEmitter {
  constructor(
    file,
    { workerData, env: own, argv = [], eval: isCode, stdout, stderr, ...rest } = {},
  ) {
    super();
    require('_options').check('worker_threads', 'Worker()', rest, '');
    const { fileURLToPath } = require('url');
    const path = file instanceof URL ? fileURLToPath(file) : String(file);
    if (!isCode && !/^(?:\/|\.\.?\/)/.test(path))
      throw $.coded(
        TypeError,
        'ERR_WORKER_PATH',
        'The worker script or module filename must be an absolute path or a relative path starting with' +
          " './' or '../'. Received " +
          $.inspect(path),
      );
    this.threadId = ++threads;
    const child = require('child_process')._spawn(
      process.execPath,
      isCode ? ['-e', path, ...argv] : [path, ...argv],
      {
        env: {
          ...(own || process.env),
          NODE_WORKER: JSON.stringify({ id: this.threadId, data: packed(workerData) }),
        },
        stdio: ['ignore', stdout ? 'pipe' : 'inherit', stderr ? 'pipe' : 'inherit'],
        channel: (message) => this._hear(message),
      },
    );
    Object.defineProperty(this, '_child', { value: child });
    [this.stdout, this.stderr] = [child.stdout, child.stderr];
    child.on('spawn', () => this.emit('online'));
    child.on('close', (code) => this.emit('exit', this._ended ? 1 : code));
  }
  _hear({ kind, value }) {
    this.emit(kind, value);
  }
  postMessage(value) {
    this._child.send(value);
  }
  terminate() {
    this._ended = true;
    this._child.kill('SIGKILL');
    return new Promise((resolve) => this.once('exit', resolve));
  }
  ref() {}
  unref() {
    this._child.unref();
  }
}
class MessagePort extends EventEmitter {}
let parentPort = null;
if (about) {
  parentPort = new MessagePort();
  const channel = new Channel(
    3,
    4,
    (value) => parentPort.emit('message', value),
    () => process.exit(0),
  );
  channel.ref(false);
  const listens = () => channel.ref(parentPort.listenerCount('message') > 0);
  for (const name of ['on', 'once', 'off', 'removeListener', 'removeAllListeners'])
    parentPort[name] = (...args) => {
      EventEmitter.prototype[name].apply(parentPort, args);
      process.nextTick(listens);
      return parentPort;
    };
  Object.assign(parentPort, {
    postMessage: (value) => void channel.send({ kind: 'message', value }),
    close: () => channel.ref(false),
    ref: () => channel.ref(true),
    unref: () => channel.ref(false),
    addEventListener: (type, listener) => parentPort.on(type, (data) => listener({ data })),
  });
  process.on('uncaughtException', (error) => {
    channel.send({ kind: 'error', value: error });
    process.exit(1);
  });
}
const missing = (name) => () => $.notSimulated('worker_threads.' + name);
module.exports = {
  Worker,
  isMainThread: about === undefined,
  parentPort,
  workerData: about ? opened(about.data) : null,
  threadId: about ? about.id : 0,
  resourceLimits: {},
  SHARE_ENV: Symbol.for('nodejs.worker_threads.SHARE_ENV'),
  MessagePort,
  MessageChannel: missing('MessageChannel'),
  BroadcastChannel: missing('BroadcastChannel'),
  receiveMessageOnPort: missing('receiveMessageOnPort'),
};
