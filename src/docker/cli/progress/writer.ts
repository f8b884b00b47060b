/**
 * Compose progress writers: redrawn lines, one line per event, JSON, or silent (docker/compose:
 * pkg/progress/writer.go).
 */
import { SysError, sys, type Sys } from '../../../linux/kernel/index.ts';
import type { Palette } from './colors.ts';
import type { Event } from './event.ts';
import { TtyWriter } from './tty-writer.ts';

export type ProgressMode = 'auto' | 'tty' | 'plain' | 'json' | 'quiet';

export const DRY_RUN_PREFIX = ' DRY-RUN MODE - ';

export interface ProgressOptions {
  readonly mode: ProgressMode;
  readonly colors: Palette;
  readonly isDryRun: boolean;
  /** The file descriptor for progress output: stderr (2), or stdout (1) if COMPOSE_STATUS_STDOUT is set. */
  readonly fd: number;
}

export interface Writer {
  event(event: Event): Sys<void>;
  /** Prints a message after all the events. */
  say(message: string): Sys<void>;
}

export const SILENT: Writer = { *event() {}, *say() {} };

/** Prints one line per event. */
export class PlainWriter implements Writer {
  private readonly fd: number;
  private readonly prefix: string;

  constructor(fd: number, prefix: string) {
    this.fd = fd;
    this.prefix = prefix;
  }

  *event({ id, text = '', statusText = '' }: Event): Sys<void> {
    yield* sys.write(this.fd, `${[this.prefix, id, text, statusText].join(' ')}\n`);
  }

  *say(message: string): Sys<void> {
    yield* sys.write(this.fd, `${this.prefix}${message}\n`);
  }
}

export class JsonWriter implements Writer {
  private readonly fd: number;
  private readonly isDryRun: boolean;

  constructor(fd: number, isDryRun: boolean) {
    this.fd = fd;
    this.isDryRun = isDryRun;
  }

  *event(event: Event): Sys<void> {
    const { id, parent, text, statusText, current, total, percent } = event;
    yield* this.write({ id, parent_id: parent, text, status: statusText, current, total, percent });
  }

  *say(message: string): Sys<void> {
    yield* this.write({ tail: true, text: message });
  }

  private *write(fields: Readonly<Record<string, unknown>>): Sys<void> {
    const all = { 'dry-run': this.isDryRun, ...fields };
    const given = Object.entries(all).filter(([, value]) => Boolean(value));
    yield* sys.write(this.fd, `${JSON.stringify(Object.fromEntries(given))}\n`);
  }
}

/** A progress writer for terminals, which redraws the display each time `draw` is called. */
export class ScreenWriter implements Writer {
  private readonly options: ProgressOptions;
  private readonly screen: TtyWriter;

  constructor(title: string, options: ProgressOptions) {
    this.options = options;
    const prefix = options.isDryRun ? options.colors.prefix(DRY_RUN_PREFIX) : '';
    this.screen = new TtyWriter(title, options.colors, prefix);
  }

  *event(event: Event): Sys<void> {
    this.screen.event(event, yield* nowUs());
  }

  *say(message: string): Sys<void> {
    this.screen.say(this.options.isDryRun ? (DRY_RUN_PREFIX + message).trim() : message);
  }

  *draw(): Sys<void> {
    const size = yield* sys.attempt(sys.winsize(1));
    const { cols, rows } = size instanceof SysError ? { cols: 0, rows: 0 } : size;
    const text = this.screen.draw(yield* nowUs(), cols, rows);
    if (text !== '') yield* sys.write(this.options.fd, text);
  }

  *end(): Sys<void> {
    yield* this.draw();
    const text = this.screen.ending();
    if (text !== '') yield* sys.write(this.options.fd, text);
  }
}

function* nowUs(): Sys<number> {
  return (yield* sys.clock()).monotonicUs;
}
