/**
 * A hijacked connection to the streams of a container or an exec (docker/cli: container/hijack.go). It copies
 * stdin to the connection and the output to stdout and stderr. It also handles raw terminal mode, terminal
 * resizing, detach keys and signal forwarding.
 */
import { readJson } from '../../json.ts';
import {
  SysError,
  sys,
  type Signal,
  type Sys,
  type Termios,
} from '../../../../linux/kernel/index.ts';
import { fetchJson, open, post } from '../../client.ts';
import { CliError } from '../../errors.ts';
import { err, out } from '../../invocation.ts';
import { FrameReader, show } from '../../streams.ts';
import { DetachKeys } from './detach-keys.ts';

export interface SessionOptions {
  readonly tty: boolean;
  readonly stdin: boolean;
  readonly stdout: boolean;
  readonly stderr: boolean;
  readonly detachKeys: string;
  /** Forward signals to the container's process instead of handling them. */
  readonly sigProxy: boolean;
}

const UPGRADE = { upgrade: 'tcp', connection: 'Upgrade' };
const FORWARDED: readonly Signal[] = ['HUP', 'INT', 'QUIT', 'TERM', 'USR1', 'USR2'];

export class Session {
  private readonly fd: number;
  /** The API path for resize and signal requests: `/containers/ID` or `/exec/ID`. */
  private readonly path: string;
  private readonly options: SessionOptions;
  private frames: FrameReader;
  private keys: DetachKeys;
  private inputOpen: boolean;
  /** Number of SIGINTs and SIGTERMs received so far. */
  private stops = 0;

  constructor(fd: number, path: string, options: SessionOptions) {
    this.fd = fd;
    this.path = path;
    this.options = options;
    this.frames = new FrameReader(fd);
    this.keys = new DetachKeys(options.detachKeys);
    this.inputOpen = options.stdin;
  }

  /**
   * Relays input and output until the container closes the connection or the user types the detach keys.
   */
  *run(): Sys<'closed' | 'detached'> {
    const terminal = this.options.tty && (yield* sys.isatty(1));
    const saved = yield* this.makeRaw();
    const signals: Signal[] = [];
    if (terminal) signals.push('WINCH');
    if (this.options.sigProxy) signals.push(...FORWARDED);
    for (const signal of signals) yield* sys.sigaction(signal, 'catch');
    try {
      if (terminal) yield* this.resize();
      return yield* this.loop();
    } finally {
      for (const signal of signals) yield* sys.sigaction(signal, 'default');
      if (saved) yield* sys.tcsetattr(0, saved);
    }
  }

  /**
   * Makes the prompt appear when attaching to a container that is already running. A shell redraws its prompt
   * when the terminal size changes, so this increases the size by one. The `run` method then restores the size.
   */
  *nudge(): Sys<void> {
    if (this.options.tty && (yield* sys.isatty(1))) yield* this.resize(1);
  }

  private *makeRaw(): Sys<Termios | undefined> {
    if (!this.options.tty || !this.options.stdin || !(yield* sys.isatty(0))) return undefined;
    const saved = yield* sys.tcgetattr(0);
    yield* sys.tcsetattr(0, {
      icanon: false,
      echo: false,
      isig: false,
      icrnl: false,
      opost: saved.opost,
    });
    return saved;
  }

  private *loop(): Sys<'closed' | 'detached'> {
    for (;;) {
      const { frames, keys, inputOpen, stops } = this;
      const state = yield* sys.turn('session', { frames, keys, inputOpen, stops });
      this.frames = state.frames;
      this.keys = state.keys;
      this.inputOpen = state.inputOpen;
      this.stops = state.stops;
      const entries = [{ fd: this.fd, read: true }];
      if (this.inputOpen) entries.push({ fd: 0, read: true });
      const ready = yield* sys.attempt(sys.poll(entries), 'EINTR');
      if (ready instanceof SysError) {
        yield* this.signals();
        continue;
      }
      if (ready.some((entry) => entry.fd === this.fd)) {
        const piece = yield* sys.read(this.fd);
        if (piece.length === 0) return 'closed';
        yield* this.show(piece);
      }
      if (ready.some((entry) => entry.fd === 0) && (yield* this.input())) return 'detached';
    }
  }

  private *show(piece: Uint8Array): Sys<void> {
    if (this.options.tty) yield* out(piece);
    else yield* show(this.frames.feed(piece));
  }

