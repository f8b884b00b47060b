/** The active faults of a cluster, and the changes to them. The nodes get their share as orders. */
import { assert } from '../../../lib/base/index.ts';
import { isLarge, type ActiveFault, type FaultPlace, type Input } from '../../../api/index.ts';
import type { Deliveries } from '../agenda.ts';
import type { Control } from '../entry.ts';
import { DEFAULT_LINK } from '../link.ts';
import { sameSettings, type Network } from '../network.ts';
import {
  DOCKER_FANOUT,
  HEALTHY,
  SWARM_ELECTION_TICKS,
  type Change,
  type Condition,
} from './changes.ts';
import { dropFaults, linkFaults } from './link-faults.ts';
import { faultsOf, ownFaults, sharedFaults, type ChaosNode, type Fault } from './node-faults.ts';
import { pairsOf } from './targets.ts';

/** An input that a node must process immediately. */
export interface NodeOrder {
  readonly node: string;
  readonly input?: Input;
  readonly control?: Control;
}

const SHARED = [
  'fanout',
  'electionTicks',
  'registryDown',
  'registryLimited',
  'allowsPlaceholders',
  'placeholderFaults',
  'apps',
  'containerStartUs',
  'delays',
] as const;

const isSame = (a: unknown, b: unknown) => a === b || JSON.stringify(a) === JSON.stringify(b);

export class FaultState {
  readonly network: Network;
  private readonly deliveries: Deliveries;
  readonly nodes: readonly ChaosNode[];
  readonly conditions = new Map<string, Condition>();
  private links = { version: -1, faults: [] as readonly ActiveFault[] };

  constructor(network: Network, deliveries: Deliveries, nodes: readonly ChaosNode[]) {
    this.network = network;
    this.deliveries = deliveries;
    this.nodes = nodes;
  }

  names(): string[] {
    return this.nodes.map((node) => node.config.name);
  }

  node(name: string): ChaosNode {
    const found = this.nodes.find((node) => node.config.name === name);
    assert(found, `chaos knows ${name}`);
    return found;
  }

  condition(node: string): Condition {
    return this.conditions.get(node) ?? HEALTHY;
  }

  /** The condition of any node, for the fields that are the same on all. */
  get shared(): Condition {
    return this.condition(this.nodes[0]?.config.name ?? '');
  }

  /** A node's faults that last until they are fixed. */
  faults(node: string): readonly Fault[] {
    return faultsOf(node, this.condition(node));
  }

  /** Every active fault of every kind. */
  active(): ActiveFault[] {
    const { network, nodes } = this;
    // The delay of a container ends with its node.
    const isRemoved = (place: FaultPlace) =>
      'nodes' in place && place.nodes?.some((name) => !this.names().includes(name));
    return [
      ...this.linkFaults(),
      ...dropFaults(network, nodes.length),
      ...nodes.flatMap((node) => ownFaults(node, this.condition(node.config.name))),
      ...sharedFaults(this.shared).filter(({ place }) => !isRemoved(place)),
    ];
  }

  /** Gives a newly added node the faults and settings that all nodes share. */
  welcome(name: string): NodeOrder[] {
    if (this.conditions.size === 0) return [];
    const ills = Object.entries(this.ills(this.names().find((other) => other !== name) ?? ''));
    const shared = ills.filter(([key]) => SHARED.some((field) => field === key));
    return this.setCondition(name, Object.fromEntries(shared));
  }

  /**
   * In a small cluster, expands a network change into one change per link. A large cluster has millions of
   * links, so it keeps the change as a rule.
   */
  perLink(change: Change): Change[] {
    if (change.kind === 'drop-all' && !isLarge(this.nodes.length)) {
      const { count } = change;
      return this.network.pairs().map(([from, to]) => ({ kind: 'drop', from, to, count }));
    }
    if (change.kind !== 'links' || isLarge(this.nodes.length) || this.hasRules()) return [change];
    const { links, settings } = change;
    return pairsOf(links, this.names()).map(([from, to]) => ({ kind: 'link', from, to, settings }));
  }

