/**
 * System calls: everything a simulated program can do. A program is a generator that yields one of these and
 * is resumed with the result, or with a thrown `SysError`. Names and errors follow Linux; where one call
 * combines several (fork and exec as `spawn`), its comment says so.
 *
 * Rules for programs: they hold no references into the node, only what calls returned (plain data, never
 * mutated). A process is therefore cloned by restarting its program and replaying the journal of results. A
 * long-running program calls `checkpoint(state)` in its main loop, which clears the journal; a clone is then
 * started with `start.resume = state`. A loop deeper in the call stack calls `turn(key, state)` instead,
 * which discards what was recorded since the loop started.
 */
import type { CaptureRequest } from './net/capture.ts';
import type { KeepaliveOptions } from './net/keepalive.ts';
import type { NetworkChange } from './network-calls.ts';
import type { ApiRequest, CommandEvent, EvidenceFact, ReplacedApp } from '../../api/index.ts';
import type { ResourceLimit, ResourceName } from './confinement.ts';
import type { HostRequest } from './host-services.ts';

/** A program's startup parameters. */
export interface ProcessStart {
  readonly argv: readonly string[];
  readonly env: Readonly<Record<string, string>>;
  /** In a cloned process, the state saved by the last `checkpoint`; undefined on a first start. */
  readonly resume: unknown;
  /** Plain data that the parent passed instead of a file to execute, such as a subshell's state. */
  readonly image: unknown;
}

/** A subroutine of a program: yields system calls, returns T. */
export type Sys<T> = Generator<Syscall, T, SyscallResult>;
/**
 * A whole program, returning its exit code. It must be defined at module level, because all clones of a
 * process share it.
 */
export interface Program {
  (start: ProcessStart): Sys<number>;
  readonly size?: ProgramSize;
}
/** The startup time and memory use of a program, for programs that need more than a small tool like `ls`. */
export interface ProgramSize {
  /** Startup time before the program's first system call. */
  readonly startUs?: number;
  /** Resident set size. */
  readonly memoryBytes?: number;
}
/** Programs by name. An executable file selects one with its `#!drydock NAME` line. */
export type ProgramTable = ReadonlyMap<string, Program>;
export type ProgramLookup = Pick<ProgramTable, 'get' | 'has'>;

export type Errno =
  | 'E2BIG'
  | 'EACCES'
  | 'EADDRINUSE'
  | 'EADDRNOTAVAIL'
  | 'EAGAIN'
  | 'EBADF'
  | 'EBUSY'
  | 'ECHILD'
  | 'ECONNREFUSED'
  | 'ECONNRESET'
  | 'EEXIST'
  | 'EFBIG'
  | 'EHOSTUNREACH'
  | 'EINTR'
  | 'EINVAL'
  | 'EIO'
  | 'EISDIR'
  | 'ELOOP'
  | 'EMFILE'
  | 'EMLINK'
  | 'ENAMETOOLONG'
  | 'ENETUNREACH'
  | 'ENODATA'
  | 'ENODEV'
  | 'ENOENT'
  | 'ENOEXEC'
  | 'ENOMEM'
  | 'ENOSPC'
  | 'ENOSYS'
  | 'ENOTBLK'
  | 'ENOTCONN'
  | 'ENOTDIR'
  | 'ENOTEMPTY'
  | 'ENOTSUP'
  | 'ENOTTY'
  | 'ENXIO'
  | 'EPERM'
  | 'EPIPE'
  | 'ERANGE'
  | 'EROFS'
  | 'ESPIPE'
  | 'ESRCH'
  | 'ETIMEDOUT'
  | 'ETXTBSY'
  | 'EXDEV'
  | 'ENOTFOUND'
  | 'EAI_AGAIN';

/** True if the errno means that name resolution failed. */
export const isUnresolved = (errno: Errno): boolean =>
  errno === 'ENOTFOUND' || errno === 'EAI_AGAIN';

/**
 * A failed system call, thrown into the program. ENOTFOUND means DNS does not know the name; EAI_AGAIN means
 * no DNS server could be reached.
 */
export class SysError extends Error {
  readonly errno: Errno;
  /** For EINTR: the signal that interrupted the call. */
  readonly signal: Signal | undefined;
  override readonly name = 'SysError';
  /** The failed call, if it took a path. */
  declare failed?: { readonly call: string; readonly path: string };
  constructor(errno: Errno, signal?: Signal) {
    // This is a normal result, not a bug, so skip the stack trace: nobody reads it and V8 is slow to capture
    // it.
    const engine = Error as { stackTraceLimit?: number | undefined };
    const { stackTraceLimit } = engine;
    engine.stackTraceLimit = 0;
    super(errno);
    this.errno = errno;
    this.signal = signal;
    engine.stackTraceLimit = stackTraceLimit;
  }
}