  /** Forwards the next chunk of stdin to the container. Returns true if the user typed the detach keys. */
  private *input(): Sys<boolean> {
    const piece = yield* sys.read(0);
    if (piece.length === 0) {
      this.inputOpen = false;
      yield* sys.shutdown(this.fd);
      return false;
    }
    const { pass, detached } = this.options.tty
      ? this.keys.filter(piece)
      : { pass: piece, detached: false };
    if (pass.length > 0) {
      if ((yield* sys.attempt(sys.write(this.fd, pass))) instanceof SysError) {
        this.inputOpen = false;
      }
    }
    if (detached) yield* sys.close(this.fd);
    return detached;
  }

  private *signals(): Sys<void> {
    for (const signal of yield* sys.sigpending()) {
      if (signal === 'WINCH') yield* this.resize();
      else if (this.path.startsWith('/containers')) {
        try {
          yield* post(`${this.path}/kill`, { query: { signal } });
        } catch (error) {
          if (!(error instanceof CliError)) throw error;
        }
      }
      // The container's PID 1 may ignore SIGINT and SIGTERM, so the client exits after the third one.
      if ((signal === 'INT' || signal === 'TERM') && ++this.stops === 3)
        throw new CliError('\ngot 3 SIGTERM/SIGINTs, forcefully exiting');
    }
  }

  private *resize(more = 0): Sys<void> {
    const size = yield* sys.attempt(sys.winsize(1));
    if (size instanceof SysError || size.cols === 0) return;
    const query = { h: size.rows + more, w: size.cols + more };
    try {
      yield* sys.attempt(post(`${this.path}/resize`, { query }));
    } catch (error) {
      if (!(error instanceof CliError)) throw error;
    }
  }
}

/**
 * Builds the headers that request a connection upgrade, including the client's terminal size for the process
 * being started.
 */
function* upgradeHeaders({ tty }: SessionOptions): Sys<Record<string, string>> {
  if (!tty || !(yield* sys.isatty(1))) return UPGRADE;
  const { cols, rows } = yield* sys.winsize(1);
  return cols > 0 ? { ...UPGRADE, 'console-size': `${rows}x${cols}` } : UPGRADE;
}

/** The error that `attach` and `exec` (but not `run` and `start`) print when the user types the detach keys. */
export function detachedError(): CliError {
  return new CliError('read escape sequence');
}

/** Attaches to a container that may not be running yet. */
export function* attachTo(id: string, options: SessionOptions): Sys<Session> {
  const opened = yield* open('POST', `/containers/${id}/attach`, {
    query: {
      stream: 1,
      stdin: options.stdin ? 1 : undefined,
      stdout: options.stdout ? 1 : undefined,
      stderr: options.stderr ? 1 : undefined,
      detachKeys: options.detachKeys || undefined,
    },
    headers: yield* upgradeHeaders(options),
    stream: true,
  });
  return new Session(opened.fd, `/containers/${id}`, options);
}

/** Starts an exec and hijacks its connection. */
export function* startExec(id: string, options: SessionOptions): Sys<Session> {
  const opened = yield* open('POST', `/exec/${id}/start`, {
    body: { Detach: false, Tty: options.tty },
    headers: yield* upgradeHeaders(options),
    stream: true,
  });
  return new Session(opened.fd, `/exec/${id}`, options);
}

/**
 * Sends the request that waits for a container to exit, and returns its file descriptor without waiting for the
 * exit. Read the result with `waitedCode`.
 */
export function* openWait(id: string, condition: string): Sys<number> {
  return (yield* open('POST', `/containers/${id}/wait`, { query: { condition } })).fd;
}

/** Reads the exit code from the wait response. */
export function* waitedCode(fd: number): Sys<number> {
  const bytes = yield* sys.readAll(fd);
  yield* sys.close(fd);
  let text = '';
  for (const byte of bytes) text += String.fromCharCode(byte);
  if (text.trim() === '') return 125;
  const answer = readJson<{ StatusCode: number; Error?: { Message: string } | null }>(text);
  if (answer.Error?.Message) {
    yield* err(`Error waiting for container: ${answer.Error.Message}\n`);
    return 125;
  }
  return answer.StatusCode ?? 0;
}

/** Fetches the exit code of an exec that has ended. */
export function* execCode(id: string): Sys<number> {
  const details = yield* fetchJson<{ ExitCode: number | null }>('GET', `/exec/${id}/json`);
  return details.ExitCode ?? 0;
}
