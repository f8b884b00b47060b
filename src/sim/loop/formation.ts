/**
 * Swarm formation at the start of a run (`Scenario.managers`). The nodes run the same commands that an
 * administrator would. Only gossip takes a shortcut: all nodes start from a shared, already converged state
 * (cluster/gossip/baseline.ts).
 */
import { RACK_SIZE, locationOf, type Input } from '../../api';
import { SECOND_US, deepFreeze } from '../../lib/base';
import type { NodeOutput } from './entry';
import { nodeAddress, nodeName } from './scenario';

const STAGES = ['init', 'managers', 'workers', 'labels', 'report', 'baseline'] as const;
const EXEC = 'formation-';
/** Workers join evenly over this time, so that their probes and heartbeats don't all coincide. */
const JOINING_US = 2 * SECOND_US;
/** The time that the last node needs to set up its ingress network, in any Docker version. */
const SETTLING_US = 1.5 * SECOND_US;
/** Every node takes an address on the ingress network, so the default /24 would run out. */
const ADDRESS_POOL = '--default-addr-pool 10.0.0.0/8 --default-addr-pool-mask-length 16';

/** An input for the node with this index. */
interface Order {
  readonly node: number;
  readonly input: Input;
}

export class Formation {
  /** When `next` must be called; Infinity while waiting for commands to exit. */
  dueAt = 0;
  /** The number of commands that have exited. */
  done = 0;
  readonly total: number;
  private stage = -1;
  /** The node inputs still to be sent in the current stage of forming the swarm, in reverse order. */
  private orders: Order[] = [];
  /** The output of each running command, by its ID. */
  private readonly running = new Map<string, string>();
  private commands = 0;
  private tokens: readonly string[] = [];
  private readonly reports: unknown[] = [];

  constructor(
    private readonly nodes: number,
    private readonly managers: number,
  ) {
    this.total = nodes + Math.ceil(nodes / RACK_SIZE);
  }

  get isOver(): boolean {
    return STAGES[this.stage] === 'baseline';
  }

  /** Returns the node inputs, such as `docker swarm join` commands, that are due at `now`. */
  next(now: number): Order[] {
    while (this.orders.length === 0) this.orders = this.ordersOf(STAGES[++this.stage]!).reverse();
    const stage = STAGES[this.stage];
    const inTurn = stage === 'managers' || stage === 'workers';
    const orders = this.orders.splice(inTurn ? -1 : 0).reverse();
    for (const { input } of orders) if (input.kind === 'exec') this.running.set(input.exec, '');
    if (stage === 'workers' && this.orders.length > 0)
      this.dueAt = now + Math.floor(JOINING_US / this.nodes);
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
    if (!('exec' in output) || !this.running.has(output.exec)) return false;
    const text = this.running.get(output.exec)!;
    if (output.kind === 'exec-output') {
      this.running.set(output.exec, text + output.data);
      return true;
    }
    if (output.exitCode !== 0) throw new Error(`The swarm could not be formed: ${text.trim()}`);
    this.running.delete(output.exec);
    this.done++;
    const stage = STAGES[this.stage];
    if (stage === 'init') this.tokens = text.trim().split('\n').slice(-2);
    if (this.running.size === 0 && this.dueAt === Infinity)
      this.dueAt = at + (stage === 'labels' ? SETTLING_US : 0);
    return true;
  }

  private ordersOf(stage: (typeof STAGES)[number]): Order[] {
    const all = Array.from({ length: this.nodes }, (_, node) => node);
    const join = (token: string | undefined) => (node: number) =>
      this.command(node, `docker swarm join --token ${token} ${nodeAddress(1)}:2377`);
    switch (stage) {
      case 'init': {
        const init = `docker swarm init --advertise-addr eth0 ${ADDRESS_POOL}`;
        const token = 'docker swarm join-token -q';
        return [this.command(0, `${init} && ${token} manager && ${token} worker`)];
      }
      case 'managers':
        return all.slice(1, this.managers).map(join(this.tokens[0]));
      case 'workers':
        return all.slice(this.managers).map(join(this.tokens[1]));
      case 'labels':
        return all
          .filter((node) => node % RACK_SIZE === 0)
          .map((first) => this.label(all.slice(first, first + RACK_SIZE)));
      case 'report':
        return all.map((node) => ({ node, input: { kind: 'gossip-report' } }));
      case 'baseline': {
        const input: Input = { kind: 'gossip-baseline', reports: deepFreeze(this.reports) };
        return all.map((node) => ({ node, input }));
      }
    }
  }

  /** The command that gives the nodes of one rack their `zone` and `rack` labels. */
  private label(nodes: readonly number[]): Order {
    const { zone, rack } = locationOf(nodes[0]! + 1, this.nodes);
    const names = nodes.map((node) => nodeName(node + 1)).join(' ');
    const update = `docker node update --label-add zone=${zone} --label-add rack=${rack}`;
    return this.command(0, `for name in ${names}; do ${update} $name >/dev/null || exit; done`);
  }

  private command(node: number, command: string): Order {
    return { node, input: { kind: 'exec', exec: EXEC + ++this.commands, command, stdin: '' } };
  }
}
