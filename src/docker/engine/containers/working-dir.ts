/** The working directory of a container is made where the image has none (moby `SetupWorkingDirectory`). */
import { resolveIn } from '../build/dockerfile/source';
import type { UnionFs } from '../files/union-fs';

/** Through links, also those that lead nowhere yet. */
export function makeWorkingDir(fs: UnionFs, path: string): void {
  const { known, rest } = resolveIn(fs, path);
  // What is no directory is left to chdir to find out.
  if (known.inode.type !== 'dir') return;
  let at = known.inode;
  for (const name of rest) at = fs.create(at, name, { type: 'dir', mode: 0o755, uid: 0, gid: 0 });
}
