/** Joins all nodes into one swarm through the Engine API: three managers, and the rest workers. */
import { t } from '../../i18n/index.ts';
import { MAX_DEFAULT_SWARM_NODES, jsonRequest, isLarge } from '../../api/index.ts';
import type { NodeFacts } from '../../model/index.ts';
import { host } from './cluster.ts';
import { currentModel } from './cluster-store.ts';
import { showError } from './page-store.ts';
import { leaderName } from './session.ts';

/** Three managers tolerate one failure. More would only slow down writes. */
const MANAGERS = 3;
const LISTEN = '0.0.0.0:2377';
/** Workers join in batches, because joining all at once would cause timeouts. */
const AT_ONCE = 20;
/** Gossip about each join reaches every node, so the cost grows with the square of their number. */
const MAX_JOINED = 1000;
const LARGE_POOL = { DefaultAddrPool: ['10.0.0.0/8'], SubnetSize: 16 };

function outsiders(): string[] {
  const { nodes } = currentModel();
  // Most nodes of a large cluster don't report their role, and only a swarm's records would tell it.
  const isOut = ({ role, unknown }: NodeFacts) =>
    role === 'standalone' ||
    (role === 'unknown' && unknown === 'unreported' && isLarge(nodes.length));
  return nodes.filter(isOut).map(({ name }) => name);
}

/** Whether any node can still join. */
export const canJoinAll = (): boolean => currentModel().nodes.length > 1 && outsiders().length > 0;

async function post(node: string, path: string, body: unknown): Promise<void> {
  const answer = await host().requestApi(node, jsonRequest('POST', `/v1.41/swarm/${path}`, body));
  if (answer.status < 400) return;
  const { message } = JSON.parse(new TextDecoder().decode(answer.body)) as { message: string };
  throw new Error(`${node}: ${message}`);
}

export async function joinAll(): Promise<void> {
  showError('');
  try {
    await join();
  } catch (error) {
    showError(error instanceof Error ? error.message : String(error));
  }
}

async function join(): Promise<void> {
  const { nodes, swarms, managers: existing } = currentModel();
  const out = outsiders();
  if (out.length > MAX_JOINED)
    throw new Error(
      t`Too many nodes to join. To start them as a swarm, add &managers=3 to the URL.`,
    );
  let leader = leaderName();
  // Workers stay in their swarm even if its last manager was deleted.
  const isInSwarm = ({ role }: NodeFacts) => role !== 'standalone' && role !== 'unknown';
  const canAdmit = swarms.some((swarm) => swarm.leader === leader && swarm.hasQuorum);
  if (leader === undefined ? swarms.length > 0 || nodes.some(isInSwarm) : !canAdmit)
    throw new Error(
      t`No node can join, because the swarm has no working leader. Bring its managers back first.`,
    );
  if (leader === undefined) {
    leader = out.shift()!;
    const body = { ListenAddr: LISTEN, AdvertiseAddr: 'eth0', ForceNewCluster: false, Spec: {} };
    const pool = nodes.length > MAX_DEFAULT_SWARM_NODES ? LARGE_POOL : {};
    await post(leader, 'init', { ...body, ...pool });
  }
  const swarm = await host().requestApi(leader, jsonRequest('GET', '/v1.41/swarm'));
  const { JoinTokens } = JSON.parse(new TextDecoder().decode(swarm.body)) as {
    JoinTokens: { Manager: string; Worker: string };
  };
  const address = nodes.find(({ name }) => name === leader)!.address;
  const enter = (node: string, JoinToken: string) =>
    post(node, 'join', {
      ListenAddr: LISTEN,
      AdvertiseAddr: 'eth0',
      DataPathAddr: '',
      RemoteAddrs: [`${address}:2377`],
      JoinToken,
      Availability: 'active',
    });
  const managers = existing.length || 1;
  // Each new manager changes the quorum, so they join one at a time.
  for (const node of out.splice(0, Math.max(0, MANAGERS - managers)))
    await enter(node, JoinTokens.Manager);
  while (out.length > 0)
    await Promise.all(out.splice(0, AT_ONCE).map((node) => enter(node, JoinTokens.Worker)));
}
