/** uname, nproc, which, sync, man, chaos: small programs that report on the node. */
import { allowedCpus, installedCpus, type Sys, sys } from '../../kernel/index.ts';
import { dmesg } from './dmesg.ts';
import { LOAD_TOOLS } from './load.ts';
import { statOrNone } from '../files/paths.ts';
import type { Context, Tool } from '../tool.ts';

function* runUname(tool: Context): Sys<number> {
  const { flags, operands } = yield* tool.options({
    short: 'asnrvmpio',
    long: {
      all: 'a',
      'kernel-name': 's',
      nodename: 'n',
      'kernel-release': 'r',
      'kernel-version': 'v',
      machine: 'm',
      'operating-system': 'o',
    },
  });
  if (operands.length > 0) {
    yield* tool.usage(tool.busybox ? undefined : `extra operand '${operands[0]!}'`);
  }
  const u = yield* sys.uname();
  const all: [string, string][] = [
    ['s', u.sysname],
    ['n', u.nodename],
    ['r', u.release],
    ['v', u.version],
    ['m', u.machine],
    ['o', 'GNU/Linux'],
  ];
  const chosen = flags.has('a') ? all : all.filter(([f]) => flags.has(f));
  if (flags.has('p') || flags.has('i')) chosen.push(['p', 'unknown']);
  yield* tool.print(`${(chosen.length > 0 ? chosen : [all[0]!]).map(([, v]) => v).join(' ')}\n`);
  return 0;
}

function* runNproc(tool: Context): Sys<number> {
  const { flags, values } = yield* tool.options({
    short: '',
    long: { all: 'all', ignore: '=ignore' },
  });
  const ignored = values.get('ignore') ?? '0';
  if (!/^\d+$/.test(ignored)) return yield* tool.fail(`invalid number: '${ignored}'`);
  const count = flags.has('all') ? yield* installedCpus() : (yield* allowedCpus()).length;
  yield* tool.print(`${Math.max(1, count - Number(ignored))}\n`);
  return 0;
}

function* runWhich(tool: Context): Sys<number> {
  const { flags, operands } = yield* tool.options({ short: 'as' });
  if (operands.length === 0 && tool.busybox) yield* tool.usage();
  let status = operands.length === 0 ? 1 : 0;
  for (const name of operands) {
    let found = false;
    const dirs = name.includes('/') ? [''] : (tool.env['PATH'] ?? '').split(':');
    for (const dir of dirs) {
      const path = dir === '' ? name : `${dir}/${name}`;
      const stat = yield* statOrNone(path);
      if (stat?.type !== 'file' || (stat.mode & 0o111) === 0) continue;
      yield* tool.print(`${path}\n`);
      found = true;
      if (!flags.has('a')) break;
    }
    if (!found) status = 1;
  }
  return status;
}

// eslint-disable-next-line require-yield -- the simulated sync has no buffered writes to flush
function* runSync(): Sys<number> {
  yield* sys.fsync();
  return 0;
}

function* runArch(tool: Context): Sys<number> {
  yield* tool.print(`${(yield* sys.uname()).machine}\n`);
  return 0;
}

/** BusyBox man finds no page, since none are installed. */
function* runMan(tool: Context): Sys<number> {
  const name = tool.args.find((a) => !a.startsWith('-') && !/^\d$/.test(a));
  if (name === undefined) yield* tool.usage();
  return yield* tool.fail(`no manual entry for '${name!}'`);
}

/** Polling interval for new output from `chaos demo`. */
const ASK_AGAIN_US = 100_000;

function* runChaos(tool: Context): Sys<number> {
  let answer = yield* sys.chaos(tool.args.join(' '));
  let heard = 0;
  while (answer.more) {
    if (answer.text !== '') yield* sys.write(1, answer.text);
    heard += answer.text.length;
    yield* sys.sleep(ASK_AGAIN_US);
    answer = yield* sys.chaos(`demo more ${heard}`);
  }
  if (answer.text !== '')
    yield* sys.write(
      answer.exitCode === 0 ? 1 : 2,
      answer.text.endsWith('\n') ? answer.text : `${answer.text}\n`,
    );
  return answer.exitCode;
}

export const SYSTEM_TOOLS: readonly Tool[] = [
  {
    name: 'uname',
    longNames: true,
    authors: 'David MacKenzie',
    usage: 'uname [-amnrspvio]',
    gnuUsage: 'Usage: uname [OPTION]...',
    run: runUname,
  },
  ...LOAD_TOOLS,
  {
    name: 'nproc',
    longNames: true,
    usage: 'nproc [--all] [--ignore=N]',
    gnuUsage: 'Usage: nproc [OPTION]...',
    run: runNproc,
  },
  {
    name: 'which',
    usage: 'which [-a] COMMAND...',
    run: runWhich,
  },
  {
    name: 'sync',
    usage: 'sync [-df] [FILE]...',
    gnuUsage: 'Usage: sync [OPTION] [FILE]...',
    readsOwnWords: true,
    run: runSync,
  },
  dmesg,
  {
    name: 'arch',
    usage: 'arch',
    gnuUsage: 'Usage: arch [OPTION]...',
    readsOwnWords: true,
    run: runArch,
  },
  {
    name: 'man',
    fixedName: true,
    usage: 'man [-aw] [SECTION] MANPAGE[.SECTION]...',
    run: runMan,
    only: 'busybox',
  },
  { name: 'chaos', plainHelp: true, run: runChaos },
];
