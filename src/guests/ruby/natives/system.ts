/** System calls, for the library's files, sockets, processes and clocks. A failure is an `Errno::` exception. */
import { english, textOfBytes } from '../../../lib/base/index.ts';
import {
  errnoText,
  isUnresolved,
  signalByName,
  sys,
  SysError,
  within,
  type Sys,
} from '../../../linux/kernel/index.ts';
import { reportHeld } from '../../interpreter/ignored.ts';
import { dial } from '../../servers/dial.ts';
import { bytesOf } from '../encodings.ts';
import type { Interpreter } from '../interpreter.ts';
import { isTrue, type Native, type Text, type Value } from '../values.ts';
import { natives } from './table.ts';

type Work = (args: Value[], ruby: Interpreter) => Sys<Value | undefined | void>;

/** Made again when a signal has been handled. `where`: what Ruby's messages name, before the first argument. */
const call = (work: Work, where?: string): Native<Value> =>
  function* (_, args, ruby) {
    for (;;) {
      const result = yield* sys.attempt(work(args, ruby));
      if (!(result instanceof SysError)) return result ?? null;
      if (result.errno === 'EINTR') yield* ruby.takeSignals();
      else {
        const about = where === undefined ? '' : ` @ ${where} - ${ruby.string(args[0])}`;
        const name = isUnresolved(result.errno) ? null : ruby.text(result.errno);
        return yield* ruby.send(null, '__failed', [
          name,
          ruby.text(errnoText(result.errno) + about),
        ]);
      }
    }
  };

const textsOf = (ruby: Interpreter, list: Value | undefined) =>
  ruby.array(list).map((text) => ruby.string(text));
const environmentOf = (ruby: Interpreter, pairs: Value | undefined) =>
  Object.fromEntries(ruby.array(pairs).map((pair) => textsOf(ruby, pair))) as Record<
    string,
    string
  >;

