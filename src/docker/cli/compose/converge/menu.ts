/**
 * The keyboard shortcut menu below the logs of `up` on a terminal (docker/compose: cmd/formatter/shortcut.go).
 * Its state is plain data, so that simulation snapshots can copy it.
 */
import { SysError, sys, type Sys } from '../../../../linux/kernel/index.ts';

const HOME = '\x1b[0G';
const CLEAR = '\x1b[2K';
const ERROR_US = 10_000_000;
const NO_WATCH =
  '\x1b[1;36mWatch →\x1b[0m  watch is not yet configured. Learn more: \x1b[36mhttps://docs.docker.com/compose/file-watch/\x1b[0m';

const shortcut = (key: string, action: string) =>
  `\x1b[1;38;2;0;0;0;48;2;255;255;255m${key}\x1b[0m\x1b[2m ${action}\x1b[0m`;

export class Menu {
  readonly canDetach: boolean;
  isWatching = false;
  private isShown = true;
  private error = '';
  private errorUs = 0;

  constructor(canDetach: boolean) {
    this.canDetach = canDetach;
  }

  *clear(): Sys<void> {
    const { rows } = yield* size();
    yield* sys.write(1, `${HOME}\x1b7${`\x1b[1B${CLEAR}`.repeat(rows)}\x1b8`);
  }

  *draw(): Sys<void> {
    if (!this.isShown) return;
    yield* this.clear();
    const { rows, cols } = yield* size();
    const error = yield* this.currentError();
    const lines = 2 + (error === '' ? 0 : extraLines(error, cols) + 1);
    const watch = shortcut('w', `${this.isWatching ? 'Disable' : 'Enable'} Watch`);
    const menu = this.canDetach ? `${watch}   ${shortcut('d', 'Detach')}` : watch;
    const problem =
      error === '' ? '' : `\x1b[${rows - 1 - extraLines(error, cols)};0H${CLEAR}${error}`;
    yield* sys.write(
      1,
      `${CLEAR}\n${HOME}`.repeat(lines) +
        `\x1b[${lines}A${HOME}\x1b7${problem}\x1b[${rows};0H${CLEAR}${menu}${HOME}\x1b8`,
    );
  }

  *refuseWatch(): Sys<void> {
    this.error = NO_WATCH;
    this.errorUs = (yield* sys.clock()).monotonicUs;
    yield* this.draw();
  }

  /** Stops reading keys and returns the terminal to the shell. */
  *end(): Sys<void> {
    yield* this.clear();
    yield* sys.write(1, '\x1b[?25h');
    this.isShown = false;
  }

  private *currentError(): Sys<string> {
    if (this.error === '') return '';
    const { monotonicUs } = yield* sys.clock();
    return monotonicUs - this.errorUs < ERROR_US ? this.error : '';
  }
}

function* size(): Sys<{ readonly rows: number; readonly cols: number }> {
  const found = yield* sys.attempt(sys.winsize(1));
  return found instanceof SysError ? { rows: 0, cols: 80 } : found;
}

// oxlint-disable-next-line no-control-regex
const extraLines = (text: string, cols: number) =>
  Math.floor(text.replace(/\x1b\[[^A-Za-z]*[A-Za-z]/g, '').length / Math.max(1, cols));
