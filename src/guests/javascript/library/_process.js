/** The object `process`. */
'use strict';
const EventEmitter = load('events');
const started = $.clock().monotonicUs;
const process = Object.create(
  Object.create(EventEmitter.prototype, {
    constructor: { value: function process() {}, writable: true, configurable: true },
    [Symbol.toStringTag]: { value: 'process', configurable: true },
  }),
);
EventEmitter.call(process);
const { versions, argv, env, execArgv } = $.start;
$.hold('env', env);
Object.assign(process, {
  version: 'v' + versions.node,
  versions,
  arch: 'x64',
  platform: 'linux',
  release: { name: 'node' },
  argv,
  execArgv,
  env,
  execPath: '/usr/local/bin/node',
  argv0: 'node',
  title: 'node',
  exitCode: undefined,
  config: {},
  features: {},
  stdin: undefined,
  exit(code) {
    if (code !== undefined) process.exitCode = code;
    if (!process._exiting) {
      process._exiting = true;
      process.emit('exit', +process.exitCode || 0);
    }
    $.exit(+process.exitCode || 0);
  },
  abort() {
    $.kill(process.pid, 'SIGABRT');
  },
  cwd: () => $.cwd(),
  chdir: (path) => $.chdir(path),
  umask: (mask) => $.umask(mask),
  kill: (pid, signal = 'SIGTERM') => $.kill(pid, signal),
  uptime: () => ($.clock().monotonicUs - started) / 1e6 + 0.04,
  hrtime: Object.assign(
    (before) => {
      const us = $.clock().monotonicUs,
        now = [Math.floor(us / 1e6), (us % 1e6) * 1000];
      if (!before) return now;
      const ns = (now[0] - before[0]) * 1e9 + now[1] - before[1];
      return [Math.floor(ns / 1e9), ns % 1e9];
    },
    { bigint: () => BigInt($.clock().monotonicUs) * 1000n },
  ),
  memoryUsage: Object.assign(
    () => {
      const rss = $.memory();
      return {
        rss,
        heapTotal: Math.floor(rss / 8),
        heapUsed: Math.floor(rss / 10),
        external: 1048576,
        arrayBuffers: 10515,
      };
    },
    { rss: () => $.memory() },
  ),
  cpuUsage: (before) => ({ user: $.cpuTime() - (before?.user ?? 0), system: 0 }),
  nextTick(fn, ...args) {
    if (typeof fn !== 'function') throw $.invalid('callback', 'of type function', fn);
    $.tick(fn, args);
  },
  getuid: () => $.who().uid,
  geteuid: () => $.who().uid,
  getgid: () => $.who().gid,
  getegid: () => $.who().gid,
  getgroups: () => [...new Set([...$.who().groups, $.who().gid])],
  setuid: (user) => load('_users').setuid(user),
  setgid: (group) => load('_users').setgid(group),
  setgroups: (groups) => load('_users').setgroups(groups),
  initgroups: (user, group) => load('_users').initgroups(user, group),
  emitWarning(warning, type = 'Warning', code) {
    if (type && typeof type === 'object') ({ type = 'Warning', code } = type);
    const error =
      warning instanceof Error ? warning : Object.assign(new Error(warning), { name: type });
    if (!(warning instanceof Error)) Object.defineProperty(error, 'name', { enumerable: false });
    if (code) error.code = code;
    process.nextTick(() => {
      process.emit('warning', error);
      if (process.env.NODE_NO_WARNINGS === '1') return;
      $.print(
        2,
        '(node:' +
          process.pid +
          ') ' +
          (code ? '[' + code + '] ' : '') +
          error.name +
          ': ' +
          error.message +
          '\n' +
          (process._warned
            ? ''
            : '(Use ' +
              '\x60node --trace-' +
              (error.name === 'DeprecationWarning' ? 'deprecation' : 'warnings') +
              ' ...\x60 to show where the warning was created)\n'),
      );
      process._warned = true;
    });
  },
  setUncaughtExceptionCaptureCallback() {},
  binding(name) {
    if (name === 'buffer') return { kMaxLength: 4294967296, kStringMaxLength: 536870888 };
    throw new Error('No such module: ' + name);
  },
});
if ($.start.node >= 2012)
  process.loadEnvFile = (file = '.env') => {
    const found = load('_env_file')(load('fs').readFileSync(file, 'utf8'));
    for (const key of Object.keys(found)) if (!(key in process.env)) process.env[key] = found[key];
  };
for (const name of ['_exiting', '_warned', '_maxListeners', '_events', '_eventsCount'])
  Object.defineProperty(process, name, {
    enumerable: false,
    writable: true,
    value: process[name],
  });
for (const name of ['pid', 'ppid'])
  Object.defineProperty(process, name, {
    enumerable: true,
    configurable: true,
    get: () => $.who()[name],
  });
const output = (fd) => {
  const { Writable } = load('stream');
  const made = new Writable({
    decodeStrings: false,
    autoDestroy: false,
    write(chunk, encoding, done) {
      try {
        $.write(fd, chunk);
      } catch (error) {
        done(error);
        return;
      }
      done();
    },
  });
  made.fd = fd;
  if ($.isTerminal(fd)) {
    made.isTTY = true;
    [made.columns, made.rows] = $.terminalSize(fd);
    made.getColorDepth = () => 8;
    made.hasColors = () => true;
    made.getWindowSize = () => $.terminalSize(fd);
  }
  return made;
};
const input = () => {
  const { Socket } = load('net');
  const made = new Socket({ fd: 0, manualStart: true });
  made.fd = 0;
  if ($.isTerminal(0)) {
    made.isTTY = true;
    made.isRaw = false;
    made.setRawMode = () => made;
  }
  return made;
};
const lazy = (name, make) => {
  let made;
  Object.defineProperty(process, name, {
    configurable: true,
    enumerable: true,
    get() {
      if (!made) $.hold('process.' + name, (made = make()));
      return made;
    },
  });
};
lazy('stdout', () => output(1));
lazy('stderr', () => output(2));
lazy('stdin', input);
// A forked program talks to who forked it.
if (env.NODE_CHANNEL_FD !== undefined) {
  delete env.NODE_CHANNEL_FD;
  const link = () => {
    if (process._channel) return process._channel;
    const { Channel } = load('_channel');
    const made = new Channel(
      3,
      4,
      (message) => process.emit('message', message),
      () => {
        process.connected = false;
        process.emit('disconnect');
      },
    );
    Object.defineProperty(process, '_channel', { value: made });
    made.ref(false);
    return made;
  };
  Object.assign(process, {
    connected: true,
    send: (message) => link().send(message),
    disconnect: () => link().close(),
  });
  process.on('newListener', (name) => {
    if (name === 'message') link().ref(true);
  });
}
const isSignal = (name) => typeof name === 'string' && /^SIG[A-Z]+\d?$/.test(name);
process.on('newListener', (name) => {
  if (isSignal(name) && process.listenerCount(name) === 0) $.handle(name, true);
});
process.on('removeListener', (name) => {
  if (isSignal(name) && process.listenerCount(name) === 0) $.handle(name, false);
});
return process;
