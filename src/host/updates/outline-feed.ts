/**
 * The page's feed for a large cluster. Only managers and the nodes that a subscriber names are sent in
 * detail, and only one manager sends the swarm's records. Everything else is part of the `Outline`.
 */
import type { NodeEntry, SimulationLoop } from '../../sim/loop/index.ts';
import type { NodeState, Outline, Topic, XrayEvent } from '../protocol/cluster-host.ts';
import type { Fleet } from '../fleet/fleet.ts';
import { nodeStates } from './node-states.ts';
import { diff } from '../protocol/patch.ts';
import { readRumor } from './rumor.ts';

export class OutlineFeed {
  private readonly loop: SimulationLoop;
  private readonly fleet: Fleet;
  /**
   * The nodes whose full state is sent to the page. A failed manager stays in the set, so that the Raft view
   * keeps showing it.
   */
  readonly detailed = new Set<string>();
  /** The manager whose copy of the swarm's records is sent: the leader, if there is one. */
  recordsFrom = '';
  private sent: Outline | undefined;

  constructor(loop: SimulationLoop, fleet: Fleet) {
    this.loop = loop;
    this.fleet = fleet;
  }

  /** Returns the changes to a large cluster's summary, and the nodes whose full state must be read. */
  async read(topics: readonly Topic[], isWhole: boolean) {
    const { loop, fleet, detailed } = this;
    const named = (prefix: string) =>
      topics.flatMap((topic) => (topic.startsWith(prefix) ? topic.slice(prefix.length) : []));
    const isForming = loop.forming() !== undefined;
    for (const name of named('node:')) detailed.add(name);
    if (!isForming) await this.findManagers();
    const entries = isForming ? [] : loop.nodes.filter(({ config }) => detailed.has(config.name));
    const subject = loop.node(named('rumor:')[0] ?? '');
    const outline: Outline = {
      nodes: isForming ? [] : this.nodes(),
      detailed: entries.map(({ config }) => config.name),
      size: loop.scenario.nodes,
      fanout: loop.fanout(),
      lossPermille: loop.lan.network.defaults.lossPermille,
      rumor: subject && (await readRumor(loop.nodes, fleet, subject)),
    };
    const patch = diff(isWhole ? undefined : this.sent, outline) ?? ('unchanged' as const);
    this.sent = outline;
    return { patch, entries };
  }

  /**
   * Whether to send an event to the page. Task events are left out, because a large cluster has thousands and
   * the swarm's records show their outcome.
   */
  carries({ node, record: { kind } }: XrayEvent): boolean {
    if (kind === 'demo' || kind === 'fault' || kind === 'hop') return true;
    return kind !== 'task' && this.detailed.has(node);
  }

  /** Returns the nodes' states. Reuses the previous array if nothing changed, so that diffing can skip it. */
  private nodes(): readonly NodeState[] {
    const before = this.sent?.nodes;
    const now = nodeStates(this.loop, this.recordsFrom);
    const isSame = before?.length === now.length && now.every((n, i) => isSameNode(n, before[i]!));
    return isSame ? before : now;
  }

  private async findManagers(): Promise<void> {
    const { nodes } = this.loop;
    const glances = await this.fleet.survey(nodes.map(({ index }) => index));
    let best: { node: NodeEntry; rank: number } | undefined;
    for (const [i, node] of nodes.entries()) {
      const term = glances[i]?.leaderTerm;
      if (term === undefined) continue;
      this.detailed.add(node.config.name);
      // On a tie, as during an election, prefer the manager that already supplies the swarm's records,
      // because switching managers resends them all.
      const rank = 2 * term + Number(node.config.name === this.recordsFrom);
      if (!best || rank > best.rank) best = { node, rank };
    }
    this.recordsFrom = best?.node.config.name ?? '';
  }
}

const isSameNode = (a: NodeState, b: NodeState) =>
  a.name === b.name &&
  a.power === b.power &&
  a.isHostUp === b.isHostUp &&
  a.frozen === b.frozen &&
  a.allowsPlaceholders === b.allowsPlaceholders &&
  a.isCutOff === b.isCutOff &&
  a.faults.length === b.faults.length &&
  a.faults.every(({ text }, i) => text === b.faults[i]!.text);
