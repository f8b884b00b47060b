/** unshare, nsenter, lsns, nice, mesg, logname, getent. Models util-linux, coreutils, glibc, BusyBox. */
import { wordTable } from '../../../lib/base/index.ts';
import { errnoText, sys, SysError, type NamespaceKind, type Sys } from '../../kernel/index.ts';
import { readTable } from '../files/owners.ts';
import { becomeProgram } from './running.ts';
import { type Context, type Options, type Tool } from '../tool.ts';
import { largest } from '../../shell/index.ts';

const KINDS: Readonly<Record<string, NamespaceKind>> = wordTable({
  m: 'mnt',
  u: 'uts',
  i: 'ipc',
  n: 'net',
  p: 'pid',
  U: 'user',
  C: 'cgroup',
});
/** The `CLONE_NEW...` flags from sched.h, which BusyBox includes in its error message. */
const CLONE_FLAGS: Readonly<Record<NamespaceKind, number>> = {
  mnt: 0x20000,
  cgroup: 0x2000000,
  uts: 0x4000000,
  ipc: 0x8000000,
  user: 0x10000000,
  pid: 0x20000000,
  net: 0x40000000,
};
const LONG = {
  mount: '?m',
  uts: '?u',
  ipc: '?i',
  net: '?n',
  pid: '?p',
  user: '?U',
  cgroup: '?C',
} as const;

const kindsOf = (options: Options): NamespaceKind[] =>
  Object.entries(KINDS).flatMap(([letter, kind]) => (options.flags.has(letter) ? [kind] : []));

/** The user's shell, which these tools run if no program is given. */
const shellOf = (tool: Context): string[] => [tool.env['SHELL'] ?? '/bin/sh'];

function* runUnshare(tool: Context): Sys<number> {
  const options = yield* tool.options({
    short: 'muinpUCfr',
    long: { ...LONG, fork: 'f', 'map-root-user': 'r', 'mount-proc': '?proc' },
    posix: true,
  });
  const kinds = kindsOf(options);
  const argv = options.operands.length > 0 ? options.operands : shellOf(tool);
  // With --mount-proc, the program gets its own mount namespace, where /proc shows the new PID namespace.
  const mountsProc = options.flags.has('proc');
  if (mountsProc && !kinds.includes('mnt')) kinds.push('mnt');
  const mounts = mountsProc ? 'mount -t proc proc /proc && ' : '';
  const status = yield* sys.attempt(function* () {
    // Only child processes enter a new PID namespace, so -f forks a child to run the program.
    if (options.flags.has('f')) {
      yield* tool.flush();
      const pid = yield* sys.spawn({
        path: '/bin/sh',
        argv: ['sh', '-c', `${mounts}exec "$@"`, 'sh', ...argv],
        env: tool.env,
        fds: [
          [0, 0],
          [1, 1],
          [2, 2],
        ],
        unshare: kinds,
      });
      const status = yield* sys.waitpid(pid);
      return status.exitCode ?? 1;
    }
    yield* sys.unshare(kinds);
    return undefined;
  });
  if (status instanceof SysError) {
    const flags = kinds.reduce((bits, kind) => bits | CLONE_FLAGS[kind], 0);
    const what = tool.busybox ? `unshare(0x${flags.toString(16)})` : 'unshare failed';
    return yield* tool.fail(`${what}: ${errnoText(status.errno)}`);
  }
  if (status !== undefined) return status;
  return yield* becomeProgram(tool, argv, tool.env);
}

/** Joins the namespace that a file refers to: a bound namespace, /proc/PID/ns/KIND, or a symlink to either. */
export function* enterFile(path: string, kind: NamespaceKind): Sys<void> {
  for (const candidate of [path, yield* readQuietly(path, true)]) {
    const [, pid, actual] = /^\/proc\/(\d+|self)\/ns\/(\w+)$/.exec(candidate) ?? [];
    if (pid === undefined) continue;
    // This fails with ENOENT if the process is gone.
    yield* sys.readlink(candidate);
    if (actual !== kind) throw new SysError('EINVAL');
    return yield* sys.setns(pid === 'self' ? yield* sys.getpid() : Number(pid), [kind]);
  }
  yield* sys.setns(path, [kind]);
}

