/** grep, egrep, fgrep. Models GNU grep 3.8 and BusyBox `grep.c`. */
import { LinearRegExp } from '../../../lib/base/index.ts';
import { deeper, errnoText, sys, SysError, type Sys } from '../../kernel/index.ts';
import {
  bytesOf,
  readBytes,
  escapeRegExp,
  compilePattern,
  linearRegex,
  translateRegex,
  RegexFault,
  append,
} from '../../shell/index.ts';
import { joinPath, statOrNone } from '../files/paths.ts';
import { BY_LINES, eachChunk } from '../stream.ts';
import { linesOf, ToolExit, type Context, type Options, type Tool } from '../tool.ts';

interface Search {
  readonly tool: Context;
  readonly expressions: readonly RegExp[];
  readonly flags: ReadonlySet<string>;
  readonly before: number;
  readonly after: number;
  readonly max: number;
  readonly options: Options;
  /**
   * True if no path was given. The current directory is then searched, but its name is omitted from the
   * output.
   */
  readonly isImplied: boolean;
  titled: boolean;
  found: boolean;
  readonly color: boolean;
}

const LONG = {
  'ignore-case': 'i',
  'invert-match': 'v',
  count: 'c',
  'line-number': 'n',
  'files-with-matches': 'l',
  'files-without-match': 'L',
  'only-matching': 'o',
  quiet: 'q',
  silent: 'q',
  recursive: 'r',
  'word-regexp': 'w',
  'line-regexp': 'x',
  'extended-regexp': 'E',
  'fixed-strings': 'F',
  'basic-regexp': 'G',
  'perl-regexp': 'P',
  'no-messages': 's',
  'no-filename': 'h',
  'with-filename': 'H',
  regexp: '=e',
  file: '=f',
  'max-count': '=m',
  'after-context': '=A',
  'before-context': '=B',
  context: '=C',
  include: '=include',
  exclude: '=exclude',
  'exclude-dir': '=exclude-dir',
  color: '?color',
  colour: '?color',
  text: 'a',
  'byte-offset': 'b',
  'initial-tab': 'T',
  label: '=label',
  directories: '=d',
  'line-buffered': 'u',
};

// eslint-disable-next-line require-yield -- only throws, but callers need a generator for `yield*`
function* stop(status: number): Sys<never> {
  throw new ToolExit(status);
}

function* patterns(tool: Context, options: Options, operands: string[]): Sys<string[]> {
  const list: string[] = [];
  for (const [name, value] of options.all) {
    if (name === 'e') append(list, value!.split('\n'));
    if (name === 'f') {
      const text = yield* tool.inputText(value!);
      if (text === undefined) return yield* stop(2);
      append(list, linesOf(text));
    }
  }
  if (!options.flags.has('e') && !options.flags.has('f')) {
    const first = operands.shift();
    if (first === undefined) {
      if (tool.busybox) yield* tool.usage();
      yield* sys.write(2, `${GNU_USAGE}\nTry 'grep --help' for more information.\n`);
      return yield* stop(2);
    }
    append(list, first.split('\n'));
  }
  return list;
}

function* compile(
  tool: Context,
  list: readonly string[],
  flags: ReadonlySet<string>,
): Sys<RegExp[]> {
  const out: RegExp[] = [];
  for (const text of list.map((pattern) => tool.units(pattern))) {
    try {
      const alone: string[] = [];
      out.push(compileOne(tool, text, flags, (operator) => alone.push(operator)));
      for (const operator of alone)
        yield* tool.say(`grep: warning: ${operator} at start of expression\n`);
    } catch (error) {
      if (!(error instanceof SyntaxError)) throw error;
      const known = error instanceof RegexFault && (tool.busybox || text !== '[');
      const reason = known ? error.textOn(tool.busybox) : 'Invalid regular expression';
      yield* sys.write(2, `grep: ${tool.busybox ? `bad regex '${text}': ` : ''}${reason}\n`);
      return yield* stop(2);
    }
  }
  return out;
}

