/** Requests that didn't reach a working leader. */
import { managerNamed } from '../../cluster/find.ts';
import { cause, link, open } from '../finding.ts';
import { rule, type Answer } from '../rule.ts';
import { lostQuorum } from '../swarm/nodes.ts';
import { refusedJoin } from './joins.ts';
import { retryAfter, swarmOf, type Explanations, type Refused } from './refused.ts';

export const LEADER_EXPLANATIONS = {
  'no-connection': unanswered,
  deadline: unanswered,
  'no-leader': leaderless,
  'leader-lost': leaderless,
} satisfies Partial<Explanations>;

async function leaderless(refused: Refused): Answer {
  const { q, node, call } = refused;
  if (call.command === 'swarm join') return refusedJoin(refused, 'no-answer');
  return (await lostQuorum(q, node)) ?? leaderChange(refused);
}

/** A timeout has other possible causes, so it takes an election during the call to explain it. */
function unanswered(refused: Refused): Answer {
  const { q, node, call } = refused;
  const since = managerNamed(q.model, node)?.raft.leaderSince ?? -1;
  return call.command === 'swarm join' || since >= call.at
    ? leaderless(refused)
    : lostQuorum(q, node);
}

/** The call found no leader, which is a cause only if the swarm has a quorum again. */
const leaderChange = rule('call during an election', (refused: Refused) => {
  const { node } = refused;
  return swarmOf(refused)?.hasQuorum
    ? cause(link({ kind: 'leader-changed' }, node, 'docker node ls'), retryAfter(refused, []))
    : open(link({ kind: 'no-leader', node }, node, 'docker node ls'));
});
