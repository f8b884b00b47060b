/** head and tail, with `tail -f`. Models coreutils `head.c`, `tail.c` and BusyBox. */
import { concatBytes, countLines, wordTable } from '../../../lib/base/index.ts';
import { errnoText, sys, SysError, type Sys } from '../../kernel/index.ts';
import { eachChunk, type Cost } from '../stream.ts';
import { type Context, type Tool } from '../tool.ts';

/** The reads and writes already take their time. */
const COPYING: Cost = { byte: 0 };

interface Count {
  readonly unit: 'lines' | 'bytes';
  readonly number: number;
  /** The count's sign. `head -n -3` prints all but the last 3 lines, and `tail -n +3` starts at line 3. */
  readonly sign: '' | '-' | '+';
}

const FACTORS: Readonly<Record<string, number>> = wordTable({
  b: 512,
  k: 1024,
  K: 1024,
  kB: 1000,
  KB: 1000,
  m: 1 << 20,
  M: 1 << 20,
  MB: 1_000_000,
  G: 1 << 30,
});

function* parseCount(tool: Context, text: string, unit: Count['unit']): Sys<Count> {
  const match = /^([-+]?)(\d+)(b|kB|KB|k|K|MB|m|M|G)?$/.exec(text);
  if (!match) {
    if (tool.busybox) return yield* tool.fail(`invalid number '${text}'`);
    return yield* tool.fail(`invalid number of ${unit}: '${text}'`);
  }
  const number = Number(match[2]) * (FACTORS[match[3] ?? ''] ?? 1);
  return { unit, number, sign: match[1] as Count['sign'] };
}

/** Translates the obsolete forms `-5`, `-5c` and, for tail, `+5`. */
function obsolete(args: readonly string[], tail: boolean): string[] {
  return args.flatMap((arg, i) => {
    const match = /^-(\d+)([cl]?)([qvf]*)$/.exec(arg);
    if (match && (i === 0 || !/^-[nc]$/.test(args[i - 1]!))) {
      return [match[2] === 'c' ? '-c' : '-n', match[1]!, ...[...match[3]!].map((l) => `-${l}`)];
    }
    const plus = tail && i === 0 ? /^\+(\d+)([cl]?)$/.exec(arg) : null;
    return plus ? [plus[2] === 'c' ? '-c' : '-n', `+${plus[1]!}`] : [arg];
  });
}

const LONG = { lines: '=n', bytes: '=c', quiet: 'q', silent: 'q', verbose: 'v' };

function* parse(tool: Context, tail: boolean) {
  const options = yield* tool.options(
    tail
      ? {
          short: 'c:n:qvfFs:z',
          long: { ...LONG, follow: '?f', retry: 'F', 'sleep-interval': '=s', pid: '=pid' },
        }
      : { short: 'c:n:qvz', long: LONG },
    obsolete(tool.args, tail),
  );
  let count: Count = { unit: 'lines', number: 10, sign: '' };
  for (const [name, value] of options.all) {
    if (name === 'n') count = yield* parseCount(tool, value!, 'lines');
    if (name === 'c') count = yield* parseCount(tool, value!, 'bytes');
  }
  return { options, count, files: options.operands.length > 0 ? options.operands : ['-'] };
}

function* openInput(tool: Context, path: string): Sys<number | undefined> {
  if (path === '-') return 0;
  const result = yield* sys.attempt(sys.open(path, { read: true }));
  if (!(result instanceof SysError)) return result;
  if (tool.busybox) {
    const failed = tool.name === 'head' ? path : `can't open '${path}'`;
    yield* tool.warn(`${failed}: ${errnoText(result.errno)}`);
  } else yield* tool.warn(`cannot open '${path}' for reading: ${errnoText(result.errno)}`);
  return undefined;
}

function* title(tool: Context, path: string, first: boolean): Sys<void> {
  yield* tool.print(`${first ? '' : '\n'}==> ${path === '-' ? 'standard input' : path} <==\n`);
}

