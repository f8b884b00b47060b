/** The Engine API routes that attach to a container, run `docker exec` processes and resize terminals. */
import {
  checkJsonType,
  decodeBody,
  isApiError,
  queryBool,
  route,
  type ApiCall,
  type ApiError,
  type Router,
  type RouteParams,
} from '../../../api/index.ts';
import { SECOND_US, type Wakeable } from '../../../lib/base/index.ts';
import { type Shape, parseAtoi } from '../../../lib/go-compat/index.ts';
import {
  BAD_SIZE,
  EXEC_GONE,
  EXEC_NEVER_RAN,
  FOLLOWS_CLIENT,
} from '../../../api/versions/index.ts';
import type { EngineParts } from '../parts.ts';
import { Attachment, parseDetachKeys, type AttachTarget, type StreamChoice } from './attach.ts';
import type { Container } from './container.ts';
import { resolveUser } from './users.ts';
import { WebSocketLink } from './websocket.ts';
import type { Exec, ExecConfig, ExecListener, ExecWaiter } from './exec.ts';

/** Sends client input to a container's main process. */
class ContainerTarget implements AttachTarget {
  private readonly engine: EngineParts;
  private readonly container: Container;

  constructor(engine: EngineParts, container: Container) {
    this.engine = engine;
    this.container = container;
  }
  input(data: Uint8Array): void {
    const { container } = this;
    if (!container.config.OpenStdin) return;
    const stdio = this.engine.lifecycle.stdios.get(container.id);
    if (stdio) stdio.type(data);
    else container.heldInput.push(data);
  }
  inputClosed(): boolean {
    const { container } = this;
    const { OpenStdin: isOpen, StdinOnce: isOnce, Tty: isTty } = container.config;
    if (!isOpen) return true;
    if (!isOnce || isTty) return false;
    container.inputEnded = true;
    this.engine.lifecycle.stdios.get(container.id)?.endInput();
    return true;
  }
  detached(attachment: Attachment): void {
    this.container.attachments.delete(attachment);
    this.engine.core.containerEvent(this.container, 'detach');
  }
}

/** Sends an error as the attach endpoint does: as plain text, without the engine's usual response headers. */
function refuseAttach(call: ApiCall, error: ApiError): void {
  const type = 'application/vnd.docker.raw-stream';
  call.beginRaw(error.status, { 'Content-Type': type });
  call.write(`${error.message}\r\n`);
  call.end();
}

/**
 * Returns the terminal size that the simulator's client sends in the `console-size` header. The real client
 * instead resizes the terminal once the process is running, so the process can briefly see the wrong size.
 */
function consoleSize(call: ApiCall): { readonly rows: number; readonly cols: number } | undefined {
  const match = /^(\d{1,5})x(\d{1,5})$/.exec(call.headers['console-size'] ?? '');
  return match ? { rows: Number(match[1]), cols: Number(match[2]) } : undefined;
}

/**
 * Resolves the container and detach keys of an attach request, or returns an error (moby `daemon/attach.go:
 * ContainerAttach`).
 */
function attachable(
  engine: EngineParts,
  call: ApiCall,
  name: string,
): { readonly container: Container; readonly keys: readonly number[] } | ApiError {
  const keysText = call.query.get('detachKeys') ?? '';
  const keys = parseDetachKeys(keysText);
  if (!keys) return { status: 400, message: `Invalid detach keys (${keysText}) provided` };
  const container = engine.core.container(name);
  if (isApiError(container)) return container;
  const refuse = (state: string) => ({ status: 409, message: `container ${name} is ${state}` });
  if (container.paused) return refuse('paused, unpause the container before attach');
  if (container.restarting) return refuse('restarting, wait until the container is running');
  return { container, keys };
}

/** Sends past output, then live output, each only if the client asked for it. */
function follow(
  engine: EngineParts,
  call: ApiCall,
  container: Container,
  attachment: Attachment,
): void {
  if (queryBool(call, 'logs'))
    for (const entry of container.log.all) attachment.output(entry.stream, entry.line);
  if (!queryBool(call, 'stream')) return attachment.end();
  container.attachments.add(attachment);
  engine.core.containerEvent(container, 'attach');
}

