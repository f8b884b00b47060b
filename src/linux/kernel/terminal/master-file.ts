/** The master end of a pseudo-terminal when a process such as sshd holds it (`drivers/tty/pty.c`). */
import { NO_BYTES } from '../../../lib/base/index.ts';
import { ByteQueue } from '../files/pipe.ts';
import type { Kernel } from '../kernel.ts';
import type { OpenFile, Readiness } from '../open-file.ts';
import type { FileStat } from '../syscalls.ts';
import { WaitQueue } from '../wait-queue.ts';
import {
  terminalStat,
  type Terminal,
  type TerminalListener,
  type TerminalRegistry,
} from './terminal.ts';

/** Limit on terminal output that the master hasn't read yet. Writers never block, so any excess is dropped. */
const UNREAD_MAX = 4 << 20;

export class MasterFile implements OpenFile, TerminalListener {
  readonly waitQueue = new WaitQueue();
  readonly slave: Terminal;
  private readonly shown = new ByteQueue();

  constructor(kernel: Kernel, registry: TerminalRegistry, cols: number, rows: number) {
    this.slave = kernel.openTerminal({ listener: this, registry, cols, rows });
  }

  onTerminalOutput(_terminal: Terminal, data: Uint8Array): void {
    if (this.shown.size < UNREAD_MAX) this.shown.push(data);
    this.waitQueue.wakeAll();
  }

  onTerminalLeft(): void {
    this.waitQueue.wakeAll();
  }

  read(max: number): Uint8Array | undefined {
    if (this.shown.size > 0) return this.shown.take(max);
    return this.slave.openCount === 0 ? NO_BYTES : undefined;
  }

  write(data: Uint8Array): number {
    this.slave.input(data);
    return data.length;
  }

  readiness(): Readiness {
    return { read: this.shown.size > 0 || this.slave.openCount === 0, write: true };
  }

  stat(): FileStat {
    return terminalStat(this.slave);
  }

  describe(): string {
    return '/dev/ptmx';
  }

  close(): void {
    this.slave.hangUp();
  }
}