export type Signal =
  | 'HUP'
  | 'INT'
  | 'QUIT'
  | 'ILL'
  | 'TRAP'
  | 'ABRT'
  | 'BUS'
  | 'FPE'
  | 'KILL'
  | 'USR1'
  | 'SEGV'
  | 'USR2'
  | 'PIPE'
  | 'ALRM'
  | 'TERM'
  | 'STKFLT'
  | 'CHLD'
  | 'CONT'
  | 'STOP'
  | 'TSTP'
  | 'TTIN'
  | 'TTOU'
  | 'URG'
  | 'XCPU'
  | 'XFSZ'
  | 'VTALRM'
  | 'PROF'
  | 'WINCH'
  | 'IO'
  | 'PWR'
  | 'SYS';

export interface Identity {
  readonly uid: number;
  readonly gid: number;
  /** Supplementary groups, in ascending order. */
  readonly groups: readonly number[];
  /** The real UID, if the caller is a set-uid program. */
  readonly realUid?: number;
  /** The saved user ID. The process may switch back to this user, and this user may signal the process. */
  readonly savedUid?: number | undefined;
}

export type FileType = 'file' | 'dir' | 'symlink' | 'fifo' | 'socket' | 'char' | 'block';
export interface FileStat {
  readonly type: FileType;
  readonly dev: number;
  readonly ino: number;
  /** Permission bits, 0 to 0o7777. */
  readonly mode: number;
  readonly nlink: number;
  readonly uid: number;
  readonly gid: number;
  readonly size: number;
  /** Unix time in microseconds. */
  readonly mtimeUs: number;
  readonly atimeUs: number;
  readonly ctimeUs: number;
  readonly rdev: number;
  /** For a size stub or an image layer's directory, the size of the real files that the simulator leaves out. */
  readonly omittedBytes?: number;
}
export interface DirEntry {
  readonly name: string;
  readonly type: FileType;
}
export interface OpenFlags {
  readonly read?: boolean;
  readonly write?: boolean;
  readonly append?: boolean;
  readonly create?: boolean;
  readonly exclusive?: boolean;
  readonly truncate?: boolean;
  readonly directory?: boolean;
  /** Writes stay unsynced until `fsync`. Only for programs whose ways to sync are all simulated. */
  readonly cached?: boolean;
}
/** The flags that a program passes to open(2). */
export const openFlagsOf = (bits: number): OpenFlags => ({
  read: (bits & 3) !== 1,
  write: (bits & 3) !== 0,
  create: (bits & 0o100) !== 0,
  exclusive: (bits & 0o200) !== 0,
  truncate: (bits & 0o1000) !== 0,
  append: (bits & 0o2000) !== 0,
  // O_DSYNC, which is part of O_SYNC.
  cached: (bits & 0o10000) === 0,
});
export const openBitsOf = (flags: OpenFlags): number =>
  (flags.write ? (flags.read ? 2 : 1) : 0) |
  (flags.create ? 0o100 : 0) |
  (flags.exclusive ? 0o200 : 0) |
  (flags.truncate ? 0o1000 : 0) |
  (flags.append ? 0o2000 : 0);
