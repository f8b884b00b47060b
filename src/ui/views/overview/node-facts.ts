/** A node's role and condition in words. */
import type { Node } from '../../../api';
import type { ClusterState } from '../../state/cluster-store';
import { clusterRecords } from '../../state/session';
import { majorityOf, managersOf, membersOf, sidesOf, stepsDownIn } from '../../state/sides';
import { swarmNumber } from '../../state/swarms';
import { formatAgo } from '../../state/virtual-time';
import { plural } from '../../state/words';
import { rankOf, type NodeRank } from './facts';

/** A worker that has been silent for this long has missed a heartbeat. */
const SILENT_US = 6_500_000;

const RANKS: Readonly<Record<NodeRank, string>> = {
  leader: 'Leader',
  manager: 'Manager',
  worker: 'Worker',
  alone: 'Not in a swarm',
};

export const MEANINGS: Readonly<Record<NodeRank, string>> = {
  leader: 'The leader is the manager that schedules tasks and writes the Raft log.',
  manager: 'A manager keeps a copy of the Raft log and votes in leader elections.',
  worker: 'A worker runs tasks and sends a heartbeat to a manager every 5 seconds.',
  alone: 'A standalone Docker host runs containers, but no services.',
};

export interface Condition {
  readonly text: string;
  readonly tone: 'broken' | 'warning' | 'plain';
}

const broken = (text: string): Condition => ({ text, tone: 'broken' });
const warning = (text: string): Condition => ({ text, tone: 'warning' });

/** Everything unusual about a node, most important first. */
export function conditionsOf(state: ClusterState, name: string): Condition[] {
  const screen = state.screens[name];
  const node = state.nodes.find((n) => n.name === name);
  const record = recordOf(state, name);
  const membership = screen?.info?.Swarm.LocalNodeState;
  const isOff = node?.power === 'off';
  const isDown = record?.Status.State === 'down';
  const found: Condition[] = [];
  if (screen?.crashed !== undefined) found.push(broken('internal error'));
  else if (isOff) found.push(broken('powered off'));
  else if (node?.frozen) found.push(broken('frozen'));
  else if (!screen) found.push(warning('starting…'));
  else if (membership === 'pending') found.push(warning('joining…'));
  else if (membership === 'locked') found.push(warning('locked'));
  const hasLeft = membership === 'inactive' && isDown;
  if (hasLeft) found.push({ text: 'left the swarm', tone: 'plain' });
  else if (isDown) found.push(broken('down'));
  if (hasQuorum(state, name) === false) found.push(broken('no quorum'));
  const seconds = secondsToStepDown(state, name);
  if (seconds !== undefined) found.push(broken(`steps down in ${seconds} s`));
  const availability = record?.Spec.Availability;
  if (!hasLeft && (availability === 'drain' || availability === 'pause'))
    found.push(warning(availability));
  found.push(...(node?.faults ?? []).map(({ text }) => broken(text)));
  const isExpected = rankOf(screen) === 'worker' && !isOff && !isDown;
  const silence = state.clock.now - (state.heartbeats[name] ?? Infinity);
  if (isExpected && silence > SILENT_US) found.push(warning('no heartbeat'));
  return found;
}

/** One line, such as "Leader · term 2 · commit 45" or "Not in a swarm · 2 containers". */
export function factsOf(state: ClusterState, name: string): string {
  const screen = state.screens[name];
  const rank = rankOf(screen);
  const swarm = swarmNumber(state.screens, name);
  const parts = [swarm > 0 ? `${RANKS[rank]} of swarm ${swarm}` : RANKS[rank]];
  // A real engine doesn't always expose its term and its log; they are 0 then.
  const { term = 0, commit = 0 } = screen?.raft ?? {};
  if (term > 0) parts.push(`term ${term}`);
  if (commit > 0) parts.push(`commit ${commit}`);
  parts.push(...conditionsOf(state, name).map(({ text }) => text));
  if (screen && rank === 'alone') {
    const total = plural(screen.containers.length, 'container');
    const running = screen.containers.filter((c) => c.State === 'running').length;
    parts.push(running === screen.containers.length ? total : `${running} of ${total} running`);
  }
  return parts.join(' · ');
}

const recordsCache = new WeakMap<ClusterState['screens'], readonly Node[]>();

/** Cached, because finding the leader for each of hundreds of nodes is slow. */
function nodeRecords(screens: ClusterState['screens']): readonly Node[] {
  if (!recordsCache.has(screens)) recordsCache.set(screens, clusterRecords(screens)?.nodes ?? []);
  return recordsCache.get(screens)!;
}

/** The node's entry in `docker node ls`. It stays after the node has left or lost power. */
export function recordOf({ screens }: ClusterState, name: string): Node | undefined {
  const screen = screens[name];
  const id = screen?.info?.Swarm.NodeID;
  const records = nodeRecords(screens);
  if (id) return records.find(({ ID }) => ID === id);
  const named = records.filter(({ Description }) => Description.Hostname === name);
  const current = named.find(({ Status }) => Status.State !== 'down');
  return screen?.info ? named.find((record) => record !== current) : (current ?? named[0]);
}

/** The managers that this one can reach; undefined if it isn't a running manager. */
function sideOf({ screens, nodes, links }: ClusterState, name: string) {
  if (!screens[name]?.raft) return undefined;
  return sidesOf(managersOf(screens), nodes, links).find(({ names }) => names.includes(name));
}

/** Whether a manager can reach a majority of the managers; undefined if it isn't a running manager. */
export function hasQuorum(state: ClusterState, name: string): boolean | undefined {
  const side = sideOf(state, name);
  const manager = side?.managers.find(({ screen }) => screen.name === name);
  if (!side || !manager || manager.raft.members.length === 0) return undefined;
  return side.managers.length >= majorityOf(membersOf(manager));
}

/** The time left to a leader that has lost its quorum; undefined for any other node. */
function secondsToStepDown(state: ClusterState, name: string): number | undefined {
  const screen = state.screens[name];
  if (screen?.raft?.role !== 'leader') return undefined;
  return stepsDownIn({ screen, raft: screen.raft }, sideOf(state, name));
}

/** "1.5 s ago"; undefined if no heartbeat was seen, as on a real engine. */
export function lastHeartbeat(state: ClusterState, name: string): string | undefined {
  const sent = state.heartbeats[name];
  if (sent === undefined) return undefined;
  return `${formatAgo(Math.floor((state.clock.now - sent) / 500_000) * 500_000)} ago`;
}
