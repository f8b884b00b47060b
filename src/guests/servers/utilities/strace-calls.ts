/**
 * How strace writes the calls of the simulated kernel: under the names that glibc's wrappers use on x86-64. Where
 * one simulated call combines several Linux calls (`connect` also creates its socket), each gets a line.
 *
 * Knowingly different: there are no addresses, and structures show only what the kernel has of them.
 */
import { encodeUtf8 } from '../../../lib/base/index.ts';
import type {
  FileStat,
  OpenFlags,
  SocketAddress,
  Syscall,
  WaitStatus,
} from '../../../linux/kernel/index.ts';

export interface CallText {
  readonly name: string;
  /** The arguments that are known when it begins ... */
  readonly given: string;
  /** ... and those that it fills. */
  readonly filled?: string;
  /** Where it has succeeded; 0 if not said. */
  readonly result?: string | number;
}

type Name = Syscall['call'];
/** `value` is undefined while the call waits, and where it has failed. */
type Writer<K extends Name> = (
  call: Extract<Syscall, { call: K }>,
  value: unknown,
  quote: (data: string | Uint8Array) => string,
) => CallText | CallText[];

const ESCAPES = new Map('\t\n\v\f\r"\\'.split('').map((sign, i) => [sign, 'tnvfr"\\'[i]!]));

/** As C would write it; `...` behind what is cut. */
function quoted(data: string | Uint8Array, most = Infinity): string {
  const bytes = typeof data === 'string' ? encodeUtf8(data) : data;
  const shown = [...bytes.subarray(0, most)];
  const signs = shown.map((byte, i) => {
    const sign = String.fromCharCode(byte);
    if (ESCAPES.has(sign)) return `\\${ESCAPES.get(sign)!}`;
    if (byte >= 32 && byte < 127) return sign;
    const isBeforeDigit = /[0-7]/.test(String.fromCharCode(shown[i + 1] ?? 0));
    return `\\${byte.toString(8).padStart(isBeforeDigit ? 3 : 1, '0')}`;
  });
  return `"${signs.join('')}"${bytes.length > most ? '...' : ''}`;
}

const octal = (mode: number) => `0${mode.toString(8).padStart(2, '0')}`;
const path = (text: string) => quoted(text);
const call = (name: string, ...given: readonly (string | number)[]): CallText => ({
  name,
  given: given.join(', '),
});
const answering = (value: unknown, text: CallText): CallText => ({
  ...text,
  result: typeof value === 'number' ? value : 0,
});
const filling = (text: CallText, filled: string): CallText => ({
  ...text,
  given: text.given === '' ? '' : `${text.given}, `,
  filled,
});
/** In place of an address at which nothing was put. */
const NOTHING = '...';

const TYPES = {
  file: 'REG',
  dir: 'DIR',
  symlink: 'LNK',
  fifo: 'IFO',
  socket: 'SOCK',
  char: 'CHR',
  block: 'BLK',
};
function statText(value: unknown): string {
  if (value === undefined) return NOTHING;
  const { type, mode, size } = value as FileStat;
  return `{st_mode=S_IF${TYPES[type]}|${octal(mode)}, st_size=${size}, ...}`;
}

function flagsText({ read, write, append, create, exclusive, truncate, directory }: OpenFlags) {
  const access = write || append ? (read ? 'RDWR' : 'WRONLY') : 'RDONLY';
  const others = {
    CREAT: create,
    EXCL: exclusive,
    TRUNC: truncate,
    APPEND: append,
    DIRECTORY: directory,
  };
  const set = Object.entries(others).flatMap(([name, isSet]) => (isSet ? [name] : []));
  return [access, ...set].map((name) => `O_${name}`).join('|');
}

const addressText = ({ address, port }: SocketAddress) =>
  `{sa_family=AF_INET, sin_port=htons(${port}), sin_addr=inet_addr("${address}")}`;
const unixText = (file: string) => `{sa_family=AF_UNIX, sun_path=${path(file)}}`;