/** Terminal settings that matter here (termios). */
export interface Termios {
  /** Canonical mode: line-buffered input with erase and kill. */
  readonly icanon: boolean;
  readonly echo: boolean;
  /** ^C, ^Z and ^\ generate signals. */
  readonly isig: boolean;
  /** CR from the keyboard becomes LF. */
  readonly icrnl: boolean;
  /** LF in program output becomes CR LF on the screen. */
  readonly opost: boolean;
}
/** The result of a system call that performs a whole loop of reads and writes in one batch. */
export interface Copied {
  /** Number of whole blocks that were read and written. */
  readonly blocks: number;
  /** A trailing partial block that was read but not written; empty at EOF. */
  readonly rest?: Uint8Array;
  /** The error that stopped the last block from being written. */
  readonly errno?: Errno;
}
/** A child's descriptors as [child fd, parent fd] pairs; all others are closed. */
export type FdMap = readonly (readonly [number, number])[];
export interface SpawnOptions {
  /**
   * The executable file (already looked up in PATH). Alternatively, `program` names a program and `image` is
   * plain data to pass to it.
   */
  readonly path?: string;
  readonly program?: string;
  readonly image?: unknown;
  readonly argv: readonly string[];
  readonly env: Readonly<Record<string, string>>;
  readonly cwd?: string;
  readonly fds: FdMap;
  /**
   * The child's process group: 0 creates a new group led by the child, and any other number joins that group.
   * Defaults to the parent's group.
   */
  readonly pgid?: number;
  /** Starts a new session, which has no controlling terminal. */
  readonly setsid?: boolean;
  /**
   * Signals for the child to ignore (nohup, background jobs without job control), in addition to those the
   * parent was started ignoring. Dispositions the parent set with `sigaction` are not inherited, since a
   * shell resets them between fork and exec.
   */
  readonly ignore?: readonly Signal[];
  /** The child's user and groups, if not the parent's. */
  readonly identity?: Identity;
  /** Namespaces to create for the child (`unshare`). */
  readonly unshare?: readonly NamespaceKind[];
}
export type NamespaceKind = 'pid' | 'mnt' | 'net' | 'uts' | 'ipc' | 'user' | 'cgroup';
export interface WaitStatus {
  readonly pid: number;
  /** Exactly one of `exitCode`, `termSignal`, `stopSignal` and `continued` is set. */
  readonly exitCode?: number;
  readonly termSignal?: Signal;
  readonly stopSignal?: Signal;
  readonly continued?: boolean;
}
export interface PollEntry {
  readonly fd: number;
  readonly read?: boolean;
  readonly write?: boolean;
}
/** Response head of an Engine API call. read(fd) returns the body; write(fd) feeds a hijacked connection. */
export interface ApiOpened {
  readonly fd: number;
  readonly status: number;
  readonly headers: Readonly<Record<string, string>>;
  readonly hijacked: boolean;
}
export interface SocketAddress {
  readonly address: string;
  readonly port: number;
}
/**
 * One query to one DNS server, instead of a lookup by the C library. Without a reply, it fails with ETIMEDOUT,
 * ECONNREFUSED or ENETUNREACH. EAI_AGAIN means that the server replied SERVFAIL.
 */
export interface DnsQuery {
  readonly server: string;
  readonly timeoutUs: number;
}
export interface Resolved {
  readonly addresses: readonly string[];
  readonly server: string;
}
export interface Accepted {
  /** Set if a read wouldn't block, which saves a poll. */
  readonly isReadable?: true;
  readonly fd: number;
  readonly peer: SocketAddress;
  readonly local: SocketAddress;
}

