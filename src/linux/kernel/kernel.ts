/**
 * The Linux kernel of one node. It owns the processes, mounts, terminals and namespaces, and is the object
 * that node/ and engine/ hold. The work is delegated: scheduler.ts runs processes, lifecycle.ts creates and
 * terminates them, signalling.ts delivers signals, and *-calls.ts implement the system calls.
 */
import type { Dial, EvidenceFact, PlaceholderSettings } from '../../api/index.ts';
import { assert, encodeUtf8, toHex, type Runtime } from '../../lib/base/index.ts';
import { attempt } from './attempt.ts';
import { Cgroup, isWithin } from './cgroup.ts';
import { UNCONFINED } from './confinement.ts';
import { startCost } from './costs.ts';
import { Description } from './descriptors.ts';
import { witness } from './evidence.ts';
import { DeviceFile } from './files/devices.ts';
import { FileLocks } from './file-locks.ts';
import { Disk } from './files/disk.ts';
import type { FileSystem, Inode } from './files/filesystem.ts';
import { MemoryFileSystem } from './files/memory.ts';
import { TmpfsPages } from './files/tmpfs-pages.ts';
import {
  type Mount,
  MountIds,
  MountNamespace,
  type MountOptions,
  type VfsPath,
} from './files/mounts.ts';
import { KernelLog } from './kernel-log.ts';
import { InputPipe, type OutputListener, OutputPipe } from './files/outside-pipe.ts';
import { PageCache } from './files/page-cache.ts';
import { Pipe } from './files/pipe.ts';
import { type Walker, find, pathOf, walk } from './files/walk.ts';
import { NamespaceFiles } from './namespace-files.ts';
import { makeDirectories, mountMachine } from './host-files.ts';
import { INIT_ARGV, initProgram } from './init-program.ts';
import type { KernelOptions, KernelOutside, ProcessInfo, StartOptions } from './kernel-options.ts';
import { type Birth, Lifecycle } from './lifecycle.ts';
import {
  CgroupNamespace,
  FIRST_NAMESPACE,
  IpcNamespace,
  type Namespaces,
  PidNamespace,
  type PidNumbers,
  UserNamespace,
  UtsNamespace,
} from './namespaces.ts';
import type { NetworkCalls, NetworkNamespace, PendingCall } from './network-calls.ts';
import type { OpenFile } from './open-file.ts';
import type { Process } from './process.ts';
import { type CgroupFileSystem, newCgroupFileSystem } from './proc/cgroupfs.ts';
import { type ProcFileSystem, newProcFileSystem } from './proc/procfs.ts';
import { type SysFileSystem, newSysFileSystem } from './proc/sysfs.ts';
import { processInfo } from './process-info.ts';
import { Scheduler } from './scheduler.ts';
import { Signalling } from './signalling.ts';
import { SysError, type ProgramLookup, type Signal } from './syscalls.ts';
import { Terminal, TerminalRegistry, type TerminalOptions } from './terminal/terminal.ts';
import { WallClock } from './wall-clock.ts';
import type { UnixListener } from './unix-socket.ts';
import { WaitQueue } from './wait-queue.ts';

/** 40 GiB, typical for a small VM. */
const DISK_BYTES = 40 * 2 ** 30;
/** First inode numbers for anonymous inodes (pipes, sockets) and new namespaces. */
const FIRST_ANONYMOUS_INODE = 16_000;
const FIRST_NEW_NAMESPACE = 4_026_532_180;

/** A process's request to something outside the kernel, pending until `Kernel.answer` is called. */
interface Question {
  readonly waitQueue: WaitQueue;
  answered: boolean;
  result: unknown;
}

