/** mountpoint, mknod, whereis, hostid and getconf. Models util-linux, coreutils, glibc and BusyBox. */
import { wordTable } from '../../../lib/base/index.ts';
import { applyMode, errnoText, onlineCpus, sys, SysError, type Sys } from '../../kernel/index.ts';
import { mounts } from './mounts.ts';
import { resolvePath } from './paths.ts';
import { type Context, type Tool } from '../tool.ts';

function* runMountpoint(tool: Context): Sys<number> {
  const { flags, operands } = yield* tool.options({
    short: tool.busybox ? 'qdnx' : 'qdx',
    refused: 'x',
    long: { quiet: 'q', 'fs-devno': 'd', devno: 'x', nofollow: 'nofollow' },
  });
  if (operands.length !== 1) {
    if (tool.busybox) yield* tool.usage();
    yield* tool.usage('bad usage');
  }
  const path = operands[0]!;
  const stat = yield* sys.attempt(sys.stat(path));
  const isFolder = !(stat instanceof SysError) && stat.type === 'dir';
  if (stat instanceof SysError || (tool.busybox && !isFolder)) {
    const reason = stat instanceof SysError ? errnoText(stat.errno) : 'Not a directory';
    if (!flags.has('q')) yield* tool.say(`mountpoint: ${path}: ${reason}\n`);
    return 1;
  }
  const real = yield* resolvePath(path, true);
  const isMounted = (yield* mounts()).some((mount) => mount.target === real);
  if (flags.has('d') && isMounted)
    yield* tool.print(`${Math.floor(stat.dev / 256)}:${stat.dev % 256}\n`);
  else if (!flags.has('q'))
    yield* tool.print(`${path} is ${isMounted ? '' : 'not '}a mountpoint\n`);
  return isMounted ? 0 : tool.busybox ? 1 : 32;
}

function* runMknod(tool: Context): Sys<number> {
  const { values, operands } = yield* tool.options({
    short: 'm:Z',
    long: { mode: '=m', context: '?Z' },
  });
  const [path, type, ...numbers] = operands;
  const isFifo = type === 'p';
  const wanted = isFifo ? 0 : 2;
  const isKnown = type !== undefined && /^[bcup]$/.test(type);
  if (tool.busybox && (!isKnown || numbers.length !== wanted)) yield* tool.usage();
  const needs = (what: string) =>
    `missing operand${what}${type === undefined ? '' : '\nSpecial files require major and minor device numbers.'}`;
  if (path === undefined) return yield* tool.usage('missing operand');
  if (type === undefined || (!isFifo && numbers.length < 2))
    yield* tool.usage(needs(` after '${operands.at(-1)!}'`));
  if (numbers.length > wanted) {
    const why = isFifo ? '\nFifos do not have major and minor device numbers.' : '';
    yield* tool.usage(`extra operand '${numbers[wanted]!}'${why}`);
  }
  if (!isKnown) yield* tool.usage(`invalid device type '${type!}'`);
  const mode = applyMode(values.get('m') ?? '666', { mode: 0o666, isDirectory: false });
  if (mode === undefined) yield* tool.fail('invalid mode');
  if (type === 'b') yield* tool.notSimulated('b: block devices');
  const [major = 0, minor = 0] = numbers.map(Number);
  const made = yield* sys.attempt(
    isFifo ? sys.mkfifo(path) : sys.mkchar(path, major * 256 + minor),
  );
  if (made instanceof SysError) yield* tool.fail(`${path}: ${errnoText(made.errno)}`);
  if (values.has('m')) yield* sys.chmod(path, mode!);
  return 0;
}

const BINARIES =
  '/usr/bin /usr/sbin /usr/lib /lib /etc /usr/games /usr/local/bin /usr/local/sbin /usr/local/etc /usr/local/lib'.split(
    ' ',
  );