/** Runs head on one input. It normally stops reading once it has enough, so it also works on an endless pipe. */
function* headFrom(tool: Context, fd: number, count: Count): Sys<void> {
  if (count.sign === '-') {
    const last = yield* lastPart(tool, fd, count, (bytes) => tool.print(bytes));
    return yield* tool.print(last.slice(0, cutFromEnd(last, count)));
  }
  const state = { left: count.number };
  const error = yield* eachChunk(tool, fd, {
    states: [state],
    cost: COPYING,
    wanted: () => (count.unit === 'bytes' || state.left === 0 ? state.left : Infinity),
    *take(bytes) {
      const end = advance(state, bytes, count);
      yield* tool.print(bytes.slice(0, end));
      if (count.unit === 'lines') yield* tool.flush();
      if (end < bytes.length) yield* giveBack(fd, bytes.length - end);
    },
  });
  if (error) throw error;
}

/** Counts down the remaining lines or bytes. Returns the offset at which none is left, or the chunk's length. */
function advance(state: { left: number }, bytes: Uint8Array, { unit }: Count): number {
  let end = 0;
  if (unit === 'bytes') state.left -= end = Math.min(state.left, bytes.length);
  else while (end < bytes.length && state.left > 0) if (bytes[end++] === 10) state.left--;
  return end;
}

/** Reads to the end, and returns the chunks with the last `count` lines or bytes. Earlier ones go to `pass`. */
function* lastPart(
  tool: Context,
  fd: number,
  count: Count,
  pass?: (bytes: Uint8Array) => Sys<void>,
): Sys<Uint8Array> {
  const kept = { chunks: [] as Uint8Array[], units: [] as number[], total: 0, bytes: 0 };
  const error = yield* eachChunk(tool, fd, {
    states: [kept],
    cost: { byte: 1 / 2000, line: 0.02 },
    // `tail /dev/zero` does end, when it runs out of memory.
    wanted: () => Infinity,
    heldBytes: () => kept.bytes,
    *take(bytes) {
      const units = count.unit === 'bytes' ? bytes.length : countLines(bytes);
      kept.chunks.push(bytes);
      kept.units.push(units);
      kept.total += units;
      kept.bytes += bytes.length;
      while (kept.total - kept.units[0]! > count.number) {
        const first = kept.chunks.shift()!;
        kept.total -= kept.units.shift()!;
        kept.bytes -= first.length;
        if (pass) yield* pass(first);
      }
    },
  });
  if (error) throw error;
  return concatBytes(kept.chunks);
}

function* tailFrom(tool: Context, fd: number, count: Count): Sys<void> {
  if (count.sign !== '+') {
    const last = yield* lastPart(tool, fd, count);
    return yield* tool.print(last.slice(cutFromEnd(last, count)));
  }
  const state = { left: Math.max(0, count.number - 1) };
  const take = (bytes: Uint8Array) => tool.print(bytes.slice(advance(state, bytes, count)));
  const error = yield* eachChunk(tool, fd, { states: [state], cost: COPYING, take });
  if (error) throw error;
}

/**
 * If the file is seekable, seeks back over the bytes that head read but didn't print, so that the next program
 * to read the descriptor gets them.
 */
function* giveBack(fd: number, bytes: number): Sys<void> {
  yield* sys.attempt(sys.lseek(fd, -bytes, 'cur'));
}

/** The offset where the last `count` lines or bytes start. */
function cutFromEnd(all: Uint8Array, count: Count): number {
  if (count.unit === 'bytes') return Math.max(0, all.length - count.number);
  if (count.number === 0) return all.length;
  let left = count.number;
  let i = all.length;
  if (all[i - 1] === 10) i--;
  for (; i > 0; i--) {
    if (all[i - 1] === 10 && --left === 0) return i;
  }
  return 0;
}

const directoryText = (tool: Context, path: string) =>
  tool.busybox ? 'read error: Is a directory' : `error reading '${path}': Is a directory`;

