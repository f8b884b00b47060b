/**
 * Gossip on one node: connects networkdb (gossip/) to the LAN and to the engine's networking. As in libnetwork's
 * `agent.go`, the node picks a new 12-digit gossip name on every start, joins the tables of each network
 * separately, and sends a leave message when it leaves the swarm or its daemon stops.
 */
import type { Envelope, GossipScreen, ProtocolRecord } from '../../api/index.ts';
import type { Mask, Runtime } from '../../lib/base/index.ts';
import type { EndpointTables, NetworkController, TableName } from '../../docker/engine/index.ts';
import {
  describeGossip,
  NetworkDb,
  type Baseline,
  type EntryEvent,
  type GossipListener,
  type GossipMessage,
  type GossipStep,
  type GossipTransport,
} from '../../cluster/gossip/index.ts'; // deferred

/** memberlist's `TCPTimeout`. */
const DIAL_TIMEOUT_US = 10_000_000;

/** The LAN interface that gossip needs (sim/node/lan.ts). */
export interface GossipLan {
  post(envelope: Envelope): void;
}

const TABLES: readonly string[] = ['endpoint_table', 'overlay_peer_table'];

export class GossipAgent implements GossipTransport, GossipListener, EndpointTables {
  private readonly runtime: Runtime;
  private readonly lan: GossipLan;
  private readonly networks: NetworkController;
  /** The gossip state that a large swarm starts with. The node contacts no peers while it is pending. */
  private baseline: Baseline | 'pending' | undefined;
  private db: NetworkDb | undefined;
  private fanout: number | undefined;
  private remotes: readonly string[] = [];
  /** The address that this node advertises. */
  private address = '';

  constructor(
    runtime: Runtime,
    lan: GossipLan,
    networks: NetworkController,
    baseline?: Baseline | 'pending',
  ) {
    this.runtime = runtime;
    this.lan = lan;
    this.networks = networks;
    this.baseline = baseline;
  }

  /**
   * Starts gossip once the node is in a swarm. The others will send to `address`, whether or not it is this
   * node's. `remotes` are manager addresses to join through, without ports.
   */
  start(address: string, remotes: readonly string[]): void {
    if (this.db) return this.join(remotes);
    this.address = address;
    let name = '';
    for (const byte of this.runtime.random('gossip/names').bytes(6))
      name += byte.toString(16).padStart(2, '0');
    const { runtime } = this;
    this.db = new NetworkDb({ runtime, transport: this, listener: this, name, address });
    if (this.baseline !== 'pending') this.db.baseline = this.baseline;
    if (this.fanout) this.setFanout(this.fanout);
    this.db.start();
    this.networks.connectTables(this);
    this.join(remotes);
    if (!this.baseline) runtime.setTimer(DIAL_TIMEOUT_US, this, 'first', this.db);
  }

  /** Logs a "Failed to join" error if this node is still the only member of its gossip cluster. */
  wake(tag: string, db: unknown): void {
    const peers = this.remotes.filter((address) => address !== this.address);
    if (db !== this.db || this.db?.memberlist.members.size !== 1 || peers.length === 0) return;
    const causes = peers.map(
      (peer) => `\t* Failed to join ${peer}:7946: dial tcp ${peer}:7946: i/o timeout\n`,
    );
    const errors = `${peers.length} ${peers.length > 1 ? 'errors' : 'error'} occurred:\n${causes.join('')}\n`;
    if (tag === 'first')
      this.runtime.log(
        'error',
        'Error in joining gossip cluster: join will be retried in background',
        { error: `could not join node to memberlist: ${errors}` },
      );
    else
      this.runtime.log(
        'error',
        `Failed to join memberlist [${peers.join(' ')}] on retry: ${errors}`,
      );
    this.runtime.setTimer(DIAL_TIMEOUT_US, this, 'retry', db);
  }

  /** Sets the managers to contact; they are retried every second until one responds. */
  join(remotes: readonly string[]): void {
    this.remotes = remotes;
    if (remotes.length > 0 && this.baseline !== 'pending') this.db?.join(remotes);
  }

  /** Loads the initial gossip state that all nodes of a large swarm share, then starts contacting peers. */
  converge(baseline: Baseline): void {
    this.baseline = baseline;
    this.db?.converge(baseline);
    this.join(this.remotes);
  }

