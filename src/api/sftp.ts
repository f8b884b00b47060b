/**
 * What sshfs asks of the sftp server at the other end of its ssh. The operations are SFTP's; they travel as lines of
 * JSON, with paths in place of handles, and are answered in the order in which they came.
 */

export type SftpRequest =
  | { readonly op: 'lstat' | 'list' | 'remove' | 'rmdir'; readonly path: string }
  /** Answers all of the file, unless it is emptied. */
  | {
      readonly op: 'open';
      readonly path: string;
      readonly write: boolean;
      readonly truncate: boolean;
    }
  | { readonly op: 'create' | 'mkdir'; readonly path: string; readonly mode: number }
  | { readonly op: 'symlink' | 'rename'; readonly path: string; readonly other: string }
  | { readonly op: 'write'; readonly path: string; readonly offset: number; readonly data: string }
  | { readonly op: 'truncate'; readonly path: string; readonly size: number }
  | ({ readonly op: 'setstat'; readonly path: string } & Readonly<
      Partial<Record<'mode' | 'uid' | 'gid' | 'atimeUs' | 'mtimeUs', number>>
    >);

/** The kernel's own records stand for `Stat`, `Entry` and `Errno`. */
export interface SftpAnswer<Stat, Entry, Errno> {
  readonly errno?: Errno;
  /** Of the path, afterwards. */
  readonly stat?: Stat;
  /** Of a link. */
  readonly target?: string;
  readonly entries?: readonly Entry[];
  /** Base 64. */
  readonly data?: string;
}

/** A file is fetched whole when it is opened; a larger one gets EFBIG. */
export const SFTP_FILE_MAX = 16 << 20;
