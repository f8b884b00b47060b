/** Streaming line input, so that a tool produces output even when the program feeding it never ends. */
import { concatBytes } from '../../../lib/base';
import { sys, SysError, type Sys } from '../../kernel';
import { readBytes } from '../../shell';
import type { Context } from '../tool';

export interface Line {
  readonly text: string;
  /** True if the line ends with a newline, which the last line may lack. */
  readonly ended: boolean;
}

/** Maximum line length. A longer line would exceed the node's memory. */
const LINE_MAX = 1 << 26;

export class LineReader {
  private readonly lines: Line[] = [];
  private at = 0;
  /** The chunks read so far of an incomplete line. */
  private rest: Uint8Array[] = [];
  private restLength = 0;
  private isDone = false;

  constructor(
    private readonly tool: Context,
    private readonly fd: number,
    /** True if the tool's output must be flushed before more input is read, as on a terminal. */
    private readonly isSeen: boolean,
    private readonly end = '\n',
  ) {}

  *next(): Sys<Line | undefined> {
    return (yield* this.isOver()) ? undefined : this.lines[this.at++];
  }

  /** True at the end of the input. This is the only method that reads ahead. */
  *isOver(): Sys<boolean> {
    while (this.at >= this.lines.length) {
      if (this.isDone) return true;
      if (this.isSeen) yield* this.tool.flush();
      this.lines.length = 0;
      this.at = 0;
      yield* this.take(yield* sys.read(this.fd));
    }
    return false;
  }

  private *take(bytes: Uint8Array): Sys<void> {
    this.isDone = bytes.length === 0;
    const cut = bytes.lastIndexOf(this.end.charCodeAt(0)) + 1;
    if (cut > 0 || this.isDone) {
      const whole = concatBytes([...this.rest, bytes.subarray(0, cut)]);
      this.rest = [];
      this.restLength = 0;
      if (whole.length === 0) return;
      const text = readBytes(cut > 0 ? whole.subarray(0, -1) : whole);
      const texts = this.tool.units(text).split(this.end);
      for (const text of texts) this.lines.push({ text, ended: cut > 0 });
    }
    this.rest.push(bytes.slice(cut));
    this.restLength += bytes.length - cut;
    if (this.restLength > LINE_MAX) yield* this.tool.fail('memory exhausted');
  }
}

/** Passes every line of every file to `handle`, and prints an error for unreadable files. */
export function* eachLine(
  tool: Context,
  paths: readonly string[],
  handle: (line: string) => Sys<void>,
  end = '\n',
  /** The verb in the error message for an unreadable file. If empty, only the filename is shown. */
  verb = tool.busybox ? 'open' : '',
): Sys<void> {
  const isSeen = yield* sys.isatty(1);
  for (const path of paths.length > 0 ? paths : ['-']) {
    const failed = yield* sys.attemptExcept(
      function* () {
        const fd = path === '-' ? 0 : yield* sys.open(path, { read: true });
        const reader = new LineReader(tool, fd, isSeen, end);
        for (let line = yield* reader.next(); line; line = yield* reader.next())
          yield* handle(line.text);
        if (fd !== 0) yield* sys.close(fd);
      },
      'EPIPE',
      'EINTR',
    );
    if (failed instanceof SysError) {
      const named = verb.startsWith('cannot') ? `${verb} ${path}` : path;
      yield* tool.warnFile(named, failed, verb);
    }
  }
}