  /** Whether a change is already in effect. The verbs check power and messages themselves. */
  isInEffect(change: Change): boolean {
    const { network } = this;
    switch (change.kind) {
      case 'links': {
        const saved = network.save();
        const before = this.linkFaults();
        this.make(change);
        const after = this.linkFaults();
        network.restore(saved);
        return isSame(before, after);
      }
      case 'link': {
        const now = network.settings(change.from, change.to);
        return sameSettings(now, { ...now, ...change.settings });
      }
      case 'drop':
        return network.isDropping(change.from, change.to, change.count);
      case 'drop-all':
        return network.isDroppingOnAll(change.count);
      case 'condition':
        return isSame(pick(this.condition(change.node), change.condition), change.condition);
      case 'container': {
        const isHung = this.node(change.node).hung?.includes(change.name) ?? false;
        return change.action === (isHung ? 'hang' : 'resume');
      }
      default:
        return false;
    }
  }

  make(change: Change): NodeOrder[] {
    switch (change.kind) {
      case 'links':
        if (change.links === 'all') this.network.changeAll(change.settings);
        else
          for (const [from, to] of change.links)
            this.network.changeGroups(from, to, change.settings);
        // Rules can cancel each other out.
        if (this.linkFaults().length === 0) this.network.changeAll(DEFAULT_LINK);
        return [];
      case 'network':
        this.network.restore(change.settings);
        return [];
      case 'link':
        this.network.change(change.from, change.to, change.settings);
        return [];
      case 'drop':
        this.network.dropNext(change.from, change.to, change.count);
        return [];
      case 'drop-all':
        this.network.dropNextOnAll(change.count);
        return [];
      case 'message':
        this.deliveries.lose(change.flight, change.lost);
        return [];
      case 'message-delay':
        this.deliveries.delay(change.flight, change.us);
        return [];
      case 'input':
        return [{ node: change.node, input: change.input }];
      case 'container':
        return [{ node: change.node, input: containerInput(change) }];
      case 'condition':
        return this.setCondition(change.node, change.condition);
      case 'power': {
        const { node, action } = change;
        if (action === 'freeze' || action === 'thaw') return [{ node, control: { kind: action } }];
        if (action === 'crash') return [{ node, input: { kind: 'power-off' } }];
        if (action === 'shutdown') return [{ node, input: { kind: action } }];
        // Reapply the node's earlier faults, which outlast a power cycle.
        return [{ node, input: { kind: action } }, ...this.impose(node, this.ills(node))];
      }
    }
  }

  /** The inverse of a change, given the current state; undefined if it cannot be undone. */
  opposite(change: Change): Change | Change[] | undefined {
    const { network } = this;
    switch (change.kind) {
      case 'links':
      case 'network':
        return { kind: 'network', settings: network.save() };
      case 'link':
        return { ...change, settings: network.settings(change.from, change.to) };
      case 'drop':
        return { ...change, count: network.dropsLeft(change.from, change.to) };
      case 'drop-all':
        return [
          { ...change, count: network.dropFirst },
          ...network
            .dropping()
            .map(({ from, to, dropNext: count }): Change => ({ kind: 'drop', from, to, count })),
        ];
      case 'message':
        return { ...change, lost: !change.lost };
      case 'message-delay':
        return undefined;
      case 'input':
        return change.undo && { kind: 'input', node: change.node, input: change.undo };
      case 'container': {
        const { action } = change;
        return {
          ...change,
          action: action === 'hang' ? 'resume' : action === 'resume' ? 'hang' : 'start',
        };
      }
      case 'condition':
        return { ...change, condition: pick(this.condition(change.node), change.condition) };
      case 'power':
        return oppositePower(change, this.node(change.node));
    }
  }

  private linkFaults(): readonly ActiveFault[] {
    const { network, nodes } = this;
    if (this.links.version !== network.version) {
      const faults = linkFaults(network, this.names(), isLarge(nodes.length));
      this.links = { version: network.version, faults };
    }
    return this.links.faults;
  }

  private hasRules(): boolean {
    return this.network.rules.length > 0 || !sameSettings(this.network.defaults, DEFAULT_LINK);
  }

