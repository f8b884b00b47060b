/** Creation of a container's working directory if the image lacks it (moby `SetupWorkingDirectory`). */
import { resolveIn } from '../build/dockerfile/source.ts';
import type { UnionFs } from '../files/union-fs.ts';

/** Creates the working directory and any missing parents. Follows symlinks, including dangling ones. */
export function makeWorkingDir(fs: UnionFs, path: string): void {
  const { known, rest } = resolveIn(fs, path);
  // If the path runs into something that is not a directory, let chdir report the error.
  if (known.inode.type !== 'dir') return;
  let at = known.inode;
  for (const name of rest) at = fs.create(at, name, { type: 'dir', mode: 0o755, uid: 0, gid: 0 });
}
