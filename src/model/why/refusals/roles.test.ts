/** Refusals of a node that is in no swarm, in the wrong one, or has the wrong role. */
import { expect, test } from 'vitest';
import { rpcError, toApiError } from '../../../cluster/swarm/index.ts';
import { sourceOf } from '../../../testing/why-cases.ts';
import {
  INIT,
  join,
  post,
  refusalCases,
  RESTART,
  run,
  small,
  SPEC,
  stack,
  three,
} from '../../../testing/why-refusals.ts';
import { explain } from '../index.ts';
import { ROLE_EXPLANATIONS } from './roles.ts';

/** A join that is typed on a manager. */
const joinOther = [
  'docker swarm join --token $(ssh node3 docker swarm join-token -q worker) node3',
];

// The last test has the only refusal that no command provokes.
const { 'swarm-error': _, ...PROVOKED } = ROLE_EXPLANATIONS;

refusalCases(PROVOKED, [
  [
    'not-in-swarm',
    small,
    'node3: docker node ls',
    'not-in-swarm',
    ['node outside any swarm'],
    { fix: 'docker node ls' },
  ],
  [
    'not-in-swarm',
    small,
    ['node2: chaos skew node2 2400h', `node2: ${RESTART}`, 'node2: docker node ls'],
    'certificate-outdated',
    ['node certificate out of date'],
  ],
  ['no-swarm', small, 'node3: docker swarm leave', 'not-in-swarm', ['node outside any swarm']],
  [
    'not-a-manager',
    small,
    'node2: docker network create -d overlay x',
    'not-a-manager',
    ['manager command on a worker'],
    { fix: 'overlay x', readsAs: 'not-in-swarm' },
  ],
  [
    'not-a-manager',
    small,
    `node2: ${INIT} --force-new-cluster`,
    'force-needs-manager',
    ['recovery on a worker'],
  ],
  [
    'not-a-manager',
    three,
    ['docker node demote node3; sleep 9', 'node3: docker node ls'],
    'was-demoted',
    ['manager command on a worker', 'earlier demotion'],
    { fix: 'node ls' },
  ],
  [
    'not-a-manager',
    small,
    ['docker swarm leave -f', 'node2: docker node ls'],
    'no-manager-left',
    ['manager command on a worker', 'no manager remains'],
    { needsSimulator: true },
  ],
  [
    'manager-required',
    small,
    `node2: ${stack('')}`,
    'not-a-manager',
    ['manager command on a worker'],
  ],
  [
    'manager-not-ready',
    small,
    ['node2: ufw --force enable', 'docker node promote node2; sleep 2', 'node2: docker node ls'],
    'firewall-policy',
    ['manager still starting'],
    { needsSimulator: true, fix: 'port 2377 proto tcp' },
  ],
  ['already-in-swarm', small, INIT, 'already-in-swarm', ['already a member']],
  [
    'already-in-swarm',
    small,
    join(),
    'joins-itself',
    ['already a member', 'join of its own swarm'],
  ],
  [
    'already-in-swarm',
    small,
    `node2: ${join('', 'node1', 'manager')}`,
    'joins-again',
    ['already a member', 'join of its own swarm'],
  ],
  [
    'already-in-swarm',
    small,
    ['docker node rm -f node2; sleep 9', `node2: ${join()}`],
    'forgotten-member',
    ['already a member', 'worker that was removed'],
    { fix: 'swarm leave' },
  ],
  [
    'already-in-swarm',
    small,
    [`node3: ${join('', '192.168.0.99')}`, `node3: ${join()}`],
    'join-wrong-address',
    ['already a member', 'join still pending', 'join attempt failed', 'no manager at the address'],
    { fix: 'swarm leave', needsSimulator: true },
  ],
  [
    'leave-last-manager',
    small,
    'docker swarm leave',
    'leave-last-manager',
    ['last manager leaves'],
    { fix: 'promote node2' },
  ],
  [
    'leave-last-manager',
    small,
    ['docker node rm -f node2', 'docker swarm leave'],
    'leave-last-manager',
    ['last manager leaves'],
    { fix: '--force', warns: 'for good' },
  ],
  [
    'leave-breaks-quorum',
    three,
    ['chaos crash node3; sleep 20', 'docker swarm leave'],
    'leave-breaks-quorum',
    ['leaving costs the quorum'],
    { fix: 'demote node3' },
  ],
  [
    'leave-as-manager',
    three,
    'node3: docker swarm leave',
    'leave-as-manager',
    ['manager leaves undemoted'],
    { fix: 'demote node3' },
  ],
  [
    'already-in-swarm',
    small,
    [`node3: ${INIT}`, ...joinOther],
    'already-in-swarm',
    ['already a member'],
    { fix: 'promote node2' },
  ],
  [
    'already-in-swarm',
    small,
    ['docker node rm -f node2', `node3: ${INIT}`, ...joinOther],
    'already-in-swarm',
    ['already a member'],
    { fix: 'ssh node1' },
  ],
  [
    'already-in-swarm',
    small,
    [
      'docker node rm -f node2',
      `node3: ${INIT}; echo a | docker secret create other -`,
      ...joinOther,
    ],
    'already-in-swarm',
    ['already a member'],
    {
      fix: 'leave --force',
      warns: 'erases all services, secrets and configs of the swarm for good',
    },
  ],
]);

/** No command is known to reach this refusal. It covers errors in calls between daemons. */
const BETWEEN_DAEMONS = toApiError(rpcError('Unavailable', 'raft: no leader')).refusal;

test.each([
  [BETWEEN_DAEMONS, 'unexplained swarm error'],
  [{ rule: 'certificate-time', problem: 'expired' } as const, 'certificate refused for its dates'],
])('a request that fails between daemons: %#', async (refusal, rule) => {
  const cluster = small();
  run(cluster, [post('/services/web/update?version=1', `{"Name":"web",${SPEC}}`)]);
  const source = sourceOf(cluster);
  const last = source.commands!.at(-1)!;
  const commands = [{ ...last, apiErrors: last.apiErrors.map((error) => ({ ...error, refusal })) }];
  const { links } = await explain({ ...source, commands }, { type: 'command', name: `${last.id}` });
  expect(links.at(-1)?.rule).toBe(rule);
});