function enterError(tool: Context, file: string, kind: NamespaceKind, { errno }: SysError): string {
  const reason = errnoText(errno === 'ESRCH' ? 'ENOENT' : errno);
  if (errno !== 'EINVAL' && errno !== 'EPERM')
    return tool.busybox ? `can't open '${file}': ${reason}` : `cannot open ${file}: ${reason}`;
  return tool.busybox
    ? `setns(): can't reassociate to namespace '${kind}': ${reason}`
    : `reassociate to namespace 'ns/${kind}' failed: ${reason}`;
}

function* runNsenter(tool: Context): Sys<number> {
  const options = yield* tool.options({
    short: 't:m::u::i::n::p::U::C::aF',
    long: { ...LONG, target: '=t', all: 'a' },
    posix: true,
  });
  const kinds: NamespaceKind[] = options.flags.has('a')
    ? Object.values(KINDS).filter((k) => k !== 'user')
    : kindsOf(options);
  const files = new Map<NamespaceKind, string>();
  // The mount namespace comes last, because entering it changes what the other paths refer to.
  for (const [letter, kind] of Object.entries(KINDS).reverse()) {
    const file = options.values.get(letter);
    if (file) files.set(kind, file);
  }
  const ofTarget = kinds.filter((kind) => !files.has(kind));
  const needsTarget = ofTarget.length > 0 || files.size === 0;
  const target = Number(options.values.get('t') ?? NaN);
  if (needsTarget && !(target > 0)) {
    if (tool.busybox) yield* tool.usage();
    return yield* tool.fail('no target PID specified');
  }
  for (const [kind, file] of files) {
    const done = yield* sys.attempt(enterFile(file, kind));
    if (done instanceof SysError) return yield* tool.fail(enterError(tool, file, kind, done));
  }
  if (needsTarget) {
    const done = yield* sys.attempt(sys.setns(target, ofTarget));
    const [kind = 'mnt'] = ofTarget;
    if (done instanceof SysError)
      return yield* tool.fail(enterError(tool, `/proc/${target}/ns/${kind}`, kind, done));
  }
  const argv = options.operands.length > 0 ? options.operands : shellOf(tool);
  return yield* becomeProgram(tool, argv, tool.env);
}

interface NamespaceRow {
  readonly id: string;
  readonly type: string;
  count: number;
  readonly pid: number;
  readonly user: string;
  readonly command: string;
}

function* readQuietly(path: string, link: boolean): Sys<string> {
  const result = yield* sys.attempt(link ? sys.readlink(path) : sys.readText(path));
  if (!(result instanceof SysError)) return result;
  return '';
}

