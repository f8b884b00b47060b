/** Refusals of a locked manager. */
import { refusalCases, RESTART, small, three } from '../../../testing/why-refusals.ts';
import { LOCK_EXPLANATIONS } from './locks.ts';

const LOCK =
  'docker swarm update --autolock; docker swarm unlock-key -q | ssh node3 tee key; sleep 2';
const ROTATE_KEY = 'docker swarm unlock-key --rotate; sleep 2';
const UNLOCK = 'node3: ssh node1 docker swarm unlock-key -q | docker swarm unlock';

refusalCases(LOCK_EXPLANATIONS, [
  [
    'locked',
    three,
    [LOCK, `node3: ${RESTART}`, 'node3: docker node ls'],
    'node-locked',
    ['manager is locked'],
    { fix: 'swarm unlock' },
  ],
  [
    'leave-locked',
    small,
    [LOCK, RESTART, 'docker swarm leave'],
    'node-locked',
    ['manager is locked'],
  ],
  ['not-locked', small, 'docker swarm unlock', 'not-locked', ['needless unlock']],
  [
    'key-malformed',
    small,
    [LOCK, RESTART, 'echo abc | docker swarm unlock'],
    'key-malformed',
    ['malformed unlock key'],
  ],
  [
    'key-wrong',
    three,
    [LOCK, `node3: ${RESTART}`, ROTATE_KEY, UNLOCK],
    'key-change-missed',
    ['wrong unlock key', 'missed key change'],
    { fix: 'demote node3' },
  ],
  [
    'key-wrong',
    three,
    [LOCK, 'chaos crash node3', ROTATE_KEY, 'chaos restart node3; sleep 30', UNLOCK],
    'key-change-missed',
    ['wrong unlock key', 'missed key change'],
    { fix: 'demote node3' },
  ],
  [
    'key-wrong',
    three,
    [LOCK, ROTATE_KEY, `node3: ${RESTART}`, 'node3: docker swarm unlock < key'],
    'key-rotated',
    ['wrong unlock key', 'rotated unlock key'],
    { fix: 'unlock-key -q' },
  ],
]);
