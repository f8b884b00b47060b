/**
 * The sysctls in /proc/sys (`kernel/sysctl.c`, `ipc/ipc_sysctl.c`, `net/core/sysctl_net_core.c`): their
 * names, their defaults, and which are namespaced. Few have any effect here.
 */
import { english, wordTable } from '../../../lib/base/index.ts';
import type { Kernel } from '../kernel.ts';
import type { Namespaces } from '../namespaces.ts';
import type { NetworkNamespace } from '../network-calls.ts';
import { SysError } from '../syscalls.ts';
import { UNAME } from '../uname.ts';
import { NETWORK_SETTINGS as NETWORK } from './network-settings.ts';

/** The sysctls that apply to the whole node. */
const MACHINE: Readonly<Record<string, string>> = wordTable({
  'fs/file-max': '9223372036854775807',
  'fs/inotify/max_user_instances': '128',
  'fs/inotify/max_user_watches': '65536',
  'kernel/osrelease': UNAME.release,
  'kernel/ostype': UNAME.sysname,
  'kernel/pid_max': '32768',
  'kernel/threads-max': '15000',
  'kernel/version': UNAME.version,
  'vm/max_map_count': '65530',
  'vm/overcommit_memory': '0',
  'vm/swappiness': '60',
});
const IPC: Readonly<Record<string, string>> = wordTable({
  'fs/mqueue/msg_max': '10',
  'fs/mqueue/msgsize_max': '8192',
  'fs/mqueue/queues_max': '256',
  'kernel/msgmax': '8192',
  'kernel/msgmnb': '16384',
  'kernel/msgmni': '32000',
  'kernel/sem': '32000\t1024000000\t500\t32000',
  'kernel/shm_rmid_forced': '0',
  'kernel/shmall': '18446744073692774399',
  'kernel/shmmax': '18446744073692774399',
  'kernel/shmmni': '4096',
});
const UTS = ['kernel/domainname', 'kernel/hostname'];

/** All simulated sysctls, as paths relative to /proc/sys. */
export const SYSCTLS: readonly string[] = Object.freeze(
  [...Object.keys({ ...MACHINE, ...IPC, ...NETWORK }), ...UTS, 'kernel/random/boot_id'].sort(),
);

function readerOf(kernel: Kernel) {
  return kernel.scheduler.current?.namespaces ?? kernel.namespaces;
}

/** The map that stores a setting, chosen by the namespaces of the process that accesses it. */
function storeOf(kernel: Kernel, name: string): Map<string, string> | undefined {
  const { ipc, net } = readerOf(kernel);
  if (name in IPC) return ipc.settings;
  if (name in NETWORK) return net?.settings;
  return name in MACHINE ? kernel.namespaces.ipc.settings : undefined;
}

export function readSysctl(kernel: Kernel, name: string): string {
  const { uts } = readerOf(kernel);
  if (name === 'kernel/hostname') return uts.hostname;
  if (name === 'kernel/domainname') return uts.domainname;
  if (name === 'kernel/random/boot_id') return kernel.bootId;
  const first = MACHINE[name] ?? IPC[name] ?? NETWORK[name] ?? '';
  return storeOf(kernel, name)?.get(name) ?? first;
}

export function writeSysctl(kernel: Kernel, name: string, text: string): void {
  const value = text.trim();
  const isIpvsChange = name.startsWith('net/ipv4/vs/') && value !== readSysctl(kernel, name);
  const { uts } = readerOf(kernel);
  if (name === 'kernel/hostname') uts.hostname = value;
  else if (name === 'kernel/domainname') uts.domainname = value;
  else if (['kernel/osrelease', 'kernel/ostype', 'kernel/version'].includes(name))
    throw new SysError('EACCES');
  else setNumbers(name in NETWORK ? readerOf(kernel).net : storeOf(kernel, name), name, value);
  if (isIpvsChange)
    kernel.runtime.notice(
      `sysctl ${name.replaceAll('/', '.')}`,
      english`The value is stored, but IPVS keeps working as it does with Docker's settings.`,
    );
}

function setNumbers(
  store: Pick<NetworkNamespace, 'set'> | undefined,
  name: string,
  value: string,
): void {
  if (!/^-?\d+([ \t]+-?\d+)*$/.test(value)) throw new SysError('EINVAL');
  store?.set(name, value.replace(/[ \t]+/g, '\t'));
}

/** Sets a sysctl of a network or IPC namespace from outside that namespace, as runc does. */
export function presetSysctl(
  { net, ipc }: Pick<Namespaces, 'net' | 'ipc'>,
  name: string,
  value: string,
): void {
  if (name in NETWORK) setNumbers(net, name, value.trim());
  else if (name in IPC) setNumbers(ipc.settings, name, value.trim());
  else throw new SysError('ENOENT');
}