function askedStreams(call: ApiCall): StreamChoice {
  return {
    stdin: queryBool(call, 'stdin'),
    stdout: queryBool(call, 'stdout'),
    stderr: queryBool(call, 'stderr'),
  };
}

function attach(engine: EngineParts, call: ApiCall, { name = '' }: RouteParams): void {
  const found = attachable(engine, call, name);
  if (isApiError(found)) return refuseAttach(call, found);
  const { container, keys } = found;
  const { Tty: isTty } = container.config;
  container.consoleSize = consoleSize(call) ?? container.consoleSize;
  const target = new ContainerTarget(engine, container);
  const attachment = new Attachment(call, target, askedStreams(call), isTty, isTty ? keys : []);
  call.hijack(attachment, false, !isTty);
  follow(engine, call, container, attachment);
}

const ALL_STREAMS: StreamChoice = { stdin: true, stdout: true, stderr: true };

function attachWebsocket(engine: EngineParts, call: ApiCall, { name = '' }: RouteParams): void {
  const found = attachable(engine, call, name);
  if (isApiError(found)) return call.fail(found);
  const link = WebSocketLink.open(call);
  if (!link) return;
  const { container, keys } = found;
  const target = new ContainerTarget(engine, container);
  const streams = call.speaks('1.42') ? askedStreams(call) : ALL_STREAMS;
  // Detach keys apply only with a TTY.
  const own = container.config.Tty ? keys : [];
  const attachment = new Attachment(link, target, streams, true, own);
  link.receiver = attachment;
  follow(engine, call, container, attachment);
}

// --- exec

const EXEC_SHAPE: Shape = {
  struct: 'types.ExecConfig',
  fields: {
    User: 'string',
    Privileged: 'bool',
    Tty: 'bool',
    AttachStdin: 'bool',
    AttachStderr: 'bool',
    AttachStdout: 'bool',
    Detach: 'bool',
    DetachKeys: 'string',
    ConsoleSize: { list: 'int' },
    Env: { list: 'string' },
    WorkingDir: 'string',
    Cmd: { list: 'string' },
  },
};

interface ExecBody {
  readonly User?: string;
  readonly Privileged?: boolean;
  readonly Tty?: boolean;
  readonly AttachStdin?: boolean;
  readonly AttachStdout?: boolean;
  readonly AttachStderr?: boolean;
  readonly DetachKeys?: string;
  readonly ConsoleSize?: readonly number[] | null;
  readonly Env?: string[];
  readonly WorkingDir?: string;
  readonly Cmd?: string[];
}

function createExec(engine: EngineParts, call: ApiCall, { name = '' }: RouteParams): void {
  const decoded = decodeBody(call, EXEC_SHAPE, 'read-json');
  if (isApiError(decoded)) return call.fail(decoded);
  const body = (decoded.value ?? {}) as ExecBody;
  const command = body.Cmd ?? [];
  if (command.length === 0) return call.fail({ status: 400, message: 'No exec command specified' });
  const container = engine.core.container(name);
  if (isApiError(container)) return call.fail(container);
  const stranger = refuseUser(call, container, body.User ?? '');
  if (stranger) return call.fail(stranger);
  const keys = body.DetachKeys ?? '';
  if (!parseDetachKeys(keys))
    return call.fail({ status: 500, message: `Invalid escape keys (${keys}) provided` });
  const config: ExecConfig = {
    user: body.User ?? '',
    privileged: body.Privileged ?? false,
    tty: body.Tty ?? false,
    stdin: body.AttachStdin ?? false,
    stdout: body.AttachStdout ?? false,
    stderr: body.AttachStderr ?? false,
    detachKeys: keys,
    env: body.Env ?? [],
    workingDir: body.WorkingDir ?? '',
    command,
  };
  const exec = engine.execs.create(container, config, name);
  if (isApiError(exec)) return call.fail(exec);
  Object.assign(exec, requestedSize(call, body.ConsoleSize));
  call.json(201, { Id: exec.id });
}