function compileOne(
  tool: Context,
  text: string,
  flags: ReadonlySet<string>,
  warn: (operator: string) => void,
): RegExp {
  const isFixed = flags.has('F') || tool.name === 'fgrep';
  const isExtended = flags.has('E') || tool.name === 'egrep';
  const isPerl = flags.has('P');
  // The text before \K must match but is not included in the match.
  const perl = text.replace(/^([\s\S]*)\\K/, '(?<=$1)');
  let source = isFixed
    ? escapeRegExp(text)
    : isPerl
      ? perl
      : translateRegex(
          text,
          `${tool.busybox ? 'busybox' : 'grep'}${isExtended ? ' -E' : ''}`,
          warn,
        );
  if (flags.has('x')) source = `^(?:${source})$`;
  else if (flags.has('w')) source = `(?<!\\w)(?:${source})(?!\\w)`;
  const letters = flags.has('i') || flags.has('y') ? 'gi' : 'g';
  return isPerl ? new LinearRegExp(source, letters) : linearRegex(source, letters);
}

function test(search: Search, line: string): boolean {
  const hit = search.expressions.some((e) => {
    e.lastIndex = 0;
    return e.test(line);
  });
  return hit !== search.flags.has('v');
}

function spans(search: Search, line: string): [number, number][] {
  const all: [number, number][] = [];
  for (const e of search.expressions) {
    e.lastIndex = 0;
    for (const match of line.matchAll(e))
      if (match[0] !== '') all.push([match.index, match.index + match[0].length]);
  }
  all.sort((a, b) => a[0] - b[0] || b[1] - a[1]);
  const out: [number, number][] = [];
  for (const span of all) if (out.length === 0 || span[0] >= out.at(-1)![1]) out.push(span);
  return out;
}

/** Maximum line length. A longer line (such as all of /dev/zero) would exceed the node's memory. */
const LINE_MAX = 1 << 24;

/**
 * Decides whether to search the buffered lines, read more or stop. `pending` is the buffer, and `text` is the
 * part of it that was just read.
 */
function* begun(
  search: Search,
  name: string,
  text: string,
  pending: string,
): Sys<'lines' | 'read on' | 'stop'> {
  const { tool, flags } = search;
  if (text.includes('\0') && !tool.busybox && !flags.has('a')) {
    yield* searchBinary(search, name, pending);
    return 'stop';
  }
  if (text.includes('\n')) return 'lines';
  if (pending.length <= LINE_MAX) return 'read on';
  yield* tool.flush();
  yield* sys.write(2, tool.busybox ? 'grep: out of memory\n' : 'grep: memory exhausted\n');
  tool.status = 2;
  return 'stop';
}

/** The prefix of an output line: filename, line number and byte offset. */
function lineHead(
  search: Search,
  name: string,
  mark: string,
  line: number,
  offset: number,
): string {
  const { flags } = search;
  const sign = paint(search, mark, '36');
  const parts = [
    search.titled ? paint(search, name, '35') + sign : '',
    flags.has('n') ? paint(search, String(line), '32') + sign : '',
    flags.has('b') ? paint(search, String(offset), '32') + sign : '',
    flags.has('T') ? '\t' : '',
  ];
  return parts.join('');
}

/** The progress in one file. */
interface Position {
  count: number;
  number: number;
  offset: number;
  pending: string;
  lastShown: number;
  afterLeft: number;
  readonly recent: { readonly line: string; readonly number: number; readonly offset: number }[];
}

/** Makes the function that searches a file's next line, and returns whether to go on. */
function lineSearcher(search: Search, name: string, at: Position): (line: string) => Sys<boolean> {
  const { tool, flags } = search;
  const head = (mark: string, n: number, offset = at.offset) =>
    lineHead(search, name, mark, n, offset);
  const context =
    search.before > 0 || search.after > 0 || (!tool.busybox && /[ABC]/.test([...flags].join('')));
  return function* (line: string): Sys<boolean> {
    at.number++;
    if (!test(search, line)) {
      if (at.afterLeft > 0) {
        at.afterLeft--;
        at.lastShown = at.number;
        yield* tool.print(`${head('-', at.number)}${line}\n`);
      }
      at.recent.push({ line, number: at.number, offset: at.offset });
      if (at.recent.length > search.before) at.recent.shift();
      return true;
    }
    at.count++;
    search.found = true;
    if (['q', 'l', 'L'].some((letter) => flags.has(letter))) return false;
    if (!flags.has('c')) {
      const from = at.recent[0]?.number ?? at.number;
      if (context && at.lastShown > 0 && from > at.lastShown + 1) yield* tool.print('--\n');
      for (const one of at.recent.filter((each) => each.number > at.lastShown))
        yield* tool.print(`${head('-', one.number, one.offset)}${one.line}\n`);
      if (flags.has('o')) {
        if (!flags.has('v'))
          for (const [a, b] of spans(search, line))
            yield* tool.print(
              `${head(':', at.number, at.offset + a)}${paint(search, line.slice(a, b), '1;31')}\n`,
            );
      } else yield* tool.print(`${head(':', at.number)}${highlight(search, line)}\n`);
      at.lastShown = at.number;
      at.afterLeft = search.after;
    }
    at.recent.length = 0;
    return at.count < search.max || at.afterLeft > 0;
  };
}