const SYSTEM_CALLS = natives<Value>('Kernel', {
  __open: call(([path, given], ruby) => {
    const mode = ruby.string(given);
    const isRead = mode.startsWith('r');
    const isBoth = mode.includes('+');
    return sys.open(ruby.string(path), {
      read: isRead || isBoth,
      write: !isRead || isBoth,
      create: !isRead,
      append: mode.startsWith('a'),
      truncate: mode.startsWith('w'),
    });
  }, 'rb_sysopen'),
  __close: call(([fd], ruby) => sys.close(ruby.integer(fd))),
  __read: call(function* ([fd], ruby) {
    return ruby.text(textOfBytes(yield* sys.read(ruby.integer(fd))), true);
  }),
  __write: call(
    ([fd, text], ruby) => (ruby.string(text), sys.write(ruby.integer(fd), bytesOf(text as Text))),
  ),
  __isatty: call(([fd], ruby) => sys.isatty(ruby.integer(fd))),
  /** [type, size, time of its last change]; nil where it is not there. */
  __stat: call(function* ([path], ruby) {
    const stat = yield* sys.attemptExcept(sys.stat(ruby.string(path)), 'EINTR');
    return stat instanceof SysError ? null : [stat.type, stat.size, stat.mtimeUs];
  }),
  __list: call(function* ([path], ruby) {
    return (yield* sys.readdir(ruby.string(path))).map(({ name }) => ruby.text(name));
  }, 'dir_initialize'),
  __executable: call(
    ([path, text], ruby) => sys.writeFile(ruby.string(path), ruby.string(text), 0o755),
    'rb_sysopen',
  ),
  __mkdir: call(([path], ruby) => sys.mkdir(ruby.string(path)), 'dir_s_mkdir'),
  __unlink: call(([path], ruby) => sys.unlink(ruby.string(path)), 'apply2files'),
  __rename: call(
    ([from, to], ruby) => sys.rename(ruby.string(from), ruby.string(to)),
    'rb_file_s_rename',
  ),
  __chdir: call(([path], ruby) => sys.chdir(ruby.string(path)), 'dir_s_chdir'),
  __cwd: call(function* (_, ruby) {
    return ruby.text(yield* sys.getcwd());
  }),
  /** [host's name, process, user, group] */
  __who: call(function* (_, ruby) {
    return [
      ruby.text((yield* sys.uname()).nodename),
      yield* sys.getpid(),
      (yield* sys.getuid()).uid,
      (yield* sys.getuid()).gid,
    ];
  }),
  __now: call(function* () {
    return (yield* sys.clock()).unixUs;
  }),
  /** A signal ends it early. */
  *__sleep(_, [us], ruby) {
    if (yield* sys.attempt(sys.sleep(Math.max(0, ruby.integer(us))), 'EINTR'))
      yield* ruby.takeSignals();
    return null;
  },
  __random: call(function* ([count], ruby) {
    return ruby.text(textOfBytes(yield* sys.random(ruby.length(ruby.integer(count)))), true);
  }),
  __trap: call(function* ([name], ruby) {
    const signal = signalByName(ruby.string(name));
    if (signal === undefined)
      return ruby.fail('ArgumentError', `unsupported signal 'SIG${ruby.string(name)}'`);
    return yield* sys.sigaction(signal, 'catch');
  }),
  __resolve: call(function* ([name], ruby) {
    return ruby.text((yield* sys.resolve(ruby.string(name))).addresses[0] ?? '');
  }),
  __connect: call(([host, port, ms], ruby) =>
    within(ms ? ruby.integer(ms) * 1000 : Infinity, dial(ruby.string(host), ruby.integer(port))),
  ),
  /** Whether there is something to read within so many milliseconds. */
  __readable: call(function* ([fd, ms], ruby) {
    const wanted = [{ fd: ruby.integer(fd), read: true }];
    return (yield* sys.poll(wanted, ruby.integer(ms) * 1000)).length > 0;
  }),
  /** Raises a notice if a client is waiting on one of these descriptors. */
  __report_queue: call(function* ([fds], ruby) {
    const wanted = ruby.array(fds).map((fd) => ({ fd: ruby.integer(fd), read: true }));
    if ((yield* sys.poll(wanted, 0)).length > 0)
      yield* sys.notice(
        'ruby',
        english`A Ruby server answers one request at a time. The real one overlaps them.`,
      );
    return null;
  }),
  /** Raises a notice if a server collects a large body, or one of unknown size. */
  __report_held: call(function* ([size], ruby) {
    if (size === null || ruby.integer(size) >= 2 ** 20) yield* reportHeld('ruby');
    return null;
  }),
  __listen: call(([address, port, backlog], ruby) =>
    sys.listen(ruby.string(address), ruby.integer(port), 'tcp', ruby.integer(backlog)),
  ),
  __accept: call(function* ([listener], ruby) {
    const { fd, peer } = yield* sys.accept(ruby.integer(listener));
    return [fd, ruby.text(peer.address), peer.port];
  }),
  /** Those that can be read; none after a signal. */
  *__poll(_, [fds], ruby) {
    const wanted = ruby.array(fds).map((fd) => ({ fd: ruby.integer(fd), read: true }));
    const ready = yield* sys.attempt(sys.poll(wanted), 'EINTR');
    if (!(ready instanceof SysError)) return ready.map(({ fd }) => fd);
    yield* ruby.takeSignals();
    return [];
  },
  /** Starts a line of the shell: [its process, where its output is read]. */
  __spawn: call(function* ([line, settings, isRead], ruby) {
    const [ours, its] = isTrue(isRead) ? yield* sys.pipe() : [null, 1];
    const fds = [0, its, 2].map((fd, i) => [i, fd] as const);
    const env = environmentOf(ruby, settings);
    const pid = yield* sys.spawn({
      path: '/bin/sh',
      argv: ['sh', '-c', ruby.string(line)],
      env,
      fds,
    });
    if (ours !== null) yield* sys.close(its);
    return [pid, ours];
  }),
  __become: call(([path, words, settings], ruby) =>
    sys.exec(ruby.string(path), textsOf(ruby, words), environmentOf(ruby, settings)),
  ),
  __wait: call(function* ([pid], ruby) {
    return (yield* sys.waitpid(ruby.integer(pid))).exitCode;
  }),
  /** Year, month, day, hour, minute, second, day of the week, in UTC. */
  __calendar(_, [seconds], ruby) {
    const at = new Date(ruby.integer(seconds) * 1000);
    if (Number.isNaN(at.getTime())) ruby.fail('RangeError', 'out of Time range');
    const day = [at.getUTCFullYear(), at.getUTCMonth() + 1, at.getUTCDate()];
    return [...day, at.getUTCHours(), at.getUTCMinutes(), at.getUTCSeconds(), at.getUTCDay()];
  },
  __seconds(_, given, ruby) {
    const [year = 1970, month = 1, day = 1, ...time] = given.map((part) => ruby.integer(part));
    return Date.UTC(year, month - 1, day, ...time) / 1000 || 0;
  },
});

export const SYSTEM = [SYSTEM_CALLS];
