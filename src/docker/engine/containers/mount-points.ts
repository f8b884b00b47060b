/** Mount points in a container's filesystem (runc `rootfs_linux.go`, moby `daemon/create_unix.go`). */
import { type FatalReason, rejection, type ApiError } from '../../../api/index.ts';
import type { Kernel, MountNamespace } from '../../../linux/kernel/index.ts';
import { findIn, resolveIn } from '../build/dockerfile/source.ts';
import type { EngineCore } from '../core.ts';
import { mountpointOf } from '../volumes/volumes.ts';
import { startFailure } from './command.ts';
import type { Container } from './container.ts';
import { MountFailure } from './kernel-mounts.ts';
import { rootfsFolder } from '../containerd/rootfs.ts';

export interface Mounting {
  /** The mount's source, such as a host path. runc's error message quotes it if the mount fails. */
  readonly source: string;
  readonly type: 'dir' | 'file';
  /** Flags for mount(2). */
  readonly flags: number;
}

export const MS_BIND_REC = 0x5000;
export const MS_TMPFS = 0xe;
export const MS_RDONLY = 1;

const HINT =
  'Are you trying to mount a directory onto a file (or vice-versa)? ' +
  'Check if the specified host path exists and is the expected type';

/** runc's description of a mount(2) call in error messages. */
export function mountCall(source: string, path: string, flags: number): string {
  return `mount ${source}:${path} (via /proc/self/fd/6), flags: 0x${flags.toString(16)}`;
}

export function mountRefusal(
  source: string,
  path: string,
  what: string,
  exitCode: 127 | 128,
  evidence?: FatalReason,
): MountFailure {
  const where = `error during container init: error mounting "${source}" to rootfs at "${path}"`;
  const { status, message } = startFailure({ reason: `${where}: ${what}`, exitCode });
  const hint = exitCode === 127 ? `: ${HINT}` : '';
  return new MountFailure({ status, message: `${message}${hint}`, evidence }, exitCode);
}

/** Creates a missing mount point, even if its path is inside another mount, such as a volume. */
export function makePointIn(
  kernel: Kernel,
  namespace: MountNamespace,
  { container, path }: { readonly container: Container; readonly path: string },
  { source, type, flags }: Mounting,
): void {
  const parts = path.split('/').filter((part) => part !== '');
  const root = kernel.find('/', namespace);
  let at = root;
  let known = '';
  parts.forEach((part, i) => {
    const { inode, mount } = at;
    if (inode.type !== 'dir')
      throw mountRefusal(
        source,
        path,
        `open o_path procfd: open ${mergedFolder(container)}${path}: not a directory`,
        127,
      );
    const wanted = i === parts.length - 1 ? type : 'dir';
    known += `/${part}`;
    if (!inode.fs.lookup(inode, part)) {
      const call = type === 'dir' ? 'mkdir' : 'open';
      if (mount.readOnly && mount !== root.mount)
        throw mountRefusal(
          source,
          path,
          `${call} ${mergedFolder(container)}${known}: read-only file system`,
          128,
        );
      const mode = wanted === 'file' ? 0o644 : 0o755;
      inode.fs.create(inode, part, { type: wanted, mode, uid: 0, gid: 0 });
    }
    at = kernel.find(known, namespace);
  });
  if ((at.inode.type === 'dir') === (type === 'dir')) return;
  const evidence = rejection(
    type === 'dir' ? 'directory-on-file' : 'file-on-directory',
    source,
    path,
  );
  throw mountRefusal(
    source,
    path,
    `${mountCall(source, path, flags)}: not a directory`,
    127,
    evidence,
  );
}

export function mountFolder(id: string, isSnapshot: boolean): string {
  return isSnapshot
    ? `${rootfsFolder('/var/lib/docker')}/${id}`
    : `/var/lib/docker/overlay2/${id}/merged`;
}

export function mergedFolder({ id, layerId, snapshot }: Container): string {
  return mountFolder(snapshot ? id : layerId, snapshot !== undefined);
}

/** Checks at `create` time that the working directory and volume paths are not files in the image. */
export function checkPlaces(core: EngineCore, container: Container): ApiError | undefined {
  const { fs, config, mounts } = container;
  const merged = mergedFolder(container);
  const refuse = (message: string): ApiError => ({ status: 500, message });
  const { known, rest } = resolveIn(fs, config.WorkingDir);
  if (known.inode.type !== 'dir')
    return refuse(
      rest.length === 0
        ? `Cannot mkdir: ${config.WorkingDir} is not a directory`
        : `lstat ${merged}/${known.path}/${rest[0]!}: not a directory`,
    );
  for (const { kind, anonymous, copyUp, source, point } of mounts) {
    const found = kind === 'volume' ? findIn(fs, point.Destination) : undefined;
    if (!found || found.inode.type === 'dir') continue;
    const path = `${merged}${point.Destination}`;
    if (anonymous) return refuse(`cannot mount volume over existing file, file exists ${path}`);
    const { inode } = core.kernel.find(mountpointOf(core.disk.root, source));
    if (copyUp && inode.fs.entries(inode).length === 0)
      return {
        ...refuse(`source ${path} is not directory`),
        evidence: rejection('directory-on-file', source, point.Destination),
      };
  }
  return undefined;
}
