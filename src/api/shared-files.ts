/**
 * The protocol by which `serve` and a node sync files that are shared with the computer running the cluster
 * (`serve --writable`). Paths start at the node's root.
 *
 *   GET /xray/tree?path=P   the tree at P; 304 if `If-None-Match` has the last response's tag and
 *                           nothing changed
 *   PUT /_drydock/files     a `SharingRequest` in the `X-Files` header, with the concatenated contents
 *                           as the body
 */
interface SharedFile {
  readonly path: string;
  readonly type: 'file' | 'dir' | 'symlink';
  /** Permission bits. */
  readonly mode: number;
  /** Modification time, in Unix microseconds. */
  readonly mtimeUs: number;
  /** File size; 0 for anything but a regular file. */
  readonly size: number;
  /** The target of a symbolic link; '' for anything else. */
  readonly target: string;
}

export interface TreeEntry extends SharedFile {
  /** A version marker that changes each time the file changes. */
  readonly stamp: string;
}

export interface SharingRequest {
  /** Paths to delete, in this order. Folders are deleted recursively. */
  readonly gone: readonly string[];
  /** The files to write. New files are owned by `uid` and `gid`; existing files keep their owner. */
  readonly files: readonly (SharedFile & { readonly uid: number; readonly gid: number })[];
}
