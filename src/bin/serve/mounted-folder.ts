/**
 * Sync between a local folder and the disks of the nodes that mount it. Local changes are sent to the nodes
 * and recorded as simulation inputs. Containers' changes are written back if the folder is `--writable`;
 * otherwise the local version replaces them when the next container mounts the folder. If both sides have
 * changed a file, the local version wins.
 */
import { readFileSync } from 'node:fs';
import { setTimeout } from 'node:timers/promises';
import type { SharingRequest, TreeEntry } from '../../api/index.ts';
import { NO_BYTES, concatBytes } from '../../lib/base/index.ts';
import type { SimulatedHost } from '../../host/index.ts';
import { LIMIT, readTree, removeLocal, writeLocal, type LocalFile } from './local-files.ts';

/** The maximum file content sent to a node in one request. */
const GIVEN_BYTES = 8 * 1024 * 1024;
/**
 * The longest that a sync waits for a node to accept files. The node may be frozen, and must not hold up the
 * others.
 */
const PATIENCE_MS = 10_000;

/**
 * A file's version markers, local and on the node, when both sides last matched. An undefined local marker
 * means that the file didn't come from this computer, or must be sent again.
 */
interface Pair {
  readonly ours: string | undefined;
  /**
   * The file's version marker on the node; '' if the node couldn't accept the file, or the local file is
   * unreadable.
   */
  readonly theirs: string;
}

interface Copy {
  /** The ETag from the last poll; '' before the first. */
  tag: string;
  readonly pairs: Map<string, Pair>;
  /** The transfer in progress, which resolves once the node has accepted the files. */
  giving?: Promise<void> | undefined;
}

type Tree = ReadonlyMap<string, TreeEntry>;

/** A `copy` is for a command to work in. It lacks `UNCOPIED`, and keeps edits until the original changes. */
export type Lending = 'writable' | 'read-only' | 'copy';
const UNCOPIED = ['.git', 'node_modules'];

export class MountedFolder {
  private readonly host: SimulatedHost;
  /** The folder's path on the nodes. */
  readonly source: string;
  /** Its real path on this computer. */
  private readonly place: string;
  readonly lending: Lending;
  private readonly say: (line: string) => void;
  /**
   * True if the folder is the storage of a volume, so that containers refer to it by volume name rather than
   * by path.
   */
  isVolume = false;
  private readonly copies = new Map<string, Copy>();
  private last: Promise<unknown> = Promise.resolve();
  /** The next sync, which waits for the current one to finish. */
  private next: { done: Promise<boolean>; looksHere: boolean } | undefined;
  private isFollowed = false;
  private readonly withheld = new Set<string>();

  constructor(
    host: SimulatedHost,
    source: string,
    place: string,
    lending: Lending,
    say: (line: string) => void,
  ) {
    this.host = host;
    this.source = source;
    this.place = place;
    this.lending = lending;
    this.say = say;
  }

  get isWritable(): boolean {
    return this.lending === 'writable';
  }

  /** Adds a node, which gets a copy of the folder starting with the next sync. */
  mountOn(node: string): void {
    if (!this.copies.has(node)) this.copies.set(node, { tag: '', pairs: new Map() });
  }

  isOn(node: string): boolean {
    return this.copies.has(node);
  }

  /**
   * Syncs changes in both directions. If `looksHere` is false, nothing happens unless a container has changed
   * something. Returns false if the folder is too large.
   */
  exchange(looksHere: boolean): Promise<boolean> {
    if (this.next) this.next.looksHere ||= looksHere;
    else {
      const next = { done: Promise.resolve(true), looksHere };
      this.next = next;
      next.done = this.last.then(() => {
        this.next = undefined;
        return this.round(next.looksHere);
      });
      this.last = next.done.catch(() => undefined);
    }
    return this.next.done;
  }

  private async round(looksHere: boolean): Promise<boolean> {
    const changed: [string, Tree][] = [];
    const ready = [...this.copies].filter(([, { giving }]) => !giving);
    const isCopy = this.lending === 'copy';
    for (const [node, copy] of isCopy ? [] : ready) {
      const tree = await this.treeOf(node, copy);
      if (tree) changed.push([node, tree]);
    }
    if (changed.length === 0 && !looksHere) return true;
    const here = readTree(this.place, isCopy ? UNCOPIED : [], (path) => {
      if (!this.withheld.has(path)) this.say(`left out ${path}: it is only for the teacher`);
      this.withheld.add(path);
    });
    if (!here && this.isFollowed && this.isWritable)
      this.say(`stopped syncing ${this.source} to the cluster: ${LIMIT}`);
    this.isFollowed = here !== undefined;
    if (!here) return false;
    for (const [node, tree] of changed) await this.takeBack(node, tree, here);
    const given = ready.map(([node, copy]) => {
      copy.giving = this.give(node, here).finally(() => (copy.giving = undefined));
      return copy.giving;
    });
    await Promise.race([Promise.all(given), setTimeout(PATIENCE_MS, undefined, { ref: false })]);
    return true;
  }