  setFanout(peers: number): void {
    this.fanout = peers;
    if (this.db) this.db.memberlist.fanout = peers;
  }

  fireProbe(address: string | undefined): void {
    const list = this.db?.memberlist;
    const target = list?.living().findLast((member) => member.address === address);
    if (target || !address) list?.prober.fire(target);
  }

  fireSuspicion(address: string | undefined): void {
    const list = this.db?.memberlist;
    for (const member of list?.living() ?? [])
      if (!address || member.address === address) list!.onSuspicionEnd(member.name);
  }

  /** Leaves the gossip cluster; the other nodes find out within a second. */
  stop(): void {
    this.networks.connectTables(undefined);
    this.db?.leave();
    this.db = undefined;
  }

  /** Handles a message on channel `gossip`. */
  receive(from: string, payload: unknown): void {
    this.db?.receive(from, payload as GossipMessage);
  }

  /** The node's copy of networkdb; undefined while it is not in a swarm. */
  get tables(): NetworkDb | undefined {
    return this.db;
  }

  screen(): GossipScreen | undefined {
    if (!this.db) return undefined;
    const members = this.db.memberlist.members.values();
    const { notable } = this.db.memberlist.prober;
    return {
      ...(notable && {
        probe: {
          target: notable.address,
          helpers: notable.helpers.map(({ address }) => address),
          ackedBy: notable.ackedBy,
        },
      }),
      members: members.map(({ name, address, state, incarnation }) => ({
        name,
        address,
        state,
        incarnation,
      })),
    };
  }

  /** Values that change whenever the gossip state shown on the page (`screen`) changes. */
  revision(): unknown[] {
    const list = this.db?.memberlist;
    const probe = list?.prober.notable;
    return [
      this.db,
      list?.members.size,
      list?.roster.records(),
      probe,
      probe?.helpers,
      probe?.ackedBy,
    ];
  }

  // --- calls from gossip

  send(to: string, label: string, bytes: number, message: GossipMessage): void {
    // A failure in a large swarm causes millions of updates, too many to describe.
    const isFlood = this.baseline && 'news' in message && message.news.length > 0;
    const content = isFlood ? undefined : describeGossip(message, label, this);
    this.lan.post({ to, channel: 'gossip', label, content, bytes, payload: message });
  }

  /** Gossip names are random, so descriptions identify a member by its address. */
  nameOf(member: string): string {
    return this.db?.memberlist.members.get(member)?.address ?? member;
  }

  onStep(step: GossipStep): void {
    if (this.baseline) return;
    const record: ProtocolRecord = { kind: 'protocol', step };
    this.runtime.report(record);
  }

  onEntry(event: EntryEvent): void {
    if (!this.db || !TABLES.includes(event.table)) return;
    const { op, networkId, key, value } = event;
    this.networks.onRecord({ op, table: event.table as TableName, networkId, key, value });
  }

  onBaseline({ networkId, values }: Baseline, except: Mask): void {
    if (this.db) this.networks.overlays.onPeers(networkId, values, except);
  }

  onNode(event: 'join' | 'leave' | 'failed', name: string, address: string): void {
    // Don't log membership changes in a large swarm, where every node would report every change.
    if (this.baseline) return;
    this.runtime.log(
      'info',
      `Node ${name}/${address}, ${event === 'join' ? 'joined' : 'left'} gossip cluster`,
    );
  }

  // --- calls from the engine's networking

  joinNetwork(networkId: string): void {
    this.db?.joinNetwork(networkId);
  }

  leaveNetwork(networkId: string): void {
    this.db?.leaveNetwork(networkId);
  }

  create(table: TableName, networkId: string, key: string, value: unknown): void {
    this.db?.tables.createEntry(table, networkId, key, value);
  }

  update(table: TableName, networkId: string, key: string, value: unknown): void {
    this.db?.tables.updateEntry(table, networkId, key, value);
  }

  remove(table: TableName, networkId: string, key: string): void {
    this.db?.tables.deleteEntry(table, networkId, key);
  }

  peers(networkId: string): readonly { readonly name: string; readonly address: string }[] {
    return this.db?.peersOf(networkId) ?? [];
  }
}