function* runWhereis(tool: Context): Sys<number> {
  const { flags, operands } = yield* tool.options({ short: 'bmsul' });
  if (flags.has('l')) {
    for (const folder of BINARIES)
      if (yield* sys.exists(folder)) yield* tool.print(`bin: ${folder}\n`);
    return 0;
  }
  if (operands.length === 0) {
    yield* tool.say("whereis: not enough arguments\nTry 'whereis --help' for more information.\n");
    return 1;
  }
  const showsBinaries = flags.has('b') || !(flags.has('m') || flags.has('s'));
  for (const name of operands) {
    const found: string[] = [];
    for (const folder of showsBinaries ? BINARIES : []) {
      const stat = yield* sys.attempt(sys.stat(`${folder}/${name}`));
      if (!(stat instanceof SysError)) found.push(`${folder}/${name}`);
    }
    yield* tool.print(`${name}:${found.map((path) => ` ${path}`).join('')}\n`);
  }
  return 0;
}

/** glibc derives the host ID from the hostname's IP address, with its halves swapped. */
function* runHostid(tool: Context): Sys<number> {
  const { nodename } = yield* sys.uname();
  const found = yield* sys.attempt(sys.resolve(nodename));
  const address = found instanceof SysError ? undefined : found.addresses[0];
  const [a = 0, b = 0, c = 0, d = 0] = (address ?? '0.0.0.0').split('.').map(Number);
  yield* tool.print(`${[b, a, d, c].map((n) => n.toString(16).padStart(2, '0')).join('')}\n`);
  return 0;
}

const SETTINGS: Readonly<Record<string, string>> = wordTable({
  ARG_MAX: '2097152',
  CHAR_BIT: '8',
  CHILD_MAX: '63444',
  CLK_TCK: '100',
  HOST_NAME_MAX: '64',
  INT_MAX: '2147483647',
  IOV_MAX: '1024',
  LINE_MAX: '2048',
  LOGIN_NAME_MAX: '256',
  LONG_BIT: '64',
  NAME_MAX: '255',
  OPEN_MAX: '1024',
  PAGESIZE: '4096',
  PAGE_SIZE: '4096',
  PATH: '/bin:/usr/bin',
  PATH_MAX: '4096',
  PIPE_BUF: '4096',
  GNU_LIBC_VERSION: 'glibc 2.36',
  GNU_LIBPTHREAD_VERSION: 'NPTL 2.36',
});

function* runGetconf(tool: Context): Sys<number> {
  const { operands } = yield* tool.options({ short: 'av:' });
  const [name] = operands;
  const usage =
    'Usage: getconf [-v specification] variable_name [pathname]\n       getconf -a [pathname]\n';
  if (name === undefined) {
    yield* tool.say(usage);
    return 2;
  }
  const meminfo = /^_?(PHYS|AVPHYS)_PAGES$/.exec(name);
  if (/^_?NPROCESSORS_(ONLN|CONF)$/.test(name)) {
    yield* tool.print(`${yield* onlineCpus()}\n`);
  } else if (meminfo) {
    const text = yield* sys.readText('/proc/meminfo');
    const field = meminfo[1] === 'PHYS' ? 'MemTotal' : 'MemFree';
    yield* tool.print(
      `${Math.floor(Number(new RegExp(`^${field}:\\s+(\\d+)`, 'm').exec(text)?.[1] ?? 0) / 4)}\n`,
    );
  } else if (SETTINGS[name] === undefined) {
    yield* tool.say(`getconf: Unrecognized variable \`${name}'\n`);
    return 2;
  } else yield* tool.print(`${SETTINGS[name]}\n`);
  return 0;
}

export const PLACE_TOOLS: readonly Tool[] = [
  {
    name: 'mountpoint',
    usage: 'mountpoint [-q] { [-dn] DIR | -x DEVICE }',
    gnuUsage: '\nUsage:\n mountpoint [-qd] /path/to/directory',
    run: runMountpoint,
  },
  {
    name: 'mknod',
    authors: 'David MacKenzie',
    usage: 'mknod [-m MODE] NAME TYPE [MAJOR MINOR]',
    gnuUsage: 'Usage: mknod [OPTION]... NAME TYPE [MAJOR MINOR]',
    run: runMknod,
  },
  {
    name: 'whereis',
    gnuUsage: '\nUsage:\n whereis [options] [-BMS <dir>... -f] <name>',
    only: 'gnu',
    run: runWhereis,
  },
  {
    name: 'hostid',
    authors: 'Jim Meyering',
    usage: 'hostid',
    gnuUsage: 'Usage: hostid [OPTION]',
    readsOwnWords: true,
    run: runHostid,
  },
  { name: 'getconf', only: 'gnu', run: runGetconf },
];