function socket(protocol: 'tcp' | 'udp' | 'unix', fd: unknown): CallText {
  const kind = protocol === 'udp' ? 'SOCK_DGRAM' : 'SOCK_STREAM';
  const made = call('socket', protocol === 'unix' ? 'AF_UNIX' : 'AF_INET', kind, 0);
  return { ...made, result: fdText(fd) };
}
/** A socket that came to nothing never had a number. */
const fdText = (fd: unknown) => (typeof fd === 'number' ? fd : '?');

function statusText(value: unknown): string {
  const { exitCode, termSignal } = (value ?? {}) as WaitStatus;
  if (termSignal) return `[{WIFSIGNALED(s) && WTERMSIG(s) == SIG${termSignal}}]`;
  return exitCode === undefined ? NOTHING : `[{WIFEXITED(s) && WEXITSTATUS(s) == ${exitCode}}]`;
}

const timeText = (us: number) => `{tv_sec=${Math.floor(us / 1e6)}, tv_nsec=${(us % 1e6) * 1000}}`;
const cloneFlags = (kinds: readonly string[]) =>
  kinds.map((kind) => `CLONE_NEW${kind === 'mnt' ? 'NS' : kind.toUpperCase()}`).join('|');
const pairText = (value: unknown) => (Array.isArray(value) ? `[${value.join(', ')}]` : NOTHING);

function reading(fd: number, max: number, value: unknown, quote: (data: Uint8Array) => string) {
  const bytes = value as Uint8Array | undefined;
  const text = filling(call('read', fd), `${bytes ? quote(bytes) : NOTHING}, ${max}`);
  return answering(bytes?.length, text);
}

