/**
 * /proc for one PID namespace (`fs/proc`): its processes under their namespace PIDs, and the node's state.
 * This file defines the tree; the contents come from machine-files.ts and process-files.ts.
 */
import { wordTable } from '../../../lib/base/index.ts';
import { attempt } from '../attempt.ts';
import { SysError } from '../syscalls.ts';
import type { DirEntry, FileType } from '../syscalls.ts';
import type { MagicTarget } from '../files/filesystem.ts';
import { behindLinks } from '../files/walk.ts';
import { RegularFile } from '../files/regular-file.ts';
import type { Kernel } from '../kernel.ts';
import type { PidNamespace } from '../namespaces.ts';
import type { Process } from '../process.ts';
import { GeneratedTree, type TreeNode, type TreeSource } from './generated-tree.ts';
import { MACHINE_FILES, machineText } from './machine-files.ts';
import { writeSysctl } from './sysctl.ts';
import { NAMESPACE_LINKS, PROCESS_FILES, namespaceLink, processText } from './process-files.ts';

/** The process that a /proc entry belongs to; undefined for system-wide files. */
type Owner = Process | undefined;
type Node = TreeNode<Owner>;

/** The maximum value of /proc/PID/oom_score_adj (OOM_SCORE_ADJ_MAX). */
const OOM_SCORE_MAX = 1000;
/** The size reported for a symlink in /proc/PID/fd. */
const DESCRIPTOR_LINK_BYTES = 64;
const PROCESS_LINKS = ['cwd', 'exe', 'root'];
const PROCESS_DIRECTORIES = ['fd', 'ns'];
const MACHINE_LINKS: Readonly<Record<string, string>> = wordTable({ mounts: 'self/mounts' });

export class ProcSource implements TreeSource<Owner> {
  private readonly kernel: Kernel;
  readonly namespace: PidNamespace;
  readonly type = 'proc';
  private readonly fixed = new Map<string, Node>();

  constructor(kernel: Kernel, namespace: PidNamespace) {
    this.kernel = kernel;
    this.namespace = namespace;
  }

  child(dir: Node, name: string): Node | undefined {
    const entry = this.entryOf(dir, name);
    if (!entry) return undefined;
    const process = dir.parent ? dir.data : this.processNamed(name);
    const nodes = process ? process.procNodes : this.fixed;
    const key = `${dir.fs.dev}:${dir.path}/${name}`;
    let node = nodes.get(key) as Node | undefined;
    if (!node) {
      node = dir.fs.node(dir, entry, name, process);
      nodes.set(key, node);
    }
    return node;
  }

  private processNamed(name: string): Process | undefined {
    return /^[0-9]+$/.test(name) ? this.namespace.processes.get(Number(name)) : undefined;
  }

  private entryOf(dir: Node, name: string): FileType | undefined {
    if (!dir.parent && this.processNamed(name)) return 'dir';
    // Don't list all processes to find one of the other names in /proc.
    const entries = dir.parent ? this.children(dir) : rootFiles();
    return entries.find((entry) => entry.name === name)?.type;
  }

  children(dir: Node): readonly DirEntry[] {
    const process = dir.data;
    if (!process) return this.machineEntries(dir);
    const inside = dir.parent?.parent ? dir.name : '';
    if (inside === 'ns') return NAMESPACE_LINKS.map((name) => entry(name, 'symlink'));
    if (inside === 'fd')
      return process.descriptors.numbers().map((fd) => entry(String(fd), 'symlink'));
    return [
      ...PROCESS_DIRECTORIES.map((name) => entry(name, 'dir')),
      ...PROCESS_FILES.map((name) => entry(name, 'file')),
      ...PROCESS_LINKS.map((name) => entry(name, 'symlink')),
    ];
  }

  private machineEntries(dir: Node): readonly DirEntry[] {
    if (dir.parent) return filesUnder(`${dir.path}/`);
    const numbers = [...this.namespace.processes.keys()].sort((a, b) => a - b);
    return numbers.map((number) => entry(String(number), 'dir')).concat(rootFiles());
  }

  text(node: Node): string {
    const process = node.data;
    if (!process) return machineText(this.kernel, this.namespace, node.path);
    return processText(this.kernel, this.namespace, process, node.name);
  }

  target(node: Node): string {
    const process = node.data;
    if (!process) return node.name === 'self' ? this.self() : (MACHINE_LINKS[node.name] ?? '');
    const folder = node.parent?.name;
    if (folder === 'ns') return namespaceLink(process, node.name);
    if (folder === 'fd') return process.descriptors.find(Number(node.name))?.file.describe() ?? '';
    return linkOf(this.kernel, process, node.name);
  }