/** Returns an error if an exec's user is invalid. Only newer Docker releases check this at exec creation. */
function refuseUser(call: ApiCall, container: Container, text: string): ApiError | undefined {
  if (text === '' || !container.isRunning || !call.inRelease(FOLLOWS_CLIENT)) return undefined;
  const user = resolveUser(container.fs, text);
  return isApiError(user) ? { ...user, status: 400 } : undefined;
}

/** The client's terminal height and width, sent in the body since API 1.42. */
export function requestedSize(
  call: ApiCall,
  size: readonly number[] | null | undefined,
): { readonly rows: number; readonly cols: number } | undefined {
  const [rows = 0, cols = 0] = size ?? [];
  return call.speaks('1.42') && rows > 0 && cols > 0 ? { rows, cols } : undefined;
}

/** A client's connection to an exec. */
class ExecCall implements ExecListener, AttachTarget {
  private readonly exec: Exec;
  private readonly call: ApiCall;
  attachment: Attachment | undefined;
  constructor(exec: Exec, call: ApiCall) {
    this.exec = exec;
    this.call = call;
  }
  execStarted(exec: Exec, error: ApiError | undefined): void {
    if (!this.attachment) {
      if (error) this.call.fail(error);
      else this.call.empty(200);
      return;
    }
    if (!error) return;
    this.attachment.say(`${this.call.sentence(error.message)}\r\n`);
    this.attachment.end();
    exec.attachment = undefined;
  }
  execEnded(): void {}
  input(data: Uint8Array): void {
    if (this.exec.stdio) this.exec.stdio.type(data);
    else this.exec.heldInput.push(data);
  }
  inputClosed(): boolean {
    if (this.exec.config.tty) return false;
    this.exec.inputEnded = true;
    this.exec.stdio?.endInput();
    return true;
  }
  detached(): void {
    this.exec.attachment = undefined;
  }
}

function startExec(engine: EngineParts, call: ApiCall, { id = '' }: RouteParams): void {
  const wrongType = call.body.length > 0 ? checkJsonType(call) : undefined;
  if (wrongType) return call.fail(wrongType);
  const shape: Shape = {
    struct: 'types.ExecStartCheck',
    fields: { Detach: 'bool', Tty: 'bool', ConsoleSize: { list: 'int' } },
  };
  const decoded = decodeBody(call, shape, 'read-json');
  if (isApiError(decoded)) return call.fail(decoded);
  const body = (decoded.value ?? {}) as {
    Detach?: boolean;
    Tty?: boolean;
    ConsoleSize?: readonly number[];
  };
  const exec = engine.execs.findUsable(id);
  if (isApiError(exec)) return call.fail(exec);
  const again = `Error: Exec command ${exec.id} has already run`;
  const execCall = new ExecCall(exec, call);
  Object.assign(exec, requestedSize(call, body.ConsoleSize) ?? consoleSize(call));
  if (body.Detach === true) {
    if (exec.begun) return call.fail({ status: 409, message: again });
    exec.listener = execCall;
    return engine.execs.start(exec);
  }
  const { config } = exec;
  // Detach keys apply only if the exec was created with a TTY. `Tty` in the start request makes the stream
  // raw instead of multiplexed, and a raw stream omits stderr (moby `postContainerExecStart`).
  const keys = config.tty ? (parseDetachKeys(config.detachKeys) ?? []) : [];
  const raw = body.Tty === true;
  const streams = { stdin: config.stdin, stdout: config.stdout, stderr: config.stderr && !raw };
  const attachment = new Attachment(call, execCall, streams, raw, keys);
  call.hijack(attachment, true, !raw);
  if (exec.begun) {
    attachment.say(`${call.sentence(again)}\r\n`);
    return call.end();
  }
  execCall.attachment = attachment;
  exec.attachment = attachment;
  exec.listener = execCall;
  engine.execs.start(exec);
}

