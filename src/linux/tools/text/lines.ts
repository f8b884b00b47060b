/** The lines of an input as they come, so that a tool behind a program that does not end says something. */
import { concatBytes } from '../../../lib/base';
import { sys, SysError, type Sys } from '../../kernel';
import { readBytes } from '../../shell';
import type { Context } from '../tool';

export interface Line {
  readonly text: string;
  /** False for a last line that its file does not end. */
  readonly ended: boolean;
}

/** One line that is longer than this is more than the machine would hold. */
const LINE_MAX = 1 << 26;

export class LineReader {
  private readonly lines: Line[] = [];
  private at = 0;
  /** What was read of a line that goes on. */
  private rest: Uint8Array[] = [];
  private restLength = 0;
  private isDone = false;

  constructor(
    private readonly tool: Context,
    private readonly fd: number,
    /** Whether what was printed has to be seen before more is read: it has on a terminal. */
    private readonly isSeen: boolean,
    private readonly end = '\n',
  ) {}

  *next(): Sys<Line | undefined> {
    return (yield* this.isOver()) ? undefined : this.lines[this.at++];
  }

  /** Reads ahead only when it is asked this. */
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

/** Gives all lines of all files to `handle`; complains of files that cannot be read. */
export function* eachLine(
  tool: Context,
  paths: readonly string[],
  handle: (line: string) => Sys<void>,
  end = '\n',
  /** What a program cannot do to a file that it names; nothing: only the name. */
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
