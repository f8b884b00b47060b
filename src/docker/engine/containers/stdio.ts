/**
 * The daemon's ends of a process's standard streams. Output goes to the log and to attached clients, and
 * client input goes to the process (containerd-shim's FIFOs, moby `container/stream`).
 */
import type {
  ExitStatus,
  InputPipe,
  Kernel,
  OpenFile,
  OutputListener,
  ProcessListener,
  Terminal,
  TerminalListener,
  TerminalRegistry,
} from '../../../linux/kernel/index.ts';
import { signalNumber } from '../../../linux/kernel/index.ts';

/** The container or exec that owns a process's stdio streams. */
export interface StdioOwner {
  streamOutput(stream: 'stdout' | 'stderr', data: Uint8Array): void;
  /** Called when the process has exited and nothing holds its streams open. */
  streamsEnded(): void;
  processEnded(exitCode: number): void;
}

export interface StdioOptions {
  readonly tty: boolean;
  readonly stdin: boolean;
  readonly cols: number;
  readonly rows: number;
  readonly terminals: TerminalRegistry;
}

export class Stdio implements OutputListener, TerminalListener, ProcessListener {
  private readonly owner: StdioOwner;
  terminal: Terminal | undefined;
  input: InputPipe | undefined;
  private openPipes = 0;
  private exited = false;
  private told = false;

  constructor(owner: StdioOwner) {
    this.owner = owner;
  }

  /** Opens stdin, stdout and stderr for `startProcess`. */
  open(kernel: Kernel, options: StdioOptions): [OpenFile, OpenFile, OpenFile] {
    if (options.tty) {
      const { cols, rows, terminals: registry } = options;
      this.terminal = kernel.openTerminal({ listener: this, cols, rows, registry });
      const file = this.terminal.openSlave();
      return [file, file, file];
    }
    this.input = options.stdin ? kernel.openInput() : undefined;
    this.openPipes = 2;
    return [
      this.input ?? kernel.nullFile(),
      kernel.openOutput(this, 'stdout'),
      kernel.openOutput(this, 'stderr'),
    ];
  }

  type(data: Uint8Array): void {
    if (this.terminal) this.terminal.input(data);
    else this.input?.feed(data);
  }

  endInput(): void {
    this.input?.end();
  }

  onOutput(tag: string, data: Uint8Array): void {
    this.owner.streamOutput(tag === 'stderr' ? 'stderr' : 'stdout', data);
  }

  onOutputEnd(): void {
    this.openPipes--;
    this.maybeEnded();
  }

  onTerminalOutput(_terminal: Terminal, data: Uint8Array): void {
    this.owner.streamOutput('stdout', data);
  }

  onExit(_pid: number, status: ExitStatus): void {
    this.exited = true;
    this.terminal?.hangUp();
    this.owner.processEnded(exitCodeOf(status));
    this.maybeEnded();
  }

  private maybeEnded(): void {
    if (!this.exited || this.openPipes > 0 || this.told) return;
    this.told = true;
    this.owner.streamsEnded();
  }
}

/** The exit code. For a process killed by a signal, this is 128 plus the signal number. */
export function exitCodeOf(status: ExitStatus): number {
  if (status.termSignal !== undefined) return 128 + signalNumber(status.termSignal);
  return status.exitCode ?? 0;
}
