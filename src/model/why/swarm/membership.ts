/** Commands on a node that has the wrong role for them, or that is in the wrong swarm. */
import { nodeNamed } from '../../cluster/find';
import { flagValues, type DockerCall } from '../../commands/facts';
import { because, cause, disruptive, fixBy, link, type Finding } from '../finding';
import type { Inquiry } from '../inquiry';
import { retryFix } from '../retry';
import { INIT, lostQuorum, nodeOutage } from './nodes';

const LEAVE = 'docker swarm leave --force';

export function wrongRole(q: Inquiry, node: string, call: DockerCall): Finding | undefined {
  const { role, membership, swarm } = nodeNamed(q.model, node) ?? {};
  const state = (kind: 'already-in-swarm' | 'not-in-swarm' | 'not-a-manager') =>
    link({ kind, node }, node, 'docker info', { type: 'node', name: node });
  if (membership === 'locked') return nodeOutage(q, node);
  if (call.command === 'swarm init' || call.command === 'swarm join') {
    const host = call.args[0]?.split(':')[0];
    const asked = q.model.nodes.find(
      ({ name, address }) => name === host || address === host,
    )?.swarm;
    const fixes = (asked ?? swarm) === swarm ? [] : retryFix(q, call, { first: [LEAVE] });
    return membership === 'active'
      ? cause(state('already-in-swarm'), disruptive(fixes))
      : undefined;
  }
  const leader = q.model.swarms[swarm ?? 0]?.leader;
  // These act on the node that runs them, so they would do something else on the leader.
  const isAboutSelf = call.command === 'swarm leave' || call.args.includes('self');
  const fixes = isAboutSelf
    ? []
    : leader
      ? retryFix(q, call, { node: leader })
      : q.model.managers.length === 0
        ? retryFix(q, call, { first: [INIT] })
        : [];
  if (role === 'worker') return cause(state('not-a-manager'), fixes);
  return role === 'standalone' ? cause(state('not-in-swarm'), fixes) : undefined;
}

/** An `init` that made a second swarm. */
export function secondSwarm(q: Inquiry, call: DockerCall): Finding | undefined {
  const { node } = call;
  const own = nodeNamed(q.model, node)?.swarm;
  const leader = q.model.swarms.find((each, index) => index !== own && each.leader)?.leader;
  if (own === undefined || !leader || flagValues(call, 'force-new-cluster').length > 0)
    return undefined;
  // The first swarm isn't the mistake.
  if (call !== q.calls.findLast(({ command, status }) => command === 'swarm init' && !status))
    return undefined;
  const join = `docker swarm join --token $(ssh ${leader} docker swarm join-token -q worker) ${nodeNamed(q.model, leader)!.address}:2377`;
  const probe = { node: leader, command: `docker node ls | grep -w ${node} | grep -q Ready` };
  return cause(
    link({ kind: 'two-swarms', node, leader }, node, 'docker node ls', {
      type: 'node',
      name: node,
    }),
    disruptive(fixBy(probe, node, LEAVE, join)),
  );
}

/** A manager that left without being demoted. */
export async function leftAsManager(q: Inquiry, node: string): Promise<Finding | undefined> {
  const manager = q.model.managers.find(
    ({ standing, raft }) => standing !== 'down' && raft.members.some(({ name }) => name === node),
  )?.name;
  if (!manager || nodeNamed(q.model, node)?.membership !== 'left') return undefined;
  const left = link({ kind: 'manager-left', node }, manager, 'docker node ls', {
    type: 'node',
    name: node,
  });
  const lost = await lostQuorum(q, manager);
  if (lost?.links[0]!.fact.kind === 'quorum-lost')
    return because(lost.links[0]!, cause(left, lost.fixes));
  const probe = {
    node: manager,
    command: `docker node inspect -f '{{.Spec.Role}}' ${node} | grep -q worker`,
  };
  return cause(left, fixBy(probe, manager, `docker node demote ${node}`));
}
