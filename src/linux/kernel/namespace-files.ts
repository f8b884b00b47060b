/**
 * Files that refer to network namespaces, such as those in /var/run/docker/netns. Linux bind-mounts them from
 * nsfs. Here they are ordinary empty files that `setns` recognizes by inode.
 */
import type { Inode } from './files/filesystem.ts';
import type { Kernel } from './kernel.ts';
import type { NetworkNamespace } from './network-calls.ts';
import { SysError } from './syscalls.ts';

interface Binding {
  readonly namespace: NetworkNamespace;
  readonly dir: Inode;
  readonly name: string;
  readonly inode: Inode;
}

export class NamespaceFiles {
  private readonly kernel: Kernel;
  private readonly bindings = new Map<number, Binding>();

  constructor(kernel: Kernel) {
    this.kernel = kernel;
  }

  bind(directory: string, name: string, namespace: NetworkNamespace): void {
    try {
      this.kernel.makeDirectories(directory);
      const dir = this.kernel.find(`${directory}/`).inode;
      const inode =
        dir.fs.lookup(dir, name) ??
        dir.fs.create(dir, name, { type: 'file', mode: 0o444, uid: 0, gid: 0 });
      this.bindings.set(namespace.id, { namespace, dir, name, inode });
    } catch (error) {
      // Ignore a failure to create the file, as when a user has filled /run. The namespace works without its file.
      if (!(error instanceof SysError)) throw error;
    }
  }

  unbind(namespaceId: number): void {
    const binding = this.bindings.get(namespaceId);
    if (!binding) return;
    this.bindings.delete(namespaceId);
    const { dir, name, inode } = binding;
    if (inode.type === 'file' && dir.fs.lookup(dir, name) === inode) dir.fs.unlink(dir, name);
  }

  namespaceOf(file: Inode): NetworkNamespace | undefined {
    return [...this.bindings.values()].findLast(({ inode }) => inode === file)?.namespace;
  }
}
