/** Requests that don't reach a working leader. */
import { create, join, refusalCases, small, three } from '../../../testing/why-refusals.ts';
import { LEADER_EXPLANATIONS } from './leader.ts';

const LOSE_TWO = 'chaos crash node2; chaos crash node3';

refusalCases(LEADER_EXPLANATIONS, [
  [
    'no-connection',
    small,
    `node3: ${join('', '192.168.0.12')}`,
    'join-at-worker',
    ['join attempt failed', 'no manager at the address', 'role of the joined node'],
    { fix: '192.168.0.11' },
  ],
  [
    'no-leader',
    three,
    [`${LOSE_TWO}; sleep 45`, 'docker node ls'],
    'node-off',
    [],
    { fix: 'chaos restart' },
  ],
  [
    'no-leader',
    three,
    [`${LOSE_TWO}; sleep 45`, 'docker node ls; chaos restart node2; sleep 50'],
    'leader-changed',
    ['call during an election'],
    { fix: 'node ls', needsSimulator: true },
  ],
  ['leader-lost', three, [LOSE_TWO, create('')], 'node-off', [], { fix: 'chaos restart' }],
  [
    'deadline',
    three,
    ['node2: chaos crash node1; chaos crash node3', 'node2: docker node ls'],
    'node-off',
    [],
    { fix: 'chaos restart' },
  ],
  [
    'deadline',
    three,
    'node2: chaos crash node1; docker node ls',
    'leader-changed',
    ['call during an election'],
    { fix: 'node ls' },
  ],
]);