export class Kernel {
  readonly runtime: Runtime;
  readonly wallClock: WallClock;
  readonly disk: Disk;
  readonly locks = new FileLocks();
  readonly programs: ProgramLookup;
  readonly outside: KernelOutside;
  readonly network: NetworkCalls | undefined;
  readonly cpus: number;
  readonly memoryBytes: number;
  readonly scheduler: Scheduler;
  readonly lifecycle: Lifecycle;
  readonly signalling: Signalling;
  readonly cgroupVersion: 1 | 2;
  readonly rootCgroup = new Cgroup('', undefined);
  /** The node's own namespaces. */
  readonly namespaces: Namespaces;
  readonly rootFs: FileSystem;
  /** Terminals in the node's own /dev/pts. */
  readonly terminals = new TerminalRegistry();
  readonly mountIds = new MountIds();
  readonly pageCache: PageCache;
  /** Open FIFOs. */
  readonly fifos = new Map<Inode, Pipe>();
  /** Unix sockets that have a listener. */
  readonly unixListeners = new Map<Inode, UnixListener>();
  /** Unix sockets that a client didn't find, until it connects. Only evidence depends on them. */
  missingSockets: readonly Dial[] | undefined;
  readonly namespaceFiles: NamespaceFiles = new NamespaceFiles(this);
  readonly bootedAt: number;
  readonly log = new KernelLog(this);
  placeholders: PlaceholderSettings = { allowed: false, faults: [] };
  /** Total processes created, for /proc/stat and loadavg. */
  forks = 0;
  /** The whole cgroup tree as a filesystem. */
  readonly cgroupFs: CgroupFileSystem;
  /** The contents of /proc/sys/kernel/random/boot_id. */
  readonly bootId: string;
  private lastInode = FIRST_ANONYMOUS_INODE;
  private lastNamespace = FIRST_NEW_NAMESPACE;
  private lastDevice = 40;
  private lastToken = 0;
  private readonly questions = new Map<number, Question>();

  constructor(runtime: Runtime, options: KernelOptions) {
    this.runtime = runtime;
    this.programs = options.programs;
    this.outside = options.outside;
    this.network = options.network;
    this.cgroupVersion = options.cgroupVersion ?? 1;
    this.cpus = options.cpus;
    this.memoryBytes = options.memoryBytes;
    this.bootedAt = runtime.now;
    this.wallClock = new WallClock(runtime, options.epochUs);
    this.disk = new Disk(options.diskBytes ?? DISK_BYTES);
    this.pageCache = new PageCache(runtime);
    this.scheduler = new Scheduler(this, options.cpus);
    this.lifecycle = new Lifecycle(this);
    this.signalling = new Signalling(this);
    if (options.rootFs instanceof MemoryFileSystem)
      options.rootFs.rebind(this.wallClock, this.disk);
    this.rootFs =
      options.rootFs ??
      new MemoryFileSystem({ type: 'ext4', dev: 0x801, clock: this.wallClock, disk: this.disk });
    const { mnt } = FIRST_NAMESPACE;
    const rootOptions = { source: '/dev/sda1', options: 'relatime' };
    this.namespaces = {
      mnt: new MountNamespace(mnt, this.mountIds, this.rootFs, rootOptions),
      pid: new PidNamespace(FIRST_NAMESPACE.pid, undefined),
      net: options.networkNamespace,
      uts: new UtsNamespace(FIRST_NAMESPACE.uts, options.hostname),
      ipc: new IpcNamespace(FIRST_NAMESPACE.ipc),
      user: new UserNamespace(FIRST_NAMESPACE.user),
      cgroup: new CgroupNamespace(FIRST_NAMESPACE.cgroup, this.rootCgroup),
    };
    this.cgroupFs = newCgroupFileSystem(this, this.nextDevice());
    this.bootId = uuidOf(runtime.random('boot-id').bytes(16));
    mountMachine(this);
    this.startInit();
  }

  /** Starts PID 1, which reaps orphans. */
  private startInit(): void {
    const init = {
      argv: [],
      env: {},
      stdio: this.noStdio(),
      cgroup: this.unitCgroup('init.scope'),
    };
    const process = this.lifecycle.create(this.birth(init));
    const loaded = { program: initProgram, name: 'systemd', comm: 'systemd', exe: INIT_ARGV[0]! };
    this.lifecycle.dress(process, { ...loaded, argv: INIT_ARGV }, {}, undefined);
    this.scheduler.begin(process, 0);
  }

  private noStdio(): StartOptions['stdio'] {
    const file = this.nullFile();
    return [file, file, file];
  }

  // --- processes

