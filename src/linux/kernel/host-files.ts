/** Filesystems a node mounts at boot (/proc, /sys, /dev), and helpers to create directories as root. */
import { memoized } from '../../lib/base/index.ts';
import type { Cgroup } from './cgroup.ts';
import { DEVICE_LINKS, DEVICE_NODES, MACHINE_DEVICES } from './files/devices.ts';
import { DevPts } from './files/devpts.ts';
import type { FileSystem, Inode } from './files/filesystem.ts';
import { MemoryFileSystem } from './files/memory.ts';
import type { MountNamespace } from './files/mounts.ts';
import { NAME_BYTES_MAX } from './files/walk.ts';
import type { Kernel } from './kernel.ts';
import { SysError } from './syscalls.ts';
import { UnixListener } from './unix-socket.ts';
import { CONTROLLERS } from './proc/cgroupfs.ts';

const ROOT = { uid: 0, gid: 0 };

function directoryAt(kernel: Kernel, path: string): Inode {
  const { inode } = kernel.find(path === '' ? '/' : path);
  if (inode.type !== 'dir') throw new SysError('ENOTDIR');
  return inode;
}

/** mkdir -p. The mode applies only to the last directory, if it is created. */
export function makeDirectories(kernel: Kernel, path: string, mode = 0o755): void {
  const parts = path.split('/').filter((part) => part !== '');
  let at = '';
  parts.forEach((name, i) => {
    const dir = directoryAt(kernel, at);
    at += `/${name}`;
    if (name.length > NAME_BYTES_MAX) throw new SysError('ENAMETOOLONG');
    if (dir.fs.lookup(dir, name)) return;
    const bits = i === parts.length - 1 ? mode : 0o755;
    dir.fs.create(dir, name, { type: 'dir', mode: bits, ...ROOT });
  });
}

/** Listens on a Unix socket as a daemon in group `gid`, replacing any stale socket file. */
export function listenUnix(kernel: Kernel, path: string, mode: number, gid: number): UnixListener {
  const slash = path.lastIndexOf('/');
  const name = path.slice(slash + 1);
  const dir = directoryAt(kernel, path.slice(0, slash));
  closeUnix(kernel, path);
  const inode = dir.fs.create(dir, name, { type: 'socket', mode, uid: 0, gid });
  const listener = new UnixListener(kernel.nextInode());
  kernel.unixListeners.set(inode, listener);
  return listener;
}

/** Closes the listener and unlinks its socket file. */
export function closeUnix(kernel: Kernel, path: string): void {
  const slash = path.lastIndexOf('/');
  const name = path.slice(slash + 1);
  const dir = directoryAt(kernel, path.slice(0, slash));
  const inode = dir.fs.lookup(dir, name);
  if (!inode) return;
  kernel.unixListeners.get(inode)?.close();
  kernel.unixListeners.delete(inode);
  dir.fs.unlink(dir, name);
}

/** Creates a /dev with the standard device nodes and symlinks. */
function newDev(kernel: Kernel): MemoryFileSystem {
  const { wallClock: clock } = kernel;
  const fs = new MemoryFileSystem({ type: 'tmpfs', dev: kernel.nextDevice(), clock });
  for (const { name, rdev } of DEVICE_NODES)
    fs.create(fs.root, name, { type: 'char', mode: 0o666, rdev, ...ROOT });
  for (const { name, ...node } of MACHINE_DEVICES) fs.create(fs.root, name, { ...node, ...ROOT });
  for (const [name, target] of DEVICE_LINKS)
    fs.create(fs.root, name, { type: 'symlink', mode: 0o777, target, ...ROOT });
  for (const name of ['pts', 'shm', 'mqueue'])
    fs.create(fs.root, name, { type: 'dir', mode: 0o755, ...ROOT });
  return fs;
}

function cgroupDirectory({ cgroupFs }: Kernel, path: string): Inode {
  const names = path.split('/').filter(Boolean);
  return names.reduce<Inode>((dir, name) => cgroupFs.lookup(dir, name) ?? dir, cgroupFs.root);
}

/** A controller's mount in cgroup v1. Every container has them all, so they share the strings. */
const hierarchyOf = memoized(CONTROLLERS.length, (name: string) => ({
  path: `/sys/fs/cgroup/${name}`,
  options: `nosuid,nodev,noexec,relatime,${name === 'systemd' ? 'xattr,name=systemd' : name}`,
}));

/** Mounts /sys/fs/cgroup with `group` as its root. cgroup v1 has one hierarchy per controller. */
export function mountCgroups(
  kernel: Kernel,
  namespace: MountNamespace,
  group: Cgroup,
  readOnly = false,
): void {
  const folder = '/sys/fs/cgroup';
  if (kernel.cgroupVersion === 2) {
    const isHost = namespace === kernel.namespaces.mnt;
    kernel.mount(namespace, folder, kernel.cgroupFs, {
      source: isHost ? 'cgroup2' : 'cgroup',
      options: `nosuid,nodev,noexec,relatime${isHost ? ',nsdelegate,memory_recursiveprot' : ''}`,
      readOnly,
      root: cgroupDirectory(kernel, group.path),
    });
    return;
  }
  const tmpfs = kernel.newTmpfs(0o755);
  for (const name of CONTROLLERS)
    tmpfs.create(tmpfs.root, name, { type: 'dir', mode: 0o555, ...ROOT });
  kernel.mount(namespace, folder, tmpfs, {
    source: 'tmpfs',
    options: 'nosuid,nodev,noexec,mode=755',
  });
  for (const name of CONTROLLERS) {
    const root = cgroupDirectory(kernel, name + group.path);
    const { path, options } = hierarchyOf(name);
    kernel.mount(namespace, path, kernel.cgroupFs, { source: 'cgroup', options, readOnly, root });
  }
  kernel.find(folder, namespace).mount.readOnly = readOnly;
}

/** Sets up the node's mounts at boot. */
export function mountMachine(kernel: Kernel): void {
  const { mnt, pid } = kernel.namespaces;
  const nodev = 'nosuid,nodev,noexec,relatime';
  const ptsOptions = 'nosuid,noexec,relatime,gid=5,mode=620,ptmxmode=000';
  const pts = new DevPts(kernel.nextDevice(), kernel.terminals, kernel.wallClock.now());
  const mounts: readonly (readonly [string, FileSystem, string, string])[] = [
    ['/proc', kernel.newProcfs(pid), 'proc', nodev],
    ['/sys', kernel.newSysfs(), 'sysfs', nodev],
    ['/dev', newDev(kernel), 'udev', 'nosuid,relatime,mode=755'],
    ['/dev/pts', pts, 'devpts', ptsOptions],
    ['/dev/shm', kernel.newTmpfs(), 'tmpfs', 'nosuid,nodev'],
    ['/run', kernel.newTmpfs(0o755), 'tmpfs', 'nosuid,nodev,noexec,relatime,mode=755'],
  ];
  for (const [path, fs, source, options] of mounts) {
    makeDirectories(kernel, path);
    kernel.mount(mnt, path, fs, { source, options });
  }
  mountCgroups(kernel, mnt, kernel.rootCgroup);
  for (const path of ['/run/lock', '/var']) makeDirectories(kernel, path);
  const root = kernel.find('/var').inode;
  if (!root.fs.lookup(root, 'run'))
    root.fs.create(root, 'run', { type: 'symlink', mode: 0o777, target: '/run', ...ROOT });
}