const WRITERS: { readonly [K in Name]?: Writer<K> } = {
  open: ({ path: file, flags, mode }, fd) =>
    answering(
      fd,
      call(
        'openat',
        'AT_FDCWD',
        path(file),
        flagsText(flags),
        ...(flags.create ? [octal(mode)] : []),
      ),
    ),
  close: ({ fd }) => call('close', fd),
  read: ({ fd, max }, value, quote) => reading(fd, max, value, quote),
  readto: ({ fd }, value, quote) =>
    reading(fd, (value as Uint8Array | undefined)?.length || 1, value, quote),
  write: ({ fd, data, parts = [data] }, _, quote) =>
    parts.map((part) => answering(part.length, call('write', fd, quote(part), part.length))),
  copy: ({ from, to, size, count }, value) =>
    answering(
      size * ((value as { blocks: number } | undefined)?.blocks ?? 0),
      call('sendfile', to, from, 'NULL', size * count),
    ),
  lseek: ({ fd, offset, whence }, at) =>
    answering(at, call('lseek', fd, offset, `SEEK_${whence.toUpperCase()}`)),
  fallocate: ({ fd, size }) => call('fallocate', fd, 0, 0, size),
  ftruncate: ({ fd, size }) => call('ftruncate', fd, size),
  fsync: ({ fd }) => (fd === undefined ? call('sync') : call('fsync', fd)),
  flock: ({ fd, kind }) => call('flock', fd, `LOCK_${(kind ?? 'un').slice(0, 2).toUpperCase()}`),
  pipe: (_, ends) => filling(call('pipe2'), `${pairText(ends)}, 0`),
  socketpair: (_, ends) => filling(call('socketpair', 'AF_UNIX', 'SOCK_STREAM', 0), pairText(ends)),
  dup2: ({ from, to }) => answering(to, call('dup2', from, to)),
  dup: ({ from, min }, fd) => answering(fd, call('fcntl', from, 'F_DUPFD', min)),
  stat: ({ path: file, follow }, stat) =>
    filling(
      call('newfstatat', 'AT_FDCWD', path(file)),
      `${statText(stat)}, ${follow ? 0 : 'AT_SYMLINK_NOFOLLOW'}`,
    ),
  fstat: ({ fd }, stat) => filling(call('fstat', fd), statText(stat)),
  statfs: ({ path: file }) => call('statfs', path(file), '{...}'),
  readdir: ({ path: file }, entries) =>
    filling(
      call('getdents64', path(file)),
      Array.isArray(entries) ? `/* ${entries.length + 2} entries */` : NOTHING,
    ),
  mkdir: ({ path: file, mode }) => call('mkdir', path(file), octal(mode)),
  rmdir: ({ path: file }) => call('rmdir', path(file)),
  unlink: ({ path: file }) => call('unlink', path(file)),
  rename: ({ from, to }) => call('rename', path(from), path(to)),
  link: ({ from, to }) => call('link', path(from), path(to)),
  symlink: ({ target, path: file }) => call('symlink', path(target), path(file)),
  readlink: ({ path: file }, target) =>
    answering(
      (target as string | undefined)?.length,
      filling(call('readlink', path(file)), typeof target === 'string' ? path(target) : NOTHING),
    ),
  mknod: ({ path: file, type, mode }) =>
    call('mknodat', 'AT_FDCWD', path(file), `S_IF${TYPES[type]}|${octal(mode)}`),
  chmod: ({ path: file, mode }) => call('chmod', path(file), octal(mode)),
  chown: ({ path: file, uid, gid, follow }) =>
    call(follow ? 'chown' : 'lchown', path(file), uid, gid),
  utimes: ({ path: file }) => call('utimensat', 'AT_FDCWD', path(file), '[...]', 0),
  access: ({ path: file, read, write, execute }) =>
    call(
      'access',
      path(file),
      [read && 'R_OK', write && 'W_OK', execute && 'X_OK'].filter(Boolean).join('|') || 'F_OK',
    ),
  chdir: ({ path: file }) => call('chdir', path(file)),
  getcwd: (_, folder) =>
    typeof folder === 'string'
      ? answering(folder.length + 1, call('getcwd', path(folder), 4096))
      : call('getcwd', NOTHING),
  umask: ({ mask }, before) => ({ ...call('umask', octal(mask)), result: octal(Number(before)) }),
  prlimit: ({ resource }) => call('prlimit64', 0, `RLIMIT_${resource.toUpperCase()}`, NOTHING),
  mount: ({ source, target, type, options }) =>
    call('mount', ...[source, target, type].map(path), 0, path(options)),
  umount: ({ target }) => call('umount2', path(target), 0),
  chroot: ({ path: file }) => call('chroot', path(file)),
  isatty: ({ fd }, is) =>
    is === true
      ? call('ioctl', fd, 'TCGETS', '{...}')
      : {
          ...call('ioctl', fd, 'TCGETS', NOTHING),
          result: '-1 ENOTTY (Inappropriate ioctl for device)',
        },
  tcgetattr: ({ fd }) => call('ioctl', fd, 'TCGETS', '{...}'),
  tcsetattr: ({ fd }) => call('ioctl', fd, 'TCSETS', '{...}'),
  winsize: ({ fd }) => call('ioctl', fd, 'TIOCGWINSZ', '{...}'),
  tcsetpgrp: ({ fd, pgid }) => call('ioctl', fd, 'TIOCSPGRP', `[${pgid}]`),
  getpid: (_, pid) => answering(pid, call('getpid')),
  getppid: (_, pid) => answering(pid, call('getppid')),
  getuid: (_, who) => answering((who as { uid: number } | undefined)?.uid, call('geteuid')),
  setuid: ({ identity }) => [call('setgid', identity.gid), call('setuid', identity.uid)],
  getpgid: ({ pid }, pgid) => answering(pgid, call('getpgid', pid)),
  setpgid: ({ pid, pgid }) => call('setpgid', pid, pgid),
  setsid: (_, id) => answering(id, call('setsid')),
  spawn: (_, pid) => answering(pid, call('clone', 'child_stack=NULL', 'flags=SIGCHLD')),
  exec: ({ path: file, argv, env }, _, quote) =>
    call(
      'execve',
      path(file),
      `[${argv.map(quote).join(', ')}]`,
      `/* ${Object.keys(env).length} vars */`,
    ),
  waitpid: ({ pid, nohang }, status) =>
    answering(
      (status as WaitStatus | undefined)?.pid,
      filling(call('wait4', pid), `${statusText(status)}, ${nohang ? 'WNOHANG' : 0}, NULL`),
    ),
  kill: ({ pid, signal }) => call('kill', pid, signal === 0 ? 0 : `SIG${signal}`),
  sigaction: ({ signal, action }) =>
    call(
      'rt_sigaction',
      `SIG${signal}`,
      `{sa_handler=${{ default: 'SIG_DFL', ignore: 'SIG_IGN', catch: NOTHING }[action]}}`,
      'NULL',
      8,
    ),
  setns: ({ kinds }) => call('setns', NOTHING, cloneFlags(kinds)),
  unshare: ({ kinds }) => call('unshare', cloneFlags(kinds)),
  sethostname: ({ name }) => call('sethostname', path(name), name.length),
  uname: (_, names) =>
    call(
      'uname',
      `{sysname="Linux", nodename=${path((names as { nodename: string } | undefined)?.nodename ?? '')}, ...}`,
    ),
  ptrace: ({ pid }) => call('ptrace', 'PTRACE_SEIZE', pid),
  sleep: ({ us }) => filling(call('clock_nanosleep', 'CLOCK_REALTIME', 0, timeText(us)), 'NULL'),
  awaitchange: () => call('poll', '[...]'),
  alarm: ({ us }) => call('alarm', Math.ceil(us / 1e6)),
  random: ({ bytes }) => answering(bytes, call('getrandom', NOTHING, bytes, 0)),
  poll: ({ entries, timeoutUs }, ready) => {
    const fds = entries.map(({ fd, read }) => `{fd=${fd}, events=${read ? 'POLLIN' : 'POLLOUT'}}`);
    const wait = timeoutUs === undefined ? -1 : Math.ceil(timeoutUs / 1000);
    return answering(
      (ready as unknown[] | undefined)?.length,
      call('poll', `[${fds.join(', ')}]`, fds.length, wait),
    );
  },
  connect: (to, fd) => [
    socket(to.protocol, fd),
    call(
      'connect',
      fdText(fd),
      ...(to.protocol === 'unix' ? [unixText(to.address), 110] : [addressText(to), 16]),
    ),
  ],
  listen: (at, fd) => [
    socket(at.protocol, fd),
    call('bind', fdText(fd), addressText(at), 16),
    ...(fd === undefined || at.protocol === 'udp' ? [] : [call('listen', fdText(fd), NOTHING)]),
  ],
  accept: ({ fd }, value) => {
    const client = value as { fd: number; peer: SocketAddress } | undefined;
    return answering(
      client?.fd,
      filling(call('accept', fd), client ? `${addressText(client.peer)}, [16]` : NOTHING),
    );
  },
  shutdown: ({ fd }) => call('shutdown', fd, 'SHUT_WR'),
  ping: ({ address, bytes }) =>
    answering(bytes, call('sendto', NOTHING, bytes, 0, addressText({ address, port: 0 }), 16)),
  api: (_, opened) => {
    const fd = (opened as { fd: number } | undefined)?.fd;
    return [socket('unix', fd), call('connect', fdText(fd), unixText('/var/run/docker.sock'), 23)];
  },
};

/** None for a call that a library of Linux would do by itself. `most`: bytes that are shown of data. */
export function textsOf(request: Syscall, value: unknown, most: number): CallText[] {
  const writer = WRITERS[request.call] as Writer<Name> | undefined;
  return [writer?.(request, value, (data) => quoted(data, most)) ?? []].flat();
}

const CLASSES = {
  file: 'openat newfstatat statfs mkdir rmdir unlink rename link symlink readlink mknodat chmod chown lchown utimensat access chdir getcwd mount umount2 chroot execve',
  process: 'clone execve wait4 kill exit_group',
  network: 'socket socketpair connect bind listen accept shutdown sendto',
  signal: 'kill rt_sigaction',
  desc: 'openat close read write sendfile lseek ftruncate fsync flock pipe2 dup2 fcntl newfstatat fstat getdents64 ioctl poll',
};

/** The calls that `-e trace=WORD` means. */
export function callsNamed(word: string): string[] {
  const name = word.replace(/^%/, '').replace(/^net$/, 'network');
  return Object.hasOwn(CLASSES, name) ? CLASSES[name as keyof typeof CLASSES].split(' ') : [word];
}
