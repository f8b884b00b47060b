/**
 * Tables shared by the nodes on a network: libnetwork's networkdb (`networkdb.go`, `delegate.go`,
 * `broadcast.go`, `cluster.go`, `event_delegate.go`) on top of memberlist. One Lamport clock orders joins and
 * leaves, and another orders table changes. Each entry has one owner and is known only to the nodes on its
 * network.
 *
 * Differences from networkdb: the caller chooses the node's name, and tombstones are reaped by a single timer
 * set for the earliest one. In a large swarm (baseline.ts), a node that joins a network syncs with three of the
 * nodes on it instead of all, and doesn't gossip about the baseline's members when it learns of them.
 */
import { SECOND_US, SharedMap } from '../../lib/base';
import type { Mask, RandomStream, Runtime, TimerHandle, Wakeable } from '../../lib/base';
import { Attachments } from './attachments';
import { pathOf, type Baseline, type NodeReport } from './baseline';
import { BroadcastQueue } from './broadcast-queue';
import { LAN_CONFIG } from './config';
import { PACKET_BYTES_MAX } from './formulas';
import { Memberlist, type MemberDelegate } from './memberlist';
import {
  newsBytes,
  type ClusterNews,
  type ClusterState,
  type EntryNews,
  type GossipMessage,
  type GossipTransport,
  type NetworkAttachmentRecord,
  type TableEntry,
} from './messages';
import { isGone, type Member } from './roster';

/** A table change made by another node. */
export interface EntryEvent {
  readonly op: 'create' | 'update' | 'delete';
  readonly table: string;
  readonly networkId: string;
  readonly key: string;
  readonly value: unknown;
  readonly owner: string;
}

export interface GossipListener {
  onEntry(event: EntryEvent): void;
  /**
   * Called when the node learns the initial table entries that all nodes of a large swarm share, other than
   * those in `except`.
   */
  onBaseline?(baseline: Baseline, except: Mask): void;
  /**
   * Called when a node joins or leaves. `failed` means that it was declared dead, and `leave` that it left
   * gracefully.
   */
  onNode(event: 'join' | 'leave' | 'failed', name: string, address: string): void;
}

export interface GossipOptions {
  readonly runtime: Runtime;
  readonly transport: GossipTransport;
  readonly listener: GossipListener;
  /** 12 hexadecimal digits, unique for each start of the daemon. */
  readonly name: string;
  /** LAN address. */
  readonly address: string;
}

interface OwnNetwork {
  readonly queue: BroadcastQueue<EntryNews>;
  inSync: boolean;
}

/** The lifetime of a tombstone. */
const REAP_US = 1800 * SECOND_US;
const RECONNECT_US = SECOND_US;
/** networkdb `nodeReapInterval`: a dead node is dropped after this time. */
const NODE_REAP_US = 24 * 3600 * SECOND_US;
/** The interval between attempts to rejoin the cluster (networkdb's `rejoinClusterInterval`). */
const REJOIN_US = 60 * SECOND_US;
const GOODBYE_US_MAX = SECOND_US;
/** The number of peers that a node of a large swarm syncs with at one time. */
const SYNC_PEERS = 3;
/** The size on the wire of each table entry in a large swarm's shared initial state. */
const BASELINE_ENTRY_BYTES = 256;

export class NetworkDb implements MemberDelegate, Wakeable {
  readonly memberlist: Memberlist;
  /**
   * The initial gossip state that all nodes of a large swarm share. Messages carry only the differences from
   * it.
   */
  baseline: Baseline | undefined;
  private readonly random: RandomStream;
  private networkTime = 0;
  private tableTime = 0;
  /** Keyed by "network/table/key". */
  private readonly entries = new SharedMap<TableEntry>();
  private readonly attachments: Attachments;
  private readonly own = new Map<string, OwnNetwork>();
  /** The node that most recently joined from each address. */
  private readonly hosts = new SharedMap<string>();
  /** Nodes that were declared dead, by name. They are retried every second for a day. */
  private readonly failed = new Map<string, Member>();
  /** Nodes that announced that they are leaving. */
  private readonly goodbyes = new Set<string>();
  private bootstrap: readonly string[] = [];
  private reconnectTimer: TimerHandle | undefined;
  private reapTimer: TimerHandle | undefined;
  private tableTimer: TimerHandle | undefined;

  constructor(private readonly options: GossipOptions) {
    this.random = options.runtime.random('networkdb');
    this.memberlist = new Memberlist(options, this);
    this.attachments = new Attachments(this.memberlist.roster, this.random);
  }

  get name(): string {
    return this.options.name;
  }

  private get runtime(): Runtime {
    return this.options.runtime;
  }

  // --- starting and stopping
  start(): void {
    this.memberlist.start();
    this.runtime.setTimer(this.random.below(LAN_CONFIG.pushPullIntervalUs), this, 'bulk-sync');
  }

