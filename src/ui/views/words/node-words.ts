/** A node's role and condition in words. */
import { countOf, stateWord } from './terms.ts';
import { inContext, localized, t } from '../../../i18n/index.ts';
import {
  activeRole,
  managerNamed,
  nodeNamed,
  type ClusterModel,
  type NodeFacts,
} from '../../../model/index.ts';
import type { ClusterState } from '../../state/cluster-store.ts';
import { formatAgo } from '../../state/virtual-time.ts';

type Source = Pick<ClusterState, 'model' | 'clock' | 'heartbeats'>;

/** The style of a node's border. */
export type NodeRank = 'leader' | 'manager' | 'worker' | 'alone';

export const rankOf = (node: NodeFacts | undefined): NodeRank =>
  (node && activeRole(node)) ?? 'alone';

/** Which of several swarms a node is in, from 1; 0 if there is only one. */
export const swarmNumber = ({ swarms }: ClusterModel, { swarm }: NodeFacts): number =>
  swarms.length > 1 && swarm !== undefined ? swarm + 1 : 0;

/** A worker that has been silent for this long has missed a heartbeat. */
const SILENT_US = 6_500_000;

const ROLES: Readonly<Record<NodeFacts['role'], string>> = localized(() => ({
  leader: t`Leader`,
  manager: t`Manager`,
  worker: t`Worker`,
  standalone: t`Not in a swarm`,
  unknown: t`Role unknown`,
}));

export const MEANINGS: Readonly<Record<NodeRank, string>> = localized(() => ({
  leader: t`The leader is the manager that schedules tasks and writes the Raft log.`,
  manager: t`A manager keeps a copy of the Raft log and votes in leader elections.`,
  worker: t`A worker runs tasks and sends a heartbeat to a manager every 5 seconds.`,
  alone: t`A standalone Docker host runs containers, but no services.`,
}));

export interface Condition {
  readonly text: string;
  /** For a narrow node. */
  readonly short?: string;
  /** Another condition and the node's island already say it, so it needs no badge. */
  readonly isImplied?: boolean;
  /** The mark of a fault says the same, if there is one. */
  readonly fault?: 'off' | 'frozen' | 'docker-stopped';
  readonly tone: 'broken' | 'warning' | 'plain';
}

const broken = (text: string): Condition => ({ text, tone: 'broken' });
const warning = (text: string): Condition => ({ text, tone: 'warning' });

/** Everything unusual about a node's state, most important first. Its other faults have marks. */
export function conditionsOf(node: NodeFacts, { model, clock, heartbeats }: Source): Condition[] {
  const { name, power, membership, isDown, standing, unknown, role } = node;
  const found: Condition[] = [];
  if (node.crashed !== undefined) found.push(broken(t`internal error`));
  else if (power === 'off')
    found.push({ ...broken(t`powered off`), short: stateWord(power), fault: power });
  else if (power === 'frozen') found.push({ ...broken(t`frozen`), fault: power });
  else if (unknown === 'daemon-stopped')
    found.push({ ...broken(t`daemon stopped`), short: t`stopped`, fault: 'docker-stopped' });
  else if (unknown && role === 'unknown') found.push(warning(t`starting…`));
  else if (membership === 'pending') found.push(warning(t`joining…`));
  else if (membership === 'locked') found.push(warning(t`locked`));
  // The managers can list a new node before its own state changes.
  const hasLeft = membership === 'left' && isDown;
  if (hasLeft)
    found.push({
      text: t`left the swarm`,
      short: inContext('left the swarm')`left`,
      tone: 'plain',
    });
  else if (isDown)
    found.push({ ...broken(power === 'on' ? t`marked down` : t`down`), short: t`down` });
  if (standing === 'no-quorum')
    found.push({
      ...broken(t`no quorum`),
      isImplied: isDown && model.network.partitions.length > 1,
    });
  if (standing === 'no-leader') found.push(warning(t`no leader`));
  const seconds = managerNamed(model, name)?.stepsDownIn;
  if (seconds !== undefined) found.push(broken(t`steps down in ${seconds} s`));
  const availability = node.record?.Spec.Availability;
  if (membership !== 'left' && (availability === 'drain' || availability === 'pause'))
    found.push(warning(availability));
  const isExpected = role === 'worker' && !unknown && !isDown;
  if (isExpected && clock.now - (heartbeats[name] ?? Infinity) > SILENT_US)
    found.push({ ...warning(t`no heartbeat`), short: t`silent` });
  return found;
}

/** One line, such as "Leader · term 2 · commit 45" or "Not in a swarm · 2 containers". */
export function factsOf(state: Source, name: string): string {
  const node = nodeNamed(state.model, name);
  if (!node) return '';
  const swarm = swarmNumber(state.model, node);
  const parts = [swarm > 0 ? t`${ROLES[node.role]} of swarm ${swarm}` : ROLES[node.role]];
  // A real engine doesn't always expose its term and its log.
  const { term = 0, commit = 0 } = managerNamed(state.model, name)?.raft ?? {};
  if (term > 0) parts.push(t`term ${term}`);
  if (commit > 0) parts.push(t`commit ${commit}`);
  parts.push(...conditionsOf(node, state).map(({ text }) => text));
  if (node.engine && node.role === 'standalone') {
    const { containers } = node.engine;
    const total = countOf(containers.length, 'container');
    const running = containers.filter((container) => container.state === 'running').length;
    parts.push(running === containers.length ? total : t`${total}, ${running} running`);
  }
  return parts.join(' · ');
}

/** "1.5 s ago"; undefined if no heartbeat was seen, as on a real engine. */
export function lastHeartbeat(state: ClusterState, name: string): string | undefined {
  const sent = state.heartbeats[name];
  if (sent === undefined) return undefined;
  const time = formatAgo(Math.floor((state.clock.now - sent) / 500_000) * 500_000);
  return t`${time} ago`;
}