  /**
   * Fetches the file tree of the node's copy. Returns undefined if nothing has changed or the node doesn't
   * respond.
   */
  private async treeOf(node: string, copy: Copy): Promise<Tree | undefined> {
    const path = `/xray/tree?path=${encodeURIComponent(this.source)}`;
    const headers = { 'if-none-match': copy.tag };
    const answer = await this.host.look(node, { method: 'GET', path, headers, body: NO_BYTES });
    const isFirst = copy.tag === '';
    if (answer.status === 404) copy.tag = 'none';
    if (answer.status !== 200) return undefined;
    const entries = JSON.parse(Buffer.from(answer.body).toString('utf8')) as readonly TreeEntry[];
    const tree = new Map(entries.map((entry) => [entry.path.slice(this.source.length), entry]));
    // Files that were on the node before the first sync belong to the node, not to the local folder.
    if (isFirst)
      for (const [path, { stamp }] of tree)
        copy.pairs.set(path, { ours: undefined, theirs: stamp });
    copy.tag = answer.headers['ETag'] ?? '';
    return tree;
  }

  private async takeBack(node: string, tree: Tree, here: Map<string, LocalFile>): Promise<void> {
    const { pairs } = this.copies.get(node)!;
    const gone = [...pairs].filter(([path, { theirs }]) => theirs !== '' && !tree.has(path));
    // Remove a folder's contents before the folder.
    for (const [path] of gone.sort(([a], [b]) => (a < b ? 1 : -1))) {
      const { ours } = pairs.get(path)!;
      pairs.delete(path);
      if (!this.isWritable || ours === undefined || here.get(path)?.stamp !== ours) continue;
      if (this.tried(path, () => removeLocal(this.place, path))) here.delete(path);
    }
    for (const path of [...tree.keys()].sort()) {
      const entry = tree.get(path)!;
      const pair = pairs.get(path);
      if (pair?.theirs === entry.stamp) continue;
      const known = here.get(path)?.stamp;
      const isOurs = !this.isWritable || (known !== undefined && known !== pair?.ours);
      if (isOurs) {
        pairs.set(path, { ours: undefined, theirs: entry.stamp });
        continue;
      }
      const data = entry.type === 'file' ? await this.contentOf(node, entry) : NO_BYTES;
      let made: LocalFile | undefined;
      const isTaken = this.tried(path, () => {
        made = writeLocal(this.place, path, known, { ...entry, data });
      });
      if (made) here.set(path, made);
      pairs.set(path, { ours: isTaken ? made?.stamp : known, theirs: entry.stamp });
    }
  }

  private async contentOf(node: string, { path, size }: TreeEntry): Promise<Uint8Array> {
    const parts: Uint8Array[] = [];
    for (let offset = 0; offset < size; offset += parts.at(-1)!.length) {
      const asked = `/xray/files?path=${encodeURIComponent(path)}&offset=${offset}`;
      const request = { method: 'GET', path: asked, headers: {}, body: NO_BYTES };
      const { status, body } = await this.host.look(node, request);
      // The file has shrunk since its size was read. The next sync will pick up the change.
      if (status !== 200 || body.length === 0) break;
      parts.push(body);
    }
    return concatBytes(parts);
  }

  private tried(path: string, work: () => void): boolean {
    try {
      work();
      return true;
    } catch (error) {
      this.say(`could not update ${this.source}${path}: ${(error as Error).message}`);
      return false;
    }
  }

  /** Sends new and changed local files to the node, and deletes its copies of locally deleted files. */
  private async give(node: string, here: ReadonlyMap<string, LocalFile>): Promise<void> {
    const { pairs } = this.copies.get(node)!;
    const gone = [...pairs].flatMap(([path, { ours }]) =>
      ours !== undefined && !here.has(path) ? [path] : [],
    );
    const missing = [...here].filter(([path, { stamp }]) => pairs.get(path)?.ours !== stamp);
    if (gone.length > 0 && (await this.send(node, gone, [], [])))
      for (const path of gone) pairs.delete(path);
    for (let at = 0; at < missing.length;) {
      const given: [string, LocalFile][] = [];
      const contents: Uint8Array[] = [];
      for (let bytes = 0; at < missing.length && bytes < GIVEN_BYTES; at++) {
        const [path, file] = missing[at]!;
        const data = file.type === 'file' ? contentHere(this.place + path) : NO_BYTES;
        pairs.set(path, { ours: file.stamp, theirs: '' });
        if (!data) continue;
        given.push([path, { ...file, size: data.length }]);
        contents.push(data);
        bytes += data.length;
      }
      const stamps = await this.send(node, [], given, contents);
      given.forEach(([path, { stamp }], i) => {
        if (stamps) pairs.set(path, { ours: stamp, theirs: stamps[i] ?? '' });
        else pairs.delete(path);
      });
      if (!stamps) return;
    }
  }

  /**
   * Sends files to the node and returns their version markers there. Returns undefined if the node's daemon
   * doesn't accept them (it may do so later).
   */
  private async send(
    node: string,
    gone: readonly string[],
    given: readonly [string, LocalFile][],
    contents: readonly Uint8Array[],
  ): Promise<readonly string[] | undefined> {
    const whole = (path: string) => this.source + path;
    const files = given.map(([path, { stamp: _, ...file }]) => ({ ...file, path: whole(path) }));
    const request: SharingRequest = { gone: gone.map(whole), files };
    const answer = await this.host.requestApi(node, {
      method: 'PUT',
      path: '/_drydock/files',
      headers: { 'x-files': JSON.stringify(request) },
      body: concatBytes(contents),
    });
    if (answer.status !== 200) return undefined;
    return JSON.parse(Buffer.from(answer.body).toString('utf8')) as readonly string[];
  }
}

/** Reads a local file. Returns undefined if it is unreadable. */
function contentHere(path: string): Uint8Array | undefined {
  try {
    return new Uint8Array(readFileSync(path));
  } catch {
    return undefined;
  }
}
