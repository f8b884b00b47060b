/**
 * A layer's file tree as frozen data, and a builder for it. It holds what a real layer's tar holds: files
 * with their attributes, whiteouts, and opaque directory markers. Because a tree is frozen, all nodes and
 * all clones share it.
 *
 * Known difference: `#!drydock NAME` files replace the executables of real images, so a layer's size comes
 * from the catalog rather than from the sum of its files.
 */
import { encodeUtf8, descend, down, type Descent } from '../../lib/base/index.ts';
import { ELF_HEADER_BYTES, elfHeader, type FileType } from '../../linux/kernel/index.ts';

export interface LayerNode {
  readonly type: FileType;
  readonly mode: number;
  readonly uid: number;
  readonly gid: number;
  /** Unix time in microseconds. */
  readonly mtimeUs: number;
  /** Contents of a regular file. */
  readonly data?: Uint8Array;
  /** Target of a symbolic link. */
  readonly target?: string;
  readonly rdev?: number;
  /** Hard link count, if the node has several names. */
  readonly nlink?: number;
  /** Extended attributes. Values are strings with one byte per character. */
  readonly xattrs?: ReadonlyMap<string, string>;
  /** Entries of a directory. */
  readonly children?: ReadonlyMap<string, LayerNode>;
  /**
   * Marks a whiteout: the file is deleted in this layer, which hides any entry with its name in lower layers.
   */
  readonly whiteout?: true;
  /** An opaque directory, which hides lower layers' directories at this path. */
  readonly opaque?: true;
}

interface OpenNode {
  readonly node: Omit<LayerNode, 'children'>;
  readonly children: Map<string, OpenNode> | undefined;
}

/** Collects files, then freezes the tree. Parent directories are created as needed (root, 0755). */
export class LayerBuilder {
  private readonly mtimeUs: number;
  private readonly root: OpenNode;

  constructor(mtimeUs: number) {
    this.mtimeUs = mtimeUs;
    this.root = this.directory(0o755, 0, 0);
  }

  dir(path: string, mode = 0o755, uid = 0, gid = 0): this {
    const { parent, name } = this.place(path);
    if (!parent.children!.has(name)) parent.children!.set(name, this.directory(mode, uid, gid));
    return this;
  }

  file(path: string, text: string, mode = 0o644, uid = 0, gid = 0): this {
    const data = encodeUtf8(text);
    return this.put(path, { type: 'file', mode, uid, gid, mtimeUs: this.mtimeUs, data });
  }

  /** Adds a stub executable at `path`. Running it starts the simulator's built-in program `name`. */
  program(path: string, name = path.slice(path.lastIndexOf('/') + 1), mode = 0o755): this {
    return this.file(path, `#!drydock ${name}\n`, mode);
  }

  /**
   * Adds a placeholder executable for a server that isn't simulated. The file records only the server's
   * name and ports (guests/servers/unsimulated-server.ts).
   */
  server(path: string, name: string, ports: readonly string[]): this {
    return this.file(path, `#!drydock unsimulated-server\n${[name, ...ports].join(' ')}\n`, 0o755);
  }

  /** Adds an executable that looks like an ELF binary of the given size, but runs the built-in program `name`. */
  machineCode(path: string, name: string, bytes: number): this {
    const data = new Uint8Array(bytes);
    data.set(elfHeader());
    data.set(encodeUtf8(`#!drydock ${name}\n`), ELF_HEADER_BYTES);
    const owner = { mode: 0o755, uid: 0, gid: 0, mtimeUs: this.mtimeUs };
    return this.put(path, { type: 'file', ...owner, data });
  }

  symlink(path: string, target: string): this {
    const owner = { uid: 0, gid: 0, mtimeUs: this.mtimeUs };
    return this.put(path, { type: 'symlink', mode: 0o777, target, ...owner });
  }

  build(): LayerNode {
    return descend(freezeNode(this.root));
  }

  private put(path: string, node: OpenNode['node']): this {
    const { parent, name } = this.place(path);
    parent.children!.set(name, { node, children: undefined });
    return this;
  }

  private directory(mode: number, uid: number, gid: number): OpenNode {
    const node = { type: 'dir', mode, uid, gid, mtimeUs: this.mtimeUs } as const;
    return { node, children: new Map() };
  }

  private place(path: string): { parent: OpenNode; name: string } {
    const parts = path.split('/').filter((part) => part !== '');
    const name = parts.pop() ?? '';
    let parent = this.root;
    for (const part of parts) {
      let next = parent.children!.get(part);
      if (!next) {
        next = this.directory(0o755, 0, 0);
        parent.children!.set(part, next);
      }
      parent = next;
    }
    return { parent, name };
  }
}

function* freezeNode(open: OpenNode): Descent<LayerNode> {
  const children = new Map<string, LayerNode>();
  for (const name of [...(open.children?.keys() ?? [])].sort()) {
    const child = open.children!.get(name)!;
    const frozen = child.children
      ? yield* down(freezeNode(child))
      : Object.freeze({ ...child.node });
    children.set(name, frozen);
  }
  return Object.freeze({ ...open.node, children: Object.freeze(children) });
}
