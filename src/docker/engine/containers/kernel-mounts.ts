/**
 * A container's /proc, /dev and /sys, with their masked and read-only paths. This is the image-independent
 * part of Docker's default spec (moby `oci/defaults.go`, runc `rootfs_linux.go`).
 */
import type { ApiError } from '../../../api/index.ts';
import {
  attempt,
  DEVICE_LINKS,
  DEVICE_NODES,
  DevPts,
  MemoryFileSystem,
  SysError,
  TerminalRegistry,
  mountCgroups,
  type Cgroup,
  type IpcNamespace,
  type Kernel,
  type MountNamespace,
  type PidNamespace,
} from '../../../linux/kernel/index.ts';
import { addDevices } from './devices.ts';
import type { HostConfig } from './host-config.ts';

const NODEV = 'nosuid,nodev,noexec,relatime';
const DEV_BYTES = 65536 * 1024;
const ROOT = { uid: 0, gid: 0 };

/** The daemon's error for a mount or device that cannot be set up. */
export class MountFailure extends Error {
  readonly error: ApiError;
  readonly exitCode: 127 | 128;

  constructor(error: ApiError, exitCode: 127 | 128 = 128) {
    super(error.message);
    this.error = error;
    this.exitCode = exitCode;
  }
}

/** The namespaces that the kernel's virtual files report on. */
export interface SeenNamespaces {
  readonly pid: PidNamespace;
  readonly ipc: IpcNamespace;
  readonly cgroup: Cgroup;
}

export function mountKernelFiles(
  kernel: Kernel,
  namespace: MountNamespace,
  seen: SeenNamespaces,
  host: HostConfig,
): TerminalRegistry {
  const proc = { source: 'proc', options: NODEV };
  kernel.mount(namespace, '/proc', kernel.newProcfs(seen.pid), proc);
  const terminals = mountDev(kernel, namespace, host);
  kernel.mount(namespace, '/sys', kernel.newSysfs(), {
    source: 'sysfs',
    options: NODEV,
    readOnly: !host.Privileged,
  });
  const isUnified = kernel.cgroupVersion === 2;
  const group = isUnified && host.CgroupnsMode === 'host' ? kernel.rootCgroup : seen.cgroup;
  mountCgroups(kernel, namespace, group, !isUnified || !host.Privileged);
  mountIpc(kernel, namespace, seen.ipc, host);
  return terminals;
}

function mountDev(kernel: Kernel, namespace: MountNamespace, host: HostConfig): TerminalRegistry {
  const dev = kernel.newTmpfs(0o755, DEV_BYTES);
  for (const { name, rdev } of DEVICE_NODES)
    dev.create(dev.root, name, { type: 'char', mode: 0o666, rdev, ...ROOT });
  for (const [name, target] of [...DEVICE_LINKS, ['ptmx', 'pts/ptmx'] as const])
    dev.create(dev.root, name, { type: 'symlink', mode: 0o777, target, ...ROOT });
  const folders = host.IpcMode === 'none' ? ['pts', 'mqueue'] : ['pts', 'mqueue', 'shm'];
  for (const name of folders) dev.create(dev.root, name, { type: 'dir', mode: 0o755, ...ROOT });
  const missing = addDevices(kernel, dev, host);
  if (missing) throw new MountFailure(missing);
  const options = 'nosuid,size=65536k,mode=755';
  kernel.mount(namespace, '/dev', dev, { source: 'tmpfs', options });
  const terminals = new TerminalRegistry();
  const pts = new DevPts(kernel.nextDevice(), terminals, kernel.wallClock.now());
  kernel.mount(namespace, '/dev/pts', pts, {
    source: 'devpts',
    options: 'nosuid,noexec,relatime,gid=5,mode=620,ptmxmode=666',
  });
  return terminals;
}

/** Mounts /dev/mqueue and /dev/shm. Containers in the same IPC namespace share /dev/shm. */
function mountIpc(
  kernel: Kernel,
  namespace: MountNamespace,
  ipc: IpcNamespace,
  host: HostConfig,
): void {
  const { wallClock: clock } = kernel;
  const options = { type: 'mqueue', dev: kernel.nextDevice(), clock, rootMode: 0o1777 };
  const queues = new MemoryFileSystem(options);
  kernel.mount(namespace, '/dev/mqueue', queues, { source: 'mqueue', options: NODEV });
  if (host.IpcMode === 'none') return;
  ipc.sharedMemory ??= kernel.newTmpfs(0o1777, host.ShmSize);
  kernel.mount(namespace, '/dev/shm', ipc.sharedMemory, {
    source: 'shm',
    options: `${NODEV},size=${Math.floor(ipc.sharedMemory.usage().totalBytes / 1024)}k`,
  });
}

/** Applies `ReadonlyPaths` and `MaskedPaths` to the paths that exist. A privileged container has neither. */
export function protectKernelFiles(
  kernel: Kernel,
  namespace: MountNamespace,
  host: HostConfig,
): void {
  if (host.Privileged) return;
  for (const path of host.ReadonlyPaths ?? []) {
    const place = placeOf(kernel, namespace, path);
    if (place) kernel.bindMount(namespace, place, path, { readOnly: true, from: path });
  }
  for (const path of host.MaskedPaths ?? []) {
    const place = placeOf(kernel, namespace, path);
    if (!place) continue;
    const isFolder = place.inode.type === 'dir';
    if (isFolder) {
      const empty = { source: 'tmpfs', options: 'relatime', readOnly: true };
      kernel.mount(namespace, path, kernel.newTmpfs(0o755), empty);
    } else
      kernel.bindMount(namespace, kernel.find('/dev/null', namespace), path, { from: '/dev/null' });
  }
}

function placeOf(kernel: Kernel, namespace: MountNamespace, path: string) {
  const place = attempt(() => kernel.findIfPresent(path, namespace));
  return place instanceof SysError ? undefined : place;
}
