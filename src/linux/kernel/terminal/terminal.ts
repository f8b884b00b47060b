/**
 * A pseudo-terminal. Its master end is the external screen and keyboard (a pane on the page, a Docker
 * client's connection); its other end is the files that processes hold. Models `drivers/tty/pty.c` and the
 * job control in `tty_jobctrl.c`.
 */
import { NO_BYTES, encodeUtf8 } from '../../../lib/base/index.ts';
import type { OpenFile, Readiness } from '../open-file.ts';
import type { Kernel } from '../kernel.ts';
import type { Process, ProcessGroup, Session } from '../process.ts';
import { SysError } from '../syscalls.ts';
import type { FileStat, Signal, Termios } from '../syscalls.ts';
import { WaitQueue } from '../wait-queue.ts';
import { LineDiscipline, type LineDriver } from './line-discipline.ts';

/** Major number of pseudo-terminals (UNIX98_PTY_SLAVE_MAJOR). */
export const PTS_MAJOR = 136;

const endsLine = (byte: number): boolean => byte === 10 || byte === 13;

export interface TerminalListener {
  /** Bytes for the screen. A UTF-8 character may be split across two calls. */
  onTerminalOutput(terminal: Terminal, data: Uint8Array): void;
  /** Called when no process has the terminal open anymore. */
  onTerminalLeft?(): void;
}

export interface TerminalOptions {
  readonly listener: TerminalListener;
  readonly cols: number;
  readonly rows: number;
  /** A label that the code creating the terminal can use to identify it. */
  readonly tag?: string;
  /**
   * The devpts instance that the terminal appears in, such as a container's /dev/pts. Defaults to the node's
   * own.
   */
  readonly registry?: TerminalRegistry;
}

/** The terminals of one devpts mount; numbers start at 0 in each. */
export class TerminalRegistry {
  readonly terminals = new Map<number, Terminal>();

  add(terminal: Terminal): number {
    let index = 0;
    while (this.terminals.has(index)) index++;
    this.terminals.set(index, terminal);
    return index;
  }

  remove(terminal: Terminal): void {
    this.terminals.delete(terminal.index);
  }
}

export class Terminal implements LineDriver {
  private readonly kernel: Kernel;
  readonly waitQueue = new WaitQueue();
  readonly index: number;
  readonly tag: string;
  /** Creation time, in Unix time. */
  readonly createdUs: number;
  cols: number;
  rows: number;
  session: Session | undefined;
  foreground: ProcessGroup | undefined;
  hungUp = false;
  /** Number of open files on the terminal. */
  openCount = 0;
  /** The input that ended the line read last. A line can be typed long before a shell reads it. */
  lineCause = 0;
  private unreadCauses: number[] = [];
  private readonly discipline = new LineDiscipline();
  private readonly listener: TerminalListener;
  readonly registry: TerminalRegistry;

  constructor(kernel: Kernel, options: TerminalOptions) {
    this.kernel = kernel;
    this.listener = options.listener;
    this.cols = options.cols;
    this.rows = options.rows;
    this.tag = options.tag ?? '';
    this.registry = options.registry ?? kernel.terminals;
    this.index = this.registry.add(this);
    this.createdUs = kernel.wallClock.now();
  }

  /** The terminal's device path, such as "/dev/pts/0". */
  get path(): string {
    return `/dev/pts/${this.index}`;
  }

  openSlave(): TerminalFile {
    if (this.hungUp) throw new SysError('EIO');
    this.openCount++;
    return new TerminalFile(this);
  }

  closeSlave(): void {
    if (--this.openCount === 0) this.listener.onTerminalLeft?.();
  }

  /** Feeds keystrokes. Readers run immediately, without virtual time passing, until they block. */
  input(data: string | Uint8Array): void {
    if (this.hungUp) return;
    const { scheduler } = this.kernel;
    const typing = scheduler.beginTyping();
    const bytes = typeof data === 'string' ? encodeUtf8(data) : data;
    if (!this.discipline.readable) this.unreadCauses = [];
    for (const byte of bytes) if (endsLine(byte)) this.unreadCauses.push(this.kernel.runtime.cause);
    this.discipline.input(bytes, this);
    if (this.discipline.readable) this.waitQueue.wakeAll();
    if (typing) scheduler.endTyping();
  }

  resize(cols: number, rows: number): void {
    if (cols === this.cols && rows === this.rows) return;
    this.cols = cols;
    this.rows = rows;
    if (this.foreground) this.kernel.signalling.toGroup(this.foreground, 'WINCH');
  }

