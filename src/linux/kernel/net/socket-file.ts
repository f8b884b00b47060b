/** File behavior shared by connected and listening sockets. */
import type { FileStat } from '../syscalls.ts';

/** Returns the result of `fstat` for a socket. */
export function socketStat(inode: number): FileStat {
  return {
    type: 'socket',
    dev: 8,
    ino: inode,
    mode: 0o777,
    nlink: 1,
    uid: 0,
    gid: 0,
    size: 0,
    mtimeUs: 0,
    atimeUs: 0,
    ctimeUs: 0,
    rdev: 0,
  };
}
