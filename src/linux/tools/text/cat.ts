/** cat. Models coreutils `cat.c` and BusyBox `cat.c`. */
import { sys, SysError, type Sys } from '../../kernel/index.ts';
import { fromByteText, toByteText } from './byte-text.ts';
import { type Context, type Options, type Tool } from '../tool.ts';

interface State {
  line: number;
  atStart: boolean;
  blank: boolean;
  /** Number of files opened so far. Gives each file's read loop a unique checkpoint key. */
  files: number;
}

/** CPU time per byte inspected, so that virtual time advances while an endless file is read. */
const DECORATION_US = 0.005;
const OWN_BYTES = 900 << 10;

/** The `cat -v` notation for each byte value, such as `^A`; undefined for a byte that is printed as is. */
const VISIBLE: readonly (string | undefined)[] = Array.from({ length: 256 }, (_, code) => {
  const low = code & 127;
  const shown = low < 32 ? `^${String.fromCharCode(low + 64)}` : low === 127 ? '^?' : undefined;
  if (code < 128) return shown;
  return `M-${shown ?? String.fromCharCode(low)}`;
});

function visible(text: string, { flags }: Options): string {
  let out = text;
  if (flags.has('v'))
    out = out.replace(/[^\t\n -~]+/g, (odd) => {
      let shown = '';
      for (let i = 0; i < odd.length; i++) shown += VISIBLE[odd.charCodeAt(i)];
      return shown;
    });
  return flags.has('T') ? out.replaceAll('\t', '^I') : out;
}

function decorate(text: string, options: Options, state: State): string {
  let out = '';
  for (const piece of text.split(/(?<=\n)/)) {
    if (piece === '') continue;
    const empty = piece === '\n' && state.atStart;
    if (empty && options.flags.has('s')) {
      if (state.blank) continue;
      state.blank = true;
    } else if (state.atStart) state.blank = false;
    const numbered = options.flags.has('b') ? !empty : options.flags.has('n');
    if (state.atStart && numbered) out += `${String(++state.line).padStart(6)}\t`;
    let shown = visible(piece, options);
    if (options.flags.has('E') && piece.endsWith('\n')) shown = `${shown.slice(0, -1)}$\n`;
    out += shown;
    state.atStart = piece.endsWith('\n');
  }
  return out;
}

function* copy(fd: number, options: Options, state: State, plain: boolean): Sys<void> {
  const key = `file ${state.files++}`;
  for (;;) {
    Object.assign(state, yield* sys.turn(key, { ...state }));
    const bytes = yield* sys.read(fd);
    if (bytes.length === 0) return;
    if (plain) {
      yield* sys.write(1, bytes);
      continue;
    }
    const us = Math.floor(bytes.length * DECORATION_US);
    if (us > 0) yield* sys.work(us, OWN_BYTES);
    yield* sys.write(1, fromByteText(decorate(toByteText(bytes), options, state)));
  }
}

/** True if the input is also the output, which would loop forever. */
function* feedsItself(fd: number): Sys<boolean> {
  const does = yield* sys.attempt(function* () {
    const from = yield* sys.fstat(fd);
    const to = yield* sys.fstat(1);
    if (from.type !== 'file' || from.ino !== to.ino || from.dev !== to.dev) return false;
    return (yield* sys.lseek(fd, 0, 'cur')) < from.size;
  });
  return does === true;
}

function* run(tool: Context): Sys<number> {
  const parsed = yield* tool.options({
    short: tool.busybox ? 'nbvteAu' : 'bAeEnstTuv',
    long: {
      number: 'n',
      'number-nonblank': 'b',
      'show-all': 'A',
      'show-ends': 'E',
      'show-tabs': 'T',
      'show-nonprinting': 'v',
      'squeeze-blank': 's',
    },
  });
  const flags = new Set(parsed.flags);
  for (const [letter, more] of [
    ['A', 'vET'],
    ['e', 'vE'],
    ['t', 'vT'],
  ] as const) {
    if (flags.has(letter)) for (const f of more) flags.add(f);
  }
  const options = { ...parsed, flags };
  const plain = !['n', 'b', 'v', 'E', 'T', 's'].some((f) => flags.has(f));
  const state: State = { line: 0, atStart: true, blank: false, files: 0 };
  for (const path of parsed.operands.length > 0 ? parsed.operands : ['-']) {
    let fd = 0;
    const failed = yield* sys.attemptExcept(function* () {
      if (path !== '-') fd = yield* sys.open(path, { read: true });
      if (!tool.busybox && (yield* feedsItself(fd)))
        yield* tool.warn(`${path}: input file is output file`);
      else yield* copy(fd, options, state, plain);
    }, 'EPIPE');
    if (failed instanceof SysError) {
      if (tool.busybox && (failed.errno === 'EISDIR' || (path === '-' && fd === 0))) {
        yield* tool.warn(
          `read error: ${failed.errno === 'EISDIR' ? 'Is a directory' : 'Bad file descriptor'}`,
        );
      } else yield* tool.warnFile(path, failed);
      if (!tool.busybox && path === '-' && failed.errno === 'EBADF') {
        yield* tool.warn('closing standard input: Bad file descriptor');
      }
    }
    if (path !== '-' && fd !== 0) yield* sys.close(fd);
  }
  return tool.status;
}

export const cat: Tool = {
  name: 'cat',
  authors: 'Torbjorn Granlund and Richard M. Stallman',
  usage: 'cat [-nbvteA] [FILE]...',
  gnuUsage: 'Usage: cat [OPTION]... [FILE]...',
  run,
};
