/**
 * The systemd journal of docker.service and the kernel. Only the newest entries are kept. They are frozen, so
 * snapshots share them, and they aren't formatted until `journalctl` reads them.
 */
import type { LogFields, Logger, LogLevel } from '../../lib/base/index.ts';
import type { JournalLine, KernelMessage, WallClock } from '../../linux/kernel/index.ts';
import type { Disk } from './disk.ts';

export const LOG_LEVELS = ['trace', 'debug', 'info', 'warn', 'error', 'fatal', 'panic'];
const LINES_MAX = 1000;
/** The number of entries that each worker of a large swarm keeps. */
const FEW_LINES_MAX = 40;

export class Journal implements Logger {
  private readonly clock: WallClock;
  private readonly disk: Disk;
  /** dockerd's `log-level` and `log-format`. */
  level = 'info';
  isJson = false;
  /** dockerd's process ID. */
  pid = 0;
  private readonly boot: number;

  constructor(clock: WallClock, disk: Disk) {
    this.clock = clock;
    this.disk = disk;
    this.boot = (disk.journal.at(-1)?.boot ?? 0) + 1;
  }

  /** The sequence number of the newest entry. */
  get last(): number {
    return this.disk.journal.at(-1)?.seq ?? 0;
  }

  after(seq: number): readonly JournalLine[] {
    return this.disk.journal.filter((line) => line.seq > seq);
  }

  log(level: LogLevel, message: string, fields?: LogFields): void {
    if (LOG_LEVELS.indexOf(level === 'warning' ? 'warn' : level) < LOG_LEVELS.indexOf(this.level))
      return;
    const nodeId = fields?.['module'] && this.disk.swarm.identity?.nodeId;
    this.write('dockerd', message, { level, fields, nodeId, isJson: this.isJson });
  }

  logKernel({ priority, text }: KernelMessage): void {
    const { journal } = this.disk;
    // A busy firewall must not push all of dockerd's entries out.
    const own = journal.filter(({ program }) => program === 'kernel');
    if (own.length >= LINES_MAX / 2) journal.splice(journal.indexOf(own[0]!), 1);
    this.write('kernel', text, undefined, priority);
  }

  write(
    program: JournalLine['program'],
    text: string,
    record?: JournalLine['record'],
    priority?: number,
  ): void {
    const { journal, gossipBaseline, swarm } = this.disk;
    const { boot, pid } = this;
    journal.push(
      Object.freeze({
        seq: this.last + 1,
        boot,
        unixUs: this.clock.now(),
        program,
        pid,
        text,
        record,
        priority,
      }),
    );
    const max = gossipBaseline && swarm.identity?.role !== 'manager' ? FEW_LINES_MAX : LINES_MAX;
    if (journal.length > max) journal.shift();
  }
}
