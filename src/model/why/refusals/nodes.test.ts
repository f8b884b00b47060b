/** Refusals to demote or remove a node. */
import { join, refusalCases, small, three } from '../../../testing/why-refusals.ts';
import { NODE_EXPLANATIONS } from './nodes.ts';

refusalCases(NODE_EXPLANATIONS, [
  [
    'not-raft-member',
    small,
    [
      `node3: ${join('--advertise-addr 10.77.0.5', undefined, 'manager')}`,
      'docker node demote $(docker node ls -q | grep -v -e $(docker info -f {{.Swarm.NodeID}}) -e $(docker node inspect -f {{.ID}} node2))',
    ],
    'not-raft-member',
    ['manager outside Raft'],
    { fix: 'rm --force' },
  ],
  [
    'last-manager',
    small,
    'docker node demote node1',
    'last-manager',
    ['demotion of the last manager'],
    { fix: 'promote node2' },
  ],
  [
    'demotion-breaks-quorum',
    three,
    ['chaos crash node3; sleep 20', 'docker node demote node2'],
    'node-off',
    ['demotion costs the quorum'],
    { fix: 'demote node3' },
  ],
  [
    'demotion-breaks-quorum',
    three,
    [
      'node2: systemctl stop docker docker.socket; sleep 20',
      'docker node update --role worker node1',
    ],
    'node-daemon-stopped',
    ['demotion costs the quorum'],
    { fix: 'demote node2' },
  ],
  [
    'not-raft-member',
    small,
    ['chaos crash node2; docker node promote node2', 'docker node demote node2'],
    'node-off',
    ['manager outside Raft'],
    { fix: 'chaos restart' },
  ],
  [
    'node-is-manager',
    three,
    ['chaos crash node3; sleep 20', 'docker node rm -f node3'],
    'node-is-manager',
    ['removal of a manager'],
    { fix: 'demote node3' },
  ],
  [
    'node-is-manager',
    three,
    'docker node rm node1',
    'node-is-manager',
    ['removal of a manager'],
    { fix: 'swarm leave' },
  ],
  [
    'node-not-down',
    small,
    'docker node rm node2',
    'node-not-down',
    ['removal of a ready node'],
    { fix: 'drain node2' },
  ],
  [
    'node-not-down',
    small,
    ['node2: docker swarm leave', 'docker node rm node2'],
    'node-not-yet-down',
    ['removal of a ready node'],
    { fix: 'until' },
  ],
]);
