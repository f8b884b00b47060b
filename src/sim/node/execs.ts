/**
 * Commands that tests and programs run on a node with `sh -c` in /root, the same way that the conformance
 * recordings were made on real hosts. Without a terminal, stdout and stderr stay separate; with one, they are
 * merged.
 */
import { MILLISECOND_US, encodeUtf8, type Wakeable, wordTable } from '../../lib/base/index.ts';
import {
  attempt,
  SysError,
  errnoText,
  recordEvent,
  type ExitStatus,
  type Kernel,
  type OpenFile,
  type OutputListener,
  type ProcessListener,
  type Terminal,
  type TerminalListener,
} from '../../linux/kernel/index.ts';
import type { Outbox } from './outbox.ts';
import { StreamDecoder } from './text-decoder.ts';

const ENVIRONMENT: Readonly<Record<string, string>> = Object.freeze(
  wordTable({
    HOME: '/root',
    PATH: '/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin',
    PWD: '/root',
    TERM: 'xterm',
  }),
);
/** The exit code (128 + signal number) of a command that a signal has ended. */
const SIGNAL_EXIT: Readonly<Record<string, number>> = wordTable({
  HUP: 129,
  INT: 130,
  QUIT: 131,
  ABRT: 134,
  KILL: 137,
  SEGV: 139,
  PIPE: 141,
  ALRM: 142,
  TERM: 143,
});

export interface ExecRequest {
  readonly exec: string;
  readonly command: string;
  readonly stdin: string;
  readonly tty?: { readonly cols: number; readonly rows: number };
}

/**
 * On a terminal, input is typed as it was for the conformance recordings: with a delay between lines, and ^D
 * at the end.
 */
const TYPING_US = 1_200 * MILLISECOND_US;
const LAST_US = 1_500 * MILLISECOND_US;

class ExecRun implements OutputListener, ProcessListener, TerminalListener, Wakeable {
  private readonly owner: Execs;
  readonly id: string;
  pid = 0;
  private readonly decoders = { stdout: new StreamDecoder(), stderr: new StreamDecoder() };
  private exitCode: number | undefined;
  private openPipes = 0;
  private terminal: Terminal | undefined;

  constructor(owner: Execs, id: string) {
    this.owner = owner;
    this.id = id;
  }

  start(kernel: Kernel, request: ExecRequest): void {
    this.pid = kernel.startProcess({
      path: '/bin/sh',
      argv: ['sh', '-c', request.command],
      env: ENVIRONMENT,
      cwd: '/root',
      stdio: request.tty ? this.onTerminal(kernel, request) : this.onPipes(kernel, request),
      listener: this,
    });
    recordEvent(kernel.process(this.pid)!, { kind: 'line', text: request.command, isExec: true });
  }

  private onTerminal(kernel: Kernel, request: ExecRequest): [OpenFile, OpenFile, OpenFile] {
    const { cols, rows } = request.tty!;
    this.terminal = kernel.openTerminal({ listener: this, cols, rows });
    const file = this.terminal.openSlave();
    const lines = request.stdin.match(/[^\n]*\n|[^\n]+/g) ?? [];
    if (lines.length > 0) {
      lines.forEach((line, i) => kernel.runtime.setTimer(TYPING_US * (i + 1), this, 'type', line));
      kernel.runtime.setTimer(TYPING_US * lines.length + LAST_US, this, 'type', '\x04');
    }
    return [file, file, file];
  }

  wake(_tag: string, text: unknown): void {
    if (this.exitCode === undefined) this.terminal?.input(encodeUtf8(text as string));
  }

  private onPipes(kernel: Kernel, request: ExecRequest): [OpenFile, OpenFile, OpenFile] {
    const input = kernel.openInput();
    input.feed(encodeUtf8(request.stdin));
    input.end();
    this.openPipes = 2;
    return [input, kernel.openOutput(this, 'stdout'), kernel.openOutput(this, 'stderr')];
  }

  onTerminalOutput(_terminal: Terminal, data: Uint8Array): void {
    this.onOutput('stdout', data);
  }

  onOutput(tag: string, data: Uint8Array): void {
    const stream = tag === 'stderr' ? 'stderr' : 'stdout';
    const text = this.decoders[stream].decode(data);
    if (text !== '') this.owner.output(this.id, stream, text);
  }

  onOutputEnd(): void {
    this.openPipes--;
    this.maybeDone();
  }

  onExit(_pid: number, status: ExitStatus): void {
    this.exitCode = status.exitCode ?? SIGNAL_EXIT[status.termSignal ?? ''] ?? 128;
    this.terminal?.hangUp();
    this.maybeDone();
  }

  /**
   * Finishes the exec once the shell has exited and no process, such as a background job, holds its output
   * open.
   */
  private maybeDone(): void {
    if (this.exitCode !== undefined && this.openPipes <= 0) this.owner.done(this.id, this.exitCode);
  }
}

export class Execs {
  private readonly kernel: Kernel;
  private readonly outbox: Outbox;
  private readonly runs = new Map<string, ExecRun>();

  constructor(kernel: Kernel, outbox: Outbox) {
    this.kernel = kernel;
    this.outbox = outbox;
  }

  start(request: ExecRequest): void {
    const run = new ExecRun(this, request.exec);
    this.runs.set(request.exec, run);
    const failed = attempt(() => run.start(this.kernel, request));
    if (failed instanceof SysError) {
      this.output(request.exec, 'stderr', `sh: ${errnoText(failed.errno)}\n`);
      this.done(request.exec, 127);
    }
  }

  /** Kills the command's whole process group. */
  kill(id: string): void {
    const run = this.runs.get(id);
    const shell = run && this.kernel.process(run.pid);
    if (!run || !shell) return;
    for (const info of this.kernel.processes()) {
      if (info.sid === run.pid) this.kernel.signal(info.pid, 'KILL');
    }
  }

  output(exec: string, stream: 'stdout' | 'stderr', data: string): void {
    this.outbox.put({ kind: 'exec-output', exec, stream, data });
  }

  done(exec: string, exitCode: number): void {
    if (this.runs.delete(exec)) this.outbox.put({ kind: 'exec-exit', exec, exitCode });
  }

  /** Ends all running commands with exit code 255 when the node loses power. */
  lose(): void {
    for (const exec of Array.from(this.runs.keys())) this.done(exec, 255);
  }
}
