/**
 * A node's SSH server: a client that connects to port 22 gets a shell or runs one command. Models OpenSSH's
 * `sshd` as its clients see it; it is not a separate process.
 */
import {
  concatBytes,
  decodeGoJson,
  decodeUtf8,
  recordOf,
  type Runtime,
  type Wakeable,
  singleQuote,
} from '../../lib/base/index.ts';
import { readHostFile } from '../../docker/engine/index.ts';
import {
  joinCommand,
  attempt,
  SysError,
  WaitQueue,
  type ExitStatus,
  type InputPipe,
  type Kernel,
  type ListenSocket,
  type NetworkStack,
  type OpenFile,
  type ProcessListener,
  type Readiness,
  type StreamSocket,
  type Terminal,
  type TerminalListener,
  type Waiter,
} from '../../linux/kernel/index.ts';
import {
  accountOf,
  frame,
  FrameReader,
  isAdmitted,
  methodsOf,
  requestOf,
  SSH_PORT,
  SSHD_CONFIG,
  TRIES_MAX,
  type Account,
  type Frame,
  type Kind,
  type SshRequest,
} from '../../linux/tools/index.ts';
import { LOGIN_ENVIRONMENT, signalExit } from './login.ts';

/** Bytes buffered for a slow client before the program blocks. */
const WAITING_MAX = 65_536;

export class SshServer implements Waiter, Wakeable {
  readonly kernel: Kernel;
  private readonly stack: NetworkStack;
  readonly runtime: Runtime;
  private socket: ListenSocket | undefined;

  constructor(kernel: Kernel, stack: NetworkStack) {
    this.kernel = kernel;
    this.stack = stack;
    this.runtime = kernel.runtime;
  }

  open(): void {
    const { stack } = this;
    const at = { address: '0.0.0.0', port: SSH_PORT };
    const owner = { pid: 0, program: 'sshd' };
    this.socket = stack.listenFor(stack.host, at, 'tcp', owner, undefined);
    this.socket.waitQueue.add(this);
  }

  wakeUp(): void {
    this.runtime.setTimer(0, this, 'accept');
  }

  wake(): void {
    const { socket } = this;
    if (!socket) return;
    for (let next = socket.accept(); next; next = socket.accept())
      new Session(this, next.file).wakeUp();
    socket.waitQueue.add(this);
  }
}

/** The write end of a program's output pipe; it blocks if the client is slow. */
class OutputEnd implements OpenFile {
  private readonly session: Session;
  private readonly kind: 'out' | 'err';
  private readonly inode: number;
  readonly waitQueue = new WaitQueue();

  constructor(session: Session, kind: 'out' | 'err', inode: number) {
    this.session = session;
    this.kind = kind;
    this.inode = inode;
  }

  read(): Uint8Array | undefined {
    throw new SysError('EBADF');
  }

  write(data: Uint8Array): number {
    return this.session.tell(this.kind, data);
  }

  readiness(): Readiness {
    return { read: false, write: this.session.hasRoom };
  }

  stat() {
    const none = { nlink: 1, uid: 0, gid: 0, size: 0, mtimeUs: 0, atimeUs: 0, ctimeUs: 0, rdev: 0 };
    return { type: 'fifo', dev: 13, ino: this.inode, mode: 0o600, ...none } as const;
  }

  describe(): string {
    return `pipe:[${this.inode}]`;
  }

  close(): void {
    this.session.outputEnded();
  }
}

class Session implements Waiter, Wakeable, TerminalListener, ProcessListener {
  private readonly server: SshServer;
  private readonly wire: StreamSocket;
  private readonly reader = new FrameReader();
  private waiting: Uint8Array[] = [];
  private waitingBytes = 0;
  private readonly outputs: OutputEnd[] = [];
  private openOutputs = 0;
  private terminal: Terminal | undefined;
  private input: InputPipe | undefined;
  private pid = 0;
  private refusals = 0;
  private exitCode: number | undefined;
  private isOver = false;
  private isScheduled = false;
  private isLast = false;

  constructor(server: SshServer, wire: StreamSocket) {
    this.server = server;
    this.wire = wire;
  }

  wakeUp(): void {
    if (this.isScheduled || this.isOver) return;
    this.isScheduled = true;
    this.server.runtime.setTimer(0, this, 'go');
  }

  wake(): void {
    this.isScheduled = false;
    if (this.isOver) return;
    const failed = attempt(() => {
      this.receive();
      this.send();
    });
    if (failed instanceof SysError) this.hangUp();
  }

  private receive(): void {
    for (;;) {
      const bytes = this.wire.read(65_536);
      if (bytes === undefined) break;
      if (bytes.length === 0) return this.hangUp();
      for (const next of this.reader.take(bytes)) this.take(next);
      if (this.isOver) return;
    }
    this.wire.waitQueue.add(this);
  }

  private take({ kind, body }: Frame): void {
    if (kind === 'open' && this.pid === 0 && !this.isLast) this.open(requestOf(body));
    else if (kind === 'in') {
      if (this.terminal) this.terminal.input(body);
      else this.input?.feed(body);
    } else if (kind === 'end') this.input?.end();
    else if (kind === 'size') {
      const { cols, rows } = recordOf(decodeGoJson(decodeUtf8(body)));
      if (typeof cols === 'number' && typeof rows === 'number') this.terminal?.resize(cols, rows);
    }
  }

