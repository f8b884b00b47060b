/** pstree, lsof and fuser: process ancestry and open files. Models psmisc 23.6 and lsof 4.95. */
import { wordTable } from '../../../lib/base/index.ts';
import { sys, SysError, type Sys } from '../../kernel/index.ts';
import { asksForUtf8, normalizePath } from '../../shell/index.ts';
import { readNames, userName } from '../files/owners.ts';
import { statOrNone } from '../files/paths.ts';
import { readProcesses, type Row } from './processes.ts';
import type { Context, Tool } from '../tool.ts';

interface Branch {
  readonly text: string;
  readonly children: readonly Branch[];
  readonly count: number;
}

const ASCII = { first: '-+-', only: '---', next: ' |-', last: ' `-', pass: ' | ', none: '   ' };
const LINES = { first: '─┬─', only: '───', next: ' ├─', last: ' └─', pass: ' │ ', none: '   ' };

/** Identical subtrees are drawn once, with a count. */
function branchOf(row: Row, rows: readonly Row[], withPid: boolean, depth = 0): Branch {
  const name = row.comm;
  const below = depth > 200 ? [] : rows.filter((each) => each.ppid === row.pid);
  const children = below.map((each) => branchOf(each, rows, withPid, depth + 1));
  children.sort((a, b) => (a.text < b.text ? -1 : a.text > b.text ? 1 : 0));
  const merged = new Map<string, Branch>();
  for (const child of children) {
    const key = withPid ? String(merged.size) : JSON.stringify(child);
    const known = merged.get(key);
    merged.set(key, known ? { ...known, count: known.count + 1 } : child);
  }
  return { text: withPid ? `${name}(${row.pid})` : name, children: [...merged.values()], count: 1 };
}

function drawn(branch: Branch, signs: typeof ASCII): string[] {
  const [open, close] = branch.count > 1 ? [`${branch.count}*[`, ']'] : ['', ''];
  const head = open + branch.text;
  const { children } = branch;
  if (children.length === 0) return [head + close];
  const lines: string[] = [];
  const pad = ' '.repeat(head.length);
  children.forEach((child, i) => {
    const isLast = i === children.length - 1;
    const start = i === 0 ? (isLast ? signs.only : signs.first) : isLast ? signs.last : signs.next;
    drawn(child, signs).forEach((line, k) => {
      const before = k === 0 ? start : isLast ? signs.none : signs.pass;
      lines.push((i === 0 && k === 0 ? head : pad) + before + line);
    });
  });
  lines[lines.length - 1] += close;
  return lines;
}

function* runPstree(tool: Context): Sys<number> {
  const { flags, operands } = yield* tool.options({ short: 'acglnpuhAGUTsV' });
  const rows = yield* readProcesses();
  const start = rows.find((row) => row.pid === Number(operands[0] ?? 1));
  const roots = start ? [start] : rows.filter((row) => !rows.some(({ pid }) => pid === row.ppid));
  const isWide = !tool.busybox && !flags.has('A') && asksForUtf8((name) => tool.env[name]);
  for (const root of roots) {
    const branch = branchOf(root, rows, flags.has('p'));
    yield* tool.print(`${drawn(branch, isWide ? LINES : ASCII).join('\n')}\n`);
  }
  return 0;
}

interface Held {
  readonly row: Row;
  readonly fd: string;
  readonly path: string;
}

/** Returns the processes' open files, read from /proc. */
function* openFiles(rows: readonly Row[]): Sys<Held[]> {
  const held: Held[] = [];
  for (const row of rows) {
    for (const [fd, name] of [
      ['cwd', 'cwd'],
      ['rtd', 'root'],
      ['txt', 'exe'],
    ] as const) {
      const path = yield* sys.attempt(sys.readlink(`/proc/${row.pid}/${name}`));
      if (!(path instanceof SysError) && path !== '') held.push({ row, fd, path });
    }
    const entries = yield* sys.attempt(sys.readdir(`/proc/${row.pid}/fd`));
    for (const { name } of entries instanceof SysError ? [] : entries) {
      const path = yield* sys.attempt(sys.readlink(`/proc/${row.pid}/fd/${name}`));
      if (!(path instanceof SysError)) held.push({ row, fd: `${name}u`, path });
    }
  }
  return held;
}

const KINDS: Readonly<Record<string, string>> = wordTable({
  dir: 'DIR',
  char: 'CHR',
  fifo: 'FIFO',
  block: 'BLK',
});

function* readListeners() {
  const { sockets } = yield* sys.netinfo();
  return sockets
    .filter(({ state }) => state === 'LISTEN')
    .map(({ local, protocol, pid = 0, program = '' }) => ({ ...local, protocol, pid, program }));
}