  /**
   * Starts a process in a new session on behalf of a caller that is not a process, such as the Docker daemon.
   * Returns the PID in the node's root PID namespace. Throws `SysError` if exec or chdir would fail.
   */
  startProcess(options: StartOptions): number {
    const birth = this.birth(options);
    const walker: Walker = { ...birth, namespace: birth.namespaces.mnt };
    const { path, program, image, argv, env } = options;
    const spawnOptions = {
      argv,
      env,
      fds: [],
      ...(path === undefined ? {} : { path }),
      ...(program === undefined ? {} : { program }),
    };
    const loaded = this.lifecycle.loadFor(walker, spawnOptions);
    const process = this.lifecycle.create(birth);
    this.lifecycle.dress(process, loaded, env, image);
    const descriptions = new Map<OpenFile, Description>();
    options.stdio.forEach((file, fd) => {
      const description =
        descriptions.get(file) ?? new Description(file, !(file instanceof OutputPipe), true);
      descriptions.set(file, description);
      process.descriptors.set(fd, description);
    });
    options.stdio[0].terminal?.adopt(process.session, process.group);
    this.scheduler.begin(process, startCost(loaded.program, path !== undefined));
    return process.globalPid;
  }

  private birth(options: StartOptions): Birth {
    const namespaces = options.namespaces ?? this.namespaces;
    const root = namespaces.mnt.enter(namespaces.mnt.root.rootVfsPath);
    const { uid = 0, gid = 0, groups, capabilities } = options;
    const credentials = {
      uid,
      gid,
      ...(groups ? { groups } : {}),
      ...(capabilities ? { capabilities } : {}),
    };
    const walker = { namespace: namespaces.mnt, root, cwd: root, credentials };
    const cwd = options.cwd === undefined ? root : find(walker, options.cwd);
    if (cwd.inode.type !== 'dir') throw new SysError('ENOTDIR');
    const parent =
      options.parentPid === undefined
        ? undefined
        : this.namespaces.pid.processes.get(options.parentPid);
    return {
      parent,
      namespaces,
      credentials,
      confinement: options.confinement ?? UNCONFINED,
      root,
      cwd,
      umask: 0o022,
      cgroup: options.cgroup ?? this.unitCgroup('user.slice/user-0.slice/session-1.scope'),
      session: undefined,
      group: undefined,
      listener: options.listener,
    };
  }

  get processCount(): number {
    return this.namespaces.pid.processes.size;
  }

  /** Looks up a process by its PID in the node's root PID namespace. */
  process(pid: number): Process | undefined {
    return this.namespaces.pid.processes.get(pid);
  }

  findProcess(pid: PidNumbers): Process | undefined {
    const found = this.namespaces.pid.processes.get(pid.numbers[0]!);
    return found?.pid === pid ? found : undefined;
  }

  /** Looks up a process by the PID that `viewer` sees; 0 is the viewer itself. Throws ESRCH. */
  visibleProcess(viewer: Process, pid: number): Process {
    if (pid === 0) return viewer;
    const found = viewer.pid.namespace.processes.get(pid);
    if (!found) throw new SysError('ESRCH');
    return found;
  }

  /** True while a process group or session has this ID, so that it is not reused as a PID. */
  isGroupNumber(namespace: PidNamespace, number: number): boolean {
    for (const process of namespace.processes.values()) {
      if (process.group.id.in(namespace) === number) return true;
      if (process.session.id.in(namespace) === number) return true;
    }
    return false;
  }

  /** Lists the processes of all namespaces, or of one namespace and its descendants. */
  processes(namespace: PidNamespace = this.namespaces.pid): ProcessInfo[] {
    return [...namespace.processes.values()].map(processInfo);
  }

  /**
   * Sends a signal from outside any process, as the Docker daemon does. It counts as coming from an ancestor PID
   * namespace, so KILL and STOP reach even a container's PID 1.
   */
  signal(pid: number, signal: Signal): void {
    const process = this.process(pid);
    if (process) this.signalling.send(process, signal);
  }

  /** Called when a process has been reaped. */
  forget(process: Process): void {
    this.dropPending(process);
  }

  // --- cgroups

  /** The cgroup of a systemd unit. With cgroup v1, the node's own processes stay in the root. */
  unitCgroup(path: string): Cgroup {
    return this.rootCgroup.descendant(this.cgroupVersion === 2 ? path.split('/') : []);
  }

  freeze(cgroup: Cgroup): void {
    cgroup.frozen = true;
    cgroup.meter?.setStopped(this.runtime.now, true);
  }