export type Syscall =
  // --- system calls on files
  | { call: 'open'; path: string; flags: OpenFlags; mode: number }
  | { call: 'close'; fd: number }
  | { call: 'read'; fd: number; max: number; noWait?: boolean; strand?: number }
  /**
   * With `parts`, the write counts as one system call per part, with the program's own CPU time (`us`) in
   * between. With `noWait`, it writes only what fits.
   */
  | {
      call: 'write';
      fd: number;
      data: Uint8Array;
      parts?: readonly Uint8Array[];
      us?: number;
      noWait?: boolean;
      strand?: number;
    }
  | { call: 'copy'; from: number; to: number; size: number; count: number }
  | { call: 'readto'; fd: number; last: number }
  | { call: 'lseek'; fd: number; offset: number; whence: 'set' | 'cur' | 'end' }
  | { call: 'fallocate'; fd: number; size: number }
  | { call: 'ftruncate'; fd: number; size: number }
  | { call: 'fsync'; fd: number | undefined }
  | { call: 'flock'; fd: number; kind?: 'shared' | 'exclusive'; nonblocking: boolean }
  | { call: 'pipe' }
  | { call: 'socketpair' }
  | { call: 'dup2'; from: number; to: number }
  | { call: 'dup'; from: number; min: number }
  | { call: 'stat'; path: string; follow: boolean }
  | { call: 'fstat'; fd: number }
  | { call: 'statfs'; path: string }
  | { call: 'readdir'; path: string }
  | { call: 'mkdir'; path: string; mode: number }
  | { call: 'rmdir'; path: string }
  | { call: 'unlink'; path: string }
  | { call: 'rename'; from: string; to: string }
  | { call: 'link'; from: string; to: string }
  | { call: 'symlink'; target: string; path: string }
  | { call: 'readlink'; path: string }
  | { call: 'mknod'; path: string; type: 'fifo' | 'char'; mode: number; rdev?: number }
  | { call: 'chmod'; path: string; mode: number }
  | { call: 'chown'; path: string; uid: number; gid: number; follow: boolean }
  | {
      call: 'utimes';
      path: string;
      atimeUs: number;
      mtimeUs: number;
      follow?: boolean;
      isNow?: boolean;
    }
  | { call: 'access'; path: string; read?: boolean; write?: boolean; execute?: boolean }
  | { call: 'chdir'; path: string }
  | { call: 'getcwd' }
  | { call: 'umask'; mask: number }
  /** Sets the resource limit if one is given, and returns the previous limit. */
  | { call: 'prlimit'; resource: ResourceName; limit: ResourceLimit | undefined }
  | { call: 'memory'; bytes: number; hostBytes: number }
  | { call: 'mount'; source: string; target: string; type: string; options: string }
  | { call: 'umount'; target: string }
  | { call: 'chroot'; path: string }
  | { call: 'fds' }
  // --- system calls on terminals
  | { call: 'isatty'; fd: number }
  | { call: 'tcgetattr'; fd: number }
  | { call: 'tcsetattr'; fd: number; settings: Termios }
  | { call: 'winsize'; fd: number }
  | { call: 'setWinsize'; fd: number; cols: number; rows: number }
  | { call: 'openpty'; cols: number; rows: number }
  | { call: 'resizepty'; fd: number; cols: number; rows: number }
  | { call: 'setctty'; fd: number }
  | { call: 'tcsetpgrp'; fd: number; pgid: number }
  // --- system calls on processes
  | { call: 'getpid' }
  | { call: 'getppid' }
  | { call: 'settitle'; title: string }
  | { call: 'getuid' }
  | { call: 'setuid'; identity: Identity }
  | { call: 'getpgid'; pid: number }
  | { call: 'setpgid'; pid: number; pgid: number }
  | { call: 'setsid' }
  | { call: 'spawn'; options: SpawnOptions; strand?: number }
  | { call: 'exec'; path: string; argv: readonly string[]; env: Readonly<Record<string, string>> }
  /**
   * A `pid` of -1 means any child. The call blocks unless `nohang` is set, in which case it returns undefined
   * if no child has changed state.
   */
  | { call: 'waitpid'; pid: number; nohang: boolean; untraced: boolean }
  | { call: 'watchchild'; pid: number }
  | { call: 'kill'; pid: number; signal: Signal | 0 }
  /** With 'catch', the signal interrupts blocking calls (EINTR) and is consumed with `sigpending`. */
  | { call: 'sigaction'; signal: Signal; action: 'default' | 'ignore' | 'catch' }
  | { call: 'sigpending' }
  | { call: 'exit'; code: number }
  | { call: 'setns'; target: number | string; kinds: readonly NamespaceKind[] }
  | { call: 'unshare'; kinds: readonly NamespaceKind[] }
  | { call: 'sethostname'; name: string }
  | { call: 'uname' }
  | { call: 'syslog'; after: number; clears: boolean }
  | { call: 'ptrace'; pid: number; follows: boolean }
  | { call: 'traced' }
  // --- system calls for time and randomness
  | { call: 'clock'; isCpuTime?: boolean }
  | { call: 'sleep'; us: number }
  | { call: 'awaitchange'; fds: readonly number[]; us: number }
  /** Schedules SIGALRM after this delay; 0 cancels it. */
  | { call: 'alarm'; us: number }
  | { call: 'work'; us: number; memoryBytes: number; hostBytes: number; effort: number }
  | { call: 'random'; bytes: number }
  | { call: 'poll'; entries: readonly PollEntry[]; timeoutUs: number | undefined }
  // --- network system calls
  | {
      call: 'connect';
      /** The IP address, or a socket path if the protocol is `unix`. */
      address: string;
      port: number;
      protocol: 'tcp' | 'udp' | 'unix';
      timeoutUs?: number | undefined;
      /** Returns a `PendingFile` at once. */
      noWait?: boolean;
      strand?: number;
    }
  | { call: 'runsApps' }
  | {
      call: 'listen';
      address: string;
      port: number;
      protocol: 'tcp' | 'udp' | 'unix';
      backlog?: number | undefined;
    }
  | { call: 'accept'; fd: number; noWait?: boolean }
  | { call: 'shutdown'; fd: number }
  | {
      call: 'resolve';
      name: string;
      type: 'A' | 'AAAA' | 'PTR' | 'host';
      query?: DnsQuery;
      noWait?: boolean;
      strand?: number;
    }
  /** Closes a `PendingFile` whose operation has ended, and returns or throws the outcome. */
  | { call: 'finish'; fd: number }
  | { call: 'reset'; fd: number }
  | { call: 'addresses'; fd: number }
  | {
      call: 'ping';
      address: string;
      bytes: number;
      ttl: number;
      timeoutUs: number;
      dontFragment: boolean;
      seq: number | undefined;
    }
  | { call: 'netinfo' }
  | { call: 'netfilter' }
  | { call: 'netflows' }
  | { call: 'capture'; request: CaptureRequest }
  | { call: 'captured'; fd: number }
  | { call: 'netconfig'; change: NetworkChange }
  | { call: 'keepalive'; fd: number; options: KeepaliveOptions | undefined }
  // --- simulator-specific calls that Linux doesn't have
  /**
   * An Engine API request. With `soon`, the call does not wait for the response's status and headers:
   * `status` is 0, and `apihead` returns them later.
   */
  | { call: 'api'; request: ApiRequest; stream: boolean; over?: number; soon?: boolean }
  | { call: 'apihead'; fd: number }
  | { call: 'apis'; requests: readonly ApiRequest[] }
  | { call: 'chaos'; line: string }
  | { call: 'record'; event: CommandEvent }
  | { call: 'evidence'; fact: EvidenceFact }
  | { call: 'notice'; subject: string | undefined; text: string }
  | { call: 'offer'; subject: string; reason: string }
  | { call: 'placeholder'; app: ReplacedApp }
  | { call: 'compute'; job: unknown }
  | { call: 'edit'; path: string }
  | { call: 'service'; request: HostRequest }
  | { call: 'checkpoint'; state?: unknown; program?: Program | undefined; isSkipped?: true }
  | { call: 'turn'; key: string; state: unknown; us: number };

