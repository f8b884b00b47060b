/**
 * The tables that the nodes on a network share: networkdb's entries, their broadcasts and bulk syncs. A Lamport
 * clock orders the changes. Each entry has one owner and is known only to the nodes on its network.
 *
 * Unlike in networkdb, tombstones are reaped by a single timer set for the earliest one.
 */
import { SECOND_US, SharedMap } from '../../lib/base/index.ts';
import type { Mask, Runtime, TimerHandle, Wakeable } from '../../lib/base/index.ts';
import type { Attachments } from './attachments.ts';
import { pathOf, type Baseline } from './baseline.ts';
import { BroadcastQueue } from './broadcast-queue.ts';
import { PACKET_BYTES_MAX } from './formulas.ts';
import { newsBytes, type EntryNews, type GossipMessage, type TableEntry } from './messages.ts';
import type { Memberlist } from './memberlist.ts';
import type { GossipOptions } from './options.ts';
import type { Member } from './roster.ts';

interface OwnNetwork {
  readonly queue: BroadcastQueue<EntryNews>;
  inSync: boolean;
}

/** The lifetime of a tombstone. */
const REAP_US = 1800 * SECOND_US;
/** The size on the wire of each table entry in a large swarm's shared initial state. */
const BASELINE_ENTRY_BYTES = 256;

export class Tables implements Wakeable {
  private readonly options: GossipOptions;
  private readonly db: {
    readonly memberlist: Memberlist;
    readonly baseline: Baseline | undefined;
  };
  private readonly attachments: Attachments;
  /** Keyed by "network/table/key". */
  readonly entries = new SharedMap<TableEntry>();
  /** The networks that this node is on. */
  readonly networks = new Map<string, OwnNetwork>();
  private tableTime = 0;
  private reapTimer: TimerHandle | undefined;
  private tableTimer: TimerHandle | undefined;

  constructor(
    options: GossipOptions,
    db: {
      readonly memberlist: Memberlist;
      readonly baseline: Baseline | undefined;
    },
    attachments: Attachments,
  ) {
    this.options = options;
    this.db = db;
    this.attachments = attachments;
  }

  private get name(): string {
    return this.options.name;
  }

  private get runtime(): Runtime {
    return this.options.runtime;
  }

  wake(tag: string): void {
    if (!this.db.memberlist.isRunning) return;
    if (tag === 'reap') this.reap();
    else this.gossipTables();
  }

  /** Adds the entries that all nodes of a large swarm start with, other than those in `except`. */
  adopt(baseline: Baseline, except: Mask): void {
    const { entries, attachments } = this;
    if (entries.base || !this.networks.has(baseline.networkId)) return;
    entries.adopt(baseline.entries, except);
    this.options.listener.onBaseline?.(baseline, entries.mask()!);
    for (const { node, networkId } of attachments.byNode.keptBy(except).flat())
      if (!attachments.isIn(node, networkId)) this.dropEntries(node);
  }

  /** Gossips the entries that this node wrote while it had no peers. */
  announceOwn(): void {
    for (const entry of this.entries.values())
      if (entry.owner === this.name) this.tellEntry(this.newsOf(entry));
  }

  // --- networks
  open(networkId: string): void {
    this.networks.set(networkId, { queue: new BroadcastQueue<EntryNews>(), inSync: false });
  }

  close(networkId: string): void {
    this.networks.delete(networkId);
    if (networkId === this.db.baseline?.networkId) this.entries.adopt(undefined);
    for (const [path, entry] of this.entries.own) {
      if (entry.networkId !== networkId) continue;
      // Keep this node's own entries as tombstones, for peers that don't yet know that it left the network.
      if (entry.owner === this.name) this.bury(path, entry, entry.time + 1);
      else this.entries.delete(path);
    }
  }

  private bury(path: string, entry: TableEntry, time: number): void {
    if (entry.deletedAt !== undefined) return;
    this.entries.set(path, { ...entry, time, deletedAt: this.runtime.now });
    this.armReap();
  }