function* searchText(search: Search, name: string, fd: number): Sys<void> {
  const { tool, flags } = search;
  const at: Position = {
    count: 0,
    number: 0,
    offset: 0,
    pending: '',
    lastShown: 0,
    afterLeft: 0,
    recent: [],
  };
  const handle = lineSearcher(search, name, at);
  let go = search.max > 0;
  let isStopped = false;
  const take = function* (bytes: Uint8Array): Sys<boolean> {
    const text = tool.units(readBytes(bytes));
    at.pending += text;
    const next = yield* begun(search, name, text, at.pending);
    isStopped = next === 'stop';
    if (next !== 'lines') return !isStopped;
    const lines = at.pending.split('\n');
    at.pending = lines.pop()!;
    for (const whole of lines) {
      go = yield* handle(tool.busybox ? beforeNul(whole) : whole);
      if (flags.has('b')) at.offset += bytesOf(whole).length + 1;
      go &&= at.count < search.max || at.afterLeft > 0;
      if (!go) break;
    }
    yield* tool.flush();
    return go;
  };
  const error = go && (yield* eachChunk(tool, fd, { states: [at], cost: BY_LINES, take }));
  if (error) throw error;
  // A clone skips the chunks whose matches set this.
  search.found ||= at.count > 0;
  if (isStopped) return;
  if (go && at.pending !== '') yield* handle(at.pending);
  yield* finishFile(search, name, at.count);
}

/** BusyBox treats a line as ending at its first NUL. */
const beforeNul = (line: string): string => line.replace(/\0[\s\S]*/, '');

function* searchBinary(search: Search, name: string, text: string): Sys<void> {
  const { flags } = search;
  const count = flags.has('I') ? 0 : linesOf(text).filter((line) => test(search, line)).length;
  search.found ||= count > 0;
  if (/[clL]/.test([...flags].join(''))) return yield* finishFile(search, name, count);
  if (flags.has('q') || count === 0) return;
  yield* search.tool.flush();
  yield* sys.write(2, `grep: ${name}: binary file matches\n`);
}

function* finishFile(search: Search, name: string, count: number): Sys<void> {
  const { tool, flags } = search;
  if (flags.has('q')) return;
  if (flags.has('l') && count > 0) yield* tool.print(`${name}\n`);
  else if (flags.has('L') && count === 0) yield* tool.print(`${name}\n`);
  else if (flags.has('c') && !flags.has('l') && !flags.has('L'))
    yield* tool.print(`${search.titled ? `${name}:` : ''}${count}\n`);
}

const paint = (search: Search, text: string, code: string) =>
  search.color ? `\x1b[${code}m\x1b[K${text}\x1b[m\x1b[K` : text;

function highlight(search: Search, line: string): string {
  if (!search.color || search.flags.has('v')) return line;
  let out = '';
  let at = 0;
  for (const [a, b] of spans(search, line)) {
    out += line.slice(at, a) + paint(search, line.slice(a, b), '01;31');
    at = b;
  }
  return out + line.slice(at);
}

