/**
 * A remote directory mounted as a filesystem (sshfs 3, `sshfs.c`). Every name lookup goes to the server;
 * writes are asynchronous, as in sshfs by default.
 *
 * Known differences: a file is downloaded in full when opened, so a process that keeps it open doesn't see
 * writes from other nodes; permissions are also checked locally (`default_permissions`); there are no hard
 * links.
 */
import type { SftpRequest } from '../../../api/index.ts';
import { fromBase64, NO_BYTES, toBase64 } from '../../../lib/base/index.ts';
import {
  askRemote,
  FileContent,
  SysError,
  type Attributes,
  type DirEntry,
  type Errno,
  type FileStat,
  type FileSystem,
  type FileType,
  type Inode,
  type Kernel,
  type NewInode,
} from '../../../linux/kernel/index.ts';
import type { Answer, Asker, SshfsLink } from './sshfs-link.ts';

export const SSHFS = 'fuse.sshfs';

class RemoteInode implements Inode, Asker {
  readonly fs: SshFileSystem;
  public parent: RemoteInode | undefined;
  public name: string;
  public stat: FileStat;
  readonly type: FileType;
  /** Cache of looked-up children, so that a file keeps its object identity. */
  readonly children = new Map<string, RemoteInode>();
  content: FileContent | undefined;
  target = '';
  /** Error from an asynchronous write, reported by the next write. */
  failure: Errno | undefined;

  constructor(fs: SshFileSystem, parent: RemoteInode | undefined, name: string, stat: FileStat) {
    this.fs = fs;
    this.parent = parent;
    this.name = name;
    this.stat = stat;
    this.type = stat.type;
  }

  get path(): string {
    return this.parent ? `${this.parent.path}/${this.name}` : this.name;
  }

  settle({ errno }: Answer): void {
    this.failure ??= errno;
  }
}

const remote = (inode: Inode) => inode as RemoteInode;
const pathIn = (dir: Inode, name: string) => `${remote(dir).path}/${name}`;

export class SshFileSystem implements FileSystem {
  private readonly kernel: Kernel;
  private readonly server: SshfsLink;
  readonly dev: number;
  readonly type = SSHFS;
  readonly root: RemoteInode;

  constructor(kernel: Kernel, server: SshfsLink, dev: number, path: string, stat: FileStat) {
    this.kernel = kernel;
    this.server = server;
    this.dev = dev;
    this.root = new RemoteInode(this, undefined, path, stat);
  }

  private attempt(request: SftpRequest): Answer {
    const key = `${this.dev} ${JSON.stringify(request)}`;
    return askRemote<Answer>(this.kernel, key, (question) => this.server.send(request, question));
  }

  private ask(request: SftpRequest): Answer {
    const answer = this.attempt(request);
    if (answer.errno) throw new SysError(answer.errno);
    return answer;
  }

  private known(dir: RemoteInode, name: string, { stat, target = '' }: Answer): RemoteInode {
    if (!stat) throw new SysError('EIO');
    let inode = dir.children.get(name);
    if (inode?.type !== stat.type) inode = new RemoteInode(this, dir, name, stat);
    dir.children.set(name, Object.assign(inode, { stat, target }));
    return inode;
  }

  stat(inode: Inode): FileStat {
    return { ...remote(inode).stat, dev: this.dev };
  }

  lookup(dir: Inode, name: string): Inode | undefined {
    const answer = this.attempt({ op: 'lstat', path: pathIn(dir, name) });
    if (answer.errno === 'ENOENT') return undefined;
    if (answer.errno) throw new SysError(answer.errno);
    return this.known(remote(dir), name, answer);
  }

  entries(dir: Inode): readonly DirEntry[] {
    return this.ask({ op: 'list', path: remote(dir).path }).entries ?? [];
  }

  parentOf(dir: Inode): Inode {
    return remote(dir).parent ?? dir;
  }

  readlink(inode: Inode): string {
    return remote(inode).target;
  }

  create(dir: Inode, name: string, { type, mode, target = '' }: NewInode): Inode {
    const path = pathIn(dir, name);
    if (type !== 'file' && type !== 'dir' && type !== 'symlink') throw new SysError('EPERM');
    const answer = this.ask(
      type === 'symlink'
        ? { op: 'symlink', path, other: target }
        : { op: type === 'dir' ? 'mkdir' : 'create', path, mode },
    );
    return this.known(remote(dir), name, answer);
  }

  link(): void {
    throw new SysError('EPERM');
  }

  unlink(dir: Inode, name: string): void {
    this.ask({ op: 'remove', path: pathIn(dir, name) });
    remote(dir).children.delete(name);
  }

  rmdir(dir: Inode, name: string): void {
    this.ask({ op: 'rmdir', path: pathIn(dir, name) });
    remote(dir).children.delete(name);
  }

  rename(fromDir: Inode, fromName: string, toDir: Inode, toName: string): void {
    this.ask({ op: 'rename', path: pathIn(fromDir, fromName), other: pathIn(toDir, toName) });
    const inode = remote(fromDir).children.get(fromName);
    if (!inode) return;
    remote(fromDir).children.delete(fromName);
    remote(toDir).children.set(toName, Object.assign(inode, { parent: toDir, name: toName }));
  }

  setAttributes(inode: Inode, attributes: Attributes): void {
    const node = remote(inode);
    // The system call is retried until the server responds, and this key matches each retry to the pending
    // request. The key omits the attributes, because the time that `touch` sets changes with each retry.
    const key = `${this.dev} setstat ${node.path}`;
    const { stat, errno } = askRemote<Answer>(this.kernel, key, (question) =>
      this.server.send({ op: 'setstat', path: node.path, ...attributes }, question),
    );
    if (errno) throw new SysError(errno);
    node.stat = stat ?? node.stat;
  }

  openInode(inode: Inode, write: boolean, truncate = false): Inode {
    const node = remote(inode);
    const { stat, data = '' } = this.ask({ op: 'open', path: node.path, write, truncate });
    node.stat = stat ?? node.stat;
    node.failure = undefined;
    node.content = new FileContent();
    node.content.write(0, fromBase64(data) ?? NO_BYTES);
    return node;
  }

  read(inode: Inode, offset: number, max: number): Uint8Array {
    return remote(inode).content?.read(offset, max) ?? NO_BYTES;
  }

  write(inode: Inode, offset: number, data: Uint8Array): void {
    const node = remote(inode);
    this.tell(node, { op: 'write', path: node.path, offset, data: toBase64(data) });
    node.content!.write(offset, data);
    node.stat = { ...node.stat, size: node.content!.size };
  }

  truncate(inode: Inode, size: number): void {
    const node = remote(inode);
    this.tell(node, { op: 'truncate', path: node.path, size });
    node.content!.truncate(size);
    node.stat = { ...node.stat, size };
  }

  private tell(node: RemoteInode, request: SftpRequest): void {
    if (!node.failure) this.server.send(request, node);
    if (node.failure) throw new SysError(node.failure);
  }

  /** The values that sshfs reports when the server provides no usage data. */
  usage() {
    return { totalBytes: 1000 * 2 ** 30, freeBytes: 1000 * 2 ** 30 };
  }
}