/** The result of any system call. The helpers in sys.ts supply the specific type. */
export type SyscallResult = unknown;

/** One entry of a network namespace's routing table, as shown by `ip route`. */
export interface NetRoute {
  readonly destination: string;
  readonly gateway?: string;
  readonly device: string;
  readonly source?: string;
}

export interface NetInfo {
  readonly interfaces: readonly {
    readonly index: number;
    readonly name: string;
    readonly kind: 'loopback' | 'ethernet' | 'bridge' | 'veth' | 'vxlan' | 'macvlan';
    readonly mac: string;
    readonly mtu: number;
    readonly up: boolean;
    /** The bridge this interface is a port of. */
    readonly master?: string;
    /** Interface index and namespace ID of the veth peer. */
    readonly peerIndex?: number;
    readonly peerNamespace?: number;
    readonly vxlan?: { readonly id: number; readonly port: number };
    /** The interface's IPv4 addresses, in CIDR notation. */
    readonly addresses: readonly string[];
    readonly addresses6: readonly string[];
  }[];
  readonly routes: readonly NetRoute[];
  readonly routes6: readonly NetRoute[];
  readonly sockets: readonly {
    readonly protocol: 'tcp' | 'udp';
    readonly state: 'LISTEN' | 'ESTAB';
    readonly local: SocketAddress;
    readonly peer?: SocketAddress;
    /** True for an IPv6 socket that also accepts IPv4. */
    readonly isDualStack?: boolean;
    /** A listener's connections that wait for `accept`, and its backlog. */
    readonly queue?: readonly [waiting: number, limit: number];
    readonly pid?: number;
    readonly program?: string;
  }[];
  readonly neighbours: readonly {
    readonly address: string;
    readonly mac: string;
    /** For an overlay peer, the address of its node. */
    readonly vtep?: string;
    readonly device: string;
  }[];
  /** The values of `ipvsadm -l --timeout`. */
  readonly ipvsTimeouts: readonly number[];
  /** Rules of the nat table as `iptables -t nat -S` prints them. */
  readonly natRules: readonly string[];
  /** Rules of the mangle table, which mark connections for IPVS. */
  readonly markRules: readonly string[];
  /** IPVS services with their destinations as `ipvsadm -ln` would show them. */
  readonly ipvs: readonly {
    readonly mark: number;
    readonly scheduler: 'rr';
    readonly destinations: readonly { readonly address: string; readonly weight: number }[];
  }[];
}
