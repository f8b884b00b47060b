/** Operations the daemon performs on whole directory trees, without system calls and at any depth. */
import { descend, down, type Descent } from '../../../lib/base/index.ts';
import type { Inode } from './filesystem.ts';

/** `rm -rf` for one directory entry. */
export function removeTree(dir: Inode, name: string): void {
  descend(remove(dir, name));
}

function* remove(dir: Inode, name: string): Descent<void> {
  const { fs } = dir;
  const inode = fs.lookup(dir, name);
  if (!inode) return;
  if (inode.type !== 'dir') return fs.unlink(dir, name);
  for (const entry of Array.from(fs.entries(inode))) yield* down(remove(inode, entry.name));
  fs.rmdir(dir, name);
}
