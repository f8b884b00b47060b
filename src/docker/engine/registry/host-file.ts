/** Host files that the daemon reads: hosts, resolv.conf, daemon.json and certificates. */
import { decodeUtf8 } from '../../../lib/base/index.ts';
import { attempt, SysError, type Kernel } from '../../../linux/kernel/index.ts';

const BYTES_MAX = 65536;

/** Returns the names in a directory on the host, or an empty list if the directory doesn't exist. */
export function listHostFolder(kernel: Kernel, path: string): readonly string[] {
  const names = attempt(() => {
    const { inode } = kernel.find(path);
    return inode.type === 'dir' ? inode.fs.entries(inode).map(({ name }) => name) : [];
  });
  return names instanceof SysError ? [] : names;
}

/** Returns the file's contents; '' if it doesn't exist. */
export function readHostFile(kernel: Kernel, path: string): string {
  const text = attempt(() => {
    const { inode } = kernel.find(path);
    if (inode.type !== 'file') return '';
    const open = inode.fs.openInode(inode, false);
    return decodeUtf8(open.fs.read(open, 0, BYTES_MAX));
  });
  return text instanceof SysError ? '' : text;
}
