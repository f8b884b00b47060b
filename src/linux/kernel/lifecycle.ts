/**
 * Process lifecycle: combined fork and exec, exec in place, exit, orphans, reaping. Models `kernel/fork.c`,
 * `fs/exec.c`, `kernel/exit.c`.
 */
import { withIdentity } from './capabilities.ts';
import { SKIPPED, recordEvidence } from '../../api/index.ts';
import { assert, decodeUtf8, deepClone } from '../../lib/base/index.ts';
import { limitOf } from './confinement.ts';
import { noteStatus } from './evidence.ts';
import { checkArguments } from './exec-limits.ts';
import { Continuation } from './continuation.ts';
import { SMALL_MEMORY_BYTES, startCost } from './costs.ts';
import { DescriptorTable } from './descriptors.ts';
import { ELF_HEADER_BYTES, LOADERS, elfKind, linkageOf, programNames } from './elf.ts';
import { EXECUTE, behindLinks, find, permits, type Walker } from './files/walk.ts';
import type { VfsPath } from './files/mounts.ts';
import type { Kernel } from './kernel.ts';
import { PidNumbers, type Namespaces, type PidNamespace } from './namespaces.ts';
import { newNamespaces } from './namespace-calls.ts';
import {
  ListenerFault,
  Process,
  ProcessGroup,
  Session,
  type Credentials,
  type ExitStatus,
  type ProcessListener,
} from './process.ts';
import { SysError, type Program, type Signal, type SpawnOptions } from './syscalls.ts';
import { unknownProgram } from './unknown-program.ts';
import { endLine } from './commands.ts';
import { signalNumber } from './signals.ts';

/** Parameters shared by `spawn` (called by a process) and `startProcess` (called from outside). */
export interface Birth {
  readonly parent: Process | undefined;
  readonly namespaces: Namespaces;
  readonly credentials: Credentials;
  readonly confinement: Process['confinement'];
  readonly root: VfsPath;
  readonly cwd: VfsPath;
  readonly umask: number;
  readonly cgroup: Process['cgroup'];
  /** The session to join; if undefined, the process starts a new one. */
  readonly session: Session | undefined;
  readonly group: ProcessGroup | undefined;
  readonly listener: ProcessListener | undefined;
}

/** A resolved program, ready to start. */
export interface Loaded {
  readonly program: Program;
  readonly name: string;
  readonly comm: string;
  readonly exe: string;
  readonly argv: readonly string[];
  /** The owner of a set-uid executable. */
  readonly setUid?: number;
}

const SET_UID = 0o4000;
/** Maximum nesting of `#!` interpreters (BINPRM's limit). */
const INTERPRETERS_MAX = 4;
/** Number of leading bytes that exec inspects (BINPRM_BUF_SIZE). */
const HEAD_BYTES = 256;
/** Maximum name length in /proc/PID/comm (TASK_COMM_LEN without the terminating NUL). */
const COMM_LENGTH = 15;
/** Maximum processes per node, to stop fork bombs (the role of RLIMIT_NPROC). */
const PROCESSES_MAX = 4096;
/**
 * Maximum depth of nested forks without exec, as in `f() { $(f); }; f`. Unlike in Linux, a forked child shares no
 * memory with its parent, so the simulator's memory use would grow quadratically with the depth.
 */
const COPIES_MAX = 256;

export class Lifecycle {
  private readonly kernel: Kernel;

  constructor(kernel: Kernel) {
    this.kernel = kernel;
  }