  /**
   * Joins the gossip cluster by trying these addresses until one responds. They are tried again whenever this
   * node has no peers.
   */
  join(addresses: readonly string[]): void {
    this.bootstrap = addresses;
    this.rejoin();
  }

  private rejoin(): void {
    if (!this.memberlist.isRunning) return;
    const { address: own } = this.options;
    const others = this.bootstrap.filter((address) => address !== own);
    const reached = others.some((address) => this.isReached(address));
    if (!reached) for (const address of others) this.memberlist.contact(address);
    const alone = !reached && others.length > 0;
    this.runtime.setTimer(alone ? RECONNECT_US : REJOIN_US, this, 'rejoin');
  }

  private isReached(address: string): boolean {
    const member = this.memberlist.members.get(this.hosts.get(address) ?? '');
    return member?.address === address && !isGone(member);
  }

  /** Announces to all nodes that this one is leaving, then stops gossiping within a second. */
  leave(): void {
    const time = ++this.networkTime;
    this.memberlist.broadcast('', { news: 'node-leave', node: this.name, time });
    this.memberlist.leave();
    this.runtime.setTimer(GOODBYE_US_MAX, this, 'stop');
  }

  stop(): void {
    this.memberlist.stop();
  }

  receive(from: string, message: GossipMessage): void {
    if (message.kind === 'push-pull') this.learnBaseline(message.state);
    this.memberlist.receive(from, message);
  }

  wake(tag: string): void {
    if (tag === 'stop') return this.stop();
    if (!this.memberlist.isRunning) return;
    if (tag === 'bulk-sync') this.bulkSyncOne();
    else if (tag === 'reconnect') this.reconnect();
    else if (tag === 'rejoin') this.rejoin();
    else if (tag === 'reap') this.reap();
    else this.gossipTables();
  }

  // --- the shared baseline
  /**
   * Returns this node's part of a large swarm's shared initial gossip state; undefined if the node isn't on
   * the ingress network yet.
   */
  report(): NodeReport | undefined {
    const [entry] = this.entries.values();
    const attachment = entry && this.attachments.get(this.name, entry.networkId);
    const member = this.memberlist.members.get(this.name)!.record;
    return attachment && { member, attachment, entry };
  }

  /** Loads all of a large swarm's shared initial state, as if gossip had already converged. */
  converge(baseline: Baseline): void {
    this.baseline = baseline;
    this.memberlist.queue.clear();
    this.adoptMembers(baseline, [], []);
    this.adoptEntries([]);
  }

  /**
   * Lets a new or restarted node learn a large swarm's initial members from the first peer that it contacts.
   */
  private learnBaseline({ memberMask, attachmentMask = [] }: ClusterState): void {
    if (!memberMask || !this.baseline || this.hosts.base || !this.memberlist.isRunning) return;
    this.adoptMembers(this.baseline, memberMask, attachmentMask);
    for (const networkId of this.own.keys()) this.syncNetwork(networkId);
    // Gossip the entries that this node wrote while it had no peers.
    for (const entry of this.entries.values())
      if (entry.owner === this.name) this.tellEntry(this.newsOf(entry));
  }

  private adoptMembers(baseline: Baseline, exceptMembers: Mask, exceptAttachments: Mask): void {
    this.memberlist.roster.adopt(baseline.members, exceptMembers);
    this.attachments.adopt(baseline, exceptAttachments);
    this.hosts.adopt(baseline.hosts);
  }

  private adoptEntries(except: Mask): void {
    const { baseline, entries, attachments } = this;
    if (!baseline || entries.base || !this.hosts.base || !this.own.has(baseline.networkId)) return;
    entries.adopt(baseline.entries, except);
    this.options.listener.onBaseline?.(baseline, entries.mask()!);
    for (const { node, networkId } of attachments.byNode.keptBy(except).flat())
      if (!attachments.isIn(node, networkId)) this.dropEntries(node);
  }

  // --- networks
  joinNetwork(networkId: string): void {
    if (this.own.has(networkId)) return;
    const time = ++this.networkTime;
    this.attachments.set({ node: this.name, networkId, time, leaving: false });
    this.own.set(networkId, { queue: new BroadcastQueue<EntryNews>(), inSync: false });
    const node = this.name;
    this.tellNetwork({ news: 'network-join', node, networkId, time });
    this.syncNetwork(networkId);
    this.own.get(networkId)!.inSync = true;
  }

  private syncNetwork(networkId: string): void {
    for (const peer of this.attachments.sample(networkId, SYNC_PEERS))
      this.sendBulkSync(peer, true);
  }