  thaw(cgroup: Cgroup): void {
    cgroup.frozen = false;
    cgroup.meter?.setStopped(this.runtime.now, false);
    for (const process of Array.from(this.namespaces.pid.processes.values()))
      if (process.isAlive && isWithin(process.cgroup, cgroup)) this.scheduler.release(process);
  }

  // --- terminals, pipes and files for processes started from outside

  openTerminal(options: TerminalOptions): Terminal {
    return new Terminal(this, options);
  }

  /** Opens a pipe that a process writes to and the daemon reads. */
  openOutput(listener: OutputListener, tag: string): OutputPipe {
    return new OutputPipe(this.nextInode(), listener, tag);
  }

  /** Opens a pipe that the daemon writes to and a process reads. */
  openInput(): InputPipe {
    return new InputPipe(this.nextInode());
  }

  nullFile(): OpenFile {
    return new DeviceFile(this, 'null');
  }

  newPipe(): Pipe {
    return new Pipe(this.nextInode(), undefined, '', this.wallClock.now());
  }

  // --- mounts

  /** Creates a mount namespace with this filesystem as its root, and nothing else mounted. */
  newMountNamespace(rootFs: FileSystem, options: MountOptions): MountNamespace {
    return new MountNamespace(this.nextNamespaceId(), this.mountIds, rootFs, options);
  }

  /** Mounts at a path that must exist. */
  mount(namespace: MountNamespace, path: string, fs: FileSystem, options: MountOptions): Mount {
    const walker = this.walker(namespace);
    const { place, parent, name } = walk(walker, path, true);
    if (!place) throw new SysError('ENOENT');
    const folder = pathOf(namespace, walker.root, parent) ?? '/';
    const where = name === '' ? '/' : folder === '/' ? `/${name}` : `${folder}/${name}`;
    // The given path is usually the same text, in a string that all containers share.
    return namespace.mount(place, fs, { ...options, path: where === path ? path : where });
  }

  /** Bind-mounts a directory or file, possibly from another namespace. `from` is its path in that namespace. */
  bindMount(
    namespace: MountNamespace,
    place: VfsPath,
    path: string,
    options: { readonly readOnly?: boolean; readonly source?: string; readonly from?: string } = {},
  ): Mount {
    const { mount, inode } = place;
    const below = (options.from ?? mount.path).slice(mount.path === '/' ? 0 : mount.path.length);
    return this.mount(namespace, path, mount.fs, {
      source: options.source ?? mount.source,
      options: mount.options,
      readOnly: options.readOnly ?? mount.readOnly,
      root: inode,
      rootPath: `${mount.rootPath}${below}`.replace(/\/+/g, '/'),
    });
  }

  /** Path of a location as the process sees it; '' if it is unreachable from the process's root. */
  pathFor(process: Process, place: VfsPath): string {
    return pathOf(process.namespaces.mnt, process.root, place) ?? '';
  }

  /** Path of a directory entry. */
  pathIn(process: Process, dir: VfsPath, name: string): string {
    const folder = this.pathFor(process, dir);
    return folder === '/' ? `/${name}` : `${folder}/${name}`;
  }

  /** Returns a path resolver for a namespace, with root's credentials. */
  walker(namespace: MountNamespace = this.namespaces.mnt): Walker {
    const root = namespace.enter(namespace.root.rootVfsPath);
    return { namespace, root, cwd: root, credentials: { uid: 0, gid: 0 } };
  }

  /** Resolves a path. Throws ENOENT and similar errors. */
  find(path: string, namespace: MountNamespace = this.namespaces.mnt): VfsPath {
    return find(this.walker(namespace), path);
  }

  /**
   * Resolves a path, or returns undefined if its last component doesn't exist. `find` throws in that case, which
   * is slower.
   */
  findIfPresent(path: string, namespace: MountNamespace): VfsPath | undefined {
    return walk(this.walker(namespace), path, true).place;
  }

  /** Creates an empty tmpfs. Its size defaults to half the node's memory. */
  newTmpfs(rootMode = 0o1777, bytes = this.memoryBytes / 2): MemoryFileSystem {
    const { wallClock: clock } = this;
    const disk = new Disk(bytes);
    const dev = this.nextDevice();
    const pages = new TmpfsPages(this);
    return new MemoryFileSystem({ type: 'tmpfs', dev, clock, rootMode, disk, pages });
  }

