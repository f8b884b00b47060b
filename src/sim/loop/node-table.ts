/** The simulation loop's list of nodes: their numbers, names and configurations. */
import { Fingerprint, deepFreeze } from '../../lib/base/index.ts';
import type { MachineConfig } from '../../api/index.ts';
import { machineConfig, nodeAddress, nodeName, type Scenario } from './scenario.ts';

/** The simulation loop's record of a node. */
export interface NodeEntry {
  /** The node's index; never reused after removal. */
  readonly index: number;
  readonly config: MachineConfig;
  power: 'on' | 'off';
  /** Unlike `power`, this stays true while only Docker is stopped. */
  isHostUp: boolean;
  frozen: boolean;
  /** The names of the hung containers. */
  hung?: readonly string[] | undefined;
  /**
   * Simulation steps taken so far; a changed count means that the node's state, as the page shows it, may
   * have changed.
   */
  steps: number;
}

type Host = NonNullable<MachineConfig['hosts']>[number];
const hostOf = (number: number): Host => ({ name: nodeName(number), address: nodeAddress(number) });

export class NodeTable {
  private readonly scenario: Scenario;
  readonly nodes: NodeEntry[] = [];
  private readonly byName = new Map<string, NodeEntry>();
  /** The names and addresses of the scenario's nodes. They all share this list for /etc/hosts. */
  private readonly firstHosts: readonly Host[];
  /** Numbers of the scenario's nodes that have not been created yet. */
  readonly toAdd: number[] = [];
  private readonly digestsOfRemoved: string[] = [];
  nextNumber: number;

  constructor(scenario: Scenario) {
    this.scenario = scenario;
    for (let number = 1; number <= scenario.nodes; number++) this.toAdd.push(number);
    this.nextNumber = scenario.nodes + 1;
    this.firstHosts = deepFreeze(this.toAdd.map(hostOf));
  }

  named(name: string): NodeEntry | undefined {
    return this.byName.get(name);
  }

  add(number: number, engineVersion?: string): NodeEntry {
    const hosts =
      number <= this.scenario.nodes
        ? this.firstHosts
        : [...this.nodes.map(({ index }) => hostOf(index + 1)), hostOf(number)];
    const config = machineConfig(this.scenario, number, hosts, engineVersion);
    const index = number - 1;
    this.nextNumber = Math.max(this.nextNumber, number + 1);
    const node: NodeEntry = {
      index,
      config,
      power: 'on',
      isHostUp: true,
      frozen: false,
      steps: 0,
    };
    this.nodes.push(node);
    this.byName.set(config.name, node);
    return node;
  }

  remove(node: NodeEntry): void {
    this.nodes.splice(this.nodes.indexOf(node), 1);
    this.byName.delete(node.config.name);
  }

  keepDigest(digest: string): void {
    this.digestsOfRemoved.push(digest);
  }

  traceHash(digests: ReadonlyMap<number, string>): string {
    const hash = new Fingerprint();
    for (const digest of this.digestsOfRemoved) hash.text(digest);
    for (const node of this.nodes) hash.text(node.config.name).text(digests.get(node.index) ?? '');
    return hash.digest();
  }
}
