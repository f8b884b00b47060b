/** The progress output of Compose 5, which lasts for a whole command (docker/compose: cmd/display). */
import { SysError, sys, type Sys } from '../../../linux/kernel/index.ts';
import { err, warn } from '../invocation.ts';
import { wordsOf, type Event } from './event.ts';
import { ResourceTable } from './resource-table.ts';
import { colored } from './tty-writer.ts';
import type { ProgressOptions, Writer } from './writer.ts';

/** The ID of events about the command itself. */
export const COMPOSE_ITSELF = 'Compose';
const STATUS_NAMES = { working: 'Working', done: 'Done', warning: 'Warning', error: 'Error' };

export class ResourceWriter implements Writer {
  private readonly options: ProgressOptions;
  private readonly isDetached: boolean;
  private readonly table: ResourceTable;
  /** The operation whose table is being drawn. Outside of one, each event gets its own line. */
  operation = '';
  /** True while a build draws its own progress. */
  private isBuilding = false;

  constructor(options: ProgressOptions, isDetached: boolean) {
    this.options = options;
    this.isDetached = isDetached;
    this.table = new ResourceTable(options.colors);
  }

  *event(event: Event): Sys<void> {
    const { mode } = this.options;
    if (mode === 'tty') yield* this.show(event);
    else if (mode === 'json') yield* err(`${jsonOf(event)}\n`);
    else if (mode === 'plain') yield* err(` ${event.id} ${wordsOf(event).join(' ')}\n`);
  }

  *say(message: string): Sys<void> {
    yield* warn(message);
  }

  private *show(event: Event): Sys<void> {
    const { colors, fd } = this.options;
    const [state, details] = wordsOf(event);
    if (event.id === COMPOSE_ITSELF) {
      yield* sys.write(fd, `${colors.error(details)}\n`);
      return;
    }
    // Starts are hidden to keep them out of attached logs. Real Compose also hides those of `restart`.
    const showsStarts = this.isDetached || this.operation === 'start';
    if (!showsStarts && (state === 'Starting' || state === 'Started')) return;
    if (this.operation === '') {
      const status = event.status === 'working' ? 'done' : event.status;
      yield* err(`${event.id} ${colored(status, state, colors)} ${details}\n`);
      return;
    }
    // The current frame stays above the build's output, so bring it up to date. The next frame overprints
    // the build's last lines, as in real Compose 5.5 (the recording compose-31-v5).
    if (state === 'Building' && this.table.isOnScreen) yield* this.draw();
    this.isBuilding = state === 'Building';
    this.table.add(event, (yield* sys.clock()).monotonicUs);
  }

  *draw(): Sys<void> {
    if (this.isBuilding) return;
    const size = yield* sys.attempt(sys.winsize(1));
    const { cols, rows } = size instanceof SysError ? { cols: 0, rows: 0 } : size;
    const { monotonicUs } = yield* sys.clock();
    const text = this.table.draw(this.operation, monotonicUs, cols || 80, rows || 24);
    if (text !== '') yield* err(text);
  }

  *end(): Sys<void> {
    this.isBuilding = false;
    yield* this.draw();
    this.operation = '';
  }
}

function jsonOf(event: Event): string {
  const { id, parent, current, total, percent } = event;
  const [text, details] = wordsOf(event);
  const status = STATUS_NAMES[event.status];
  const fields = { id, parent_id: parent, status, text, details, current, total, percent };
  return JSON.stringify(fields, (_key, value: unknown) => value || undefined);
}
