/**
 * Receiver for build output files that the daemon sends to a directory (`-o FOLDER`, tonistiigi/fsutil
 * `receive.go`).
 */
import {
  GO_MODE_DIR,
  GO_MODE_SYMLINK,
  hasBit,
  unixPermissions,
  type Packet,
  type SyncStat,
} from '../../../api/index.ts';
import { concatBytes } from '../../../lib/base/index.ts';
import { sys, type Sys } from '../../../linux/kernel/index.ts';

const SPECIAL = [0x0400_0000, 0x0200_0000, 0x0100_0000];

export class FileReceiver {
  private readonly folder: string;
  private readonly stats: SyncStat[] = [];
  private readonly data = new Map<number, Uint8Array[]>();
  private readonly open = new Set<number>();
  private listed = false;
  private said = false;

  constructor(folder: string) {
    this.folder = folder;
  }

  /** Number of files and data chunks that the receiver holds, used to estimate the cost of cloning its state. */
  get entries(): number {
    let count = this.stats.length;
    for (const chunks of this.data.values()) count += chunks.length;
    return count;
  }

  /** Handles a packet and returns the packets to send back. */
  *take(packet: Packet): Sys<Packet[]> {
    const answers: Packet[] = [];
    if (packet.kind === 'stat') {
      if (packet.stat) answers.push(...(yield* this.takeStat(packet.stat)));
      else this.listed = true;
    } else if (packet.kind === 'data') yield* this.takeData(packet.id, packet.data);
    if (this.listed && this.open.size === 0 && !this.said) {
      this.said = true;
      answers.push({ kind: 'fin' });
    }
    return answers;
  }

  private *takeStat(stat: SyncStat): Sys<Packet[]> {
    const id = this.stats.length;
    this.stats.push(stat);
    const path = `${this.folder}/${stat.path}`;
    if (id === 0) yield* make(this.folder, 0o755);
    if (hasBit(stat.mode, GO_MODE_DIR)) {
      yield* make(path, unixPermissions(stat.mode));
      return [];
    }
    yield* removeFile(path);
    if (hasBit(stat.mode, GO_MODE_SYMLINK)) yield* sys.symlink(stat.linkname, path);
    else if (!SPECIAL.some((bit) => hasBit(stat.mode, bit))) {
      this.open.add(id);
      return [{ kind: 'request', id }];
    }
    return [];
  }

  private *takeData(id: number, data: Uint8Array): Sys<void> {
    if (data.length > 0) {
      if (this.data.has(id)) this.data.get(id)!.push(data);
      else this.data.set(id, [data]);
      return;
    }
    const stat = this.stats[id];
    this.open.delete(id);
    if (!stat) return;
    const path = `${this.folder}/${stat.path}`;
    const mode = unixPermissions(stat.mode);
    yield* sys.writeFile(path, concatBytes(this.data.get(id) ?? []), mode);
    yield* sys.chmod(path, mode);
    yield* sys.utimes(path, stat.mtimeUs, stat.mtimeUs);
    this.data.delete(id);
  }
}

function* make(path: string, mode: number): Sys<void> {
  yield* sys.attempt(sys.mkdir(path, mode), 'EEXIST');
}

function* removeFile(path: string): Sys<void> {
  yield* sys.attempt(sys.unlink(path));
}
