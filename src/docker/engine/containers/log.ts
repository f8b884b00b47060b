/**
 * A container's log as the json-file driver keeps it: one entry a line, long lines in pieces of 16 KiB,
 * each with its stream and time (moby `daemon/logger/copier.go`, `jsonfilelog`). Held in memory with a
 * limit of its own, which the log names where lines are missing; the real default has none.
 */
import { concatBytes, encodeUtf8 } from '../../../lib/base';
import { LAG_US_MAX, LogLines, PIECE_BYTES, type LogEntry } from './log-lines';

export type { LogEntry } from './log-lines';

export interface LogListener {
  logged(entry: LogEntry): void;
  logClosed(): void;
}

/**
 * Each stream has a copier of its own, which takes a while for a line, so what a program writes to stderr
 * may stand before lines of stdout that it wrote earlier. Real engines vary: of 20 containers with five
 * lines and then one to stderr, 13 had that before the second line. These times give the recorded orders.
 */
const COPIED_US = 20;
const STDERR_LATER_US = 15;
/** What one container's lines may take; older ones go first. */
const LOG_BYTES_MAX = 4 * 1024 * 1024;
/**
 * What those of a machine may take, in equal shares, where it has many containers. The page also keeps a dozen
 * copies of the cluster, for the way back.
 */
const LOGS_BYTES_MAX = 16 * 1024 * 1024;

/** What each of so many containers may keep. */
export function logQuota(containers: number): number {
  return Math.min(LOG_BYTES_MAX, Math.floor(LOGS_BYTES_MAX / Math.max(1, containers)));
}

/** Stands where lines are missing that a real disk would have kept. */
export function missingLines(at: number): LogEntry {
  const text = 'not simulated: a log of any length; the lines before this one are gone\n';
  return { stream: 'stderr', at, line: encodeUtf8(text) };
}

export class ContainerLog {
  private readonly lines = new LogLines();
  /** Lines were forgotten for want of room. */
  private cut = false;
  private readonly partial = new Map<string, Uint8Array>();
  /** When the last line of each stream was written down. */
  private readonly copiedAt = { stdout: 0, stderr: 0 };
  private readonly listeners = new Set<LogListener>();
  /** Lines in each file of the driver, the oldest first. */
  private linesByFile: number[] = [0];
  /** Lines since `takeNew` was asked. */
  private added = new LogLines();

  constructor(
    /** `none`: nothing is kept. */
    readonly driver: string,
  ) {}

  get all(): readonly LogEntry[] {
    return this.last(Infinity);
  }

  /** The last so many lines. */
  last(count: number): readonly LogEntry[] {
    const entries = this.lines.entries(count);
    if (!this.cut || count <= entries.length) return entries;
    return [missingLines(entries[0]?.at ?? 0), ...entries];
  }

  /** The daemon keeps a copy for drivers whose logs cannot be read back. */
  get readable(): boolean {
    return this.driver !== 'none';
  }

  append(stream: 'stdout' | 'stderr', data: Uint8Array, at: number, room = LOG_BYTES_MAX): void {
    if (this.driver === 'none') return;
    const held = this.partial.get(stream);
    const bytes = held ? concatBytes([held, data]) : data;
    let start = 0;
    while (start < bytes.length) {
      const most = Math.min(bytes.length, start + PIECE_BYTES);
      let end = start;
      while (end < most && bytes[end] !== 10) end++;
      if (end < most) end++;
      else if (end - start < PIECE_BYTES) break;
      this.add(stream, at, bytes, start, end);
      start = end;
    }
    if (start < bytes.length) this.partial.set(stream, bytes.slice(start));
    else this.partial.delete(stream);
    this.shrinkTo(room);
  }

  /** The container ended: what had no line feed is written as it is, followers are told. */
  close(at: number): void {
    for (const stream of ['stdout', 'stderr'] as const) {
      const rest = this.partial.get(stream);
      if (rest) this.add(stream, at, rest, 0, rest.length);
    }
    this.partial.clear();
    for (const listener of [...this.listeners]) listener.logClosed();
  }

  /** What came since this was last asked, for the file. */
  takeNew(): LogLines {
    const { added } = this;
    this.added = new LogLines();
    return added;
  }

  /** More lines are in the newest file. */
  countLines(count: number): void {
    this.linesByFile[this.linesByFile.length - 1]! += count;
  }

  /** A new file was begun; of more than so many the oldest is gone, and nobody can read it. */
  rotate(maxFiles: number): void {
    this.linesByFile.push(0);
    while (this.linesByFile.length > maxFiles) this.lines.forget(this.linesByFile.shift()!);
  }

  follow(listener: LogListener): void {
    this.listeners.add(listener);
  }

  unfollow(listener: LogListener): void {
    this.listeners.delete(listener);
  }

  private add(
    stream: LogEntry['stream'],
    writtenAt: number,
    data: Uint8Array,
    start: number,
    end: number,
  ): void {
    const woken = writtenAt + (stream === 'stderr' ? STDERR_LATER_US : 0);
    const at = Math.max(woken, Math.min(this.copiedAt[stream] + COPIED_US, woken + LAG_US_MAX));
    this.copiedAt[stream] = at;
    this.lines.add(stream, at, data, start, end);
    this.added.add(stream, at, data, start, end);
    if (this.listeners.size === 0) return;
    const entry: LogEntry = Object.freeze({ stream, at, line: data.subarray(start, end) });
    for (const listener of [...this.listeners]) listener.logged(entry);
  }

  private shrinkTo(room: number): void {
    let lost = this.lines.shrinkTo(room);
    if (lost > 0) this.cut = true;
    for (let file = 0; lost > 0 && file < this.linesByFile.length; file++) {
      const gone = Math.min(lost, this.linesByFile[file]!);
      this.linesByFile[file]! -= gone;
      lost -= gone;
    }
  }
}

export interface LogSelection {
  readonly stdout: boolean;
  readonly stderr: boolean;
  /** Lines from the end; -1 for all. */
  readonly tail: number;
  /** Unix microseconds. */
  readonly since: number | undefined;
  readonly until: number | undefined;
}

/** Past entries that a reader wants. The tail is counted before the streams are chosen. */
export function selectEntries(log: ContainerLog, want: LogSelection): readonly LogEntry[] {
  const entries = want.tail >= 0 ? log.last(want.tail) : log.all;
  return entries.filter((entry) => wantsEntry(entry, want));
}

export function wantsEntry(entry: LogEntry, want: LogSelection): boolean {
  if (entry.stream === 'stdout' ? !want.stdout : !want.stderr) return false;
  if (want.since !== undefined && entry.at < want.since) return false;
  return want.until === undefined || entry.at <= want.until;
}
