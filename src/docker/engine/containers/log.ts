/**
 * A container's log as the json-file driver keeps it: one entry per line, with long lines split into 16 KiB
 * pieces, each with its stream and time (moby `daemon/logger/copier.go`, `jsonfilelog`). It is held in memory
 * with a size limit, which the log mentions when lines are missing. Real Docker has no limit by default.
 */
import { concatBytes, encodeUtf8 } from '../../../lib/base/index.ts';
import { LAG_US_MAX, LogLines, PIECE_BYTES, type LogEntry } from './log-lines.ts';
import type { Inode } from '../../../linux/kernel/index.ts';

export type { LogEntry } from './log-lines.ts';

export interface LogListener {
  logged(entry: LogEntry): void;
  logClosed(): void;
}

/**
 * The time to copy one line of output into the log, and the extra delay for stderr. Docker copies stdout and
 * stderr independently, so a stderr line can be logged before stdout lines that were written earlier. The order
 * varies on real engines: in 13 of 20 runs that wrote five stdout lines and then one stderr line, the stderr
 * line was logged before the second stdout line. These timings reproduce the order in the 20.10 recordings.
 */
const COPIED_US = 20;
const STDERR_LATER_US = 15;
/** Size limit for one container's log. The oldest lines are dropped first. */
const LOG_BYTES_MAX = 4 * 1024 * 1024;
/**
 * Total size limit for a node's logs, divided equally when it has many containers. The limit is low because
 * the browser also keeps a dozen snapshots of the cluster in memory for rewinding.
 */
const LOGS_BYTES_MAX = 16 * 1024 * 1024;

/** The log size limit per container, given the number of containers. */
export function logQuota(containers: number): number {
  return Math.min(LOG_BYTES_MAX, Math.floor(LOGS_BYTES_MAX / Math.max(1, containers)));
}

/** The log entry that tells the user that the simulator dropped old lines, which real Docker would have kept. */
export function missingLines(at: number): LogEntry {
  const text = 'not simulated: logs of unlimited length; earlier lines were dropped\n';
  return { stream: 'stderr', at, line: encodeUtf8(text) };
}

export class ContainerLog {
  /** The logging driver. With `none`, no lines are kept. */
  readonly driver: string;
  private readonly groupsBursts: boolean;
  private readonly lines = new LogLines();
  /** True if lines were dropped because the log exceeded its size limit. */
  private cut = false;
  private readonly partial = new Map<string, Uint8Array>();
  /** The time at which each stream's last line was logged. */
  private readonly copiedAt = { stdout: 0, stderr: 0 };
  private readonly listeners = new Set<LogListener>();
  /** Number of lines in each of the driver's files, oldest first. */
  private linesByFile: number[] = [0];
  /** Lines added since the last call to `takeNew`. */
  private added = new LogLines();
  /** The newest log file, and its size after the last write. */
  file: { readonly inode: Inode; readonly size: number } | undefined;
  /** When the file was last written, and how many small writes came in a row. */
  readonly trickle = { writtenAt: 0, batches: 0 };

  constructor(driver: string, groupsBursts = false) {
    this.driver = driver;
    this.groupsBursts = groupsBursts;
  }

  get all(): readonly LogEntry[] {
    return this.last(Infinity);
  }

  /** Returns the last `count` lines. */
  last(count: number): readonly LogEntry[] {
    this.checkFile();
    const entries = this.lines.entries(count);
    if (!this.cut || count <= entries.length) return entries;
    return [missingLines(entries[0]?.at ?? 0), ...entries];
  }

  get newBytes(): number {
    return this.added.heldBytes;
  }

  get isFileDeleted(): boolean {
    return this.file?.inode.fs.stat(this.file.inode).nlink === 0;
  }

  /**
   * Forgets earlier lines if the log file was truncated or deleted, because real `docker logs` reads that file.
   */
  private checkFile(): void {
    if (!this.file) return;
    const { inode } = this.file;
    const { size, nlink } = inode.fs.stat(inode);
    if (nlink > 0 && size >= this.file.size) return;
    this.lines.forget(Math.max(0, this.lines.count - this.added.count));
    this.linesByFile = [0];
    this.cut = false;
    this.file = { inode, size };
  }