  /** Leaves a network and drops all of its entries locally. */
  leaveNetwork(networkId: string): void {
    if (!this.own.delete(networkId)) return;
    const time = ++this.networkTime;
    this.attachments.set({ node: this.name, networkId, time, leaving: true });
    const node = this.name;
    this.tellNetwork({ news: 'network-leave', node, networkId, time });
    if (networkId === this.baseline?.networkId) this.entries.adopt(undefined);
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

  private tellNetwork(news: ClusterNews & { readonly networkId: string }): void {
    this.memberlist.broadcast(`network ${news.networkId} ${news.node}`, news);
  }

  /** All live nodes on the network, this one first. */
  peersOf(networkId: string): { readonly name: string; readonly address: string }[] {
    const { name, address } = this.options;
    const own = this.own.has(networkId) ? [{ name, address }] : [];
    return [...own, ...this.attachments.peers(networkId)];
  }

  /**
   * Nodes that were declared dead. They stay here for a day, while memberlist forgets them after half a
   * minute.
   */
  get lostMembers(): readonly Member[] {
    return [...this.failed.values()];
  }

  /** This node's entry and tombstone counts for each of its networks. */
  holdings(): { readonly id: string; readonly entries: number; readonly tombstones: number }[] {
    const counts = new Map([...this.own.keys()].map((id) => [id, { entries: 0, tombstones: 0 }]));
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
    if (!this.own.has(networkId)) return;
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
    const network = this.own.get(news.networkId);
    if (!network || this.attachments.peerCount(news.networkId) === 0) return;
    network.queue.add(pathOf(news), news, newsBytes(news));
    this.tableTimer ??= this.runtime.setTimer(this.memberlist.untilTick(), this, 'tables');
  }

  private gossipTables(): void {
    this.tableTimer = undefined;
    let more = false;
    for (const [networkId, { queue }] of this.own) {
      const peers = this.attachments.peerCount(networkId);
      if (peers === 0) continue;
      const { messages, bytes } = queue.take(peers + 1, PACKET_BYTES_MAX);
      if (messages.length === 0) continue;
      // All recipients in one gossip tick get the same message, which counts as one transmission.
      const label = `${messages[0]!.table === 'endpoint_table' ? 'endpoint' : 'peer'} news`;
      const message: GossipMessage = { kind: 'news', news: messages };
      for (const { address } of this.attachments.pick(networkId, this.memberlist.fanout))
        this.options.transport.send(address, label, 40 + bytes, message);
      if (queue.size > 0) more = true;
    }
    if (more) this.tableTimer = this.runtime.setTimer(this.memberlist.untilTick(), this, 'tables');
  }

  // --- incoming gossip updates
  onNews(news: ClusterNews | EntryNews): void {
    if (news.news === 'entry') {
      if (this.takeEntry(news, false)) this.rebroadcast(news);
      return;
    }
    if (news.node === this.name) return;
    this.networkTime = Math.max(this.networkTime, news.time);
    if (news.news === 'network-join' || news.news === 'network-leave') {
      const leaving = news.news === 'network-leave';
      if (this.takeAttachment({ ...news, leaving })) this.tellNetwork(news);
    } else if (this.memberlist.members.has(news.node) && !this.goodbyes.has(news.node)) {
      this.goodbyes.add(news.node);
      this.forget(news.node);
      this.memberlist.broadcast('', news);
    }
  }

  /** Applies a node's update about its networks. Returns false if it is stale. */
  private takeAttachment(record: NetworkAttachmentRecord): boolean {
    const { node, networkId, time, leaving } = record;
    if (node === this.name) return false;
    const known = this.attachments.get(node, networkId);
    if (known && known.time >= time) return false;
    if (!known && leaving) return false;
    this.attachments.set(record);
    if (leaving) this.buryEntries(node, networkId);
    return true;
  }

  private rebroadcast(news: EntryNews): void {
    if (this.own.get(news.networkId)?.inSync !== true) return;
    if (news.op === 'delete' && news.residualUs <= REAP_US / 6) return;
    this.tellEntry(news);
  }

  /** Applies a table entry received from another node. Returns true if the entry was new. */
  private takeEntry(news: EntryNews, bulk: boolean): boolean {
    this.tableTime = Math.max(this.tableTime, news.time);
    const { networkId, table, key, node: owner, value, time } = news;
    if (!this.own.has(networkId) || owner === this.name) return false;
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
  private buryEntries(owner: string, networkId: string): void {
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
    for (const pair of entries.own) if (pair[1].owner === owner) found.push(pair);
    const path = entries.base?.keys[this.baseline!.members.positions.get(owner) ?? -1];
    const shared = path === undefined || entries.own.has(path) ? undefined : entries.get(path);
    return shared ? [[path!, shared], ...found] : found;
  }

  private dropEntries(owner: string): void {
    for (const [path, entry] of this.entriesOf(owner)) {
      this.entries.delete(path);
      if (entry.deletedAt !== undefined) continue;
      const { table, networkId, key, value } = entry;
      this.options.listener.onEntry({ op: 'delete', table, networkId, key, value, owner });
    }
  }

  private armReap(): void {
    this.reapTimer ??= this.runtime.setTimer(REAP_US, this, 'reap');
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
      this.reapTimer = this.runtime.setTimer(earliest - this.runtime.now, this, 'reap');
  }

  // --- members
  onMemberJoin(member: Member): void {
    this.goodbyes.delete(member.name);
    // If the node was considered dead until now, request its networks and entries.
    if (this.failed.delete(member.name)) this.memberlist.contact(member.address);
    // If the same host has rejoined under a new name, forget its previous name.
    const former = this.memberlist.members.get(this.hosts.get(member.address) ?? '');
    if (former?.address === member.address && former !== member) this.forget(former.name);
    this.hosts.set(member.address, member.name);
    for (const [name, { address }] of this.failed)
      if (address === member.address) this.failed.delete(name);
    this.options.listener.onNode('join', member.name, member.address);
  }

  onMemberLeave(member: Member, left: boolean): void {
    const { name, address } = member;
    this.forget(name);
    this.options.listener.onNode(left ? 'leave' : 'failed', name, address);
    if (left) return;
    this.failed.set(name, member);
    this.reconnectTimer ??= this.runtime.setTimer(RECONNECT_US, this, 'reconnect');
  }

  /** Removes a node's table entries and network memberships. */
  private forget(name: string): void {
    this.attachments.forget(name);
    this.dropEntries(name);
  }

  /** Tries to reconnect to one of the dead nodes. */
  private reconnect(): void {
    this.reconnectTimer = undefined;
    if (this.failed.size === 0) return;
    const candidates = [...this.failed.values()];
    this.memberlist.contact(this.random.pick(candidates).address);
    for (const { name, changedAt } of candidates) {
      if (this.runtime.now - changedAt <= NODE_REAP_US) break;
      this.failed.delete(name);
    }
    this.reconnectTimer = this.runtime.setTimer(RECONNECT_US, this, 'reconnect');
  }

  // --- push/pull
  localState(): ReturnType<MemberDelegate['localState']> {
    const { byNode } = this.attachments;
    const attachments: NetworkAttachmentRecord[] = [];
    for (const records of byNode.own.values()) attachments.push(...records);
    return { attachments, attachmentMask: byNode.mask(), time: this.networkTime };
  }

  mergeState(state: ClusterState): void {
    this.networkTime = Math.max(this.networkTime, state.time);
    const before = new Map<string, number>();
    const kept = state.attachmentMask ? this.attachments.byNode.keptBy(state.attachmentMask) : [];
    for (const record of state.attachments.concat(...kept)) {
      const owner = this.memberlist.members.get(record.node);
      if (!owner || isGone(owner) || owner.name === this.name) continue;
      if (this.takeAttachment(record) && !record.leaving && this.own.has(record.networkId))
        before.set(record.node, record.time);
    }
    // Request a bulk sync of table entries from the nodes that turned out to share a network with this one.
    for (const name of [...before.keys()].slice(0, this.baseline && SYNC_PEERS)) {
      const member = this.memberlist.members.get(name);
      if (member) this.sendBulkSync(member, true);
    }
  }

  private bulkSyncOne(): void {
    this.runtime.setTimer(LAN_CONFIG.pushPullIntervalUs, this, 'bulk-sync');
    const asked = new Set<string>();
    for (const networkId of this.own.keys()) {
      const nodes = this.attachments.sample(networkId, 1).filter(({ name }) => !asked.has(name));
      if (nodes.length === 0) continue;
      const peer = this.random.pick(nodes);
      asked.add(peer.name);
      this.sendBulkSync(peer, true);
    }
  }

  private sendBulkSync(peer: Member, unsolicited: boolean): void {
    const networks = [...this.own.keys()].filter((networkId) =>
      this.attachments.isIn(peer.name, networkId),
    );
    if (networks.length === 0) return;
    const entries: EntryNews[] = [];
    const mask = networks.includes(this.baseline?.networkId ?? '')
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

  onBulkSync(_from: string, message: GossipMessage & { kind: 'bulk-sync' }): void {
    this.tableTime = Math.max(this.tableTime, message.time);
    for (const networkId of message.networks)
      if (!this.attachments.isIn(message.node, networkId))
        this.attachments.set({ node: message.node, networkId, time: 0, leaving: false });
    if (message.mask) {
      this.adoptEntries(message.mask);
      for (const entry of this.entries.keptBy(message.mask))
        this.takeEntry(this.newsOf(entry), true);
    }
    for (const news of message.entries) this.takeEntry(news, true);
    const member = this.memberlist.members.get(message.node);
    if (message.unsolicited && member) this.sendBulkSync(member, false);
  }
}
