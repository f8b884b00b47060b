/**
 * The writer of /var/lib/docker/swarm. The simulator works on the state in `Disk`, and this class mirrors that
 * state in files. The Raft log and the tasks change too often to be written each time, so their files are
 * brought up to date when a process looks one up, and when the daemon stops.
 */
import { SWARM_FILES, type SwarmFile } from '../../../api/index.ts';
import { encodeUtf8, equalBytes, NO_BYTES } from '../../../lib/base/index.ts';
import {
  attempt,
  removeTree,
  SysError,
  type Inode,
  type Kernel,
} from '../../../linux/kernel/index.ts';
import { certificateFiles, stateFiles, type SwarmDisk } from '../../../cluster/swarm/index.ts';
import type { RaftDisk } from '../consensus/index.ts';
import { fill, readHostBytes, removeHostTree, writeHostFile } from '../host-files.ts';
import {
  sealOf,
  snapshotBytes,
  snapshotName,
  WAL_NAME,
  walBytes,
  type Seal,
} from './raft-files.ts';
import { packRecords } from './records.ts';

export const WAL_PATH = `${SWARM_FILES.wal}/${WAL_NAME}`;
const PUBLIC: readonly SwarmFile[] = ['certificate', 'root', 'tasks'];

/** The contents of the files that Docker reads, by path within the folder. */
export type Contents = Map<string, Uint8Array>;

export class SwarmFolder {
  private readonly swarm: SwarmDisk;
  private readonly raft: RaftDisk;
  public path: string;
  /** The files as the daemon last read or wrote them. */
  private known: Contents = new Map();
  /** The files and directories that the daemon has open. They stay open if they are moved or deleted. */
  private readonly open = new Map<string, Inode>();
  /** For each file or group of files, the values that it was last made from. */
  private readonly sources = new Map<string, readonly unknown[]>();
  /** The log's seal, if it isn't that of the node's present certificates. */
  private seal: Seal | undefined;

  constructor(swarm: SwarmDisk, raft: RaftDisk, path: string) {
    this.swarm = swarm;
    this.raft = raft;
    this.path = path;
  }

  /** Writes the identity's changed files, and creates or removes the others. */
  keep(kernel: Kernel): void {
    const { identity } = this.swarm;
    if (!identity?.certificate) return;
    const { certificate, root, unlockKey, role } = identity;
    for (const [file, text] of Object.entries(stateFiles(identity)))
      this.update(file, [text], () => this.write(kernel, { [file]: text }));
    this.update('certificates', [certificate, root.CACert, unlockKey, role], () =>
      this.write(kernel, certificateFiles(identity)),
    );
    attempt(() => {
      this.hold(kernel, SWARM_FILES.tasks, 0o644);
      if (this.raft.stored) {
        this.hold(kernel, SWARM_FILES.snapshots);
        this.hold(kernel, WAL_PATH, 0o600);
      } else if (this.open.has(WAL_PATH)) {
        this.forget('raft/');
        removeHostTree(kernel, `${this.path}/raft`);
      }
    });
  }

  /** Runs `write` if the values have changed. If the disk is full, a later call tries again. */
  private update(name: string, values: readonly unknown[], write: () => void): void {
    const last = this.sources.get(name);
    if (last?.length === values.length && last.every((value, i) => value === values[i])) return;
    if (!(attempt(write) instanceof SysError)) this.sources.set(name, values);
  }

  private write(kernel: Kernel, texts: Partial<Record<SwarmFile, string>>): void {
    for (const [file, text] of Object.entries(texts) as [SwarmFile, string][]) {
      const name = SWARM_FILES[file];
      const bytes = encodeUtf8(text);
      try {
        writeHostFile(kernel, `${this.path}/${name}`, bytes, PUBLIC.includes(file) ? 0o644 : 0o600);
      } finally {
        const found = readFile(kernel, `${this.path}/${name}`);
        if (found) this.known.set(name, found);
      }
    }
  }

  /** Opens a file, or without `mode` a directory, and creates it if it is missing. */
  private hold(kernel: Kernel, name: string, mode?: number): void {
    if (this.open.has(name)) return;
    const path = `${this.path}/${name}`;
    const isNew = mode !== undefined && !this.known.has(name);
    if (mode === undefined) kernel.makeDirectories(path, 0o700);
    else if (isNew) writeHostFile(kernel, path, NO_BYTES, mode);
    const { inode } = kernel.find(path);
    if (isNew && inode.type === 'file') this.known.set(name, NO_BYTES);
    inode.writer = this;
    this.open.set(name, inode);
  }

