/**
 * Network membership: libnetwork's networkdb (`networkdb.go`, `delegate.go`, `cluster.go`, `event_delegate.go`) on
 * top of memberlist. A Lamport clock orders joins and leaves. The entries of each network are in tables.ts.
 *
 * Differences from networkdb: the caller chooses the node's name. In a large swarm (baseline.ts), a node that
 * joins a network syncs with three of the nodes on it instead of all, and doesn't gossip about the baseline's
 * members when it learns of them.
 */
import { SECOND_US, SharedMap } from '../../lib/base/index.ts';
import type { Mask, RandomStream, Runtime, TimerHandle, Wakeable } from '../../lib/base/index.ts';
import { Attachments } from './attachments.ts';
import type { Baseline, NodeReport } from './baseline.ts';
import { LAN_CONFIG } from './config.ts';
import { Memberlist, type MemberDelegate } from './memberlist.ts';
import type {
  ClusterNews,
  ClusterState,
  EntryNews,
  GossipMessage,
  NetworkAttachmentRecord,
} from './messages.ts';
import type { GossipOptions } from './options.ts';
import { isGone, type Member } from './roster.ts';
import { Tables } from './tables.ts';

const RECONNECT_US = SECOND_US;
/** networkdb `nodeReapInterval`: a dead node is dropped after this time. */
const NODE_REAP_US = 24 * 3600 * SECOND_US;
/** The interval between attempts to rejoin the cluster (networkdb's `rejoinClusterInterval`). */
const REJOIN_US = 60 * SECOND_US;
const GOODBYE_US_MAX = SECOND_US;
/** The number of peers that a node of a large swarm syncs with at one time. */
const SYNC_PEERS = 3;

export class NetworkDb implements MemberDelegate, Wakeable {
  private readonly options: GossipOptions;
  readonly memberlist: Memberlist;
  readonly tables: Tables;
  /**
   * The initial gossip state that all nodes of a large swarm share. Messages carry only the differences from
   * it.
   */
  baseline: Baseline | undefined;
  private readonly random: RandomStream;
  private networkTime = 0;
  private readonly attachments: Attachments;
  /** The node that most recently joined from each address. */
  private readonly hosts = new SharedMap<string>();
  /** Nodes that were declared dead, by name. They are retried every second for a day. */
  private readonly failed = new Map<string, Member>();
  /** Nodes that announced that they are leaving. */
  private readonly goodbyes = new Set<string>();
  private bootstrap: readonly string[] = [];
  private reconnectTimer: TimerHandle | undefined;

  constructor(options: GossipOptions) {
    this.options = options;
    this.random = options.runtime.random('networkdb');
    this.memberlist = new Memberlist(options, this);
    this.attachments = new Attachments(this.memberlist.roster, this.random);
    this.tables = new Tables(options, this, this.attachments);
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
    this.runtime.setRoutineTimer(
      this.random.below(LAN_CONFIG.pushPullIntervalUs),
      this,
      'bulk-sync',
    );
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
    this.runtime.setRoutineTimer(alone ? RECONNECT_US : REJOIN_US, this, 'rejoin');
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
    else this.rejoin();
  }

  // --- the shared baseline
  /**
   * Returns this node's part of a large swarm's shared initial gossip state; undefined if the node isn't on
   * the ingress network yet.
   */
  report(): NodeReport | undefined {
    const [entry] = this.tables.entries.values();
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
    for (const networkId of this.tables.networks.keys()) this.syncNetwork(networkId);
    this.tables.announceOwn();
  }

  private adoptMembers(baseline: Baseline, exceptMembers: Mask, exceptAttachments: Mask): void {
    this.memberlist.roster.adopt(baseline.members, exceptMembers);
    this.attachments.adopt(baseline, exceptAttachments);
    this.hosts.adopt(baseline.hosts);
  }

  private adoptEntries(except: Mask): void {
    if (this.baseline && this.hosts.base) this.tables.adopt(this.baseline, except);
  }