  /**
   * Combined fork and exec, like a hypothetical spawn(2). Returns the child, or throws the error that fork or
   * exec would fail with.
   */
  spawn(parent: Process, options: SpawnOptions): Process {
    const descriptors = options.fds
      // A descriptor that is only inherited may be closed, as after `2>&-`.
      .filter(([to, from]) => to !== from || parent.descriptors.find(from))
      .map(([to, from]) => [to, parent.descriptors.get(from)] as const);
    const cwd = options.cwd === undefined ? parent.cwd : this.directory(parent, options.cwd);
    const loaded = this.loadFor({ ...walkerOf(parent), cwd }, options);
    const made = newNamespaces(this.kernel, parent, options.unshare ?? []);
    const moved = made.places;
    const birth: Birth = {
      parent,
      namespaces: made.namespaces,
      credentials: options.identity
        ? withIdentity(parent.credentials, options.identity)
        : parent.credentials,
      confinement: parent.confinement,
      root: moved ? moved(parent.root) : parent.root,
      cwd: moved ? moved(cwd) : cwd,
      umask: parent.umask,
      cgroup: parent.cgroup,
      session: options.setsid === true ? undefined : parent.session,
      group: this.groupFor(parent, options),
      listener: undefined,
    };
    const copies = options.path === undefined ? parent.copies + 1 : 0;
    if (copies > COPIES_MAX) throw new SysError('EAGAIN');
    const child = this.create(birth, made.childPidNamespace);
    child.copies = copies;
    child.command = parent.command;
    child.cause = parent.cause;
    if (parent.tracedBy?.follows) parent.tracedBy.seize(child);
    for (const signal of [...parent.inheritedIgnores, ...(options.ignore ?? [])]) {
      child.actions.set(signal, 'ignore');
      child.inheritedIgnores.add(signal);
    }
    this.dress(child, loaded, options.env, options.image);
    for (const [fd, description] of descriptors) child.descriptors.set(fd, description);
    this.kernel.scheduler.begin(child, startCost(loaded.program, options.path !== undefined));
    return child;
  }

  private groupFor(parent: Process, options: SpawnOptions): ProcessGroup | undefined {
    if (options.setsid === true || options.pgid === 0) return undefined;
    if (options.pgid === undefined) return parent.group;
    return this.findGroup(parent, options.pgid);
  }

  /** Finds a process group in the caller's session by the ID the caller sees. */
  findGroup(caller: Process, pgid: number): ProcessGroup {
    const namespace = caller.pid.namespace;
    for (const group of caller.session.groups)
      if (group.members.size > 0 && group.id.in(namespace) === pgid) return group;
    throw new SysError('EPERM');
  }

  private directory(process: Process, path: string): VfsPath {
    const place = find(walkerOf(process), path);
    if (place.inode.type !== 'dir') throw new SysError('ENOTDIR');
    return place;
  }

  loadFor(walker: Walker, options: SpawnOptions): Loaded {
    if (options.path !== undefined) {
      checkArguments(options.argv, options.env);
      return this.load(walker, options.path, options.argv);
    }
    const name = options.program ?? '';
    const program = this.kernel.programs.get(name);
    assert(program, `program ${name} is in the table`);
    // A title such as "nginx: worker process" changes only the command line.
    const comm = baseName((options.argv[0] ?? name).split(': ')[0]!).replace(/^-/, '');
    return { program, name, comm, exe: '', argv: options.argv };
  }

  /** Resolves an executable file to the program it runs, following `#!` lines. */
  load(walker: Walker, path: string, argv: readonly string[]): Loaded {
    let file = path;
    let args = argv;
    for (let depth = 0; depth <= INTERPRETERS_MAX; depth++) {
      const line = this.firstLine(walker, file);
      if (line === undefined) throw new SysError('ENOEXEC');
      const [interpreter, argument] = splitLine(line);
      // If a simulated program `script:NAME` exists, run it instead of the shell script NAME. This covers
      // well-known scripts that would download a tool.
      const script = interpreter === '/bin/sh' && `script:${baseName(file)}`;
      if (interpreter === 'drydock' || (script && this.kernel.programs.has(script))) {
        const name = script || (argument ?? '');
        const program = this.kernel.programs.get(name) ?? unknownProgram;
        const { inode, mount } = find(walker, file);
        const { mode, uid } = inode.fs.stat(inode);
        const loaded = { program, name, comm: baseName(path), exe: file, argv: args };
        return mode & SET_UID && !mount.options.includes('nosuid')
          ? { ...loaded, setUid: uid }
          : loaded;
      }
      if (interpreter === '') throw new SysError('ENOEXEC');
      const rest = args.slice(1);
      args = [interpreter, ...(argument === undefined ? [] : [argument]), file, ...rest];
      file = interpreter;
    }
    throw new SysError('ELOOP');
  }

