/** The module `child_process`. */
'use strict';
const EventEmitter = require('events');
const { Socket } = require('net');
const environment = (options) => ({ ...(options.env || process.env) });
const failure = (error, file, args) => {
  const made = new Error('spawn ' + file + ' ' + error.code);
  return Object.assign(made, {
    errno: error.errno,
    code: error.code,
    syscall: 'spawn ' + file,
    path: file,
    spawnargs: args,
  });
};
// Descriptors of a child: [child's, ours] and our ends of its pipes.
function wire(stdio, isForked) {
  const wish = Array.isArray(stdio)
    ? [0, 1, 2].map((i) => (stdio[i] === undefined ? 'pipe' : stdio[i]))
    : Array(3).fill(stdio || 'pipe');
  const pairs = [],
    own = [],
    close = [];
  wish.forEach((each, i) => {
    if (each === 'inherit') pairs.push([i, i]);
    else if (typeof each === 'number') pairs.push([i, each]);
    else if (each === 'ignore') {
      const fd = $.open('/dev/null', 'r+');
      pairs.push([i, fd]);
      close.push(fd);
    } else {
      const [read, write] = $.pipe();
      pairs.push([i, i === 0 ? read : write]);
      own[i] = i === 0 ? write : read;
      close.push(i === 0 ? read : write);
    }
  });
  if (!isForked) return { pairs, own, close };
  // The child reads what it is sent from its third descriptor, and answers on its fourth.
  const [read, toChild] = $.pipe(),
    [fromChild, write] = $.pipe();
  pairs.push([3, read], [4, write]);
  close.push(read, write);
  return { pairs, own, close, channel: [fromChild, toChild] };
}
class ChildProcess extends EventEmitter {
  kill(signal = 'SIGTERM') {
    if (this.exitCode !== null || this.signalCode !== null) return false;
    try {
      $.kill(this.pid, signal);
      this.killed = true;
      return true;
    } catch {
      return false;
    }
  }
  ref() {}
  unref() {}
}
function spawn(file, args = [], options = {}) {
  if (!Array.isArray(args)) {
    options = args;
    args = [];
  }
  if (options.shell) {
    args = ['-c', [file, ...args].join(' ')];
    file = typeof options.shell === 'string' ? options.shell : '/bin/sh';
  }
  const child = new ChildProcess(),
    { pairs, own, close, channel } = wire(options.stdio, options.channel !== undefined);
  Object.assign(child, {
    exitCode: null,
    signalCode: null,
    killed: false,
    spawnfile: file,
    spawnargs: [file, ...args],
  });
  let open = 1;
  const closed = () => {
    if (--open === 0) child.emit('close', child.exitCode, child.signalCode);
  };
  const stream = (i) => {
    if (own[i] === undefined) return null;
    const made = new Socket({ fd: own[i], manualStart: i === 0 });
    if (i === 0) {
      // A pipe has one direction: who reads it learns of its end when it is closed.
      made.once('finish', () => made.destroy());
    } else {
      open++;
      made.once('close', closed);
      made.once('end', () => made.destroy());
    }
    return made;
  };
  try {
    child.pid = $.spawn(
      file,
      [file, ...args],
      environment(options),
      options.cwd,
      pairs,
      (code, signal) => {
        child.exitCode = code;
        child.signalCode = signal;
        if (child.stdin) child.stdin.destroy();
        child.emit('exit', code, signal);
        // What nobody reads would keep the streams open for ever.
        for (const each of [child.stdout, child.stderr])
          if (each && each.listenerCount('data') === 0 && each.listenerCount('readable') === 0)
            each.resume();
        closed();
      },
      options.uid,
      options.gid,
    );
    process.nextTick(() => child.emit('spawn'));
  } catch (error) {
    child.exitCode = error.errno;
    process.nextTick(() => {
      child.emit('error', failure(error, file, args));
      for (const each of child.stdio) if (each) each.destroy();
      closed();
    });
  }
  for (const fd of close) $.close(fd);
  if (channel) {
    const { Channel } = require('_channel');
    const told = (message) => options.channel(message, child);
    const link = new Channel(...channel, told, () => {
      child.connected = false;
      child.emit('disconnect');
      closed();
    });
    open++;
    child.connected = true;
    child.send = (message, ...rest) => {
      const isSent = link.send(message),
        done = rest.find((each) => typeof each === 'function');
      if (done) process.nextTick(done, null);
      return isSent;
    };
    child.disconnect = () => link.close();
  }
  [child.stdin, child.stdout, child.stderr] = [0, 1, 2].map(stream);
  child.stdio = [child.stdin, child.stdout, child.stderr];
  return child;
}
const exitError = (command, code, signal, more, isSync = false) =>
  Object.assign(
    new Error(
      'Command failed: ' + command + (isSync && !more.stderr.length ? '' : '\n' + more.stderr),
    ),
    { code, killed: false, signal, cmd: command },
    more,
  );
