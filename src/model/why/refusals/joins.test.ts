/** Refusals of `swarm init` and `swarm join`. */
import { whyCases } from '../../../testing/why-cases.ts';
import {
  INIT,
  join,
  refusalCases,
  RESTART,
  small,
  three,
  token,
} from '../../../testing/why-refusals.ts';
import { JOIN_EXPLANATIONS } from './joins.ts';

const SAVE_TOKEN = `node3: echo ${token()} > token`;
const JOIN_SAVED = 'node3: docker swarm join --token $(cat token) node1:2377';

refusalCases(JOIN_EXPLANATIONS, [
  [
    'listen-port-taken',
    small,
    ['node3: docker run -d -p 2377:80 alpine sleep 999', `node3: ${INIT}`],
    'port-held-by-process',
    ['manager port in use', 'process on the manager port'],
    { fix: ':2378' },
  ],
  [
    'live-restore',
    small,
    [
      `node3: echo '{"live-restore": true}' > /etc/docker/daemon.json; ${RESTART}`,
      `node3: ${INIT}`,
    ],
    'join-live-restore',
    ['join attempt failed', 'live restore is on'],
    { fix: 'false' },
  ],
  [
    'several-addresses',
    small,
    'node3: docker swarm init',
    'several-addresses',
    ['several addresses to advertise'],
    { fix: '--advertise-addr 192.168.0.13' },
  ],
  [
    'unknown-address',
    small,
    'node3: docker swarm init --advertise-addr node3',
    'unknown-address',
    ['address not of this node'],
    { fix: '192.168.0.13' },
  ],
  [
    'unknown-address',
    small,
    `node3: ${INIT} --data-path-addr=eth9`,
    'unknown-address',
    ['address not of this node'],
    { fix: '=192.168.0.13' },
  ],
  [
    'cannot-listen',
    small,
    `node3: ${INIT} --listen-addr 203.0.113.5`,
    'cannot-listen',
    ['foreign listen address'],
    { fix: '0.0.0.0' },
  ],
  [
    'remote-unresolved',
    small,
    `node3: ${join('', 'manager')}`,
    'remote-unresolved',
    ['unresolved manager name'],
    { fix: '192.168.0.11' },
  ],
  [
    'token-malformed',
    small,
    'node3: docker swarm join --token SWMTKN-1-abc node1',
    'token-malformed',
    ['join attempt failed', 'join token refused', 'malformed join token'],
    { fix: 'join-token' },
  ],
  [
    'token-refused',
    small,
    [SAVE_TOKEN, 'docker swarm join-token --rotate worker', JOIN_SAVED],
    'token-rotated',
    ['join attempt failed', 'join token refused', 'token from before a change'],
    { fix: 'join-token' },
  ],
  [
    'token-other-ca',
    small,
    [SAVE_TOKEN, 'docker swarm ca --rotate -q', JOIN_SAVED],
    'ca-rotated',
    ['join attempt failed', 'join token refused', 'token from before a change'],
    { fix: 'join-token' },
  ],
  [
    'token-other-ca',
    three,
    [
      'node3: docker swarm leave -f',
      SAVE_TOKEN,
      'node2: docker swarm ca --rotate -d; docker node demote node3; docker node rm -f node3; sleep 40',
      JOIN_SAVED,
    ],
    'ca-rotated',
    ['join attempt failed', 'join token refused', 'token from before a change'],
    { fix: 'join-token' },
  ],
  [
    'token-other-ca',
    small,
    [SAVE_TOKEN, `docker swarm leave -f; ${INIT}`, JOIN_SAVED],
    'swarm-recreated',
    ['join attempt failed', 'join token refused', 'token from before a change'],
    { fix: 'join-token' },
  ],
  [
    'join-timeout',
    small,
    [SAVE_TOKEN, 'chaos cut node1 node3', JOIN_SAVED],
    'link-cut',
    ['join attempt failed'],
    { fix: 'chaos heal' },
  ],
  [
    'no-callback',
    small,
    `node3: ${join('--advertise-addr 10.77.0.5', undefined, 'manager')}`,
    'wrong-advertise-address',
    ['join attempt failed'],
  ],
  [
    'certificate-time',
    small,
    ['chaos skew node3 -48h', `node3: ${join()}`],
    'join-clock',
    ['join attempt failed', 'clocks differ at a join'],
    { fix: 'set-ntp' },
  ],
]);

const OVERLAY = 'docker swarm init --advertise-addr eth0; docker network create -d overlay net';

whyCases([
  {
    name: "a join at the Engine API's port",
    nodes: 2,
    run: [
      OVERLAY,
      'node2: docker swarm join --token $(ssh node1 docker swarm join-token -q worker) node1:2375',
    ],
    rule: 'role of the joined node',
    kinds: ['join-wrong-address', 'join-wrong-port'],
    says: 'is 2377',
  },
]);