function* runLsns(tool: Context): Sys<number> {
  const { flags, values, operands } = yield* tool.options({
    short: 't:p:lno:',
    long: { type: '=t', task: '=p', list: 'l', noheadings: 'n', output: '=o' },
  });
  if (operands.length > 0) yield* tool.notSimulated('for a single namespace');
  const rows = new Map<string, NamespaceRow>();
  const wanted = new Set<string>();
  const pids = (yield* sys.readdir('/proc'))
    .map((e) => Number(e.name))
    .filter((n) => n > 0)
    .sort((a, b) => a - b);
  const users = yield* readTable('/etc/passwd');
  for (const pid of pids) {
    const status = yield* readQuietly(`/proc/${pid}/status`, false);
    const uid = /^Uid:\s+(\d+)/m.exec(status)?.[1] ?? '0';
    const words = (yield* readQuietly(`/proc/${pid}/cmdline`, false)).split('\0').join(' ').trim();
    for (const type of ['time', 'cgroup', 'pid', 'user', 'uts', 'ipc', 'mnt', 'net']) {
      if (values.has('t') && values.get('t') !== type) continue;
      const link = yield* readQuietly(`/proc/${pid}/ns/${type}`, true);
      const id = /\[(\d+)\]/.exec(link)?.[1];
      if (id === undefined) continue;
      if (Number(values.get('p')) === pid) wanted.add(id);
      const known = rows.get(id);
      if (known) known.count++;
      else
        rows.set(id, {
          id,
          type,
          count: 1,
          pid,
          user: users.find((u) => u[2] === uid)?.[0] ?? uid,
          command: words,
        });
    }
  }
  const shown = [...rows.values()].filter(({ id }) => !values.has('p') || wanted.has(id));
  if (shown.length === 0) return 1;
  const list = shown.sort((a, b) => Number(a.id) - Number(b.id));
  const columns = (values.get('o') ?? 'NS,TYPE,NPROCS,PID,USER,COMMAND').toUpperCase().split(',');
  for (const name of columns)
    if (!(name in LSNS_CELLS)) return yield* tool.fail(`unknown column: ${name}`);
  const cells = [
    ...(flags.has('n') ? [] : [columns]),
    ...list.map((r) => columns.map((name) => LSNS_CELLS[name]!(r))),
  ];
  const widths = columns.map((name, i) => {
    const least = name === 'NS' ? 10 : 0;
    return largest(
      cells.map((row) => row[i]!.length),
      least,
    );
  });
  const isNumber = (name: string) => ['NS', 'NPROCS', 'PID', 'PPID'].includes(name);
  for (const row of cells) {
    const line = row.map((cell, i) =>
      isNumber(columns[i]!) ? cell.padStart(widths[i]!) : cell.padEnd(widths[i]!),
    );
    yield* tool.print(`${line.join(' ').trimEnd()}\n`);
  }
  return 0;
}

const LSNS_CELLS: Readonly<Record<string, (row: NamespaceRow) => string>> = wordTable({
  NS: (r) => r.id,
  TYPE: (r) => r.type,
  NPROCS: (r) => String(r.count),
  PID: (r) => String(r.pid),
  USER: (r) => r.user,
  COMMAND: (r) => r.command,
});

/**
 * The environment variable that passes the nice value on to child processes. The value has no effect on the
 * simulated scheduler.
 */
const NICENESS = 'DRYDOCK_NICE';

function* runNice(tool: Context): Sys<number> {
  const { values, operands } = yield* tool.options({
    short: 'n:',
    long: { adjustment: '=n' },
    posix: true,
  });
  const now = Number(tool.env[NICENESS] ?? 0);
  if (operands.length === 0) {
    yield* tool.print(`${now}\n`);
    return 0;
  }
  const step = Number(values.get('n') ?? 10);
  if (Number.isNaN(step)) {
    const text = values.get('n')!;
    if (tool.busybox) return yield* tool.fail(`invalid number '${text}'`);
    return yield* tool.fail(`invalid adjustment '${text}'`, 125);
  }
  const next = Math.max(-20, Math.min(19, now + step));
  return yield* becomeProgram(tool, operands, { ...tool.env, [NICENESS]: String(next) });
}

function* runMesg(tool: Context): Sys<number> {
  if (!(yield* sys.isatty(0))) {
    if (tool.busybox) return yield* tool.fail('not a tty');
    return 2;
  }
  yield* tool.print('is n\n');
  return 1;
}

/** `who` and `users`. They list no users, because the simulated terminals are not login sessions. */
function* runUsers(tool: Context): Sys<number> {
  const { flags } = yield* tool.options({ short: 'aHbdlmpqrstuwT', long: { heading: 'H' } });
  const heading = tool.busybox
    ? 'USER\t\tTTY\t\tIDLE\tTIME\t\t HOST\n'
    : 'NAME     LINE         TIME             COMMENT\n';
  if (tool.name === 'users' && tool.busybox) yield* tool.print('\n');
  else if (flags.has('H')) yield* tool.print(heading);
  return 0;
}

