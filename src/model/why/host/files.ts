/** Causes of a failed file operation. */
import type { FileFailure, PathFacts } from '../../../api/index.ts';
import { because } from '../finding.ts';
import { firstOf, rule, type Answer } from '../rule.ts';
import { explainMissing } from './missing-files.ts';
import { tmpfsAt, explainSource } from './mounts.ts';
import { explainDenied, explainReadOnly } from './permissions.ts';
import { causeAt, imagePaths, inside, isWithin, mountAt, observed, type Site } from './site.ts';

export async function explainFile(site: Site, failure: FileFailure, program = 'dockerd'): Answer {
  const { errno, file } = failure;
  const path = file?.path ?? failure.path;
  if (errno === 'ENOSPC')
    return because(
      failedWrite(site, program, path),
      await firstOf([fullTmpfs, fullDisk], site, path),
    );
  if (!file) return undefined;
  switch (errno) {
    case 'ENOENT':
      return (
        brokenLink(site, file) ??
        (file.reached.path === path ? undefined : explainMissing(site, file))
      );
    case 'EISDIR': {
      const mount = mountAt(site.container, path);
      return because(
        wrongType(site, 'is-directory', path),
        await explainSource(site, mount?.Destination === path ? mount : undefined),
      );
    }
    case 'ENOTDIR':
      return wrongType(site, 'not-directory', file.reached.path);
    case 'EBUSY':
      return busyMountPoint(site, path);
    case 'EXDEV':
      return crossingRename(site, file);
    case 'EROFS':
      return because(failedWrite(site, program, path), await explainReadOnly(site, file));
    case 'EACCES':
    case 'EPERM':
      return because(deniedFile(site, program, path), await explainDenied(site, failure, file));
    default:
      return undefined;
  }
}

/** A write failed with ENOSPC or EROFS. */
const failedWrite = rule('write to a file failed', (site: Site, program: string, path: string) =>
  observed(site, { kind: 'write-failed', program, path }),
);

/** A call failed with EACCES or EPERM. */
const deniedFile = rule('access to a file denied', (site: Site, program: string, path: string) =>
  observed(site, { kind: 'file-denied', program, path }),
);

/** The path without space is on a tmpfs. */
const fullTmpfs = rule('no space on a tmpfs', (site: Site, path: string) => {
  const mount = mountAt(site.container, path);
  const target = mount?.Type === 'tmpfs' ? mount.Destination : tmpfsAt(site, path);
  return target
    ? causeAt(site, { kind: 'tmpfs-full', target }, inside(site, 'df', '-h', target))
    : undefined;
});

/** The path without space is on the node's disk. */
const fullDisk = rule('no space on the disk', (site: Site, path: string) =>
  isWithin(path, '/dev')
    ? undefined
    : causeAt(
        site,
        { kind: 'disk-full', node: site.node },
        'df -h /var/lib/docker; docker system df',
      ),
);

/** The lookup followed a symlink to a target that the container or the build lacks. */
const brokenLink = rule(
  'symlink to nowhere',
  (site: Site, { brokenLink: target, reached }: PathFacts) =>
    target && (site.container || site.build)
      ? causeAt(site, { kind: 'broken-link', target }, inside(site, 'ls', '-l', reached.path))
      : undefined,
);

/** The kernel found a directory where a file was needed, or the reverse. */
export const wrongType = rule(
  'file of the wrong type',
  (site: Site, kind: 'is-directory' | 'not-directory', path: string, shows?: string) =>
    causeAt(site, { kind, path }, shows),
);

/** Removing or replacing the path failed with EBUSY. */
const busyMountPoint = rule('path is a mount point', (site: Site, path: string) =>
  causeAt(site, { kind: 'mount-point-busy', path }, inside(site, 'cat', '/proc/mounts')),
);

/** A rename failed with EXDEV, for a directory of a layer or between mounts. */
const crossingRename = rule(
  'rename between file systems',
  async (site: Site, { path, reached }: PathFacts): Answer => {
    const isInImage =
      reached.type === 'dir' &&
      !mountAt(site.container, path) &&
      (await imagePaths(site, path.slice(1))).includes(path);
    // A build step has no mounts of its own, but every earlier step is a layer.
    const isLower = isInImage || (site.role === 'build' && reached.type === 'dir');
    return causeAt(
      site,
      { kind: isLower ? 'rename-in-layer' : 'rename-across-mounts', path },
      inside(site, 'cat', '/proc/mounts'),
    );
  },
);