  /** The fields of a node's condition that differ from a healthy node's. */
  private ills(node: string): Partial<Condition> {
    const ill = Object.entries(this.condition(node)).filter(
      ([key, value]) => !isSame(value, HEALTHY[key as keyof Condition]),
    );
    return Object.fromEntries(ill);
  }

  private setCondition(node: string, change: Partial<Condition>): NodeOrder[] {
    this.conditions.set(node, Object.freeze({ ...this.condition(node), ...change }));
    return this.impose(node, change);
  }

  private impose(node: string, change: Partial<Condition>): NodeOrder[] {
    const { diskDelayUs, diskFull, skewUs, registryDown, registryLimited } = change;
    const entries: NodeOrder[] = [];
    if (diskDelayUs !== undefined) {
      entries.push({ node, control: { kind: 'disk', delayUs: diskDelayUs } });
    }
    const fault = (input: Input) => entries.push({ node, input });
    if (diskFull !== undefined) {
      fault({ kind: 'fault', fault: { kind: 'disk-full', on: diskFull } });
    }
    if (skewUs !== undefined) fault({ kind: 'fault', fault: { kind: 'clock-skew', skewUs } });
    if (registryDown !== undefined) {
      fault({ kind: 'fault', fault: { kind: 'registry-down', on: registryDown } });
    }
    if (registryLimited !== undefined) {
      fault({ kind: 'fault', fault: { kind: 'registry-limit', on: registryLimited } });
    }
    if (change.electionTicks !== undefined) {
      const ticks = change.electionTicks || SWARM_ELECTION_TICKS;
      fault({ kind: 'fault', fault: { kind: 'election-ticks', ticks } });
    }
    if (change.blocked !== undefined)
      fault({
        kind: 'fault',
        fault: { kind: 'blocked-ports', traffic: change.blocked.split(' ') },
      });
    if (change.pathMtu !== undefined)
      fault({ kind: 'fault', fault: { kind: 'path-mtu', bytes: change.pathMtu } });
    if (change.containerStartUs !== undefined)
      fault({ kind: 'fault', fault: { kind: 'container-start', us: change.containerStartUs } });
    if ('allowsPlaceholders' in change || 'apps' in change || 'placeholderFaults' in change) {
      const { allowsPlaceholders: allowed, placeholderFaults: faults, apps } = this.condition(node);
      fault({
        kind: 'fault',
        fault: { kind: 'placeholders', settings: { allowed, faults, apps } },
      });
    }
    if (change.delays !== undefined)
      fault({ kind: 'fault', fault: { kind: 'workload-delays', delays: change.delays } });
    if (change.fanout !== undefined)
      fault({
        kind: 'fault',
        fault: { kind: 'gossip-fanout', peers: change.fanout || DOCKER_FANOUT },
      });
    return entries;
  }
}

function pick(all: Condition, fields: Partial<Condition>): Partial<Condition> {
  return Object.fromEntries(Object.keys(fields).map((key) => [key, all[key as keyof Condition]]));
}

const shell = (exec: string, command: string): Input => ({
  kind: 'exec',
  exec,
  command,
  stdin: '',
});

function containerInput({ action, id: container }: Change & { kind: 'container' }): Input {
  // Right after a kill, the engine may not have noticed it yet.
  if (action === 'start')
    return shell(
      `undo-${container}`,
      `timeout 1 docker wait ${container}; docker start ${container}`,
    );
  if (action === 'kill' || action === 'oom')
    return { kind: 'fault', fault: { kind: 'kill-container', container, oom: action === 'oom' } };
  return { kind: 'fault', fault: { kind: 'hang-container', container, on: action === 'hang' } };
}

function oppositePower(change: Change & { kind: 'power' }, { power, isHostUp }: ChaosNode): Change {
  const { node, action } = change;
  if (action === 'freeze' || action === 'thaw')
    return { ...change, action: action === 'freeze' ? 'thaw' : 'freeze' };
  if (action !== 'boot') return { ...change, action: 'boot' };
  return power === 'off' && isHostUp
    ? { kind: 'input', node, input: shell('undo', 'systemctl stop docker') }
    : { ...change, action: 'crash' };
}