  private self(): string {
    const { current } = this.kernel.scheduler;
    const number = current ? current.pid.in(this.namespace) : 0;
    return number === 0 ? '' : String(number);
  }

  magic(node: Node): MagicTarget | undefined {
    const process = node.data;
    if (!process) return undefined;
    if (node.parent?.name === 'fd' && node.parent.parent?.parent) {
      const description = process.descriptors.find(Number(node.name));
      if (!description) return undefined;
      const { file } = description;
      return file instanceof RegularFile ? { place: file.place } : { description };
    }
    if (node.name === 'cwd') return { place: process.cwd };
    if (node.name === 'root') return { place: process.root };
    return undefined;
  }

  owner(node: Node): { mode: number; uid: number; gid: number } {
    const { uid, gid } = node.data?.credentials ?? { uid: 0, gid: 0 };
    const isPrivate = node.name === 'fd' || node.name === 'environ';
    if (node.type === 'dir') return { mode: isPrivate ? 0o500 : 0o555, uid, gid };
    if (node.type === 'symlink') return { ...linkMode(node), uid, gid };
    return { mode: isPrivate ? 0o400 : node.path.startsWith('sys/') ? 0o644 : 0o444, uid, gid };
  }

  write(node: Node, text: string): void {
    if (node.path.startsWith('sys/')) {
      writeSysctl(this.kernel, node.path.slice(4), text);
      return;
    }
    const process = node.data;
    if (!process || node.name !== 'oom_score_adj') throw new SysError('EACCES');
    const oomScoreAdjust = Number(text.trim());
    if (!(Math.abs(oomScoreAdjust) <= OOM_SCORE_MAX)) throw new SysError('EINVAL');
    process.confinement = { ...process.confinement, oomScoreAdjust };
  }
}

let rootListing: readonly DirEntry[] | undefined;

/** The entries of /proc other than processes. */
function rootFiles(): readonly DirEntry[] {
  return (rootListing ??= [
    ...[...Object.keys(MACHINE_LINKS), 'self'].map((name) => entry(name, 'symlink')),
    ...filesUnder(''),
  ]);
}

const listings = new Map<string, readonly DirEntry[]>();

/** The system-wide files and directories directly under a path prefix. They are the same on every node. */
function filesUnder(prefix: string): readonly DirEntry[] {
  const known = listings.get(prefix);
  if (known) return known;
  const list: DirEntry[] = [];
  const folders = new Set<string>();
  for (const path of MACHINE_FILES) {
    if (!path.startsWith(prefix)) continue;
    const rest = path.slice(prefix.length);
    const slash = rest.indexOf('/');
    if (slash < 0) list.push(entry(rest, 'file'));
    else folders.add(rest.slice(0, slash));
  }
  for (const name of folders) list.push(entry(name, 'dir'));
  listings.set(prefix, list);
  return list;
}

/**
 * Returns a symlink's permissions. In /proc/PID/fd, they show whether the file is open for reading or writing.
 */
function linkMode(node: Node): { readonly mode: number; readonly size?: number } {
  const description = node.parent?.name === 'fd' && node.data?.descriptors.find(Number(node.name));
  if (!description) return { mode: 0o777 };
  const { readable, writable } = description;
  return { mode: (readable ? 0o500 : 0) | (writable ? 0o300 : 0), size: DESCRIPTOR_LINK_BYTES };
}

function entry(name: string, type: FileType): DirEntry {
  return { name, type };
}

function linkOf(kernel: Kernel, process: Process, name: string): string {
  if (name === 'exe') return executableOf(process);
  return kernel.pathFor(process, name === 'cwd' ? process.cwd : process.root);
}

/** The executable with symlinks resolved: /bin/busybox for a BusyBox applet. */
function executableOf({ exe, root, cwd, credentials, namespaces }: Process): string {
  if (exe === '') return '';
  const known = attempt(() =>
    behindLinks({ namespace: namespaces.mnt, root, cwd, credentials }, exe),
  );
  return known instanceof SysError ? exe : known;
}

export type ProcFileSystem = GeneratedTree<Owner>;

export function newProcFileSystem(
  kernel: Kernel,
  namespace: PidNamespace,
  dev: number,
): ProcFileSystem {
  return new GeneratedTree<Owner>(
    new ProcSource(kernel, namespace),
    dev,
    kernel.wallClock,
    undefined,
  );
}
