/**
 * The cgroup v2 filesystem (`kernel/cgroup/cgroup.c`): one hierarchy, with a directory per cgroup. Root can create
 * cgroups, move processes and write limits. Unlike in Linux, every controller is enabled in every cgroup.
 */
import { english } from '../../../lib/base/index.ts';
import type { Cgroup } from '../cgroup.ts';
import type { Kernel } from '../kernel.ts';
import { SysError, type DirEntry } from '../syscalls.ts';
import { FILES, fileNames, modeOf } from './cgroup2-files.ts'; // deferred
import type { TreeNode, TreeSource } from './generated-tree.ts';

type Node = TreeNode<Cgroup>;

const MAX_DEPTH = 64;

export class Cgroup2Source implements TreeSource<Cgroup> {
  private readonly kernel: Kernel;
  readonly type = 'cgroup2';

  constructor(kernel: Kernel) {
    this.kernel = kernel;
  }

  child(dir: Node, name: string): Node | undefined {
    const group = dir.data.children.get(name);
    if (!group && !fileNames(dir.data).includes(name)) return undefined;
    const owner = group ?? dir.data;
    const key = group ? '.' : name;
    const inodes = (owner.inodes ??= new Map());
    if (!inodes.has(key)) inodes.set(key, dir.fs.node(dir, group ? 'dir' : 'file', name, owner));
    return inodes.get(key);
  }

  children({ data: group }: Node): readonly DirEntry[] {
    return [
      ...Array.from(group.children.keys(), (name): DirEntry => ({ name, type: 'dir' })),
      ...fileNames(group).map((name): DirEntry => ({ name, type: 'file' })),
    ];
  }

  text({ name, data: group }: Node): string {
    const text = FILES[name]!.read(group, this.kernel);
    return text === '' && !name.startsWith('cpuset.') ? '' : `${text}\n`;
  }

  write({ name, data: group }: Node, text: string): void {
    const file = FILES[name]!;
    if (file.write) return file.write(group, text.trim(), this.kernel);
    if (modeOf(name) === 0o444) throw new SysError('EINVAL');
    this.kernel.runtime.notice(name, english`Writing to this cgroup file has no effect.`);
  }

  mkdir(dir: Node, name: string): Node {
    if (dir.path.split('/').length >= MAX_DEPTH) throw new SysError('EAGAIN');
    dir.data.child(name).container = dir.data.container;
    return this.child(dir, name)!;
  }

  rmdir(dir: Node, name: string): void {
    const group = dir.data.children.get(name);
    if (!group) throw new SysError('ENOTDIR');
    if (group.members.size + group.children.size > 0) throw new SysError('EBUSY');
    group.remove();
  }

  target(): string {
    return '';
  }

  magic(): undefined {
    return undefined;
  }

  owner({ type, name }: Node) {
    return { mode: type === 'dir' ? 0o755 : modeOf(name), uid: 0, gid: 0 };
  }
}