  private open(request: SshRequest | undefined): void {
    const { kernel } = this.server;
    const account = request && this.admitted(request);
    if (!account) {
      this.put('refused', methodsOf(this.config).join(','));
      if (!request || ++this.refusals === TRIES_MAX) this.finish();
      return;
    }
    this.put('open');
    if (request.subsystem !== undefined) {
      const { uid, gid, groups, home } = account;
      const cwd = attempt(() => kernel.find(home)) instanceof SysError ? '/' : home;
      const server = { program: 'sftp-server', argv: ['sftp-server'], env: {}, uid, gid, groups };
      const pid = attempt(() =>
        kernel.startProcess({ ...server, cwd, stdio: this.onPipes(), listener: this }),
      );
      if (pid instanceof SysError) this.finish();
      else this.pid = pid;
      return;
    }
    this.pid = kernel.startProcess({
      path: '/bin/bash',
      argv: loginOf(request),
      env: { ...LOGIN_ENVIRONMENT, TERM: request.term },
      cwd: '/root',
      stdio: request.tty ? this.onTerminal(request.tty) : this.onPipes(),
      listener: this,
    });
    joinCommand(kernel.process(this.pid));
  }

  /** The contents of sshd_config. If it is missing or empty, password login is off, as on cloud hosts. */
  private get config(): string {
    return readHostFile(this.server.kernel, SSHD_CONFIG) || 'PasswordAuthentication no';
  }

  private admitted(request: SshRequest): Account | undefined {
    const read = (path: string) => readHostFile(this.server.kernel, path);
    const account = accountOf(request.user, read('/etc/passwd'), read('/etc/group'));
    if (!account || request.isTrusted) return account;
    const authorizedKeys = read(`${account.home}/.ssh/authorized_keys`);
    const papers = { config: this.config, shadow: read('/etc/shadow'), authorizedKeys };
    return isAdmitted(request, account, papers) ? account : undefined;
  }

  private onTerminal(size: { cols: number; rows: number }): [OpenFile, OpenFile, OpenFile] {
    this.terminal = this.server.kernel.openTerminal({ listener: this, ...size });
    const file = this.terminal.openSlave();
    return [file, file, file];
  }

  private onPipes(): [OpenFile, OpenFile, OpenFile] {
    const { kernel } = this.server;
    this.input = kernel.openInput();
    const ends = (['out', 'err'] as const).map(
      (kind) => new OutputEnd(this, kind, kernel.nextInode()),
    );
    this.outputs.push(...ends);
    this.openOutputs = ends.length;
    return [this.input, ends[0]!, ends[1]!];
  }

  get hasRoom(): boolean {
    return this.waitingBytes < WAITING_MAX;
  }

  /** Accepts as many bytes as fit in the buffer. */
  tell(kind: 'out' | 'err', data: Uint8Array): number {
    if (this.isOver) throw new SysError('EPIPE');
    if (!this.hasRoom) return 0;
    const part = data.subarray(0, WAITING_MAX - this.waitingBytes);
    this.put(kind, part);
    return part.length;
  }

  onTerminalOutput(_terminal: Terminal, data: Uint8Array): void {
    if (!this.isOver) this.put('out', data);
  }

  private put(kind: Kind, body: string | Uint8Array = ''): void {
    const bytes = frame(kind, body);
    this.waiting.push(bytes);
    this.waitingBytes += bytes.length;
    this.wakeUp();
  }

  outputEnded(): void {
    this.openOutputs--;
    this.maybeDone();
  }

  onExit(_pid: number, status: ExitStatus): void {
    this.exitCode = signalExit(status);
    this.terminal?.hangUp();
    this.maybeDone();
  }

  /**
   * Ends the session once the program has exited and its outputs are closed, since background processes may
   * still write to them.
   */
  private maybeDone(): void {
    if (this.exitCode === undefined || this.openOutputs > 0 || this.isOver) return;
    this.put('exit', String(this.exitCode));
    this.finish();
  }

  /** Marks the data that is already buffered as the last to be sent on this connection. */
  private finish(): void {
    this.isLast = true;
  }

  private send(): void {
    while (this.waiting.length > 0) {
      const all = this.waiting.length > 1 ? concatBytes(this.waiting) : this.waiting[0]!;
      const taken = this.wire.write(all);
      this.waitingBytes -= taken;
      this.waiting = taken < all.length ? [all.subarray(taken)] : [];
      if (taken > 0) for (const output of this.outputs) output.waitQueue.wakeAll();
      if (taken < all.length) return;
    }
    if (this.isLast) this.hangUp();
  }

  /** Called when the client has disconnected or has received all output. */
  private hangUp(): void {
    if (this.isOver) return;
    this.isOver = true;
    this.wire.waitQueue.remove(this);
    this.wire.close();
    this.terminal?.hangUp();
    this.input?.end();
    for (const output of this.outputs) output.waitQueue.wakeAll();
  }
}

/** root gets a shell directly; other users go through su. */
function loginOf({ user, command }: SshRequest): string[] {
  const rest = command === undefined ? [] : ['-c', command];
  if (user === 'root') return command === undefined ? ['-bash'] : ['bash', ...rest];
  return ['bash', '-c', `exec su - ${[user, ...rest].map(singleQuote).join(' ')}`];
}
