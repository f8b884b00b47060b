/** Contents of the system-wide files in /proc (`fs/proc/meminfo.c`, `uptime.c`, ...). */
import { SECOND_US, wordTable } from '../../../lib/base/index.ts';
import type { Kernel } from '../kernel.ts';
import type { PidNamespace } from '../namespaces.ts';
import { UNAME } from '../uname.ts';
import { NETWORK_FILES, networkText } from './network-files.ts';
import { SYSCTLS, readSysctl } from './sysctl.ts';

/** Memory used by the kernel itself and by daemons that are not simulated as processes. */
const SYSTEM_MEMORY_BYTES = 210 << 20;
const CACHE_BYTES = 320 << 20;

/** The system-wide files in /proc, as paths relative to it. */
export const MACHINE_FILES: readonly string[] = [
  'acpi/wakeup',
  'cmdline',
  'cpuinfo',
  'bus/input/devices',
  'filesystems',
  'fs/ext4/sda1/options',
  'irq/default_smp_affinity',
  'keys',
  'loadavg',
  'meminfo',
  ...NETWORK_FILES.map((name) => `net/${name}`),
  'stat',
  'swaps',
  'timer_list',
  'uptime',
  'version',
  ...SYSCTLS.map((name) => `sys/${name}`),
];

const FIXED: Readonly<Record<string, string>> = wordTable({
  cmdline: 'BOOT_IMAGE=/boot/vmlinuz root=/dev/sda1 ro quiet',
  filesystems: ['nodev\tsysfs', 'nodev\ttmpfs', 'nodev\tproc', 'nodev\tcgroup']
    .concat('nodev\tcgroup2', 'nodev\tdevpts', '\text4', 'nodev\toverlay')
    .join('\n'),
  'irq/default_smp_affinity': 'ff',
  'acpi/wakeup': 'Device\tS-state\t  Status   Sysfs node',
  swaps: 'Filename\t\t\t\tType\t\tSize\t\tUsed\t\tPriority',
  version: `Linux version ${UNAME.release} (debian-kernel@lists.debian.org) ${UNAME.version}`,
});

export function machineText(kernel: Kernel, namespace: PidNamespace, path: string): string {
  const fixed = FIXED[path];
  if (fixed !== undefined) return `${fixed}\n`;
  if (path.startsWith('net/')) return networkText(kernel, path.slice(4));
  if (path.startsWith('sys/')) return `${readSysctl(kernel, path.slice(4))}\n`;
  switch (path) {
    case 'cpuinfo':
      return cpuinfo(kernel.cpus);
    case 'loadavg':
      return loadavg(kernel, namespace);
    case 'meminfo':
      return meminfo(kernel);
    case 'stat':
      return machineStat(kernel);
    case 'uptime':
      return uptime(kernel);
    default:
      return '';
  }
}

/** Bytes in use and bytes of cache, for meminfo and `docker info`. */
export function memoryUse(kernel: Kernel): { readonly used: number; readonly cached: number } {
  return { used: SYSTEM_MEMORY_BYTES + kernel.rootCgroup.memoryBytes, cached: CACHE_BYTES };
}

function meminfo(kernel: Kernel): string {
  const { used, cached } = memoryUse(kernel);
  const total = kernel.memoryBytes;
  const free = Math.max(0, total - used - cached);
  const rows: readonly (readonly [string, number])[] = [
    ['MemTotal', total],
    ['MemFree', free],
    ['MemAvailable', Math.min(total, free + cached)],
    ['Buffers', 24 << 20],
    ['Cached', cached - (24 << 20)],
    ['SwapCached', 0],
    ['SwapTotal', 0],
    ['SwapFree', 0],
    ['Shmem', (1 << 20) + kernel.rootCgroup.sharedBytes],
    ['Slab', 40 << 20],
    ['SReclaimable', 0],
  ];
  const line = ([name, bytes]: readonly [string, number]) =>
    `${`${name}:`.padEnd(15)} ${String(Math.floor(bytes / 1024)).padStart(9)} kB\n`;
  return rows.map(line).join('');
}

function cpuinfo(cpus: number): string {
  const blocks: string[] = [];
  for (let i = 0; i < cpus; i++) {
    blocks.push(
      `processor\t: ${i}\nvendor_id\t: GenuineIntel\ncpu family\t: 6\nmodel\t\t: 85\n` +
        'model name\t: Intel(R) Xeon(R) CPU @ 2.20GHz\nstepping\t: 3\ncpu MHz\t\t: 2200.000\n' +
        `cache size\t: 39424 KB\nphysical id\t: 0\nsiblings\t: ${cpus}\ncore id\t\t: ${i}\n` +
        `cpu cores\t: ${cpus}\nbogomips\t: 4400.00\n` +
        'address sizes\t: 46 bits physical, 48 bits virtual\n\n',
    );
  }
  return blocks.join('');
}

function loadavg(kernel: Kernel, namespace: PidNamespace): string {
  let running = 0;
  for (const process of namespace.processes.values()) if (process.stateLetter === 'R') running++;
  const load = kernel.scheduler.queue.load.text(kernel.runtime.now);
  return `${load} ${running}/${namespace.processes.size} ${namespace.lastAllocated}\n`;
}

function uptime(kernel: Kernel): string {
  const us = kernel.runtime.now - kernel.bootedAt;
  const idle = Math.max(0, us * kernel.cpus - kernel.rootCgroup.cpuUs);
  return `${hundredths(us)} ${hundredths(idle)}\n`;
}

function hundredths(us: number): string {
  const total = Math.floor(us / 10_000);
  return `${Math.floor(total / 100)}.${String(total % 100).padStart(2, '0')}`;
}

/** CPU times are in hundredths of a second (USER_HZ). */
function machineStat(kernel: Kernel): string {
  const busy = Math.floor(kernel.rootCgroup.cpuUs / 10_000);
  const us = kernel.runtime.now - kernel.bootedAt;
  const idle = Math.max(0, Math.floor((us * kernel.cpus) / 10_000) - busy);
  const times = (user: number, rest: number) => `${user} 0 0 ${rest} 0 0 0 0 0 0`;
  const lines = [`cpu  ${times(busy, idle)}`];
  for (let i = 0; i < kernel.cpus; i++)
    lines.push(`cpu${i} ${times(Math.floor(busy / kernel.cpus), Math.floor(idle / kernel.cpus))}`);
  const bootUnix = Math.floor((kernel.wallClock.now() - us) / SECOND_US);
  lines.push(`ctxt ${kernel.scheduler.callsDone}`, `btime ${bootUnix}`);
  lines.push(`processes ${kernel.forks}`, 'procs_running 1', 'procs_blocked 0');
  return `${lines.join('\n')}\n`;
}
