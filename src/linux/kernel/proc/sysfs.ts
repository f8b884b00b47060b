/**
 * The commonly inspected parts of /sys: network interfaces (`net/core/net-sysfs.c`) and CPUs. The interfaces
 * are those of the reader's network namespace.
 */
import { memoized } from '../../../lib/base/index.ts';
import type { Kernel } from '../kernel.ts';
import { SysError } from '../syscalls.ts';
import type { DirEntry, NetInfo } from '../syscalls.ts';
import { GeneratedTree, type TreeNode, type TreeSource } from './generated-tree.ts';

type Node = TreeNode<undefined>;
type Link = NetInfo['interfaces'][number];

const DIRECTORIES = [
  'block',
  'bus',
  'class',
  'class/net',
  'dev',
  'devices',
  'devices/system',
  'devices/system/cpu',
  'firmware',
  'fs',
  'fs/cgroup',
  'kernel',
  'module',
  'power',
];
const CPU_FILES = ['online', 'possible', 'present'];
const LINK_FILES = ['address', 'carrier', 'ifindex', 'iflink', 'mtu', 'operstate', 'tx_queue_len'];

const directoriesIn = memoized(DIRECTORIES.length + 1, (path: string): readonly DirEntry[] => {
  const prefix = path === '' ? '' : `${path}/`;
  return DIRECTORIES.filter(
    (name) => name.startsWith(prefix) && !name.slice(prefix.length).includes('/'),
  ).map((name) => ({ name: name.slice(prefix.length), type: 'dir' }));
});

export class SysfsSource implements TreeSource<undefined> {
  private readonly kernel: Kernel;
  readonly type = 'sysfs';
  private readonly nodes = new Map<string, Node>();

  constructor(kernel: Kernel) {
    this.kernel = kernel;
  }

  child(dir: Node, name: string): Node | undefined {
    const found = this.children(dir).find((entry) => entry.name === name);
    if (!found) return undefined;
    const key = `${dir.path}/${name}`;
    let node = this.nodes.get(key);
    if (!node) {
      node = dir.fs.node(dir, found.type, name, undefined);
      this.nodes.set(key, node);
    }
    return node;
  }

  children(dir: Node): readonly DirEntry[] {
    const { path } = dir;
    const files = (names: readonly string[]) =>
      names.map((name): DirEntry => ({ name, type: 'file' }));
    if (path === 'class/net') return this.links().map(({ name }) => ({ name, type: 'dir' }));
    if (path.startsWith('class/net/')) return files(LINK_FILES);
    if (path === 'devices/system/cpu') return files(CPU_FILES);
    return directoriesIn(path);
  }

  private links(): readonly Link[] {
    const { network, scheduler, namespaces } = this.kernel;
    const net = scheduler.current ? scheduler.current.namespaces.net : namespaces.net;
    return network && net ? network.netinfo(net).interfaces : [];
  }

  text(node: Node): string {
    const { cpus } = this.kernel;
    if (node.path.startsWith('devices/system/cpu/')) return `${cpus === 1 ? 0 : `0-${cpus - 1}`}\n`;
    const link = this.links().find(({ name }) => name === node.parent?.name);
    return link ? `${linkText(link, node.name)}\n` : '';
  }

  target(): string {
    return '';
  }

  magic(): undefined {
    return undefined;
  }

  owner(node: Node): { mode: number; uid: number; gid: number } {
    return { mode: node.type === 'dir' ? 0o755 : 0o444, uid: 0, gid: 0 };
  }

  write(): void {
    throw new SysError('EACCES');
  }
}

function linkText(link: Link, file: string): string | number {
  switch (file) {
    case 'address':
      return link.mac === '' ? '00:00:00:00:00:00' : link.mac;
    case 'mtu':
      return link.mtu;
    case 'ifindex':
      return link.index;
    case 'iflink':
      return link.peerIndex ?? link.index;
    case 'operstate':
      if (link.kind === 'loopback') return 'unknown';
      return link.up ? 'up' : 'down';
    case 'carrier':
      return link.up ? 1 : 0;
    default:
      return 1000;
  }
}

export type SysFileSystem = GeneratedTree<undefined>;

export function newSysFileSystem(kernel: Kernel, dev: number): SysFileSystem {
  return new GeneratedTree<undefined>(new SysfsSource(kernel), dev, kernel.wallClock, undefined);
}