  /** This node's entry and tombstone counts for each of its networks. */
  holdings(): { readonly id: string; readonly entries: number; readonly tombstones: number }[] {
    const counts = new Map(
      [...this.networks.keys()].map((id) => [id, { entries: 0, tombstones: 0 }]),
    );
    for (const { networkId, deletedAt } of this.entries.values()) {
      const count = counts.get(networkId);
      if (count) count[deletedAt === undefined ? 'entries' : 'tombstones']++;
    }
    return [...counts].map(([id, count]) => ({ id, ...count }));
  }

  // --- table entries that this node owns
  createEntry(table: string, networkId: string, key: string, value: unknown): void {
    this.write('create', table, networkId, key, value);
  }

  updateEntry(table: string, networkId: string, key: string, value: unknown): void {
    this.write('update', table, networkId, key, value);
  }

  deleteEntry(table: string, networkId: string, key: string): void {
    const entry = this.entries.get(pathOf({ networkId, table, key }));
    if (entry && entry.deletedAt === undefined)
      this.write('delete', table, networkId, key, entry.value);
  }

  private write(
    op: EntryNews['op'],
    table: string,
    networkId: string,
    key: string,
    value: unknown,
  ): void {
    if (!this.networks.has(networkId)) return;
    const time = ++this.tableTime;
    const owner = this.name;
    const deletedAt = op === 'delete' ? this.runtime.now : undefined;
    const entry: TableEntry = { networkId, table, key, owner, value, time, deletedAt };
    this.entries.set(pathOf({ networkId, table, key }), entry);
    if (op === 'delete') this.armReap();
    this.tellEntry(this.newsOf(entry, op));
  }

  private newsOf(entry: TableEntry, op?: EntryNews['op']): EntryNews {
    const { owner: node, networkId, table, key, value, time, deletedAt } = entry;
    op ??= deletedAt === undefined ? 'create' : 'delete';
    const residualUs = deletedAt === undefined ? 0 : REAP_US - (this.runtime.now - deletedAt);
    return { news: 'entry', op, node, networkId, table, key, value, time, residualUs };
  }

  private tellEntry(news: EntryNews): void {
    const network = this.networks.get(news.networkId);
    if (!network || this.attachments.peerCount(news.networkId) === 0) return;
    network.queue.add(pathOf(news), news, newsBytes(news));
    this.tableTimer ??= this.runtime.setTimer(this.db.memberlist.untilTick(), this, 'tables');
  }

  private gossipTables(): void {
    this.tableTimer = undefined;
    let more = false;
    for (const [networkId, { queue }] of this.networks) {
      const peers = this.attachments.peerCount(networkId);
      if (peers === 0) continue;
      const { messages, bytes } = queue.take(peers + 1, PACKET_BYTES_MAX);
      if (messages.length === 0) continue;
      // All recipients in one gossip tick get the same message, which counts as one transmission.
      const label = `${messages[0]!.table === 'endpoint_table' ? 'endpoint' : 'peer'} news`;
      const message: GossipMessage = { kind: 'news', news: messages };
      for (const { address } of this.attachments.pick(networkId, this.db.memberlist.fanout))
        this.options.transport.send(address, label, 40 + bytes, message);
      if (queue.size > 0) more = true;
    }
    if (more)
      this.tableTimer = this.runtime.setTimer(this.db.memberlist.untilTick(), this, 'tables');
  }

  // --- other nodes' entries
  onNews(news: EntryNews): void {
    if (this.takeEntry(news, false)) this.rebroadcast(news);
  }

  private rebroadcast(news: EntryNews): void {
    if (this.networks.get(news.networkId)?.inSync !== true) return;
    if (news.op === 'delete' && news.residualUs <= REAP_US / 6) return;
    this.tellEntry(news);
  }

