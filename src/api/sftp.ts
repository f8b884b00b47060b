/**
 * The protocol between sshfs and the sftp server at the other end of its ssh connection. The operations are
 * SFTP's, but they are sent as JSON lines, use paths instead of handles, and are answered in order.
 */

export type SftpRequest =
  | { readonly op: 'lstat' | 'list' | 'remove' | 'rmdir'; readonly path: string }
  /** Opens a file. The response contains the whole file, unless it is being truncated. */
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

/**
 * The server's response to an SFTP operation. The simulated kernel's types for file attributes, directory
 * entries and error codes are passed as type parameters, because this layer can't import them.
 */
export interface SftpAnswer<Stat, Entry, Errno> {
  readonly errno?: Errno;
  /** The path's attributes after the operation. */
  readonly stat?: Stat;
  /** The target of a symbolic link. */
  readonly target?: string;
  readonly entries?: readonly Entry[];
  /** The file's contents, in Base64. */
  readonly data?: string;
}

/** A file is transferred whole when it is opened. Larger files fail with EFBIG. */
export const SFTP_FILE_MAX = 16 << 20;
