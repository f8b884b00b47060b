/** The one line of facts on a machine's card: its rank, how it does, when it was last heard. */
import type { Node } from '../../../api';
import { currentMode } from '../../state/cluster';
import type { ClusterState } from '../../state/cluster-store';
import { managersOf, sidesOf, stepsDownIn } from '../../state/sides';
import { clusterRecords } from '../../state/session';
import { swarmNumber } from '../../state/swarms';
import { formatAgo } from '../../state/virtual-time';
import { plural } from '../../state/words';
import { rankOf, type NodeRank } from './facts';

/** A worker that a manager has not heard for so long is about to be called down. */
const WORRY_US = 6_500_000;

const RANKS: Readonly<Record<NodeRank, string>> = {
  leader: 'Leader',
  manager: 'Manager',
  worker: 'Worker',
  alone: 'Not in a swarm',
};

/** What that rank is, for who does not know the words yet. */
export const MEANINGS: Readonly<Record<NodeRank, string>> = {
  leader:
    'The leader writes the log of the swarm. An entry is committed once a majority of managers holds it; a term begins with each election.',
  manager: 'A manager keeps a copy of the log, and votes when the leader falls silent.',
  worker: 'A worker runs tasks, and tells the managers every 5 s that it is alive.',
  alone: 'An engine of its own: it runs containers, no services.',
};

/** "Leader · term 2 · commit 45", "Worker · Drain · heartbeat 1.5 s ago". */
export function factsOf(state: ClusterState, name: string): string {
  const screen = state.screens[name];
  const node = state.nodes.find((n) => n.name === name);
  if (!screen && node?.power === 'on') return 'Starts';
  if (screen?.crashed !== undefined) return "Crashed by a fault of Drydock's own";
  if (!screen || node?.power === 'off') return 'Off: only its disk remains';
  if (node?.frozen) return 'Frozen: hears nothing, says nothing';
  const parts = [RANKS[rankOf(screen)]];
  const { info, raft, containers } = screen;
  const swarm = swarmNumber(state.screens, name);
  if (swarm > 0) parts[0] += ` of swarm ${swarm}`;
  const record = recordOf(state, name);
  // An engine that is only asked does not tell its term.
  if (raft && raft.term > 0) parts.push(`term ${raft.term}`);
  if (record?.Status.State === 'down') parts.push('Down');
  if (record?.Spec.Availability === 'drain') parts.push('Drain');
  if (record?.Spec.Availability === 'pause') parts.push('Pause');
  const [fault] = node?.faults ?? [];
  const alone = ledByNobody(state, name);
  if (fault) parts.push(fault.text);
  else if (info?.Swarm.LocalNodeState !== 'active') {
    if (record) return 'Has left the swarm · Down';
    const running = containers.filter((c) => c.State === 'running').length;
    parts.push(plural(running, 'container'));
  } else if (alone !== undefined) parts.push(`steps down in ${alone} s`);
  else if (raft && raft.term > 0) parts.push(`commit ${raft.commit}`);
  else if (currentMode() === 'real') {
    // When a real engine sends heartbeats nobody can see.
    if (record) parts.push(record.Status.State);
  } else if (rankOf(screen) === 'worker') parts.push(heartbeat(state, name));
  return parts.join(' · ');
}

/** The machine as the managers have it in their list, also after it has left. */
export function recordOf({ screens }: ClusterState, name: string): Node | undefined {
  const id = screens[name]?.info?.Swarm.NodeID;
  return clusterRecords(screens)?.nodes.find((n) =>
    id ? n.ID === id : n.Description.Hostname === name && n.Status.State === 'down',
  );
}

/** Seconds for which this machine will go on leading without a majority; undefined if it has one. */
export function ledByNobody(state: ClusterState, name: string): number | undefined {
  const screen = state.screens[name];
  if (screen?.raft?.role !== 'leader') return undefined;
  const sides = sidesOf(managersOf(state.screens), state.nodes, state.links);
  const side = sides.find((one) => one.names.includes(name));
  return stepsDownIn({ screen, raft: screen.raft }, side);
}

function heartbeat(state: ClusterState, name: string): string {
  const sent = state.heartbeats[name];
  if (sent === undefined) return 'session open';
  const ago = state.clock.now - sent;
  // Whole tenths, and only every half second, so that cards are not drawn for nothing.
  const rounded = Math.floor(ago / 500_000) * 500_000;
  if (rounded === 0) return 'heartbeat just now';
  if (ago < WORRY_US) return `heartbeat ${formatAgo(rounded)} ago`;
  return `silent for ${formatAgo(rounded)}`;
}
