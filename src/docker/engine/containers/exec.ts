/**
 * `docker exec`: an additional process in a running container's namespaces (moby `daemon/exec.go`,
 * `daemon/exec`). Health checks use it too.
 */
import {
  EXEC_NOT_FOUND_CODE,
  FOLDER_COMMAND,
  releaseOf,
  withWording,
} from '../../../api/versions/index.ts';
import { MILLISECOND_US, type Wakeable } from '../../../lib/base/index.ts';
import { recordEvidence, isApiError, type ApiError } from '../../../api/index.ts';
import {
  describeExec,
  joinCommand,
  attempt,
  SysError,
  type Kernel,
  type MountNamespace,
  type Process,
} from '../../../linux/kernel/index.ts';
import type { EngineCore } from '../core.ts';
import { errnoWords } from '../errno-words.ts';
import { newId } from '../ids.ts';
import type { Attachment } from './attach.ts';
import { environmentOf, execFailure, findCommand, type CommandFailure } from './command.ts'; // deferred
import type { Container, ContainerExec } from './container.ts';
import { containerEnvironment, skipRuncThreadPids } from './launch.ts'; // deferred
import { linkEnvironment } from './links.ts'; // deferred
import { privilegesOf } from './privileges.ts'; // deferred
import { Stdio, type StdioOwner } from './stdio.ts'; // deferred
import { userOf } from '../placeholders/containers.ts'; // deferred
import { resolveUser } from './users.ts'; // deferred
import { withStartDefaults } from '../settings.ts';

/** Time for runc exec to join the namespaces. */
const EXEC_START_US = 60 * MILLISECOND_US;

export interface ExecConfig {
  readonly user: string;
  readonly privileged: boolean;
  readonly tty: boolean;
  readonly stdin: boolean;
  readonly stdout: boolean;
  readonly stderr: boolean;
  readonly detachKeys: string;
  readonly env: readonly string[];
  readonly workingDir: string;
  readonly command: readonly string[];
}

/** A listener that is notified when an exec's process starts or fails to start, and when it exits. */
export interface ExecListener {
  /** Called when the process has started or failed to start. */
  execStarted(exec: Exec, error: ApiError | undefined): void;
  execEnded(exec: Exec): void;
}

/** A listener that is notified once the exec's process has started or failed to start. */
export interface ExecWaiter {
  execReady(exec: Exec): void;
}

export class Exec implements ContainerExec, StdioOwner {
  private readonly core: EngineCore;
  readonly id: string;
  readonly container: Container;
  readonly config: ExecConfig;
  pid = 0;
  /** The Unix session of the command and its children. */
  session: { readonly isUnconnected: boolean; readonly unresolved: string | undefined } | undefined;
  running = false;
  exitCode: number | undefined;
  /** True once the exec has been started. It cannot be started a second time. */
  begun = false;
  /** True once the attempt to start the exec's process has finished, successfully or not. */
  ready = false;
  readonly waiters = new Set<ExecWaiter>();
  stdio: Stdio | undefined;
  attachment: Attachment | undefined;
  listener: ExecListener | undefined;
  /** Output of a health check. */
  captured: Uint8Array[] | undefined;
  /** For a health check: the input that its result is attributed to. */
  cause = 0;
  /** Client input, buffered until the process runs. */
  readonly heldInput: Uint8Array[] = [];
  inputEnded = false;
  cols = 80;
  rows = 24;
  private endedCode = 0;

  constructor(core: EngineCore, id: string, container: Container, config: ExecConfig) {
    this.core = core;
    this.id = id;
    this.container = container;
    this.config = config;
  }

  streamOutput(stream: 'stdout' | 'stderr', data: Uint8Array): void {
    this.attachment?.output(stream, data);
    this.captured?.push(data);
  }

  processEnded(exitCode: number): void {
    this.endedCode = exitCode;
  }

  streamsEnded(): void {
    this.finish(this.endedCode);
  }

  /** Called when the container's main process has exited, which ends all its other processes. */
  containerEnded(): void {
    if (this.running) this.finish(137);
  }

  finish(exitCode: number): void {
    if (!this.running) return;
    this.running = false;
    this.exitCode = exitCode;
    const more = { execID: this.id, exitCode: String(exitCode) };
    this.core.containerEvent(this.container, 'exec_die', more);
    this.attachment?.end();
    this.listener?.execEnded(this);
  }

  get commandLine(): string {
    return this.config.command.join(' ');
  }
}

/** The container's environment plus the command line's variables. A bare name unsets a variable. */
function execEnvironment(
  container: Container,
  { env: given, tty }: ExecConfig,
  links: Readonly<Record<string, string>>,
  home: string,
): Record<string, string> {
  const env = containerEnvironment(container, home, links);
  if (tty) env['TERM'] = 'xterm';
  // Unless the container's config sets HOME, remove it here so that it is added last, as runc does.
  if (environmentOf(container.config.Env ?? [])['HOME'] === undefined) delete env['HOME'];
  for (const name of given) if (!name.includes('=')) delete env[name];
  Object.assign(env, environmentOf(given));
  env['HOME'] ??= home;
  return env;
}

export class Execs implements Wakeable {
  private readonly core: EngineCore;
  /** All execs that can still be looked up, by ID. */
  private readonly execs = new Map<string, Exec>();

  constructor(core: EngineCore) {
    this.core = core;
  }

  find(id: string): Exec | ApiError {
    const exec = this.execs.get(id);
    const known = exec !== undefined && this.core.disk.containers.has(exec.container.id);
    return known ? exec : { status: 404, message: `No such exec instance: ${id}` };
  }