  /** The text after `#!` on an executable's first line; undefined if there is no `#!`. */
  private firstLine(walker: Walker, path: string): string | undefined {
    const { inode, mount } = find(walker, path);
    const stat = inode.fs.stat(inode);
    if (stat.type !== 'file' || mount.options.includes('noexec')) throw new SysError('EACCES');
    if (!permits(stat, walker.credentials, EXECUTE)) throw new SysError('EACCES');
    const data = inode.fs.openInode(inode, false);
    const bytes = data.fs.read(data, 0, HEAD_BYTES);
    const kind = elfKind(bytes);
    if (kind === 'foreign') return undefined;
    const linkage = linkageOf(bytes) ?? 'static';
    // Check that the executable's dynamic loader exists. If it doesn't, exec fails with ENOENT. Skip the check
    // for a glibc program on the host, which always has glibc.
    const usesHostLibc = linkage === 'glibc' && walker.namespace === this.kernel.namespaces.mnt;
    if (linkage !== 'static' && !usesHostLibc) find(walker, LOADERS[linkage]);
    const head = decodeUtf8(kind === 'native' ? bytes.subarray(ELF_HEADER_BYTES) : bytes);
    if (!head.startsWith('#!'))
      return kind === 'native' ? this.nativeLine(walker, path) : undefined;
    const end = head.indexOf('\n');
    // As in Linux, a carriage return at the end of the `#!` line is not trimmed, so it becomes part of the
    // interpreter's name.
    return head.slice(2, end < 0 ? undefined : end).replace(/^[ \t]+|[ \t]+$/g, '');
  }

  /** Builds the `#!drydock NAME` line that selects the simulated program to run in place of a native binary. */
  private nativeLine(walker: Walker, path: string): string {
    const file = behindLinks(walker, path);
    const names = programNames(file);
    return `drydock ${names.find((name) => this.kernel.programs.has(name)) ?? names[0]!}`;
  }

  /** Checks RLIMIT_NPROC, which counts a user's processes across all namespaces. Root is exempt. */
  private hasTooMany({ credentials, confinement }: Birth): boolean {
    const [limit] = limitOf(confinement, 'nproc');
    if (credentials.uid === 0 || limit === Infinity) return false;
    let count = 0;
    for (const process of this.kernel.namespaces.pid.processes.values())
      if (process.credentials.uid === credentials.uid) count++;
    return count >= limit;
  }

  /** `limit` is undefined if it is that of an ancestor of the cgroup. */
  private refuse(
    { parent, cgroup }: Birth,
    by: 'pids' | 'nproc',
    limit: number | undefined,
  ): never {
    const witness = { ...parent?.witness, container: cgroup.container };
    if (limit !== undefined)
      recordEvidence(this.kernel.runtime, { kind: 'fork-refused', by, limit }, witness);
    throw new SysError('EAGAIN');
  }

  /** Creates a process, complete except for its program and descriptors. */
  create(birth: Birth, childPidNamespace?: PidNamespace): Process {
    if (this.kernel.processCount >= PROCESSES_MAX) throw new SysError('EAGAIN');
    if (birth.cgroup.refusesProcess()) this.refuse(birth, 'pids', birth.cgroup.limits.pids);
    if (this.hasTooMany(birth)) this.refuse(birth, 'nproc', limitOf(birth.confinement, 'nproc')[0]);
    const namespace = childPidNamespace ?? birth.namespaces.pid;
    if (namespace.level > 0 && !namespace.init && namespace.processes.size > 0)
      throw new SysError('ENOMEM');
    const pid = this.number(namespace);
    this.kernel.forks++;
    const process = new Process(this.kernel, pid);
    process.parent = birth.parent;
    birth.parent?.children.add(process);
    process.namespaces =
      namespace === birth.namespaces.pid
        ? birth.namespaces
        : { ...birth.namespaces, pid: namespace };
    process.credentials = birth.credentials;
    process.confinement = birth.confinement;
    process.root = birth.root;
    process.cwd = birth.cwd;
    process.umask = birth.umask;
    process.cgroup = birth.cgroup;
    process.cgroup.members.add(process);
    process.listener = birth.listener;
    process.descriptors = new DescriptorTable(process);
    const session = birth.session ?? new Session(pid);
    process.group = birth.group ?? new ProcessGroup(pid, session);
    session.groups.add(process.group);
    process.group.members.add(process);
    for (let at: PidNamespace | undefined = namespace; at; at = at.parent)
      at.processes.set(pid.numbers[at.level]!, process);
    return process;
  }