function execFile(file, args, options, done) {
  if (typeof args === 'function') {
    done = args;
    args = [];
    options = {};
  } else if (!Array.isArray(args)) {
    done = options;
    options = args;
    args = [];
  }
  if (typeof options === 'function') {
    done = options;
    options = {};
  }
  options = options || {};
  const child = spawn(file, args || [], options),
    parts = ['', ''];
  child.stdout.setEncoding('utf8');
  child.stderr.setEncoding('utf8');
  child.stdout.on('data', (text) => {
    parts[0] += text;
  });
  child.stderr.on('data', (text) => {
    parts[1] += text;
  });
  const command = options.command || [file, ...(args || [])].join(' ');
  child.on('error', (error) => {
    if (done) {
      done(error, '', '');
      done = undefined;
    }
  });
  child.on('close', (code, signal) => {
    if (!done) return;
    if (code === 0) done(null, parts[0], parts[1]);
    else
      done(
        Object.assign(exitError(command, code, signal, { stdout: parts[0], stderr: parts[1] })),
        parts[0],
        parts[1],
      );
  });
  return child;
}
function exec(command, options, done) {
  if (typeof options === 'function') {
    done = options;
    options = {};
  }
  return execFile('/bin/sh', ['-c', command], { ...options, command }, done);
}
for (const fn of [exec, execFile])
  fn[Symbol.for('nodejs.util.promisify.custom')] = (...args) =>
    new Promise((resolve, reject) =>
      fn(...args, (error, stdout, stderr) => (error ? reject(error) : resolve({ stdout, stderr }))),
    );
function spawnSync(file, args = [], options = {}) {
  if (!Array.isArray(args)) {
    options = args;
    args = [];
  }
  if (options.shell) {
    args = ['-c', [file, ...args].join(' ')];
    file = '/bin/sh';
  }
  // What it writes goes into files, so that a full pipe stops nobody.
  const fs = require('fs'),
    folder = fs.mkdtempSync('/tmp/spawn-'),
    inherit = options.stdio === 'inherit';
  const name = (i) => folder + '/' + i;
  fs.writeFileSync(name(0), options.input === undefined ? '' : options.input);
  const wish = (i) => inherit || (Array.isArray(options.stdio) && options.stdio[i] === 'inherit');
  const fds = [0, 1, 2].map((i) => (wish(i) ? i : $.open(name(i), i === 0 ? 'r' : 'w')));
  const made = { status: null, signal: null, output: null, pid: 0, stdout: null, stderr: null };
  try {
    made.pid = $.spawn(
      file,
      [file, ...args],
      environment(options),
      options.cwd,
      fds.map((fd, i) => [i, fd]),
      undefined,
      options.uid,
      options.gid,
    );
    [made.status, made.signal] = $.waitFor(made.pid);
  } catch (error) {
    made.error = failure(error, file, args);
  }
  fds.forEach((fd, i) => {
    if (fd !== i) $.close(fd);
  });
  const read = (i) => (wish(i) ? null : fs.readFileSync(name(i), options.encoding));
  if (!made.error) {
    made.stdout = read(1);
    made.stderr = read(2);
    made.output = [null, made.stdout, made.stderr];
  }
  fs.rmSync(folder, { recursive: true });
  return made;
}
function checked(command, made, options) {
  if (made.error) throw made.error;
  if (!options.stdio && made.stderr && made.stderr.length) process.stderr.write(made.stderr);
  if (made.status !== 0)
    throw Object.assign(
      exitError(command, made.status, made.signal, { stderr: made.stderr || '' }, true),
      {
        status: made.status,
        signal: made.signal,
        output: made.output,
        pid: made.pid,
        stdout: made.stdout,
        stderr: made.stderr,
      },
    );
  return made.stdout;
}
const own = {
  ChildProcess,
  spawn,
  exec,
  execFile,
  spawnSync,
  execSync: (command, options = {}) =>
    checked(command, spawnSync('/bin/sh', ['-c', command], options), options),
  execFileSync: (file, args = [], options = {}) =>
    checked([file, ...args].join(' '), spawnSync(file, args, options), options),
  _spawn: spawn,
  fork: (file, args = [], options = {}) => {
    if (!Array.isArray(args)) [args, options] = [[], args];
    return spawn(process.execPath, [file, ...args], {
      ...(options.silent ? {} : { stdio: 'inherit' }),
      ...options,
      env: { ...(options.env || process.env), NODE_CHANNEL_FD: '3' },
      channel: (message, child) => child.emit('message', message),
    });
  },
};
Object.defineProperty(own, '_spawn', { enumerable: false });
module.exports = own;
