/** Streaming line input, so that a tool produces output even when the program feeding it never ends. */
import { NO_BYTES, concatBytes } from '../../../lib/base/index.ts';
import { sys, SysError, type Sys } from '../../kernel/index.ts';
import { readBytes } from '../../shell/index.ts';
import {
  BY_LINES,
  openInput,
  repeat,
  SHORT_BYTES,
  spendOnDecoding,
  streamFile,
  type Cost,
} from '../stream.ts';
import type { Context } from '../tool.ts';

export interface Line {
  readonly text: string;
  /** True if the line ends with a newline, which the last line may lack. */
  readonly ended: boolean;
}

/** Maximum line length. A longer line would exceed the node's memory. */
const LINE_MAX = 1 << 26;

/** The chunks read so far of an incomplete line. */
export interface Rest {
  parts: Uint8Array[];
  length: number;
}

/** Returns the whole lines that a chunk completes. An empty chunk ends the input, and completes any line. */
export function* wholeLines(
  tool: Context,
  rest: Rest,
  bytes: Uint8Array,
  end: string,
): Sys<Uint8Array> {
  const cut = bytes.lastIndexOf(end.charCodeAt(0)) + 1;
  let whole = NO_BYTES;
  if (cut > 0 || bytes.length === 0) {
    whole = concatBytes([...rest.parts, bytes.subarray(0, cut)]);
    Object.assign(rest, { parts: [], length: 0 });
  }
  rest.parts.push(bytes.slice(cut));
  rest.length += bytes.length - cut;
  if (rest.length > LINE_MAX) yield* tool.fail('memory exhausted');
  return whole;
}

function splitLines(tool: Context, whole: Uint8Array, end: string): string[] {
  if (whole.length === 0) return [];
  const isEnded = whole.at(-1) === end.charCodeAt(0);
  return tool.units(readBytes(isEnded ? whole.subarray(0, -1) : whole)).split(end);
}

export class LineReader {
  private readonly tool: Context;
  private readonly fd: number;
  /** True if the tool's output must be flushed before more input is read, as on a terminal. */
  private readonly isSeen: boolean;
  private readonly end: string;
  readonly state = {
    /** Frozen, so that saving the state doesn't copy them. */
    lines: [] as readonly string[],
    at: 0,
    rest: { parts: [], length: 0 } as Rest,
    isDone: false,
    totalBytes: 0,
  };

  constructor(tool: Context, fd: number, isSeen: boolean, end = '\n') {
    this.tool = tool;
    this.fd = fd;
    this.isSeen = isSeen;
    this.end = end;
  }

  *next(): Sys<Line | undefined> {
    if (yield* this.isOver()) return undefined;
    const { state } = this;
    return { text: state.lines[state.at++]!, ended: !state.isDone };
  }

  /** The next line, which isn't consumed. */
  *peek(): Sys<string | undefined> {
    return (yield* this.isOver()) ? undefined : this.state.lines[this.state.at];
  }

  /** True at the end of the input. Unlike `next`, this reads ahead. */
  *isOver(): Sys<boolean> {
    const { state, tool } = this;
    while (state.at >= state.lines.length) {
      if (state.isDone) return true;
      if (this.isSeen) yield* tool.flush();
      const bytes = yield* sys.read(this.fd);
      state.isDone = bytes.length === 0;
      state.totalBytes += bytes.length;
      const whole = yield* wholeLines(tool, state.rest, bytes, this.end);
      state.lines = Object.freeze(splitLines(tool, whole, this.end));
      state.at = 0;
      if (bytes.length >= SHORT_BYTES) yield* spendOnDecoding(bytes);
    }
    return false;
  }
}

/** Opens a reader for each path, all of `-` sharing one. Returns undefined after printing an error. */
export function* openReaders(
  tool: Context,
  paths: readonly string[],
): Sys<LineReader[] | undefined> {
  const isSeen = yield* sys.isatty(1);
  const stdin = new LineReader(tool, 0, isSeen);
  const readers: LineReader[] = [];
  for (const path of paths) {
    const fd = yield* openInput(path);
    if (fd instanceof SysError) return void (yield* tool.inputFailed(path, fd));
    readers.push(path === '-' ? stdin : new LineReader(tool, fd, isSeen));
  }
  return readers;
}

/** Calls `step`, which reads from `readers` and changes only `state`, until it returns false. */
export function repeatOver(
  tool: Context,
  readers: readonly LineReader[],
  state: object,
  step: () => Sys<boolean>,
): Sys<void> {
  const own = [...new Set(readers)].map((reader) => reader.state);
  const progress = () => own.reduce((sum, { totalBytes }) => sum + totalBytes, 0);
  return repeat(tool, { states: [state, ...own], cost: BY_LINES, progress }, step);
}

export interface LineHandling {
  /** Objects with everything that `handle` changes. */
  readonly states?: readonly object[];
  readonly end?: string;
  readonly cost?: Cost;
  /** Set if the real tool's memory grows with a line, and gives what it holds besides. */
  readonly heldBytes?: () => number;
}

/**
 * Passes a file to `handle` in runs of whole lines with their terminators, until that returns false. Returns the
 * error if the file can't be read.
 */
export function* eachRun(
  tool: Context,
  path: string,
  { states = [], end = '\n', cost = BY_LINES, heldBytes }: LineHandling,
  handle: (lines: Uint8Array) => Sys<boolean | void>,
): Sys<SysError | undefined> {
  const isSeen = yield* sys.isatty(1);
  const rest: Rest = { parts: [], length: 0 };
  let goesOn = true;
  const take = function* (bytes: Uint8Array): Sys<boolean> {
    const whole = yield* wholeLines(tool, rest, bytes, end);
    if (whole.length > 0) goesOn = (yield* handle(whole)) !== false;
    if (isSeen) yield* tool.flush();
    return goesOn;
  };
  const held = heldBytes && { heldBytes: () => heldBytes() + rest.length };
  const error = yield* streamFile(tool, path, { states: [rest, ...states], cost, take, ...held });
  if (!error && goesOn) yield* take(NO_BYTES);
  return error;
}

/** Prints what `change` makes of the lines of each file. It gets several at a time, with their terminators. */
export function* rewriteLines(
  tool: Context,
  paths: readonly string[],
  change: (lines: string) => string,
): Sys<void> {
  for (const path of paths.length > 0 ? paths : ['-']) {
    const error = yield* eachRun(tool, path, {}, (run) => tool.print(change(readBytes(run))));
    yield* tool.inputFailed(path, error);
  }
}

/** Passes every line of every file to `handle`, and prints an error for unreadable files. */
export function* eachLine(
  tool: Context,
  paths: readonly string[],
  /** Everything that `handle` changes. */
  state: object,
  handle: (line: string) => Sys<void>,
  end = '\n',
  /** The verb in the error message for an unreadable file. If empty, only the filename is shown. */
  verb = tool.busybox ? 'open' : '',
): Sys<void> {
  for (const path of paths.length > 0 ? paths : ['-']) {
    const failed = yield* eachRun(tool, path, { states: [state], end }, function* (run) {
      for (const line of splitLines(tool, run, end)) yield* handle(line);
    });
    const named = verb.startsWith('cannot') ? `${verb} ${path}` : path;
    if (failed) yield* tool.warnFile(named, failed, verb);
  }
}
