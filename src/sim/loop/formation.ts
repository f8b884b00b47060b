/**
 * Swarm formation at the start of a run (`Scenario.managers`). The nodes run the same commands that an
 * administrator would. In a large cluster, gossip takes a shortcut: all nodes start from a shared, already
 * converged state (cluster/gossip/baseline.ts).
 */
import { isLarge, locationOf, type Input, type Node } from '../../api/index.ts';
import { SECOND_US, decodeUtf8, deepFreeze, encodeUtf8 } from '../../lib/base/index.ts';
import type { NodeOutput } from './entry.ts';
import { nodeAddress } from './scenario.ts';

const STAGES = ['init', 'managers', 'workers', 'list', 'labels', 'report', 'baseline'] as const;
const ID_PREFIX = 'formation-';
/** Workers join evenly over this time, so that their probes and heartbeats don't all coincide. */
const JOINING_US = 2 * SECOND_US;
/**
 * The minimum time between requests to the leader. The leader commits one write at a time. If requests came faster
 * than this, they would queue and time out.
 */
const MIN_GAP_US = 5000;
/** The time that the last node needs to set up its ingress network, in any Docker version. */
const SETTLING_US = 1.5 * SECOND_US;
/** Every node takes an address on the ingress network, so a large swarm needs more than the default /24. */
const ADDRESS_POOL = '--default-addr-pool 10.0.0.0/8 --default-addr-pool-mask-length 16';

/** An input for the node with this index. */
interface Order {
  readonly node: number;
  readonly input: Input;
}

export class Formation {
  private readonly nodes: number;
  private readonly managers: number;
  /** When `next` must be called; Infinity while waiting for commands or API requests to end. */
  dueAt = 0;
  /** The number of nodes that have joined the swarm. */
  joined = 0;
  private stage = -1;
  /** The node inputs still to be sent in the current stage of forming the swarm, in reverse order. */
  private orders: Order[] = [];
  /** The output of each running command or API request, by its ID. */
  private readonly running = new Map<string, string>();
  private lastId = 0;
  private records: readonly Node[] = [];
  private tokens: readonly string[] = [];
  private readonly reports: unknown[] = [];

  constructor(nodes: number, managers: number) {
    this.nodes = nodes;
    this.managers = managers;
  }

  get isOver(): boolean {
    return STAGES[this.stage] === 'baseline';
  }

  /** Returns the node inputs, such as `docker swarm join` commands, that are due at `now`. */
  next(now: number): Order[] {
    while (this.orders.length === 0 && !this.isOver)
      this.orders = this.ordersOf(STAGES[++this.stage]!).reverse();
    const stage = STAGES[this.stage];
    const inTurn = stage === 'managers' || stage === 'workers' || stage === 'labels';
    const orders = this.orders.splice(inTurn ? -1 : 0).reverse();
    for (const { input } of orders) if (idOf(input) !== '') this.running.set(idOf(input), '');
    if (stage !== 'managers' && this.orders.length > 0)
      this.dueAt = now + Math.max(MIN_GAP_US, Math.floor(JOINING_US / this.nodes));
    else this.dueAt = this.running.size > 0 ? Infinity : now;
    return orders;
  }

  /** Adds a node's records to the initial gossip state that all nodes will share. */
  addReport(report: unknown): void {
    this.reports.push(report);
  }

  /**
   * Handles a node's output at virtual time `at`. Returns false if it isn't from one of the commands that
   * form the swarm.
   */
  take(output: NodeOutput, at: number): boolean {
    const id = idOf(output);
    const text = this.running.get(id);
    if (text === undefined) return false;
    if (output.kind === 'exec-output') this.running.set(id, text + output.data);
    else if (output.kind === 'api-data') this.running.set(id, text + decodeUtf8(output.data));
    else if (output.kind === 'api-head')
      check(output.head.status === 200, `status ${output.head.status}`);
    else {
      if (output.kind === 'exec-exit') {
        check(output.exitCode === 0, text.trim());
        this.joined++;
      }
      this.end(id, text, at);
    }
    return true;
  }

  private end(id: string, text: string, at: number): void {
    this.running.delete(id);
    const stage = STAGES[this.stage];
    if (stage === 'init') this.tokens = text.trim().split('\n').slice(-2);
    if (stage === 'list') this.records = JSON.parse(text) as Node[];
    if (this.running.size > 0 || this.dueAt < Infinity) return;
    const wasLastJoin = this.joined === this.nodes && this.records.length === 0;
    this.dueAt = at + (wasLastJoin ? SETTLING_US : 0);
  }

  private ordersOf(stage: (typeof STAGES)[number]): Order[] {
    const all = Array.from({ length: this.nodes }, (_, node) => node);
    const join = (token: string | undefined) => (node: number) =>
      this.command(node, `docker swarm join --token ${token} ${nodeAddress(1)}:2377`);
    if (!isLarge(this.nodes) && (stage === 'report' || stage === 'baseline')) return [];
    switch (stage) {
      case 'init': {
        const pool = isLarge(this.nodes) ? ` ${ADDRESS_POOL}` : '';
        const init = `docker swarm init --advertise-addr eth0${pool}`;
        const token = 'docker swarm join-token -q';
        return [this.command(0, `${init} && ${token} manager && ${token} worker`)];
      }
      case 'managers':
        return all.slice(1, this.managers).map(join(this.tokens[0]));
      case 'workers':
        return all.slice(this.managers).map(join(this.tokens[1]));
      case 'list':
        return [this.request('GET', '/nodes')];
      case 'labels':
        return this.records
          .filter(({ Description }) => Description.Hostname)
          .map((record) => this.label(record));
      case 'report':
        return all.map((node) => ({ node, input: { kind: 'gossip-report' } }));
      case 'baseline': {
        const input: Input = { kind: 'gossip-baseline', reports: deepFreeze(this.reports) };
        return all.map((node) => ({ node, input }));
      }
    }
  }

  /**
   * Sets a node's `zone` and `rack` labels. A `docker node update` for each node would take
   * minutes of virtual time.
   */
  private label({ ID, Version, Spec, Description }: Node): Order {
    const { zone, rack } = locationOf(
      Number(Description.Hostname.slice('node'.length)),
      this.nodes,
    );
    const spec = JSON.stringify({ ...Spec, Labels: { rack: String(rack), zone } });
    return this.request('POST', `/nodes/${ID}/update?version=${Version.Index}`, spec);
  }

  private command(node: number, command: string): Order {
    return { node, input: { kind: 'exec', exec: ID_PREFIX + ++this.lastId, command, stdin: '' } };
  }

  /** An Engine API request to the first manager. */
  private request(method: string, path: string, body = ''): Order {
    const headers = { 'content-type': 'application/json' };
    const request = { method, path, headers, body: encodeUtf8(body) };
    return { node: 0, input: { kind: 'api-request', call: ID_PREFIX + ++this.lastId, request } };
  }
}

/** The ID of the command or API request that an input or output belongs to; '' if there is none. */
function idOf(event: Input | NodeOutput): string {
  return 'exec' in event ? event.exec : 'call' in event ? event.call : '';
}

function check(succeeded: boolean, error: string): void {
  if (!succeeded) throw new Error(`The swarm could not be formed: ${error}`);
}
