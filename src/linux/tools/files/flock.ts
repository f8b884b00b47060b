/** flock: runs a program while a file is locked. Models util-linux and BusyBox `flock.c`. */
import { errnoText, sys, SysError, type Sys } from '../../kernel/index.ts';
import { statusOf } from '../../shell/index.ts';
import { cannotRun, findProgram } from '../system/running.ts';
import { ToolExit, type Context, type Options, type Tool } from '../tool.ts';

/** Polling interval when waiting for a lock with a timeout. */
const TRY_AGAIN_US = 10_000;

function* openLockFile(tool: Context, path: string): Sys<number> {
  const fd = yield* sys.attempt(sys.open(path, { read: true, create: true }));
  if (!(fd instanceof SysError)) return fd;
  const folder = fd.errno === 'EISDIR' ? yield* sys.attempt(sys.open(path, { read: true })) : fd;
  if (!(folder instanceof SysError)) return folder;
  const reason = errnoText(folder.errno);
  if (tool.busybox) return yield* tool.fail(`can't open '${path}': ${reason}`);
  return yield* tool.fail(`cannot open lock file ${path}: ${reason}`, 66);
}

/** Acquires or releases the lock. Returns false if another process holds it. */
function* lock(tool: Context, fd: number, { flags, values }: Options): Sys<boolean> {
  const kind = flags.has('u') ? undefined : flags.has('s') ? 'shared' : 'exclusive';
  const seconds = values.get('w');
  if (seconds !== undefined && !/^\d*\.?\d+$/.test(seconds))
    yield* tool.fail(`invalid timeout value: '${seconds}'`, 64);
  const end = (yield* sys.clock()).monotonicUs + Number(seconds ?? 0) * 1e6;
  const isBounded = flags.has('n') || seconds !== undefined;
  for (;;) {
    const failed = yield* sys.attempt(sys.flock(fd, kind, isBounded));
    if (!(failed instanceof SysError)) return true;
    if (failed.errno !== 'EAGAIN') {
      const reason = errnoText(failed.errno);
      return yield* tool.fail(
        tool.busybox ? `(null): ${reason}` : `${fd}: ${reason}`,
        tool.busybox ? 1 : 65,
      );
    }
    if (flags.has('n') || (yield* sys.clock()).monotonicUs >= end) return false;
    yield* sys.sleep(TRY_AGAIN_US);
  }
}

function* runFlock(tool: Context): Sys<number> {
  const options = yield* tool.options({
    short: tool.busybox ? 'sxun' : 'sexunow:E:F',
    long: {
      shared: 's',
      exclusive: 'x',
      unlock: 'u',
      nonblock: 'n',
      ...(tool.busybox
        ? {}
        : {
            nb: 'n',
            timeout: '=w',
            wait: '=w',
            'conflict-exit-code': '=E',
            close: 'o',
            'no-fork': 'F',
            verbose: 'v',
          }),
    },
    posix: true,
  });
  const [file, ...words] = options.operands;
  if (file === undefined) {
    if (tool.busybox) yield* tool.usage();
    yield* tool.say("flock: not enough arguments\nTry 'flock --help' for more information.\n");
    return 64;
  }
  const isText = words[0] === '-c' || words[0] === '--command';
  if (isText && words.length !== 2)
    return yield* tool.fail(
      tool.busybox ? '-c takes only one argument' : '-c requires exactly one command argument',
      tool.busybox ? 1 : 64,
    );
  const argv = isText ? [tool.env['SHELL'] ?? '/bin/sh', '-c', words[1]!] : words;
  if (argv.length === 0 && !/^\d+$/.test(file))
    return yield* tool.fail(
      tool.busybox ? `invalid number '${file}'` : `bad file descriptor: '${file}'`,
      tool.busybox ? 1 : 64,
    );
  const fd = argv.length === 0 ? Number(file) : yield* openLockFile(tool, file);
  if (!(yield* lock(tool, fd, options))) return Number(options.values.get('E') ?? 1);
  if (argv.length === 0) return 0;
  const path = yield* findProgram(tool.env, argv[0]!);
  if (path === undefined) {
    if (!tool.busybox) return yield* cannotRun(tool, argv[0]!, 'No such file or directory', 69);
    yield* tool.fail(`${argv[0]!}: No such file or directory`, 255);
  }
  // The program inherits the descriptor, and with it the lock.
  const shared: [number, number][] = [0, 1, 2, ...(options.flags.has('o') ? [] : [fd])].map((n) => [
    n,
    n,
  ]);
  const pid = yield* sys.spawn({ path: path!, argv, env: tool.env, fds: shared });
  throw new ToolExit(statusOf(yield* sys.waitpid(pid)));
}

export const flock: Tool = {
  name: 'flock',
  longNames: true,
  gnuUsage: `
Usage:
 flock [options] <file>|<directory> <command> [<argument>...]
 flock [options] <file>|<directory> -c <command>
 flock [options] <file descriptor number>`,
  usageStatus: 64,
  fixedName: true,
  usage: 'flock [-sxun] FD | { FILE [-c] PROG ARGS }',
  *run(tool) {
    if (!tool.busybox && tool.args[0] === '-h') yield* tool.help();
    return yield* runFlock(tool);
  },
};