function* runHead(tool: Context): Sys<number> {
  const { options, count, files } = yield* parse(tool, false);
  const titled = options.flags.has('v') || (files.length > 1 && !options.flags.has('q'));
  let first = true;
  for (const path of files) {
    const fd = yield* openInput(tool, path);
    if (fd === undefined) continue;
    if (titled) yield* title(tool, path, first);
    first = false;
    const failed = yield* sys.attempt(headFrom(tool, fd, count), 'EISDIR');
    if (failed instanceof SysError) yield* tool.warn(directoryText(tool, path));
    if (fd !== 0) yield* sys.close(fd);
  }
  return tool.status;
}

function* runTail(tool: Context): Sys<number> {
  const { options, count, files } = yield* parse(tool, true);
  const titled = options.flags.has('v') || (files.length > 1 && !options.flags.has('q'));
  const follow = options.flags.has('f') || options.flags.has('F');
  const resumed = tool.start.resume as Followed | undefined;
  if (resumed)
    yield* followFiles(tool, resumed.open, titled, Number(options.values.get('s') ?? '1'));
  let first = true;
  const open: { path: string; fd: number }[] = [];
  for (const path of files) {
    const fd = yield* openInput(tool, path);
    if (fd === undefined) continue;
    if ((yield* sys.fstat(fd)).type === 'dir') yield* tool.warn(directoryText(tool, path));
    else {
      if (titled) yield* title(tool, path, first);
      first = false;
      yield* tailFrom(tool, fd, count);
    }
    if (follow && path !== '-') open.push({ path, fd });
    else if (fd !== 0) yield* sys.close(fd);
  }
  if (first && tool.status !== 0 && tool.busybox) yield* tool.warn('no files');
  if (open.length > 0) {
    yield* tool.flush();
    yield* followFiles(tool, open, titled, Number(options.values.get('s') ?? '1'));
  }
  return tool.status;
}

/** The state that `tail -f` saves at a checkpoint, from which a cloned process resumes. */
interface Followed {
  readonly open: readonly { readonly path: string; readonly fd: number }[];
  readonly last: string;
}

/** BusyBox polls for new data once a second; GNU is notified immediately. */
function* followFiles(
  tool: Context,
  open: readonly { path: string; fd: number }[],
  titled: boolean,
  seconds: number,
): Sys<never> {
  let last = (tool.start.resume as Followed | undefined)?.last ?? open.at(-1)!.path;
  for (let turn = 1; ; turn++) {
    for (const { path, fd } of open) {
      const { size } = yield* sys.fstat(fd);
      const at = yield* sys.lseek(fd, 0, 'cur');
      if (size < at) {
        yield* sys.write(2, `tail: ${path}: file truncated\n`);
        yield* sys.lseek(fd, 0, 'set');
      }
      const parts: Uint8Array[] = [];
      for (let part = yield* sys.read(fd); part.length > 0; part = yield* sys.read(fd))
        parts.push(part);
      if (parts.length === 0) continue;
      if (titled && last !== path) yield* title(tool, path, false);
      last = path;
      yield* tool.print(concatBytes(parts));
      yield* tool.flush();
    }
    const pause = Math.max(seconds, 0.01) * 1e6;
    if (tool.busybox) yield* sys.sleep(pause);
    else
      yield* sys.awaitChange(
        open.map(({ fd }) => fd),
        pause,
      );
    if (turn % 16 === 0) yield* sys.checkpoint({ open, last } satisfies Followed);
  }
}

export const head: Tool = {
  name: 'head',
  onlyLetters: true,
  byFopen: true,
  directoryText: '%: I/O error',
  authors: 'David MacKenzie and Jim Meyering',
  usage: 'head [OPTIONS] [FILE]...',
  gnuUsage: 'Usage: head [OPTION]... [FILE]...',
  run: runHead,
};
export const tail: Tool = {
  name: 'tail',
  authors: 'Paul Rubin, David MacKenzie, Ian Lance Taylor,\nand Jim Meyering',
  usage: 'tail [OPTIONS] [FILE]...',
  gnuUsage: 'Usage: tail [OPTION]... [FILE]...',
  run: runTail,
};