function* listSockets(tool: Context, port: string | undefined): Sys<number> {
  const listeners = yield* readListeners();
  const rows = new Map((yield* readProcesses()).map((row) => [row.pid, row]));
  const names = yield* readNames();
  const shown = listeners.filter(
    (listener) => port === undefined || listener.port === Number(port),
  );
  if (shown.length === 0) return 1;
  yield* tool.print('COMMAND  PID USER   FD   TYPE DEVICE SIZE/OFF NODE NAME\n');
  for (const { pid, program, address, port: at, protocol } of shown) {
    const row = rows.get(pid);
    const command = (row?.comm ?? program).slice(0, 9).padEnd(7);
    const user = userName(names, row?.uid ?? 0);
    const place = address === '0.0.0.0' || address === '::' ? '*' : address;
    const state = protocol === 'tcp' ? ' (LISTEN)' : '';
    yield* tool.print(
      `${command} ${String(pid).padStart(4)} ${user.padEnd(5)}   3u  IPv4  ${20_000 + at}      0t0  ${protocol.toUpperCase()} ${place}:${at}${state}\n`,
    );
  }
  return 0;
}

function* runLsof(tool: Context): Sys<number> {
  const { flags, values, operands } = yield* tool.options({ short: 'i::nPp:tu:c:a+D:' });
  if (flags.has('i')) {
    const what = values.get('i') ?? operands[0];
    return yield* listSockets(tool, /:(\d+)$/.exec(what ?? '')?.[1]);
  }
  const all = yield* readProcesses();
  const chosen = values.get('p')?.split(',').map(Number);
  const held = yield* openFiles(chosen ? all.filter(({ pid }) => chosen.includes(pid)) : all);
  const cwd = yield* sys.getcwd();
  const paths = operands.map((path) => normalizePath(cwd, path));
  const shown = held.filter(({ path }) => paths.length === 0 || paths.includes(path));
  if (flags.has('t')) {
    const pids = [...new Set(shown.map(({ row }) => row.pid))];
    yield* tool.print(pids.map((pid) => `${pid}\n`).join(''));
    return pids.length > 0 ? 0 : 1;
  }
  if (tool.busybox) {
    for (const { row, path } of shown)
      yield* tool.print(`${row.pid}\t${row.argv[0] ?? row.comm}\t${path}\n`);
    return 0;
  }
  if (shown.length === 0) return 1;
  const names = yield* readNames();
  yield* tool.print('COMMAND  PID USER   FD   TYPE DEVICE SIZE/OFF NODE NAME\n');
  for (const { row, fd, path } of shown) {
    const stat = yield* statOrNone(path);
    const type = path.startsWith('socket:') ? 'sock' : (KINDS[stat?.type ?? 'fifo'] ?? 'REG');
    const device = stat ? `${stat.dev >> 8},${stat.dev & 255}` : '0,13';
    yield* tool.print(
      `${row.comm.slice(0, 9).padEnd(7)} ${String(row.pid).padStart(4)} ${userName(names, row.uid).padEnd(5)} ${fd.padStart(4)}  ${type.padStart(4)} ` +
        `${device.padStart(6)} ${String(stat?.size ?? '0t0').padStart(8)} ${String(stat?.ino ?? '').padStart(4)} ${path}\n`,
    );
  }
  return 0;
}

function* runFuser(tool: Context): Sys<number> {
  const { flags, operands } = yield* tool.options({ short: 'kmvn:sai46' });
  const rows = yield* readProcesses();
  const own = yield* sys.getpid();
  let hasAny = false;
  for (const word of operands) {
    const [, port, protocol] = /^(\d+)\/(tcp|udp)$/.exec(word) ?? [];
    const path = normalizePath(yield* sys.getcwd(), word);
    let pids: number[];
    if (port !== undefined) {
      const listeners = yield* readListeners();
      pids = listeners
        .filter((each) => each.port === Number(port) && each.protocol === protocol)
        .map(({ pid }) => pid);
    } else {
      if (!(yield* statOrNone(path))) {
        yield* tool.say(`Specified filename ${word} does not exist.\n`);
        continue;
      }
      pids = (yield* openFiles(rows))
        .filter((each) => each.path === path)
        .map(({ row }) => row.pid);
    }
    const found = [...new Set(pids)].filter((pid) => pid !== own && pid > 0);
    if (found.length === 0) continue;
    hasAny = true;
    if (!tool.busybox) yield* tool.say(`${port === undefined ? path : word}:`.padEnd(21));
    yield* tool.print(
      `${found.map((pid) => String(pid).padStart(tool.busybox ? 0 : 6)).join(tool.busybox ? ' ' : '')}\n`,
    );
    if (flags.has('k')) for (const pid of found) yield* sys.kill(pid, 'KILL');
  }
  return hasAny ? 0 : 1;
}

export const HOLDING_TOOLS: readonly Tool[] = [
  {
    name: 'pstree',
    usage: 'pstree [-p] [PID|USER]',
    run: runPstree,
  },
  { name: 'lsof', usage: 'lsof', run: runLsof },
  {
    name: 'fuser',
    usage: 'fuser [-msk46] [-SIGNAL] FILE or PORT/PROTO',
    run: runFuser,
  },
];
