/** Text of the files in /proc/PID (`fs/proc/array.c`, `base.c`, `namespaces.c`). */
import { isWithin } from '../cgroup.ts';
import { wordTable } from '../../../lib/base/index.ts';
import { CAPABILITIES, capabilityMask } from '../capabilities.ts';
import { limitsText } from '../confinement.ts';
import type { Kernel } from '../kernel.ts';
import type { PidNamespace } from '../namespaces.ts';
import { VIRTUAL_FACTOR } from '../oom.ts';
import type { Process } from '../process.ts';
import { signalNumber } from '../signals.ts';
import type { Signal } from '../syscalls.ts';
import { PTS_MAJOR } from '../terminal/terminal.ts';
import { CONTROLLERS } from './cgroupfs.ts';

export const PROCESS_FILES: readonly string[] = [
  'cgroup',
  'cmdline',
  'comm',
  'environ',
  'gid_map',
  'limits',
  'loginuid',
  'mountinfo',
  'mounts',
  'oom_score',
  'oom_score_adj',
  'stat',
  'statm',
  'status',
  'uid_map',
];

export const NAMESPACE_LINKS: readonly string[] = [
  'cgroup',
  'ipc',
  'mnt',
  'net',
  'pid',
  'pid_for_children',
  'time',
  'time_for_children',
  'user',
  'uts',
];

/** The ID of the initial time namespace (Linux's `init_time_ns`). Docker 20.10 creates no others. */
const TIME_NAMESPACE = 4026531834;
/** A container's time namespace has no state, so its ID is derived from that of its mount namespace. */
const TIME_ID_OFFSET = 100_000;

const PAGE_BYTES = 4096;

/** The target of a symlink in /proc/PID/ns, such as "net:[4026531992]". */
export function namespaceLink(process: Process, name: string): string {
  const ns = process.namespaces;
  const time = process.confinement.hasTimeNamespace ? ns.mnt.id + TIME_ID_OFFSET : TIME_NAMESPACE;
  const ids: Readonly<Record<string, number | undefined>> = {
    cgroup: ns.cgroup.id,
    ipc: ns.ipc.id,
    mnt: ns.mnt.id,
    net: ns.net?.id,
    pid: process.pid.namespace.id,
    pid_for_children: (process.childPidNamespace ?? process.pid.namespace).id,
    time,
    time_for_children: time,
    user: ns.user.id,
    uts: ns.uts.id,
  };
  const id = ids[name];
  if (id === undefined) return '';
  return `${name.replace('_for_children', '')}:[${id}]`;
}

export function processText(
  kernel: Kernel,
  namespace: PidNamespace,
  process: Process,
  name: string,
): string {
  switch (name) {
    case 'cgroup':
      return cgroups(kernel, process);
    case 'cmdline':
      return process.isAlive ? process.argv.map((word) => `${word}\0`).join('') : '';
    case 'comm':
      return `${process.comm}\n`;
    case 'environ':
      return Object.entries(process.env)
        .map(([key, value]) => `${key}=${value}\0`)
        .join('');
    case 'gid_map':
    case 'uid_map':
      return '         0          0 4294967295\n';
    case 'limits':
      return limitsText(process.confinement);
    case 'loginuid':
      return '4294967295';
    case 'mountinfo':
      return mountInfo(process);
    case 'mounts':
      return mounts(process);
    case 'oom_score':
      return '0\n';
    case 'oom_score_adj':
      return `${process.confinement.oomScoreAdjust}\n`;
    case 'stat':
      return stat(kernel, namespace, process);
    case 'statm':
      return `${pages(process) * VIRTUAL_FACTOR} ${pages(process)} ${pages(process)} 1 0 1 0\n`;
    case 'status':
      return status(kernel, namespace, process);
    default:
      return '';
  }
}

function pages(process: Process): number {
  return Math.floor(process.memoryBytes / PAGE_BYTES);
}

function parentNumber(namespace: PidNamespace, process: Process): number {
  return process.parent ? process.parent.pid.in(namespace) : 0;
}

/**
 * The contents of /proc/PID/cgroup: one line per hierarchy, highest ID first. Hierarchy 0 is cgroup v2, which
 * only tracks membership.
 */
function cgroups(kernel: Kernel, process: Process): string {
  const path = cgroupPath(kernel, process);
  if (kernel.cgroupVersion === 2) return `0::${path}\n`;
  const line = (name: string, i: number) =>
    `${i + 1}:${name === 'systemd' ? 'name=systemd' : name}:${path}\n`;
  return `${CONTROLLERS.map(line).reverse().join('')}0::${path}\n`;
}

/** The cgroup's path relative to the root of the reader's cgroup namespace. */
function cgroupPath(kernel: Kernel, process: Process): string {
  let { root } = (kernel.scheduler.current ?? process).namespaces.cgroup;
  let up = '';
  for (; !isWithin(process.cgroup, root); root = root.parent!) up += '/..';
  const down =
    process.cgroup === root ? '' : process.cgroup.path.slice(root.parent ? root.path.length : 0);
  return up + down || '/';
}

/** Formats mount options, such as "rw,relatime" or "ro,...". */
function mountFlags(readOnly: boolean, options: string): string {
  return `${readOnly ? 'ro' : 'rw'}${options === '' ? '' : `,${options}`}`;
}

