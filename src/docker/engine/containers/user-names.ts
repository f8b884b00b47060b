/** The host's user names, needed because `docker top` runs the host's `ps`. */
import { decodeUtf8 } from '../../../lib/base/index.ts';
import { attempt, type Kernel } from '../../../linux/kernel/index.ts';

export function readUserNames(kernel: Kernel): Map<number, string> {
  const names = new Map([[0, 'root']]);
  attempt(() => {
    const { inode } = kernel.find('/etc/passwd');
    const text = decodeUtf8(inode.fs.read(inode, 0, inode.fs.stat(inode).size));
    for (const line of text.split('\n')) {
      const fields = line.split(':');
      const uid = Number(fields[2]);
      if (fields.length > 2 && !names.has(uid)) names.set(uid, fields[0]!);
    }
  });
  return names;
}