  /** Hangs up when the master is gone: the session gets SIGHUP, reads return EOF and writes fail. */
  hangUp(): void {
    if (this.hungUp) return;
    this.hungUp = true;
    this.registry.remove(this);
    const leader = this.session && this.kernel.signalling.leaderOf(this.session);
    const { foreground } = this;
    if (leader) {
      this.kernel.signalling.send(leader, 'HUP');
      this.kernel.signalling.send(leader, 'CONT');
    }
    if (foreground && foreground !== leader?.group)
      this.kernel.signalling.toGroup(foreground, 'HUP');
    this.waitQueue.wakeAll();
  }

  /** Makes this terminal the controlling terminal of a session that has none. */
  adopt(session: Session, foreground: ProcessGroup): void {
    if (this.session || session.terminal) return;
    this.session = session;
    this.foreground = foreground;
    session.terminal = this;
  }

  /** Called when the session ends or gives up the terminal. */
  disown(): void {
    if (this.session) this.session.terminal = undefined;
    this.session = undefined;
    this.foreground = undefined;
  }

  show(bytes: Uint8Array): void {
    if (!this.hungUp) this.listener.onTerminalOutput(this, bytes);
  }

  raise(signal: Signal): void {
    if (this.foreground) this.kernel.signalling.toGroup(this.foreground, signal);
  }

  get settings(): Termios {
    return this.discipline.settings;
  }

  configure(settings: Termios): void {
    this.discipline.configure(settings);
    if (this.discipline.readable) this.waitQueue.wakeAll();
  }

  get readable(): boolean {
    return this.hungUp || this.discipline.readable;
  }

  read(max: number, caller: Process): Uint8Array | undefined {
    if (this.hungUp) return NO_BYTES;
    if (!this.mayUse(caller, 'TTIN')) return undefined;
    const bytes = this.discipline.read(max);
    const lines = bytes?.filter(endsLine).length ?? 0;
    if (lines === 0) return bytes;
    this.lineCause = this.unreadCauses.splice(0, lines).at(-1) ?? this.lineCause;
    // A program in raw mode, such as ssh, may pass the line on to another shell.
    if (caller.cause !== undefined && !this.settings.icanon)
      this.kernel.runtime.cause = caller.cause = this.lineCause;
    return bytes;
  }

  write(data: Uint8Array): number {
    if (this.hungUp) throw new SysError('EIO');
    this.show(this.discipline.output(data));
    return data.length;
  }

  /**
   * Job control: a background process that accesses its terminal is stopped along with its group, and retries
   * when continued (tty_check_change, job_control).
   */
  mayUse(caller: Process, signal: 'TTIN' | 'TTOU'): boolean {
    const { session } = caller;
    if (session !== this.session || !this.foreground || caller.group === this.foreground)
      return true;
    const ignored = caller.actions.get(signal) === 'ignore';
    if (ignored && signal === 'TTOU') return true;
    if (ignored || this.kernel.signalling.isOrphaned(caller.group)) throw new SysError('EIO');
    this.kernel.signalling.toGroup(caller.group, signal);
    if (!caller.stopped && caller.actions.get(signal) === 'catch')
      throw new SysError('EINTR', signal);
    return false;
  }
}

/** The process side of a terminal, as an open file (/dev/pts/N, /dev/tty). */
export class TerminalFile implements OpenFile {
  readonly terminal: Terminal;
  readonly waitQueue: WaitQueue;

  constructor(terminal: Terminal) {
    this.terminal = terminal;
    this.waitQueue = terminal.waitQueue;
  }

  read(max: number, caller: Process): Uint8Array | undefined {
    return this.terminal.read(max, caller);
  }

  write(data: Uint8Array): number {
    return this.terminal.write(data);
  }

  readiness(): Readiness {
    return { read: this.terminal.readable, write: true };
  }

  stat(): FileStat {
    return terminalStat(this.terminal);
  }

  describe(): string {
    return this.terminal.path;
  }

  reopen(): OpenFile {
    return this.terminal.openSlave();
  }

  close(): void {
    this.terminal.closeSlave();
  }
}

export function terminalStat(terminal: Terminal): FileStat {
  return {
    type: 'char',
    dev: 24,
    ino: terminal.index + 3,
    mode: 0o620,
    nlink: 1,
    uid: 0,
    gid: 5,
    size: 0,
    mtimeUs: terminal.createdUs,
    atimeUs: terminal.createdUs,
    ctimeUs: terminal.createdUs,
    rdev: (PTS_MAJOR << 8) | terminal.index,
  };
}
