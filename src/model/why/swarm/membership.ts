/** Changes of membership that succeeded, but left a node in the wrong swarm or a swarm without its quorum. */
import { nodeNamed } from '../../cluster/find.ts';
import { flagValues, type DockerCall } from '../../commands/facts.ts';
import { because, cause, disruptive, fixBy, type Finding } from '../finding.ts';
import type { Inquiry } from '../inquiry.ts';
import { rule, type Answer } from '../rule.ts';
import { listed } from './listed.ts';
import { lostQuorum } from './nodes.ts';
import { joinCommand } from '../refusals/steps.ts';

const LEAVE = 'docker swarm leave --force';

/** The call is the latest `swarm init`, and another swarm has a leader. */
export const secondSwarm = rule(
  'init of a second swarm',
  (q: Inquiry, call: DockerCall): Finding | undefined => {
    const { node } = call;
    const own = nodeNamed(q.model, node)?.swarm;
    const leader = q.model.swarms.find((each, index) => index !== own && each.leader)?.leader;
    if (own === undefined || !leader || flagValues(call, 'force-new-cluster').length > 0)
      return undefined;
    // The first swarm isn't the mistake.
    if (call !== q.calls.findLast(({ command, status }) => command === 'swarm init' && !status))
      return undefined;
    const probe = { node: leader, command: `docker node ls | grep -w ${node} | grep -q Ready` };
    return cause(
      listed(node, { kind: 'two-swarms', node, leader }),
      disruptive(fixBy(probe, node, LEAVE, joinCommand(q, leader))),
    );
  },
);

/** The node has left, but another manager still counts it as a member of Raft. */
export const leftAsManager = rule(
  'manager left undemoted',
  async (q: Inquiry, node: string): Answer => {
    const manager = q.model.managers.find(
      ({ standing, raft }) => standing !== 'down' && raft.members.some(({ name }) => name === node),
    )?.name;
    if (!manager || nodeNamed(q.model, node)?.membership !== 'left') return undefined;
    const left = listed(manager, { kind: 'manager-left', node });
    const lost = await lostQuorum(q, manager);
    const symptom = lost?.links[0];
    if (lost && symptom?.fact.kind === 'quorum-lost')
      return because(symptom, cause(left, lost.fixes));
    const probe = {
      node: manager,
      command: `docker node inspect -f '{{.Spec.Role}}' ${node} | grep -q worker`,
    };
    return cause(left, fixBy(probe, manager, `docker node demote ${node}`));
  },
);