  /** Brings the open files up to date. */
  flush(): void {
    const { identity } = this.swarm;
    if (!identity) return;
    const tasks = this.swarm.load();
    this.refill(SWARM_FILES.tasks, tasks, () => packRecords([{ tasks }]));
    const log = this.raft.stored;
    if (!log) return;
    const { hardState, snapshot, entries } = log;
    const seal = () => this.seal ?? sealOf(identity);
    const values = [log, hardState, snapshot, entries.at(-1), identity.certificate, identity.root];
    this.refill(WAL_PATH, values, () => walBytes(seal(), log));
    const dir = this.open.get(SWARM_FILES.snapshots);
    if (dir && snapshot.index > 0)
      this.update(SWARM_FILES.snapshots, [snapshot], () =>
        this.writeSnapshot(dir, snapshotName(snapshot), snapshotBytes(seal(), snapshot)),
      );
  }

  /** A file that someone else has changed stays that way, so that the next start finds the damage. */
  private refill(name: string, values: readonly unknown[], make: () => Uint8Array): void {
    const file = this.open.get(name);
    const known = this.known.get(name);
    if (!file || !known) return;
    this.update(name, values, () => {
      if (!equalBytes(file.fs.read(file, 0, known.length + 1), known)) return;
      const bytes = make();
      fill(file, bytes, file.fs.stat(file).mode);
      this.known.set(name, bytes);
    });
  }

  private writeSnapshot(dir: Inode, name: string, bytes: Uint8Array): void {
    const { fs } = dir;
    const pathOf = (each: string) => `${SWARM_FILES.snapshots}/${each}`;
    for (const old of fs.entries(dir))
      if (this.known.delete(pathOf(old.name))) removeTree(dir, old.name);
    fill(fs.create(dir, name, { type: 'file', mode: 0o644, uid: 0, gid: 0 }), bytes, 0o644);
    this.known.set(pathOf(name), bytes);
  }

  /** Returns the folder's contents if they differ from what the daemon left. */
  changes(kernel: Kernel): Contents | undefined {
    const inodeAt = (name: string) => attempt(() => kernel.find(`${this.path}/${name}`).inode);
    const isMoved = [...this.open].some(([name, inode]) => inodeAt(name) !== inode);
    if (isMoved) this.flush();
    const found = readContents(kernel, this.path);
    const isSame =
      found.size === this.known.size &&
      [...found].every(([name, bytes]) => equalBytes(bytes, this.known.get(name) ?? NO_BYTES));
    if (isSame && !isMoved) return undefined;
    // The other files must be as new as the state that they are about to replace.
    this.flush();
    return readContents(kernel, this.path);
  }

  /** Takes the files as they are, once the state has been read from them. */
  adopt(contents: Contents, seal?: Seal): void {
    this.forget('');
    this.known = new Map(contents);
    this.seal = seal;
  }

  /** Deletes everything but the folder itself (moby `clearPersistentState`). */
  clear(kernel: Kernel): void {
    this.adopt(new Map());
    attempt(() => {
      const { inode } = kernel.find(this.path);
      for (const { name } of inode.fs.entries(inode)) removeTree(inode, name);
    });
  }

  private forget(prefix: string): void {
    for (const [name, inode] of this.open) if (name.startsWith(prefix)) inode.writer = undefined;
    for (const map of [this.open, this.sources, this.known])
      for (const name of Array.from(map.keys())) if (name.startsWith(prefix)) map.delete(name);
    this.seal = undefined;
  }
}

function readFile(kernel: Kernel, path: string): Uint8Array | undefined {
  const type = attempt(() => kernel.find(path).inode.type);
  return type === 'file' ? readHostBytes(kernel, path).slice() : undefined;
}

export function readContents(kernel: Kernel, folder: string): Contents {
  const { wal: _, snapshots, ...files } = SWARM_FILES;
  const listed = attempt(() => {
    const { inode } = kernel.find(`${folder}/${snapshots}`);
    return inode.fs.entries(inode).map(({ name }) => `${snapshots}/${name}`);
  });
  const snaps = listed instanceof SysError ? [] : listed.filter((name) => name.endsWith('.snap'));
  const contents: Contents = new Map();
  for (const name of [...Object.values(files), WAL_PATH, ...snaps.sort()]) {
    const bytes = readFile(kernel, `${folder}/${name}`);
    if (bytes) contents.set(name, bytes);
  }
  return contents;
}