  // --- networks
  joinNetwork(networkId: string): void {
    if (this.tables.networks.has(networkId)) return;
    const time = ++this.networkTime;
    this.attachments.set({ node: this.name, networkId, time, leaving: false });
    this.tables.open(networkId);
    const node = this.name;
    this.tellNetwork({ news: 'network-join', node, networkId, time });
    this.syncNetwork(networkId);
    this.tables.networks.get(networkId)!.inSync = true;
  }

  private syncNetwork(networkId: string): void {
    for (const peer of this.attachments.sample(networkId, SYNC_PEERS))
      this.tables.sendBulkSync(peer, true);
  }

  /** Leaves a network and drops all of its entries locally. */
  leaveNetwork(networkId: string): void {
    if (!this.tables.networks.has(networkId)) return;
    const time = ++this.networkTime;
    this.attachments.set({ node: this.name, networkId, time, leaving: true });
    const node = this.name;
    this.tellNetwork({ news: 'network-leave', node, networkId, time });
    this.tables.close(networkId);
  }

  private tellNetwork(news: ClusterNews & { readonly networkId: string }): void {
    this.memberlist.broadcast(`network ${news.networkId} ${news.node}`, news);
  }

  /** All live nodes on the network, this one first. */
  peersOf(networkId: string): { readonly name: string; readonly address: string }[] {
    const { name, address } = this.options;
    const own = this.tables.networks.has(networkId) ? [{ name, address }] : [];
    return [...own, ...this.attachments.peers(networkId)];
  }

  /**
   * Nodes that were declared dead. They stay here for a day, while memberlist forgets them after half a
   * minute.
   */
  get lostMembers(): readonly Member[] {
    return [...this.failed.values()];
  }

  // --- incoming gossip updates
  onNews(news: ClusterNews | EntryNews): void {
    if (news.news === 'entry') return this.tables.onNews(news);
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
    if (leaving) this.tables.buryEntries(node, networkId);
    return true;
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
    this.reconnectTimer ??= this.runtime.setRoutineTimer(RECONNECT_US, this, 'reconnect');
  }

  /** Removes a node's table entries and network memberships. */
  private forget(name: string): void {
    this.attachments.forget(name);
    this.tables.dropEntries(name);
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
    this.reconnectTimer = this.runtime.setRoutineTimer(RECONNECT_US, this, 'reconnect');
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
      if (
        this.takeAttachment(record) &&
        !record.leaving &&
        this.tables.networks.has(record.networkId)
      )
        before.set(record.node, record.time);
    }
    // Request a bulk sync of table entries from the nodes that turned out to share a network with this one.
    for (const name of [...before.keys()].slice(0, this.baseline && SYNC_PEERS)) {
      const member = this.memberlist.members.get(name);
      if (member) this.tables.sendBulkSync(member, true);
    }
  }

  private bulkSyncOne(): void {
    this.runtime.setRoutineTimer(LAN_CONFIG.pushPullIntervalUs, this, 'bulk-sync');
    const asked = new Set<string>();
    for (const networkId of this.tables.networks.keys()) {
      const nodes = this.attachments.sample(networkId, 1).filter(({ name }) => !asked.has(name));
      if (nodes.length === 0) continue;
      const peer = this.random.pick(nodes);
      asked.add(peer.name);
      this.tables.sendBulkSync(peer, true);
    }
  }

  onBulkSync(_from: string, message: GossipMessage & { kind: 'bulk-sync' }): void {
    for (const networkId of message.networks)
      if (!this.attachments.isIn(message.node, networkId))
        this.attachments.set({ node: message.node, networkId, time: 0, leaving: false });
    if (message.mask) this.adoptEntries(message.mask);
    this.tables.merge(message);
    const member = this.memberlist.members.get(message.node);
    if (message.unsolicited && member) this.tables.sendBulkSync(member, false);
  }
}