function* runLogname(tool: Context): Sys<number> {
  return yield* tool.fail(tool.busybox ? 'getlogin' : 'no login name');
}

function* runGetent(tool: Context): Sys<number> {
  const [database, ...keys] = tool.args;
  const files: Readonly<Record<string, string>> = { passwd: '/etc/passwd', group: '/etc/group' };
  if (database === 'hosts' || database === 'ahosts' || database === 'ahostsv4')
    return yield* lookUpHosts(tool, database, keys);
  const file = files[database ?? ''];
  if (file === undefined) {
    yield* sys.write(2, `Unknown database: ${database ?? ''}\n`);
    return 1;
  }
  const rows = yield* readTable(file);
  let status = 0;
  const shown =
    keys.length === 0 ? rows : keys.map((k) => rows.find((r) => r[0] === k || r[2] === k));
  for (const row of shown) {
    if (row) yield* tool.print(`${row.join(':')}\n`);
    else status = 2;
  }
  return status;
}

function* lookUpHosts(tool: Context, database: string, keys: readonly string[]): Sys<number> {
  let status = 0;
  for (const name of keys) {
    const found = yield* sys.attempt(sys.resolve(name));
    if (found instanceof SysError) {
      status = 2;
      continue;
    }
    const { addresses } = found;
    // Alpine's getent prints only the first address, and repeats the name as an alias.
    if (database === 'hosts' && (yield* sys.exists('/etc/alpine-release')))
      yield* tool.print(`${addresses[0]!.padEnd(16)}  ${name}  ${name}\n`);
    else if (database === 'hosts')
      for (const address of addresses) yield* tool.print(`${address.padEnd(15)} ${name}\n`);
    else
      for (const address of addresses) {
        for (const kind of ['STREAM', 'DGRAM', 'RAW']) {
          const tail = kind === 'STREAM' && address === addresses[0] ? ` ${name}` : '';
          yield* tool.print(
            `${`${address.padEnd(15)} ${kind}`.padEnd(22)}${tail}`.trimEnd() + '\n',
          );
        }
      }
  }
  return status;
}

export const NAMESPACE_TOOLS: readonly Tool[] = [
  {
    name: 'unshare',
    longNames: true,
    usage: 'unshare [OPTIONS] [PROG ARGS]',
    gnuUsage: '\nUsage:\n unshare [options] [<program> [<argument>...]]',
    run: runUnshare,
  },
  {
    name: 'nsenter',
    longNames: true,
    usage: 'nsenter [OPTIONS] [PROG ARGS]',
    gnuUsage: '\nUsage:\n nsenter [options] [<program> [<argument>...]]',
    run: runNsenter,
  },
  { name: 'lsns', gnuUsage: '\nUsage:\n lsns [options] [<namespace>]', run: runLsns, only: 'gnu' },
  {
    name: 'nice',
    usage: 'nice [-n ADJUST] [PROG ARGS]',
    gnuUsage: 'Usage: nice [OPTION] [COMMAND [ARG]...]',
    run: runNice,
  },
  {
    name: 'mesg',
    usage: 'mesg [y|n]',
    gnuUsage: '\nUsage:\n mesg [options] [y | n]',
    readsOwnWords: true,
    run: runMesg,
  },
  {
    name: 'logname',
    usage: 'logname',
    gnuUsage: 'Usage: logname [OPTION]',
    readsOwnWords: true,
    run: runLogname,
  },
  {
    name: 'who',
    usage: 'who [-aH]',
    gnuUsage: 'Usage: who [OPTION]... [ FILE | ARG1 ARG2 ]',
    run: runUsers,
  },
  {
    name: 'users',
    usage: 'users',
    gnuUsage: 'Usage: users [OPTION]... [FILE]',
    run: runUsers,
  },
  { name: 'getent', readsOwnWords: true, run: runGetent },
];