  /** Called when the container starts, which is when the driver opens the file. */
  reopen(): void {
    this.checkFile();
    if (this.isFileDeleted) this.file = undefined;
  }

  /** Whether `docker logs` works. It does for every driver but `none`, because the daemon keeps a copy. */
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

  /** Called when the container exits. Flushes unterminated lines as they are and notifies followers. */
  close(at: number): void {
    for (const stream of ['stdout', 'stderr'] as const) {
      const rest = this.partial.get(stream);
      if (rest) this.add(stream, at, rest, 0, rest.length);
    }
    this.partial.clear();
    for (const listener of Array.from(this.listeners)) listener.logClosed();
  }

  /** Returns the lines added since the last call, for the log file. */
  takeNew(): LogLines {
    this.checkFile();
    const { added } = this;
    this.added = new LogLines();
    return added;
  }

  /** Records that more lines were written to the newest file. */
  countLines(count: number): void {
    this.linesByFile[this.linesByFile.length - 1]! += count;
  }

  /** Records a rotation. Beyond `maxFiles`, the oldest file is dropped and its lines can no longer be read. */
  rotate(maxFiles: number): void {
    this.file = undefined;
    this.linesByFile.push(0);
    while (this.linesByFile.length > maxFiles) this.lines.forget(this.linesByFile.shift()!);
  }

  follow(listener: LogListener): void {
    this.listeners.add(listener);
  }

  unfollow(listener: LogListener): void {
    this.listeners.delete(listener);
  }

  /** The timestamp of a new line, which also decides its position among the other stream's lines. */
  private copyTime(stream: LogEntry['stream'], writtenAt: number): number {
    const previous = this.copiedAt[stream];
    if (!this.groupsBursts) {
      const woken = writtenAt + (stream === 'stderr' ? STDERR_LATER_US : 0);
      return Math.max(woken, Math.min(previous + COPIED_US, woken + LAG_US_MAX));
    }
    // Log the lines of whichever stream (stdout or stderr) was written first before those of the other. On real
    // engines the two streams race, and this is the most common order.
    const other = this.copiedAt[stream === 'stdout' ? 'stderr' : 'stdout'];
    const isSameBurst = writtenAt - previous <= LAG_US_MAX;
    const at = isSameBurst ? previous + 1 : Math.max(writtenAt, other + LAG_US_MAX / 2);
    return Math.min(at, writtenAt + LAG_US_MAX);
  }

  private add(
    stream: LogEntry['stream'],
    writtenAt: number,
    data: Uint8Array,
    start: number,
    end: number,
  ): void {
    const at = this.copyTime(stream, writtenAt);
    this.copiedAt[stream] = at;
    this.lines.add(stream, at, data, start, end);
    this.added.add(stream, at, data, start, end);
    if (this.listeners.size === 0) return;
    const entry: LogEntry = Object.freeze({ stream, at, line: data.subarray(start, end) });
    for (const listener of Array.from(this.listeners)) listener.logged(entry);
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
  /** Number of log lines to return, counted from the end; -1 for all. */
  readonly tail: number;
  /** The start of the requested time range, in Unix microseconds. */
  readonly since: number | undefined;
  readonly until: number | undefined;
}

/** Selects the past entries that a reader asked for. The tail is applied before the stream filter. */
export function selectEntries(log: ContainerLog, want: LogSelection): readonly LogEntry[] {
  const entries = want.tail >= 0 ? log.last(want.tail) : log.all;
  return entries.filter((entry) => wantsEntry(entry, want));
}

export function wantsEntry(entry: LogEntry, want: LogSelection): boolean {
  if (entry.stream === 'stdout' ? !want.stdout : !want.stderr) return false;
  if (want.since !== undefined && entry.at < want.since) return false;
  return want.until === undefined || entry.at <= want.until;
}