function mounts(process: Process): string {
  return process.namespaces.mnt.mounts
    .map((mount) => {
      const flags = mountFlags(mount.readOnly, mount.options);
      return `${mount.source} ${mount.path} ${mount.fs.type} ${flags} 0 0\n`;
    })
    .join('');
}

function mountInfo(process: Process): string {
  return process.namespaces.mnt.mounts
    .map((mount) => {
      const device = `${mount.fs.dev >> 8}:${mount.fs.dev & 255}`;
      const flags = mountFlags(mount.readOnly, mount.options);
      const parent = mount.parent?.id ?? 1;
      const where = `${mount.id} ${parent} ${device} ${mount.rootPath} ${mount.path} ${flags}`;
      return `${where} - ${mount.fs.type} ${mount.source} rw\n`;
    })
    .join('');
}

function stat(kernel: Kernel, namespace: PidNamespace, process: Process): string {
  const { terminal } = process.session;
  const ticks = Math.floor(process.cpuUs / 10_000);
  const fields: (number | string)[] = [
    process.pid.in(namespace),
    `(${process.comm})`,
    process.stateLetter,
    parentNumber(namespace, process),
    process.group.id.in(namespace),
    process.session.id.in(namespace),
    terminal ? (PTS_MAJOR << 8) | terminal.index : 0,
    terminal?.foreground ? terminal.foreground.id.in(namespace) : -1,
    4194304,
    0,
    0,
    0,
    0,
    ticks,
    0,
    0,
    0,
    20,
    0,
    1,
    0,
    Math.floor((process.startedAt - kernel.bootedAt) / 10_000),
    process.memoryBytes * VIRTUAL_FACTOR,
    pages(process),
    '18446744073709551615',
  ];
  while (fields.length < 52) fields.push(0);
  return `${fields.join(' ')}\n`;
}

const STATE_WORDS: Readonly<Record<string, string>> = wordTable({
  R: 'R (running)',
  S: 'S (sleeping)',
  D: 'D (disk sleep)',
  T: 'T (stopped)',
  Z: 'Z (zombie)',
  X: 'X (dead)',
});

/** Formats a signal mask as 16 hexadecimal digits, with signal 1 in the lowest bit. */
function signalMask(signals: readonly Signal[]): string {
  let mask = 0;
  for (const signal of signals) mask += 2 ** (signalNumber(signal) - 1);
  return mask.toString(16).padStart(16, '0');
}

function status(kernel: Kernel, namespace: PidNamespace, process: Process): string {
  const { uid, gid, groups = [] } = process.credentials;
  const kilobytes = Math.floor(process.memoryBytes / 1024);
  const size = (kB: number) => `${String(kB).padStart(8)} kB`;
  const ignored: Signal[] = [];
  const caught: Signal[] = [];
  for (const [signal, action] of process.actions)
    (action === 'ignore' ? ignored : caught).push(signal);
  const innerOf = ({ numbers }: { readonly numbers: readonly number[] }) =>
    numbers.slice(namespace.level).join('\t');
  const rows: readonly (readonly [string, string | number])[] = [
    ['Name', process.comm],
    ['Umask', process.umask.toString(8).padStart(4, '0')],
    ['State', STATE_WORDS[process.stateLetter] ?? ''],
    ['Tgid', process.pid.in(namespace)],
    ['Ngid', 0],
    ['Pid', process.pid.in(namespace)],
    ['PPid', parentNumber(namespace, process)],
    ['TracerPid', 0],
    ['Uid', `${uid}\t${uid}\t${uid}\t${uid}`],
    ['Gid', `${gid}\t${gid}\t${gid}\t${gid}`],
    ['FDSize', 64],
    ['Groups', `${groups.join(' ')} `],
    ['NStgid', innerOf(process.pid)],
    ['NSpid', innerOf(process.pid)],
    ['NSpgid', innerOf(process.group.id)],
    ['NSsid', innerOf(process.session.id)],
    ['VmPeak', size(kilobytes * VIRTUAL_FACTOR)],
    ['VmSize', size(kilobytes * VIRTUAL_FACTOR)],
    ['VmHWM', size(kilobytes)],
    ['VmRSS', size(kilobytes)],
    ['Threads', 1],
    ['SigPnd', signalMask(process.caught)],
    ['SigIgn', signalMask(ignored)],
    ['SigCgt', signalMask(caught)],
    ...privileges(process),
    ['Cpus_allowed', (process.cgroup.cpuMask ?? (1n << BigInt(kernel.cpus)) - 1n).toString(16)],
    ['Cpus_allowed_list', process.cgroup.cpuList(kernel.cpus)],
  ];
  return rows.map(([name, value]) => `${name}:\t${value}\n`).join('');
}

/** The lines of /proc/PID/status for capability sets, no_new_privs and seccomp. */
function privileges(process: Process): (readonly [string, string | number])[] {
  const { credentials, confinement } = process;
  const bounding = credentials.capabilities ?? CAPABILITIES;
  const effective = capabilityMask(credentials.uid === 0 ? bounding : []);
  const filters = confinement.filtered ? 1 : 0;
  return [
    ['CapInh', capabilityMask([])],
    ['CapPrm', effective],
    ['CapEff', effective],
    ['CapBnd', capabilityMask(bounding)],
    ['CapAmb', capabilityMask([])],
    ['NoNewPrivs', confinement.noNewPrivileges ? 1 : 0],
    ['Seccomp', 2 * filters],
    ['Seccomp_filters', filters],
  ];
}
