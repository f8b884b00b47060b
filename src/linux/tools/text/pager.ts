/** less and more. Models the screen output of less 590 and BusyBox `less.c` for their common keys. */
import { sys, SysError, type Sys } from '../../kernel/index.ts';
import { readKey } from '../../shell/index.ts';
import { eachChunk, openInput, SCANNING } from '../stream.ts';
import type { Context, Tool } from '../tool.ts';
import { PagedText } from './paged-text.ts';

const LESS_VERSION = `less 590 (GNU regular expressions)
Copyright (C) 1984-2021  Mark Nudelman

less comes with NO WARRANTY, to the extent permitted by law.
For information about the terms of redistribution,
see the file named README in the less distribution.
Home page: https://greenwoodsoftware.com/less
`;

interface Screen {
  readonly rows: number;
  readonly cols: number;
}

class View {
  readonly text: PagedText;
  readonly name: string;
  /** True for BusyBox less, which can scroll one row further past the end of the text than GNU less. */
  readonly busybox: boolean;
  top = 0;
  search = '';
  message: string | undefined;
  /** True once the user has scrolled away from the first screen. */
  moved = false;
  /** True once a part of the first screen has been shown. */
  isBegun = false;
  constructor(text: PagedText, name: string, busybox: boolean) {
    this.text = text;
    this.name = name;
    this.busybox = busybox;
  }

  /** BusyBox counts what follows the last newline as a line. */
  get length(): number {
    const { lines, isEnded, isTerminated } = this.text;
    return Math.max(1, lines.length + Number(this.busybox && isEnded && isTerminated));
  }

  /** The lines of a screen, from the top one. */
  shown(count: number): string[] {
    return Array.from({ length: Math.min(count, this.length - this.top) }, (_, i) =>
      (this.text.lines[this.top + i] ?? '').replace(/\t/g, '        '),
    );
  }

  /**
   * True if GNU less should print the text at the current cursor position, because it is shorter than the
   * screen.
   */
  isShort(rows: number): boolean {
    return !this.busybox && !this.isBegun && this.length < rows - 1;
  }

