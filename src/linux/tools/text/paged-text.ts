/** The text of a pager, which is read only as far as it is shown. */
import { decodeUtf8 } from '../../../lib/base/index.ts';
import { sys, SysError, type Sys } from '../../kernel/index.ts';
import { BY_LINES, openInput, SHORT_BYTES, spendOn } from '../stream.ts';
import type { Context } from '../tool.ts';
import { wholeLines, type Rest } from './lines.ts';

/** The memory that a line takes besides its text. */
const LINE_BYTES = 32;
/** A shorter pause in the input isn't worth drawing the screen for. */
const PAUSE_US = 100_000;

export class PagedText {
  private readonly tool: Context;
  private readonly fds: number[];
  /** Unknown for a pipe. */
  readonly size: number | undefined;
  readonly lines: string[] = [];
  /** Whether the last line ends with a newline. */
  isTerminated = false;
  private readonly rest: Rest = { parts: [], length: 0 };
  private bytes = 0;

  private constructor(tool: Context, fds: number[], size: number | undefined) {
    this.tool = tool;
    this.fds = fds;
    this.size = size;
  }

  /** Prints an error for each file that can't be read. */
  static *open(tool: Context, paths: readonly string[]): Sys<PagedText> {
    const fds: number[] = [];
    let size = 0;
    for (const path of paths) {
      const fd = yield* openInput(path);
      if (fd instanceof SysError) yield* tool.inputFailed(path, fd);
      else {
        fds.push(fd);
        const stat = yield* sys.fstat(fd);
        size += stat.type === 'file' ? stat.size : NaN;
      }
    }
    return new PagedText(tool, fds, size || undefined);
  }

  get isEnded(): boolean {
    return this.fds.length === 0;
  }

  /** Reads until there are `count` lines or the text ends. Calls `onPause` before it waits for a slow writer. */
  *load(count: number, onPause: () => Sys<unknown>): Sys<void> {
    while (this.lines.length < count && !this.isEnded) {
      const fd = this.fds[0]!;
      if ((yield* sys.poll([{ fd, read: true }], PAUSE_US)).length === 0) yield* onPause();
      const bytes = yield* sys.read(fd);
      if (bytes.length === 0) this.fds.shift();
      const text = decodeUtf8(yield* wholeLines(this.tool, this.rest, bytes, '\n'));
      if (text !== '') this.add(text);
      this.bytes += bytes.length;
      if (this.bytes >= SHORT_BYTES)
        yield* spendOn(bytes, BY_LINES, this.bytes + this.lines.length * LINE_BYTES);
    }
  }

  private add(text: string): void {
    this.isTerminated = text.endsWith('\n');
    for (const line of (this.isTerminated ? text.slice(0, -1) : text).split('\n'))
      this.lines.push(line);
  }
}