  /** Finds an exec whose container is running (moby `getExecConfig`). */
  findUsable(id: string): Exec | ApiError {
    const exec = this.execs.get(id);
    if (exec && !this.core.disk.containers.has(exec.container.id))
      return { status: 404, message: `No such container: ${id}` };
    const found = this.find(id);
    return isApiError(found) ? found : (refuseExec(found.container) ?? found);
  }

  create(container: Container, config: ExecConfig, reference?: string): Exec | ApiError {
    const refusal = refuseExec(container, reference);
    if (refusal) return refusal;
    const exec = new Exec(this.core, newId(this.core.ids), container, config);
    this.execs.set(exec.id, exec);
    container.execs.set(exec.id, exec);
    const action = `exec_create: ${config.command[0]} ${config.command.slice(1).join(' ')}`;
    this.core.containerEvent(container, action, { execID: exec.id });
    return exec;
  }

  /** Starts the exec. The outcome is reported through `execStarted`. */
  start(exec: Exec): void {
    exec.begun = true;
    const { command } = exec.config;
    const action = `exec_start: ${command[0]} ${command.slice(1).join(' ')}`;
    this.core.containerEvent(exec.container, action, { execID: exec.id });
    this.core.runtime.setTimer(EXEC_START_US, this, 'start', exec);
  }

  wake(_tag: string, data: unknown): void {
    const exec = data as Exec;
    const refusal = this.startNow(exec);
    const failure = refusal && withWording(releaseOf(this.core.engineVersion), refusal);
    if (failure) {
      exec.exitCode ??= 126;
      exec.container.execs.delete(exec.id);
    }
    exec.ready = true;
    exec.listener?.execStarted(exec, failure);
    for (const waiter of exec.waiters) waiter.execReady(exec);
    exec.waiters.clear();
  }

  private startNow(exec: Exec): ApiError | undefined {
    const { container, config } = exec;
    const privileged = config.privileged || container.hostConfig.Privileged;
    const running = container.running;
    if (!running) return { status: 409, message: `Container ${container.id} is not running` };
    const user = resolveUser(container.fs, config.user || userOf(this.core, container));
    if (isApiError(user)) return user;
    const links = linkEnvironment(this.core, container);
    const env = execEnvironment(container, config, links, user.home);
    const cwd = config.workingDir || container.config.WorkingDir || '/';
    const { kernel } = this.core;
    const [command = '', ...args] = config.command;
    const folderWords = this.core.inRelease(FOLDER_COMMAND);
    const path = findCommand(kernel, running.namespaces.mnt, command, env, cwd, folderWords);
    const record = () => {
      const fact = describeExec(kernel.walker(running.namespaces.mnt), config.command, env, cwd);
      recordEvidence(kernel.runtime, fact, { container: container.id });
    };
    if (typeof path !== 'string') {
      record();
      if (path.exitCode === 127) exec.exitCode = this.core.inRelease(EXEC_NOT_FOUND_CODE);
      return refused(path);
    }
    const stdio = new Stdio(exec);
    const files = stdio.open(kernel, {
      tty: config.tty,
      stdin: config.stdin,
      cols: exec.cols,
      rows: exec.rows,
      terminals: running.terminals,
    });
    exec.running = true;
    exec.stdio = stdio;
    const pid = attempt(() =>
      kernel.startProcess({
        parentPid: running.shimPid,
        path,
        argv: [command, ...args],
        env,
        cwd,
        ...privilegesOf(
          this.core,
          container.fs,
          withStartDefaults(this.core.settings, container.hostConfig),
          user,
          privileged,
        ),
        namespaces: running.namespaces,
        stdio: files,
        cgroup: running.cgroup,
        listener: stdio,
      }),
    );
    if (pid instanceof SysError) {
      exec.running = false;
      const isFolder = isDirectory(kernel, running.namespaces.mnt, cwd);
      if (isFolder) record();
      const chdir = `chdir to cwd (${JSON.stringify(cwd)}) set in config.json failed`;
      const reason = isFolder ? `exec ${path}` : chdir;
      return refused({ reason: `${reason}: ${errnoWords(pid.errno)}`, exitCode: 126 });
    }
    exec.pid = pid;
    adoptSession(exec, kernel.process(pid));
    skipRuncThreadPids(kernel, pid);
    for (const bytes of exec.heldInput.splice(0)) stdio.type(bytes);
    if (exec.inputEnded) stdio.endInput();
    return undefined;
  }
}

function adoptSession(exec: Exec, process: Process | undefined): void {
  if (exec.attachment) joinCommand(process);
  exec.session = process?.group.session;
  if (process && exec.captured) process.group.session.isProbe = true;
}

function isDirectory(kernel: Kernel, namespace: MountNamespace, path: string): boolean {
  const place = attempt(() => kernel.find(path, namespace));
  return !(place instanceof SysError) && place.inode.type === 'dir';
}

function refused(failure: CommandFailure): ApiError {
  return { status: 400, message: execFailure(failure) };
}

/**
 * Returns an error if the container's state doesn't allow an exec. `reference` is the container's name in the
 * request; only the error for a paused container uses it.
 */
export function refuseExec(container: Container, reference?: string): ApiError | undefined {
  const { id } = container;
  if (container.restarting) {
    const message = `Container ${id} is restarting, wait until the container is running`;
    return { status: 409, message };
  }
  if (!container.isRunning) return { status: 409, message: `Container ${id} is not running` };
  if (container.paused) {
    const message = `Container ${reference ?? id} is paused, unpause the container before exec`;
    return { status: 409, message };
  }
  return undefined;
}
