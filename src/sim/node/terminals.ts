/**
 * The terminals that the page opens on a node: each is a pseudo-terminal with a login shell, as with ssh. A
 * powered-off node has none, and anything typed is lost.
 */
import { encodeUtf8 } from '../../lib/base/index.ts';
import type {
  ExitStatus,
  Kernel,
  ProcessListener,
  Terminal,
  TerminalListener,
} from '../../linux/kernel/index.ts';
import { LOGIN_ENVIRONMENT } from './login.ts';
import type { Outbox } from './outbox.ts';
import { StreamDecoder } from './text-decoder.ts';

class HostTerminalLine implements TerminalListener, ProcessListener {
  private readonly owner: Terminals;
  readonly id: string;
  private readonly kernel: Kernel;
  readonly terminal: Terminal;
  private readonly decoder = new StreamDecoder();

  constructor(owner: Terminals, id: string, kernel: Kernel, cols: number, rows: number) {
    this.owner = owner;
    this.id = id;
    this.kernel = kernel;
    this.terminal = kernel.openTerminal({ listener: this, cols, rows, tag: id });
    this.login();
  }

  private login(): void {
    const file = this.terminal.openSlave();
    this.kernel.startProcess({
      path: '/bin/bash',
      argv: ['-bash'],
      env: LOGIN_ENVIRONMENT,
      cwd: '/root',
      stdio: [file, file, file],
      listener: this,
    });
  }

  onTerminalOutput(_terminal: Terminal, data: Uint8Array): void {
    const text = this.decoder.decode(data);
    if (text !== '') this.owner.output(this.id, text);
  }

  onExit(_pid: number, { isFault }: ExitStatus): void {
    // If the shell died from a simulator bug, start a new shell instead of closing the user's terminal.
    if (isFault === true) this.login();
    else this.owner.ended(this.id);
  }
}

export class Terminals {
  private readonly kernel: Kernel;
  private readonly outbox: Outbox;
  private readonly lines = new Map<string, HostTerminalLine>();

  constructor(kernel: Kernel, outbox: Outbox) {
    this.kernel = kernel;
    this.outbox = outbox;
  }

  open(id: string, cols: number, rows: number): void {
    this.close(id);
    this.lines.set(id, new HostTerminalLine(this, id, this.kernel, cols, rows));
  }

  type(id: string, data: string): void {
    this.lines.get(id)?.terminal.input(encodeUtf8(data));
  }

  resize(id: string, cols: number, rows: number): void {
    this.lines.get(id)?.terminal.resize(cols, rows);
  }

  /** The working directory of a terminal's shell, or '' if there is none. */
  directory(id: string): string {
    const session = this.lines.get(id)?.terminal.session;
    const shell = session && this.kernel.signalling.leaderOf(session);
    return shell ? this.kernel.pathFor(shell, shell.cwd) : '';
  }

  /** Hangs up the shell when its pane is closed. */
  close(id: string): void {
    const line = this.lines.get(id);
    if (!line) return;
    this.lines.delete(id);
    line.terminal.hangUp();
  }

  /**
   * Handles a power loss: each terminal prints a notice and disconnects, but its pane stays open on the page.
   */
  lose(): void {
    for (const id of this.lines.keys()) {
      this.output(id, '\r\n\u001b[2mConnection to the node was lost.\u001b[0m\r\n');
      this.outbox.put({ kind: 'terminal-closed', terminal: id });
    }
    this.lines.clear();
  }

  output(id: string, data: string): void {
    this.outbox.put({ kind: 'terminal', terminal: id, data });
  }

  ended(id: string): void {
    if (!this.lines.delete(id)) return;
    this.outbox.put({ kind: 'terminal-closed', terminal: id });
  }
}
