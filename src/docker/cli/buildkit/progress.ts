/** Shows a build's status on stderr, at most ten times a second (progressui `DisplaySolveStatus`). */
import { withNotes, type BuildStatus, type VertexWarning } from '../../../api/index.ts';
import { decodeUtf8 } from '../../../lib/base/index.ts';
import { SysError, sys, type Sys } from '../../../linux/kernel/index.ts';
import { PlainDisplay } from './plain-display.ts';
import { Trace } from './trace.ts';
import { TtyDisplay } from './tty-display.ts';

const LIMIT_US = 100_000;

export class BuildProgress {
  private readonly terminal: boolean;
  private readonly fd: number;
  private readonly trace: Trace;
  private readonly plain: PlainDisplay;
  private readonly tty: TtyDisplay;
  private shownUs = -LIMIT_US;
  private notes: readonly string[] = [];

  constructor(
    terminal: boolean,
    fd = 2,
    /**
     * Two descriptions of the builder: a sentence for the plain display, and a short form for the terminal
     * display.
     */
    [sentence, short]: readonly [string, string] = ['', ''],
  ) {
    this.terminal = terminal;
    this.fd = fd;
    this.plain = new PlainDisplay(sentence);
    this.tty = new TtyDisplay(short);
    this.trace = new Trace(terminal);
  }

  get warnings(): readonly VertexWarning[] {
    return this.trace.warnings;
  }

  update(status: BuildStatus, nowUs: number): void {
    this.trace.update(status, nowUs);
    for (const { data } of status.logs) this.notes = withNotes(this.notes, decodeUtf8(data));
  }

  /**
   * Prints Drydock's "not simulated" notes that appeared in the build steps' output, so that the user sees them
   * even if the progress display hides that output.
   */
  *showNotes(): Sys<void> {
    if (this.notes.length > 0) yield* sys.write(2, `${this.notes.join('\n')}\n`);
    this.notes = [];
  }

  *show(done: boolean): Sys<void> {
    const { unixUs: now } = yield* sys.clock();
    if (!done && now - this.shownUs < LIMIT_US) return;
    this.shownUs = now;
    if (this.terminal) {
      const { cols, rows } = yield* size(this.fd);
      yield* this.write(this.tty.print(this.trace, now, cols, rows, done));
    } else yield* this.write(this.plain.print(this.trace, now));
    if (done) yield* this.write(this.trace.errorLogs());
    if (done && this.terminal) yield* this.showNotes();
  }

  protected *write(text: string): Sys<void> {
    if (text !== '') yield* sys.write(this.fd, text);
  }
}

function* size(fd: number): Sys<{ cols: number; rows: number }> {
  const result = yield* sys.attempt(sys.winsize(fd));
  if (result instanceof SysError) return { cols: 80, rows: 10 };
  const { cols, rows } = result;
  return { cols: cols || 80, rows: rows || 10 };
}
