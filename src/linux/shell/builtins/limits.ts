/** ulimit. Models bash `ulimit.def`, dash `miscbltin.c` and BusyBox `shell_common.c`. */
import { errnoText, sys, SysError, type ResourceName, type Sys } from '../../kernel/index.ts';
import type { Shell } from '../exec/shell.ts';
import { invalidOption, type Builtin } from './builtin.ts';

interface Row {
  readonly letter: string;
  readonly resource: ResourceName;
  /** Size of one displayed unit, in bytes or the resource's base unit. */
  readonly unit: number;
  /** The limit's name and unit as bash's `ulimit -a` prints them. */
  readonly bash: readonly [string, string];
  readonly ash: string;
  readonly dash?: readonly [string, string];
}

function row(
  letter: string,
  resource: ResourceName,
  unit: number,
  bash: readonly [string, string],
  ash: string,
  dash?: readonly [string, string],
): Row {
  return { letter, resource, unit, bash, ash, ...(dash ? { dash } : {}) };
}

const ROWS: readonly Row[] = [
  row('R', 'rttime', 1, ['real-time non-blocking time', 'microseconds'], ''),
  row('c', 'core', 512, ['core file size', 'blocks'], 'core file size (blocks)', [
    'c',
    'coredump(blocks)',
  ]),
  row('d', 'data', 1024, ['data seg size', 'kbytes'], 'data seg size (kb)', ['d', 'data(kbytes)']),
  row('e', 'nice', 1, ['scheduling priority', ''], 'scheduling priority'),
  row('f', 'fsize', 512, ['file size', 'blocks'], 'file size (blocks)', ['f', 'file(blocks)']),
  row('i', 'sigpending', 1, ['pending signals', ''], 'pending signals'),
  row('l', 'memlock', 1024, ['max locked memory', 'kbytes'], 'max locked memory (kb)', [
    'l',
    'locked memory(kbytes)',
  ]),
  row('m', 'rss', 1024, ['max memory size', 'kbytes'], 'max memory size (kb)', [
    'm',
    'memory(kbytes)',
  ]),
  row('n', 'nofile', 1, ['open files', ''], 'open files', ['n', 'nofiles']),
  row('q', 'msgqueue', 1, ['POSIX message queues', 'bytes'], 'POSIX message queues (bytes)'),
  row('r', 'rtprio', 1, ['real-time priority', ''], 'real-time priority', ['r', 'rtprio']),
  row('s', 'stack', 1024, ['stack size', 'kbytes'], 'stack size (kb)', ['s', 'stack(kbytes)']),
  row('t', 'cpu', 1, ['cpu time', 'seconds'], 'cpu time (seconds)', ['t', 'time(seconds)']),
  row('u', 'nproc', 1, ['max user processes', ''], 'max user processes', ['p', 'process']),
  row('v', 'as', 1024, ['virtual memory', 'kbytes'], 'virtual memory (kb)', [
    'v',
    'vmemory(kbytes)',
  ]),
  row('x', 'locks', 1, ['file locks', ''], 'file locks', ['w', 'locks']),
];
/** dash lists the limits in its own order. */
const DASH_ORDER = ['t', 'f', 'd', 's', 'c', 'm', 'l', 'p', 'n', 'v', 'w', 'r'];
const USAGE = 'ulimit [-SHabcdefiklmnpqrstuvxPRT] [limit]';

const letterOf = (sh: Shell, r: Row) => (sh.dialect === 'dash' ? r.dash?.[0] : r.letter);

function rowsOf(sh: Shell): readonly Row[] {
  if (sh.isBash) return ROWS;
  if (sh.dialect === 'ash') return ROWS.filter((r) => r.ash !== '');
  return DASH_ORDER.map((letter) => ROWS.find((r) => r.dash?.[0] === letter)!);
}

function label(sh: Shell, r: Row): string {
  if (sh.dialect === 'dash') return `${r.dash![1].padEnd(20)} `;
  if (sh.dialect === 'ash') return `${r.ash.padEnd(32)}(-${r.letter}) `;
  const [name, unit] = r.bash;
  const tail = unit === '' ? `(-${r.letter})` : `(${unit}, -${r.letter})`;
  return `${name.padEnd(20)}${tail.padStart(20)} `;
}

function* valueText(r: Row, hard: boolean): Sys<string> {
  const value = (yield* sys.prlimit(r.resource))[hard ? 1 : 0];
  return value === Infinity ? 'unlimited' : String(Math.floor(value / r.unit));
}

/**
 * The `ulimit` builtin. Its options may be separate or combined (`-S -n`, `-Sn`), and are followed by at most
 * one limit.
 */
function* ulimit(sh: Shell, argv: readonly string[]): Sys<number> {
  const rows = rowsOf(sh);
  const chosen: Row[] = [];
  let at = 1;
  let all = false;
  let which = '';
  for (; argv[at]?.startsWith('-') && argv[at] !== '-'; at++) {
    for (const letter of argv[at]!.slice(1)) {
      const found = rows.find((r) => letterOf(sh, r) === letter);
      if (found) chosen.push(found);
      else if (letter === 'a') all = true;
      else if (letter === 'S' || letter === 'H') which += letter;
      else return yield* invalidOption(sh, `-${letter}`, USAGE);
    }
  }
  const hard = which === 'H';
  if (all || (chosen.length > 1 && sh.dialect !== 'dash')) {
    for (const r of all ? rows : chosen)
      yield* sys.write(1, `${label(sh, r)}${yield* valueText(r, hard)}\n`);
    return 0;
  }
  const target = chosen.at(-1) ?? ROWS.find((r) => r.letter === 'f')!;
  const text = argv[at];
  if (text !== undefined) return yield* change(sh, target, text, which);
  yield* sys.write(1, `${yield* valueText(target, hard)}\n`);
  return 0;
}

function* change(sh: Shell, r: Row, text: string, which: string): Sys<number> {
  const [soft, hard] = yield* sys.prlimit(r.resource);
  const named = { unlimited: Infinity, hard, soft }[text];
  if (named === undefined && !/^[0-9]+$/.test(text)) {
    if (sh.isBash) yield* sh.complain(`${text}: invalid number`);
    else if (sh.dialect === 'dash') yield* sh.complain('bad number');
    else yield* sh.stderr(`ash: invalid number '${text}'\n`);
    return sh.dialect === 'dash' ? 2 : 1;
  }
  const value = named ?? Number(text) * r.unit;
  const failed = yield* sys.attempt(
    sys.prlimit(r.resource, [which === 'H' ? soft : value, which === 'S' ? hard : value]),
  );
  if (failed instanceof SysError) {
    const reason = errnoText(failed.errno);
    if (sh.isBash) yield* sh.complain(`${r.bash[0]}: cannot modify limit: ${reason}`);
    else if (sh.dialect === 'dash') yield* sh.complain(`error setting limit (${reason})`);
    else yield* sh.stderr(`${sh.applet}: error setting limit: ${reason}\n`);
    return sh.dialect === 'dash' ? 2 : 1;
  }
  return 0;
}

export const LIMIT_BUILTINS: readonly Builtin[] = [{ name: 'ulimit', run: ulimit }];