  /** Reads more lines, and shows what there is while the writer pauses. ^C ends the wait. */
  *load(count: number, { rows, cols }: Screen): Sys<boolean> {
    const show = () => {
      this.isBegun = true;
      const first = Math.max(0, Math.min(this.top, this.text.lines.length - rows + 1));
      const lines = this.text.lines.slice(first, first + rows - 1);
      return sys.write(
        1,
        `\x1b[H${lines.map((l) => `${l.slice(0, cols)}\x1b[K\r\n`).join('')}\x1b[J`,
      );
    };
    return !((yield* sys.attempt(this.text.load(count, show), 'EINTR')) instanceof SysError);
  }

  *find(step: 1 | -1, screen: Screen): Sys<void> {
    const { lines } = this.text;
    for (let i = this.top + step; i >= 0; i += step) {
      if (i >= lines.length && (!(yield* this.load(i + 1, screen)) || i >= lines.length)) break;
      if (!lines[i]!.includes(this.search)) continue;
      this.top = i;
      return;
    }
    this.message = '\x1b[7mPattern not found  (press RETURN)\x1b[0m';
  }
}

function* draw(view: View, { rows, cols }: Screen): Sys<void> {
  const room = rows - 1;
  const last = view.length - (view.busybox ? room - 1 : room);
  view.top = Math.max(0, Math.min(view.top, Math.max(0, last)));
  const shown = view.shown(room).map((l) => l.slice(0, cols));
  while (shown.length < room) shown.push('~');
  const atEnd = view.text.isEnded && view.top + room >= view.length;
  if (view.isShort(rows)) {
    const name = view.name === '' || view.moved ? '' : `${view.name} `;
    const text = view.moved ? '\r' : `${view.shown(room).join('\r\n')}\r\n`;
    view.moved = true;
    yield* sys.write(1, `${text}${view.message ?? `\x1b[7m${name}(END)\x1b[0m`}\x1b[K`);
    return;
  }
  const named = view.top === 0 && view.name !== '' && (view.busybox || !atEnd);
  const status =
    view.message ?? (named ? `\x1b[7m${view.name}\x1b[0m` : atEnd ? '\x1b[7m(END)\x1b[0m' : ':');
  yield* sys.write(1, `\x1b[H${shown.map((l) => `${l}\x1b[K`).join('\r\n')}\r\n${status}\x1b[K`);
}

/** Keys are read from the terminal, even when the text comes from a pipe. */
function* keyboard(): Sys<number> {
  if (yield* sys.isatty(0)) return 0;
  const result = yield* sys.attempt(sys.open('/dev/tty', { read: true }));
  return result instanceof SysError ? 2 : result;
}

/** Takes the caught signals. ^C ends only BusyBox's less. */
function* isInterrupted({ busybox }: View): Sys<boolean> {
  return (yield* sys.sigpending()).includes('INT') && busybox;
}

function* page(view: View, altScreen: boolean): Sys<number> {
  const fd = yield* keyboard();
  const before = yield* sys.tcgetattr(fd);
  yield* sys.sigaction('WINCH', 'catch');
  // ^C remains a signal, so it also reaches the process that feeds the pager; GNU less itself keeps running.
  yield* sys.sigaction('INT', 'catch');
  yield* sys.tcsetattr(fd, { ...before, icanon: false, echo: false, icrnl: false });
  if (altScreen) yield* sys.write(1, '\x1b[?1049h');
  try {
    for (;;) {
      const screen = yield* sys.winsize(fd);
      const { rows } = screen;
      if (!(yield* view.load(view.top + rows, screen)) && (yield* isInterrupted(view))) return 0;
      yield* draw(view, screen);
      view.message = undefined;
      const key = yield* sys.attempt(readKey(fd), 'EINTR');
      if (key instanceof SysError) {
        if (yield* isInterrupted(view)) return 0;
        continue;
      }
      const ch = key.name === 'char' ? key.text : key.name;
      if (['q', 'Q', 'ctrl-c', 'eof'].includes(ch)) return 0;
      if (['j', 'enter', 'down', 'e'].includes(ch)) view.top++;
      else if (['k', 'up', 'y'].includes(ch)) view.top--;
      else if ([' ', 'f', 'page-down', 'ctrl-f'].includes(ch)) view.top += rows - 1;
      else if (['b', 'page-up', 'ctrl-b'].includes(ch)) view.top -= rows - 1;
      else if (ch === 'd' || ch === 'ctrl-d') view.top += Math.floor(rows / 2);
      else if (ch === 'u' || ch === 'ctrl-u') view.top -= Math.floor(rows / 2);
      else if (ch === 'g' || ch === '<' || ch === 'home') view.top = 0;
      else if (ch === 'G' || ch === '>' || ch === 'end') view.top = Infinity;
      else if (ch === 'n' || ch === 'N') yield* view.find(ch === 'n' ? 1 : -1, screen);
      else if (ch === '/' || ch === '?') {
        view.search = (yield* ask(fd, ch, rows)) || view.search;
        yield* view.find(ch === '/' ? 1 : -1, screen);
      }
    }
  } finally {
    yield* sys.write(1, altScreen ? '\x1b[?1049l' : '\r\x1b[K');
    yield* sys.tcsetattr(fd, before);
  }
}

/**
 * `more`: shows one screen at a time, with the percentage shown so far. Models util-linux and BusyBox
 * `more.c`.
 */
function* more(tool: Context, text: PagedText): Sys<number> {
  const { lines, size } = text;
  const fd = yield* keyboard();
  const before = yield* sys.tcgetattr(fd);
  let at = 0;
  let room = (yield* sys.winsize(1)).rows - 1;
  try {
    for (;;) {
      const end = at + room;
      const show = () => {
        const shown = lines.slice(at, end);
        at += shown.length;
        return sys.write(1, shown.map((l) => `${l}\n`).join(''));
      };
      yield* text.load(end + 1, show);
      yield* show();
      if (at >= lines.length) return 0;
      // BusyBox computes the percentage after reading ahead by one line and one character.
      const read = lines.slice(0, tool.busybox ? at + 1 : at).join('\n').length + 1;
      const percent = size && Math.floor(((read + (tool.busybox ? 1 : 0)) * 100) / size);
      const gnu = `\x1b[7m--More--${size ? `(${percent}%)` : ''}\x1b[0m`;
      const busybox = `--More-- ${size ? `(${percent}% of ${size} bytes)` : ''}`;
      yield* sys.write(1, tool.busybox ? busybox : gnu);
      yield* sys.tcsetattr(fd, { ...before, icanon: false, echo: false, icrnl: false });
      const key = yield* readKey(fd);
      yield* sys.tcsetattr(fd, before);
      yield* sys.write(1, '\r\x1b[K');
      const ch = key.name === 'char' ? key.text : key.name;
      if (['q', 'Q', 'ctrl-c', 'eof'].includes(ch)) return 0;
      room = ch === 'enter' ? 1 : (yield* sys.winsize(1)).rows - 1;
    }
  } finally {
    yield* sys.tcsetattr(fd, before);
  }
}

function* ask(fd: number, first: string, rows: number): Sys<string> {
  let text = '';
  for (;;) {
    yield* sys.write(1, `\x1b[${rows};1H${first}${text}\x1b[K`);
    const key = yield* readKey(fd);
    if (key.name === 'enter' || key.name === 'eof') return text;
    if (key.name === 'ctrl-c') return '';
    if (key.name === 'backspace') text = text.slice(0, -1);
    else if (key.name === 'char') text += key.text;
  }
}

/** Copies the files, as a pager does when its output is not a terminal. */
function* passThrough(tool: Context, paths: readonly string[]): Sys<number> {
  for (const path of paths) {
    const fd = yield* openInput(path);
    if (fd instanceof SysError) {
      yield* tool.inputFailed(path, fd);
      continue;
    }
    if (tool.name === 'more' && !tool.busybox && path !== '-')
      yield* tool.print(`::::::::::::::\n${path}\n::::::::::::::\n`);
    yield* eachChunk(tool, fd, { states: [], cost: SCANNING, take: (bytes) => tool.print(bytes) });
  }
  return tool.status;
}

function* run(tool: Context): Sys<number> {
  const long = tool.args.find((a) => a.startsWith('--'));
  if (long !== undefined && tool.busybox)
    yield* tool.usage(`unrecognized option: ${long.slice(2)}`);
  if (long === '--version') {
    yield* tool.print(tool.name === 'less' ? LESS_VERSION : 'more from util-linux 2.38.1\n');
    return 0;
  }
  const paths = tool.args.filter((a) => !/^[-+]./.test(a));
  if (paths.length === 0 && (yield* sys.isatty(0))) {
    yield* sys.write(
      2,
      tool.busybox
        ? `${tool.name}: missing filename\n`
        : 'Missing filename ("less --help" for help)\n',
    );
    return 1;
  }
  const files = paths.length > 0 ? paths : ['-'];
  if (!(yield* sys.isatty(1))) return yield* passThrough(tool, files);
  const text = yield* PagedText.open(tool, files);
  if (text.isEnded) return tool.status;
  if (tool.name === 'more') return yield* more(tool, text);
  return yield* page(new View(text, paths[0] ?? '', tool.busybox), !tool.busybox);
}

export const PAGER_TOOLS: readonly Tool[] = [
  {
    name: 'less',
    fixedName: true,
    usage: 'less [-EFIMmNSRh~] [FILE]...',
    run,
  },
  {
    name: 'more',
    usage: 'more [FILE]...',
    gnuUsage: '\nUsage:\n more [options] <file>...',
    readsOwnWords: true,
    run,
  },
];
