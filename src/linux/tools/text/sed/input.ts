/** The input files of sed, read in sequence. */
import { errnoText, sys, SysError, type Sys } from '../../../kernel/index.ts';
import { LineReader, type Line } from '../lines.ts';
import type { Context } from '../../tool.ts';

export class SedInput {
  private readonly tool: Context;
  private readonly paths: readonly string[];
  /** Line terminator: NUL with -z. */
  private readonly end: string;
  /** Whether sed's output must be flushed immediately. */
  private readonly isSeen: boolean;
  private reader: LineReader | undefined;
  private fd = 0;
  private next = 0;
  name = '-';
  status = 0;

  constructor(tool: Context, paths: readonly string[], end: string, isSeen: boolean) {
    this.tool = tool;
    this.paths = paths;
    this.end = end;
    this.isSeen = isSeen;
  }

  /** The number of the current file, and the state of its reader. */
  get position() {
    return this.reader && { file: this.next, state: this.reader.state };
  }

  *read(): Sys<Line | undefined> {
    return (yield* this.isOver()) ? undefined : yield* this.reader!.next();
  }

  /** Whether the input is exhausted. Input is read ahead only when this method is called. */
  *isOver(): Sys<boolean> {
    for (;;) {
      if (!this.reader && !(yield* this.open())) return true;
      const isOver = yield* sys.attempt(this.reader!.isOver(), 'EISDIR');
      if (isOver === false) return false;
      if (isOver instanceof SysError) yield* this.complain(this.name, isOver);
      yield* this.close();
    }
  }

  *close(): Sys<void> {
    if (this.reader && this.fd !== 0) yield* sys.close(this.fd);
    this.reader = undefined;
  }

  /** Opens the next readable file. */
  private *open(): Sys<boolean> {
    while (this.next < this.paths.length) {
      const path = this.paths[this.next++]!;
      const fd = path === '-' ? 0 : yield* sys.attempt(sys.open(path, { read: true }));
      if (fd instanceof SysError) {
        yield* this.complain(path, fd);
        continue;
      }
      this.fd = fd;
      this.reader = new LineReader(this.tool, this.fd, this.isSeen, this.end);
      this.name = path;
      return true;
    }
    return false;
  }

  private *complain(path: string, error: SysError): Sys<void> {
    const { tool } = this;
    const isFolder = error.errno === 'EISDIR' && !tool.busybox;
    const reason = errnoText(error.errno);
    yield* tool.flush();
    if (isFolder) yield* tool.say(`sed: read error on ${path}: ${reason}\n`);
    else yield* tool.say(`sed: ${tool.busybox ? '' : "can't read "}${path}: ${reason}\n`);
    this.status = tool.busybox ? 1 : 2;
  }
}
