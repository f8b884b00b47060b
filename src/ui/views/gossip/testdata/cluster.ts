/** Small clusters for the Gossip view's unit tests. */
import type { XrayBelief } from '../../../../api/index.ts';
import type { LinkState, NodeState } from '../../../../host/index.ts';
import { modelOf } from '../../../../model/index.ts';
import { viewerOf, type Viewer } from '../members.ts';

export const SECOND = 1_000_000;
export const EPOCH_US = Date.parse('2026-01-15T09:00:00Z') * 1000;
export const addressOf = (name: string) => `192.168.0.1${name.slice(4)}`;

export function nodesOf(count: number): NodeState[] {
  return Array.from({ length: count }, (_, i) => {
    const name = `node${i + 1}`;
    return { name, address: addressOf(name), power: 'on', frozen: false, faults: [] };
  });
}

export function cutOff(from: string, nodes: readonly NodeState[]): LinkState[] {
  const cut = (a: string, b: string) => ({
    from: a,
    to: b,
    cut: true,
    delayUs: 200,
    lossPermille: 0,
  });
  const others = nodes.filter(({ name }) => name !== from);
  return others.flatMap(({ name }) => [cut(from, name), cut(name, from)]);
}

export const factsOf = (nodes: readonly NodeState[], links: readonly LinkState[] = []) =>
  modelOf({ nodes, links, screens: {} });

function entry(name: string, change: Partial<XrayBelief> = {}): XrayBelief {
  return {
    name: `${name}-id`,
    address: addressOf(name),
    state: 'alive',
    incarnation: 1,
    changedAt: SECOND,
    heardAt: SECOND,
    heardFrom: '',
    suspectedAt: undefined,
    suspicion: undefined,
    ...change,
  };
}

/** A node of a three-node cluster, with its entry for node3. */
export function viewer(name: string, of3: Partial<XrayBelief>): Viewer {
  const address = addressOf(name);
  const beliefs = [entry('node1'), entry('node2'), entry('node3', of3)];
  const rest = { awareness: 0, probe: undefined, networks: [], at: 0, epochUs: EPOCH_US };
  return viewerOf({ name, address }, { name: `${name}-id`, address, beliefs, ...rest });
}