  private number(namespace: PidNamespace): PidNumbers {
    const numbers: number[] = [];
    for (let at = namespace; ; at = at.parent) {
      const level = at;
      numbers[at.level] = at.allocate((number) => this.kernel.isGroupNumber(level, number));
      if (!at.parent) break;
    }
    return new PidNumbers(namespace, numbers);
  }

  /** Installs a program in a process, at creation or on exec. */
  dress(
    process: Process,
    loaded: Loaded,
    env: Readonly<Record<string, string>>,
    image: unknown,
  ): void {
    const { credentials, confinement } = process;
    const { setUid: uid = credentials.uid } = loaded;
    if (uid !== credentials.uid && !confinement.noNewPrivileges)
      process.credentials = Object.freeze({ ...credentials, uid, realUid: credentials.uid });
    // execve(2) resets the saved user ID.
    if (credentials.savedUid !== undefined)
      process.credentials = Object.freeze({ ...process.credentials, savedUid: undefined });
    process.program = loaded.name;
    process.comm = loaded.comm.slice(0, COMM_LENGTH);
    process.exe = /^[^/]/.test(loaded.exe)
      ? this.kernel.pathIn(process, process.cwd, loaded.exe.replace(/^\.\//, ''))
      : loaded.exe;
    process.argv = Object.freeze([...loaded.argv]);
    process.env = Object.freeze({ ...env });
    process.programBytes = loaded.program.size?.memoryBytes ?? SMALL_MEMORY_BYTES;
    process.heldBytes = 0;
    process.hostBytes = 0;
    process.continuation = new Continuation(loaded.program, {
      argv: process.argv,
      env: process.env,
      image: deepClone(image),
    });
  }

  /** execve(2): replaces the process's program and resets caught signals to their default action. */
  exec(
    process: Process,
    path: string,
    argv: readonly string[],
    env: Readonly<Record<string, string>>,
  ): void {
    checkArguments(argv, env);
    this.replaceProgram(process, this.load(walkerOf(process), path, argv), env);
  }

  /** Exits a process whose program has ended, unless a placeholder takes over. */
  programEnded(process: Process, exitCode: number): void {
    const { kernel } = this;
    const app =
      exitCode !== 0 &&
      process.cgroup.container !== undefined &&
      kernel.outside.rescue?.(process, exitCode);
    if (!app) return this.exit(process, { exitCode });
    if (app === 'skip') {
      kernel.complain(process, `${SKIPPED}${process.comm}\n`);
      return this.exit(process, { exitCode: 0 });
    }
    for (const fd of process.descriptors.numbers()) if (fd > 2) process.descriptors.close(fd);
    const { argv, env } = process;
    const loaded = this.loadFor(walkerOf(process), { program: 'placeholder', argv, env, fds: [] });
    this.replaceProgram(process, loaded, env, app);
  }

  private replaceProgram(
    process: Process,
    loaded: Loaded,
    env: Process['env'],
    image?: unknown,
  ): void {
    for (const [signal, action] of process.actions)
      if (action === 'catch') process.actions.delete(signal);
      else process.inheritedIgnores.add(signal);
    process.caught = [];
    process.interrupt = undefined;
    process.request = undefined;
    process.progress = {};
    process.copies = 0;
    process.lead = undefined;
    this.dress(process, loaded, env, image);
    this.kernel.scheduler.begin(process, startCost(loaded.program, true));
  }

  /** Terminates a process. Its PID stays in use until the parent waits for it. */
  exit(process: Process, status: ExitStatus): void {
    if (!process.isAlive) return;
    const { session } = process;
    const leads = session.id === process.pid;
    this.kernel.scheduler.retire(process);
    this.kernel.dropPending(process);
    process.phase = 'zombie';
    process.tracedBy?.ended(process, status);
    process.tracing?.detach();
    process.exitStatus = status;
    const code = status.exitCode ?? 128 + signalNumber(status.termSignal!);
    noteStatus(process, code, leads && (process.cgroup.container ?? process.command) !== undefined);
    endLine(process, code);
    process.report = undefined;
    if (this.kernel.cgroupVersion === 2) process.cgroup.notePeaks();
    process.cgroup.members.delete(process);
    process.cgroup.zombies++;
    process.descriptors.closeAll();
    if (process.isInit) this.killNamespace(process);
    const orphaned = this.groupsThatWouldBeOrphaned(process);
    this.leaveChildren(process);
    if (leads) this.endSession(session);
    for (const left of orphaned) this.wakeOrphans(left);
    this.finish(process, status);
  }

  private finish(process: Process, status: ExitStatus): void {
    const { parent, listener } = process;
    if (!parent || !parent.isAlive || listener || parent.actions.get('CHLD') === 'ignore') {
      this.reap(process);
      if (parent?.isAlive) this.kernel.signalling.notifyParent(process);
    } else {
      this.kernel.signalling.notifyParent(process);
    }
    // Notify the exit listener last, because it may start another process.
    try {
      listener?.onExit(process.globalPid, status);
    } catch (thrown) {
      throw new ListenerFault(thrown);
    }
  }

  /** When a namespace's PID 1 exits, kills every other process in it (zap_pid_ns_processes). */
  private killNamespace(init: Process): void {
    const others = [...init.pid.namespace.processes.values()].filter((other) => other !== init);
    for (const other of others) this.exit(other, { termSignal: 'KILL' });
  }

  /** Reparents children to the namespace's PID 1 and reaps those that nothing can wait for. */
  private leaveChildren(process: Process): void {
    const init = process.pid.namespace.init;
    const heir = init && init !== process && init.isAlive ? init : undefined;
    for (const child of process.children) {
      child.parent = heir;
      if (heir) heir.children.add(child);
      if (child.phase !== 'zombie') continue;
      if (heir) this.kernel.signalling.notifyParent(child);
      else this.reap(child);
    }
    process.children.clear();
  }

  /**
   * The process groups that would be orphaned if this process exited, leaving no parent to resume them if
   * they are stopped.
   */
  private groupsThatWouldBeOrphaned(process: Process): ProcessGroup[] {
    const groups = new Set<ProcessGroup>();
    for (const child of process.children)
      if (child.group !== process.group && child.session === process.session)
        groups.add(child.group);
    return [...groups].filter((group) => !this.kernel.signalling.isOrphaned(group));
  }

  /** Sends HUP and CONT to a newly orphaned group that has stopped members. */
  private wakeOrphans(group: ProcessGroup): void {
    const { signalling } = this.kernel;
    if (!signalling.isOrphaned(group)) return;
    if (![...group.members].some((member) => member.stopped)) return;
    signalling.toGroup(group, 'HUP');
    signalling.toGroup(group, 'CONT');
  }

  /** When the session leader exits, sends HUP to the foreground group and releases the terminal. */
  private endSession(session: Session): void {
    const { terminal } = session;
    if (!terminal) return;
    const { foreground } = terminal;
    terminal.disown();
    const signals: readonly Signal[] = ['HUP', 'CONT'];
    if (foreground)
      for (const signal of signals) this.kernel.signalling.toGroup(foreground, signal);
  }

  /** Frees a zombie's PID. */
  reap(process: Process): void {
    if (process.phase === 'zombie') process.cgroup.zombies--;
    process.phase = 'dead';
    // Leave the process group only now, not at exit, so that later processes of a pipeline can still join the
    // group while its leader is a zombie.
    const { group } = process;
    group.members.delete(process);
    if (group.members.size === 0) group.session.groups.delete(group);
    process.parent?.children.delete(process);
    for (let at: PidNamespace | undefined = process.pid.namespace; at; at = at.parent)
      at.processes.delete(process.pid.numbers[at.level]!);
    this.kernel.forget(process);
  }
}

export function walkerOf(process: Process): Walker {
  return {
    namespace: process.namespaces.mnt,
    root: process.root,
    cwd: process.cwd,
    credentials: process.credentials,
    isProcess: true,
  };
}

function baseName(path: string): string {
  return path.slice(path.lastIndexOf('/') + 1);
}

/** Splits a shebang line into the interpreter and the rest as a single argument. */
function splitLine(line: string): [string, string | undefined] {
  const mark = line.search(/[ \t]/);
  if (mark < 0) return [line, undefined];
  return [line.slice(0, mark), line.slice(mark).replace(/^[ \t]+/, '')];
}