function inspectExec(engine: EngineParts, call: ApiCall, { id = '' }: RouteParams): void {
  const exec = engine.execs.find(id);
  if (isApiError(exec)) return call.fail(exec);
  const { config } = exec;
  const [entrypoint = '', ...args] = config.command;
  call.json(200, {
    ID: exec.id,
    Running: exec.running,
    ExitCode: exec.exitCode ?? null,
    ProcessConfig: {
      tty: config.tty,
      entrypoint,
      arguments: args,
      privileged: config.privileged,
      ...(config.user === '' ? {} : { user: config.user }),
    },
    OpenStdin: config.stdin,
    OpenStderr: config.stderr,
    OpenStdout: config.stdout,
    CanRemove: false,
    ContainerID: exec.container.id,
    DetachKeys: config.detachKeys,
    Pid: exec.pid,
  });
}

function readSize(call: ApiCall): { rows: number; cols: number } | ApiError {
  const sizes: number[] = [];
  for (const [letter, name] of [
    ['h', 'height'],
    ['w', 'width'],
  ] as const) {
    const text = call.query.get(letter) ?? '';
    const size = parseAtoi(text);
    const isNumber = typeof size === 'number' && !text.startsWith('+');
    const isSize = isNumber && size >= 0 && size <= 0xffff_ffff;
    if (isSize || (typeof size === 'number' && !call.inRelease(FOLLOWS_CLIENT))) sizes.push(size);
    else {
      const why = isNumber ? 'value out of range' : 'invalid syntax';
      return { status: 400, message: call.inRelease(BAD_SIZE)(name, text, why) };
    }
  }
  return { rows: sizes[0]!, cols: sizes[1]! };
}

/** The maximum time a resize waits for the process to start. */
const EXEC_READY_US = 10 * SECOND_US;

/**
 * A pending exec resize. Clients resize right after the start, before the process runs (moby
 * `ContainerExecResize`).
 */
class ExecResize implements ExecWaiter, Wakeable {
  private readonly call: ApiCall;
  private readonly size: { readonly rows: number; readonly cols: number };

  constructor(call: ApiCall, size: { readonly rows: number; readonly cols: number }) {
    this.call = call;
    this.size = size;
  }
  execReady(exec: Exec): void {
    const { call, size } = this;
    if (exec.running) {
      exec.stdio?.terminal?.resize(size.cols, size.rows);
      call.empty(200);
    } else if (exec.pid === 0) call.fail(call.inRelease(EXEC_NEVER_RAN));
    else call.fail({ status: 404, message: call.inRelease(EXEC_GONE)(exec.id) });
  }
  wake(_tag: string, data: unknown): void {
    if (!(data as Exec).waiters.delete(this)) return;
    this.call.fail({ status: 500, message: 'timeout waiting for exec session ready' });
  }
}

function resizeExec(engine: EngineParts, call: ApiCall, { id = '' }: RouteParams): void {
  const size = readSize(call);
  if (isApiError(size)) return call.fail(size);
  const exec = engine.execs.findUsable(id);
  if (isApiError(exec)) return call.fail(exec);
  const waiter = new ExecResize(call, size);
  if (exec.ready) return waiter.execReady(exec);
  exec.waiters.add(waiter);
  engine.core.runtime.setTimer(EXEC_READY_US, waiter, 'too late', exec);
}

function resize(engine: EngineParts, call: ApiCall, { name = '' }: RouteParams): void {
  const size = readSize(call);
  if (isApiError(size)) return call.fail(size);
  const container = engine.core.container(name);
  if (isApiError(container)) return call.fail(container);
  if (!container.running) {
    const message = `Container ${container.id} is not running`;
    return call.fail({ status: 409, message });
  }
  container.running.terminal?.resize(size.cols, size.rows);
  engine.core.containerEvent(container, 'resize', {
    height: String(size.rows),
    width: String(size.cols),
  });
  call.empty(200);
}

export const STREAM_ROUTES: Router<EngineParts> = [
  route('POST /containers/{name:.*}/attach', attach),
  route('GET /containers/{name:.*}/attach/ws', attachWebsocket),
  route('POST /containers/{name:.*}/resize', resize),
  route('POST /containers/{name:.*}/exec', createExec),
  route('GET /exec/{id:.*}/json', inspectExec),
  route('POST /exec/{id:.*}/start', startExec),
  route('POST /exec/{id:.*}/resize', resizeExec),
];