  /** Creates a filesystem on the node's disk (a volume, a container's writable layer). */
  newDiskFileSystem(type = 'ext4'): MemoryFileSystem {
    const { wallClock: clock, disk } = this;
    return new MemoryFileSystem({ type, dev: this.nextDevice(), clock, disk });
  }

  newSysfs(): SysFileSystem {
    return newSysFileSystem(this, this.nextDevice());
  }

  newProcfs(namespace: PidNamespace): ProcFileSystem {
    return newProcFileSystem(this, namespace, this.nextDevice());
  }

  // --- filesystem helpers for code that sets up the node's disk without system calls

  /** mkdir -p as root. */
  makeDirectories(path: string, mode = 0o755): void {
    makeDirectories(this, path, mode);
  }

  // --- namespaces

  nextNamespaceId(): number {
    return this.lastNamespace++;
  }

  newPidNamespace(parent: PidNamespace = this.namespaces.pid): PidNamespace {
    return new PidNamespace(this.nextNamespaceId(), parent);
  }

  newUtsNamespace(hostname: string): UtsNamespace {
    return new UtsNamespace(this.nextNamespaceId(), hostname);
  }

  newIpcNamespace(): IpcNamespace {
    return new IpcNamespace(this.nextNamespaceId());
  }

  newUserNamespace(): UserNamespace {
    return new UserNamespace(this.nextNamespaceId());
  }

  newCgroupNamespace(root: Cgroup): CgroupNamespace {
    return new CgroupNamespace(this.nextNamespaceId(), root);
  }

  newNetworkNamespace(): NetworkNamespace | undefined {
    return this.network?.newNamespace(this.nextNamespaceId());
  }

  nextInode(): number {
    return this.lastInode++;
  }

  nextDevice(): number {
    return this.lastDevice++;
  }

  // --- requests to code outside the kernel

  /**
   * Registers a request to something outside the kernel. The reply is delivered by calling `answer` with the
   * returned token.
   */
  ask(): { readonly token: number; readonly question: Question } {
    this.lastToken++;
    const question: Question = {
      waitQueue: new WaitQueue(),
      answered: false,
      result: undefined,
    };
    this.questions.set(this.lastToken, question);
    return { token: this.lastToken, question };
  }

  question(token: number): Question {
    const question = this.questions.get(token);
    assert(question, 'a question is there until its process took the answer');
    return question;
  }

  /**
   * Returns and removes the reply to a request that one of the node's components made, as opposed to a
   * process.
   */
  takeAnswer(token: number): unknown {
    const { result } = this.question(token);
    this.questions.delete(token);
    return result;
  }

  /** Delivers the reply to a request. Ignored if the process that asked is gone. */
  answer(token: number, result: unknown): void {
    const question = this.questions.get(token);
    if (!question) return;
    question.answered = true;
    question.result = result;
    question.waitQueue.wakeAll();
  }

  /** Cancels any operation still pending when a process's system call ends. */
  dropPending(process: Process): void {
    const { pending } = process.progress;
    if (pending === undefined) return;
    process.progress.pending = undefined;
    if (typeof pending === 'number') this.questions.delete(pending);
    else if (isPendingCall(pending)) pending.cancel();
  }

  /** Records a failure of a process as evidence. */
  witness(process: Process, fact: EvidenceFact): void {
    witness(process, fact);
  }

  /** Best-effort write to a process's stderr. */
  complain(process: Process, text: string): void {
    attempt(() => process.descriptors.find(2)?.file.write(encodeUtf8(text), process));
  }
}

function isPendingCall(value: unknown): value is PendingCall<unknown> {
  return typeof value === 'object' && value !== null && 'cancel' in value;
}

/** Builds a random (version 4) UUID from 16 bytes. */
function uuidOf(bytes: Uint8Array): string {
  const hex = toHex(bytes);
  const parts = [hex.slice(0, 8), hex.slice(8, 12), `4${hex.slice(13, 16)}`];
  return [...parts, `8${hex.slice(17, 20)}`, hex.slice(20)].join('-');
}
