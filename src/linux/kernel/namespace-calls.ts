/** System calls that change a process's namespaces: unshare, setns, and new namespaces for a child. */
import { requireCapability } from './capabilities.ts';
import type { Mount, VfsPath } from './files/mounts.ts';
import { find } from './files/walk.ts';
import type { Kernel } from './kernel.ts';
import { PidNamespace, type Namespaces } from './namespaces.ts';
import type { Process } from './process.ts';
import { SysError, type NamespaceKind, type Syscall } from './syscalls.ts';

export interface NewNamespaces {
  readonly namespaces: Namespaces;
  /** The PID namespace for future children. */
  readonly childPidNamespace: PidNamespace | undefined;
  /**
   * Maps a filesystem location to its counterpart in the new mount namespace. This field is undefined if no
   * new mount namespace was created.
   */
  readonly places: ((place: VfsPath) => VfsPath) | undefined;
}

/**
 * Creates namespaces of the given kinds, and returns them together with the process's existing namespaces of
 * the other kinds (`create_new_namespaces`).
 */
export function newNamespaces(
  kernel: Kernel,
  process: Process,
  kinds: readonly NamespaceKind[],
): NewNamespaces {
  // Creating namespaces needs CAP_SYS_ADMIN, unless one of them is a user namespace. Under Docker's seccomp
  // filter, the capability is always needed.
  const free = kinds.includes('user') && !process.confinement.filtered;
  if (kinds.length > 0 && !free) requireCapability(process.credentials, 'SYS_ADMIN');
  const old = process.namespaces;
  const made: { -readonly [K in keyof Namespaces]: Namespaces[K] } = { ...old };
  let childPidNamespace = process.childPidNamespace;
  let places: NewNamespaces['places'];
  for (const kind of kinds) {
    switch (kind) {
      case 'mnt': {
        const moved = new Map<Mount, Mount>();
        made.mnt = old.mnt.copy(kernel.nextNamespaceId(), moved);
        places = ({ mount, inode }) => ({ mount: moved.get(mount) ?? mount, inode });
        break;
      }
      case 'pid':
        childPidNamespace = kernel.newPidNamespace(process.childPidNamespace ?? old.pid);
        break;
      case 'net':
        made.net = kernel.newNetworkNamespace();
        break;
      case 'uts':
        made.uts = kernel.newUtsNamespace(old.uts.hostname);
        break;
      case 'ipc':
        made.ipc = kernel.newIpcNamespace();
        break;
      case 'user':
        made.user = kernel.newUserNamespace();
        break;
      case 'cgroup':
        made.cgroup = kernel.newCgroupNamespace(process.cgroup);
        break;
    }
  }
  return { namespaces: made, childPidNamespace, places };
}

export function unshare(
  kernel: Kernel,
  process: Process,
  call: Extract<Syscall, { call: 'unshare' }>,
): void {
  const made = newNamespaces(kernel, process, call.kinds);
  process.namespaces = made.namespaces;
  process.childPidNamespace = made.childPidNamespace;
  if (made.places) {
    process.root = made.places(process.root);
    process.cwd = made.places(process.cwd);
  }
}

/** Joins the namespaces of a PID, or the one that a path refers to. A PID namespace applies only to children. */
export function setns(
  kernel: Kernel,
  process: Process,
  call: Extract<Syscall, { call: 'setns' }>,
): void {
  if (typeof call.target === 'string') {
    const { namespaces, root, cwd, credentials } = process;
    const { inode } = find({ namespace: namespaces.mnt, root, cwd, credentials }, call.target);
    const net = kernel.namespaceFiles.namespaceOf(inode);
    if (!net || call.kinds.some((kind) => kind !== 'net')) throw new SysError('EINVAL');
    requireCapability(process.credentials, 'SYS_ADMIN');
    process.namespaces = { ...process.namespaces, net };
    return;
  }
  requireCapability(process.credentials, 'SYS_ADMIN');
  const other = kernel.visibleProcess(process, call.target);
  const made: { -readonly [K in keyof Namespaces]: Namespaces[K] } = { ...process.namespaces };
  for (const kind of call.kinds) {
    switch (kind) {
      case 'mnt':
        made.mnt = other.namespaces.mnt;
        process.root = other.namespaces.mnt.enter(other.namespaces.mnt.root.rootVfsPath);
        process.cwd = process.root;
        break;
      case 'pid':
        process.childPidNamespace = other.pid.namespace;
        break;
      case 'net':
        made.net = other.namespaces.net;
        break;
      case 'uts':
        made.uts = other.namespaces.uts;
        break;
      case 'ipc':
        made.ipc = other.namespaces.ipc;
        break;
      case 'user':
        made.user = other.namespaces.user;
        break;
      case 'cgroup':
        made.cgroup = other.namespaces.cgroup;
        break;
    }
  }
  process.namespaces = made;
}