function* searchPath(search: Search, path: string, named: boolean): Sys<void> {
  const { tool, flags, options } = search;
  if (path === '-' && named) {
    yield* searchText(search, options.values.get('label') ?? '(standard input)', 0);
    return;
  }
  const stat = yield* statOrNone(path);
  if (stat?.type === 'dir') {
    if (!flags.has('r') && !flags.has('R')) {
      if (options.values.get('d') === 'skip') return;
      if (!flags.has('s') && !tool.busybox) yield* sys.write(2, `grep: ${path}: Is a directory\n`);
      tool.status = tool.busybox ? tool.status : 2;
      return;
    }
    const entries = [...(yield* sys.readdir(path))].filter(
      (e) => e.name !== '.' && e.name !== '..',
    );
    for (const entry of entries) {
      if (entry.type === 'dir' && matchesAny(options, 'exclude-dir', entry.name)) continue;
      if (entry.type === 'symlink' && !flags.has('R')) continue;
      yield* deeper(searchPath(search, joinPath(path, entry.name), false));
    }
    return;
  }
  const base = path.replace(/^.*\//, '');
  if (!named && options.values.has('include') && !matchesAny(options, 'include', base)) return;
  if (matchesAny(options, 'exclude', base)) return;
  const fd = yield* sys.attempt(sys.open(path, { read: true }));
  if (fd instanceof SysError) {
    if (!flags.has('s')) {
      yield* tool.flush();
      yield* sys.write(2, `grep: ${path}: ${errnoText(fd.errno)}\n`);
    }
    tool.status = 2;
    return;
  }
  yield* searchText(search, search.isImplied ? path.replace(/^\.\//, '') : path, fd);
  yield* sys.close(fd);
}

function matchesAny(options: Options, name: string, text: string): boolean {
  return options.all.some(([n, v]) => n === name && compilePattern(v!, false).test(text));
}

function* run(tool: Context): Sys<number> {
  const options = yield* tool.options({
    short: tool.busybox
      ? 'HhnlLoqvsrRiwFEe:f:xcm:A:B:C:aI'
      : 'EFGPe:f:iyvwxcLlm:oqsbHhnTuzZA:B:C:aIrRD:d:U0123456789',
    // BusyBox accepts --color so that aliases work, but prints no color.
    long: tool.busybox ? { color: '?ignored' } : LONG,
  });
  const operands = [...options.operands];
  const list = yield* patterns(tool, options, operands);
  const expressions = yield* compile(tool, list, options.flags);
  const context = options.all
    .filter(([n]) => /^[0-9]$/.test(n))
    .map(([n]) => n)
    .join('');
  for (const name of ['A', 'B', 'C', 'm']) {
    const value = options.values.get(name);
    if (value === undefined || /^\d+$/.test(value)) continue;
    if (tool.busybox) return yield* tool.fail(`invalid number '${value}'`, 2);
    const reason = `${value}: invalid context length argument`;
    return yield* tool.fail(name === 'm' ? 'invalid max count' : reason, 2);
  }
  const number = (name: string) =>
    Number(options.values.get(name) ?? options.values.get('C') ?? (context || '0'));
  const recursive = options.flags.has('r') || options.flags.has('R');
  const paths = operands.length > 0 ? operands : recursive && !tool.busybox ? ['.'] : ['-'];
  const wanted = options.values.get('color');
  const search: Search = {
    tool,
    expressions,
    flags: options.flags,
    before: number('B'),
    after: number('A'),
    max: options.values.has('m') ? Number(options.values.get('m')) : Infinity,
    options,
    isImplied: operands.length === 0,
    titled: options.flags.has('H') || (!options.flags.has('h') && (paths.length > 1 || recursive)),
    found: false,
    color: wanted === 'always' || ((wanted === 'auto' || wanted === '') && (yield* sys.isatty(1))),
  };
  for (const path of paths) {
    yield* searchPath(search, path, true);
    if (search.found && search.flags.has('q')) return 0;
  }
  if (tool.status === 2) return 2;
  return search.found ? 0 : 1;
}

const GNU_USAGE = 'Usage: grep [OPTION]... PATTERNS [FILE]...';
const usage =
  'grep [-HhnlLoqvsrRiwFE] [-m N] [-A|B|C N] { PATTERN | -e PATTERN... | -f FILE... } [FILE]...';

export const GREP_TOOLS: readonly Tool[] = ['grep', 'egrep', 'fgrep'].map((name) => ({
  name,
  run,
  ...(name === 'grep' ? { usage, byFopen: true } : {}),
  gnuUsage: GNU_USAGE,
  usageLine: GNU_USAGE,
  usageStatus: 2,
  busyboxStatus: 2,
}));