  /** Applies a table entry received from another node. Returns true if the entry was new. */
  private takeEntry(news: EntryNews, bulk: boolean): boolean {
    this.tableTime = Math.max(this.tableTime, news.time);
    const { networkId, table, key, node: owner, value, time } = news;
    if (!this.networks.has(networkId) || owner === this.name) return false;
    if (!this.attachments.isIn(owner, networkId)) return false;
    const path = pathOf({ networkId, table, key });
    const known = this.entries.get(path);
    if (known && known.time >= time) return false;
    const gone = news.op === 'delete';
    // Don't accept an expired tombstone (deletion marker) from a peer that hasn't removed its copy yet.
    if (!known && gone && (!bulk || news.residualUs <= 0)) return false;
    const age = REAP_US - news.residualUs;
    const deletedAt = gone ? this.runtime.now - age : undefined;
    this.entries.set(path, { networkId, table, key, owner, value, time, deletedAt });
    if (gone) this.armReap();
    const wasThere = known !== undefined && known.deletedAt === undefined;
    if (gone && !wasThere) return true;
    const op = gone ? 'delete' : wasThere ? 'update' : 'create';
    this.options.listener.onEntry({ op, table, networkId, key, value, owner });
    return true;
  }

  /** Deletes the entries of a node that has left a network, and broadcasts the deletions. */
  buryEntries(owner: string, networkId: string): void {
    for (const [path, entry] of this.entriesOf(owner)) {
      if (entry.networkId !== networkId) continue;
      if (entry.deletedAt !== undefined) continue;
      this.bury(path, entry, entry.time);
      const { table, key, value } = entry;
      this.options.listener.onEntry({ op: 'delete', table, networkId, key, value, owner });
    }
  }

  /** The entries that a node owns, with their paths. */
  private entriesOf(owner: string): [string, TableEntry][] {
    const { entries } = this;
    const found: [string, TableEntry][] = [];
    for (const entry of entries.own.values())
      if (entry.owner === owner) found.push([pathOf(entry), entry]);
    const path = entries.base?.keys[this.db.baseline!.members.positions.get(owner) ?? -1];
    const shared = path === undefined || entries.own.has(path) ? undefined : entries.get(path);
    return shared ? [[path!, shared], ...found] : found;
  }

  dropEntries(owner: string): void {
    for (const [path, entry] of this.entriesOf(owner)) {
      this.entries.delete(path);
      if (entry.deletedAt !== undefined) continue;
      const { table, networkId, key, value } = entry;
      this.options.listener.onEntry({ op: 'delete', table, networkId, key, value, owner });
    }
  }

  private armReap(): void {
    this.reapTimer ??= this.runtime.setRoutineTimer(REAP_US, this, 'reap');
  }

  private reap(): void {
    this.reapTimer = undefined;
    let earliest = Infinity;
    for (const [path, { deletedAt }] of this.entries.own) {
      if (deletedAt === undefined) continue;
      if (deletedAt + REAP_US <= this.runtime.now) this.entries.delete(path);
      else earliest = Math.min(earliest, deletedAt + REAP_US);
    }
    if (earliest < Infinity)
      this.reapTimer = this.runtime.setRoutineTimer(earliest - this.runtime.now, this, 'reap');
  }

  // --- bulk sync
  sendBulkSync(peer: Member, unsolicited: boolean): void {
    const networks = [...this.networks.keys()].filter((networkId) =>
      this.attachments.isIn(peer.name, networkId),
    );
    if (networks.length === 0) return;
    const entries: EntryNews[] = [];
    const mask = networks.includes(this.db.baseline?.networkId ?? '')
      ? this.entries.mask()
      : undefined;
    let bytes = 100;
    if (mask) bytes += BASELINE_ENTRY_BYTES * (this.entries.size - this.entries.own.size);
    for (const entry of this.entries.own.values()) {
      if (!networks.includes(entry.networkId)) continue;
      const news = this.newsOf(entry);
      entries.push(news);
      bytes += newsBytes(news);
    }
    this.options.transport.send(peer.address, 'bulk sync', bytes, {
      kind: 'bulk-sync',
      node: this.name,
      unsolicited,
      networks,
      entries,
      mask,
      time: this.tableTime,
    });
  }

  merge({ time, mask, entries }: GossipMessage & { kind: 'bulk-sync' }): void {
    this.tableTime = Math.max(this.tableTime, time);
    if (mask)
      for (const entry of this.entries.keptBy(mask)) this.takeEntry(this.newsOf(entry), true);
    for (const news of entries) this.takeEntry(news, true);
  }
}
