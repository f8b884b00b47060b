/** Explanations of nodes with a missing, damaged or old file in their swarm folder. */
import { sampledWhyCases } from '../../../testing/why-cases.ts';

const FOLDER = '/var/lib/docker/swarm';
const INIT = 'docker swarm init --advertise-addr eth0';
const join = (node: string, role: string) =>
  `${node}: docker swarm join --token $(ssh node1 docker swarm join-token -q ${role}) 192.168.0.11:2377`;
const PAIR = [INIT, join('node2', 'worker')];
const THREE = [INIT, join('node2', 'manager'), join('node3', 'manager')];
const damage = (node: string, command: string) =>
  `${node}: systemctl stop docker; cd ${FOLDER}; ${command}; systemctl start docker; sleep 5`;
const GARBLE = 'printf XXXX | dd of=$(ls raft/wal*/*.wal) bs=1 seek=500 conv=notrunc';
const RESTORED = [
  ...THREE,
  `node3: cp -a ${FOLDER} /root/old`,
  'docker config create page /etc/hostname; sleep 2',
  `${damage('node3', 'rm -rf ./*; cp -a /root/old/* .')}; sleep 30`,
];
const ERASING = /swarm init(?!.*force-new)|swarm leave|rm -r/;
const kinds = ['swarm-start', 'swarm-file'] as const;

sampledWhyCases(2, [
  {
    name: "a lone manager's damaged log needs a backup",
    run: [INIT, damage('node1', GARBLE), 'docker service ls'],
    rule: 'broken swarm file',
    via: ['call on a broken node'],
    kinds: ['swarm-command-failed', ...kinds],
    says: 'raft/wal-v3-encrypted` is damaged. No running manager',
    never: /swarm (init|leave)/,
  },
  {
    name: "a lone manager's deleted log",
    run: [
      INIT,
      'docker service create -d --name web nginx',
      damage('node1', 'rm -r raft'),
      'docker service ps web',
    ],
    rule: 'broken swarm file',
    kinds,
    says: 'started an empty swarm',
  },
  {
    name: 'a worker without its certificate joins again',
    nodes: 2,
    run: [...PAIR, damage('node2', 'rm -r certificates')],
    ask: 'node:node2',
    rule: 'broken swarm file',
    kinds,
    says: 'swarm-node.crt` was missing',
    cures: 'join-token -q worker',
    never: ERASING,
  },
  {
    name: 'an empty state file keeps Docker from starting',
    nodes: 2,
    run: [
      ...PAIR,
      'node2: systemctl stop docker',
      `node2: : > ${FOLDER}/state.json; systemctl start docker`,
    ],
    rule: 'broken swarm file',
    kinds,
    says: 'unexpected end of JSON input',
    cures: '192.168.0.11:2377"}]',
  },
  {
    name: 'a list of managers with a wrong address',
    nodes: 2,
    run: [...PAIR, damage('node2', 'sed -i s/0.11/0.99/ state.json')],
    ask: 'node:node2',
    rule: 'broken swarm file',
    kinds,
    says: 'lists none',
    cures: 'state.json',
  },
  {
    name: "a lone manager's missing settings",
    run: [INIT, damage('node1', 'rm docker-state.json'), 'docker node ls'],
    rule: 'broken swarm file',
    kinds,
    cures: 'docker-state.json',
    never: ERASING,
  },
  {
    name: 'a manager that panics is demoted, and joins again',
    nodes: 3,
    run: [...RESTORED, 'node3: docker ps'],
    rule: 'broken swarm file',
    kinds,
    says: 'is out of range',
    cures: 'docker node demote',
    never: ERASING,
  },
  {
    name: 'a panic costs the quorum',
    nodes: 3,
    run: [...RESTORED, 'chaos crash node2; sleep 30; docker node ls'],
    rule: 'broken swarm file',
    kinds: ['quorum-lost', 'node-off', ...kinds],
    cures: 'chaos restart node2',
    never: ERASING,
  },
  {
    name: 'two damaged logs cost the quorum',
    nodes: 3,
    run: [...THREE, damage('node2', GARBLE), damage('node3', GARBLE), 'sleep 30; docker node ls'],
    rule: 'broken swarm file',
    kinds: ['quorum-lost', ...kinds],
    cures: '--force-new-cluster',
    never: ERASING,
  },
  {
    name: 'a cloned worker',
    nodes: 3,
    run: [
      ...PAIR,
      damage('node3', `mkdir -p ${FOLDER}; ssh node2 tar -cC ${FOLDER} . | tar -xC ${FOLDER}`),
    ],
    ask: 'node:node3',
    rule: 'cloned node identity',
    kinds: ['swarm-id-shared'],
  },
  {
    name: 'decoy: a node that has joined again',
    nodes: 2,
    run: [...PAIR, damage('node2', 'rm -r certificates'), join('node2', 'worker')],
    ask: 'node:node2',
    rule: 'entry from before a rejoin',
    kinds: ['node-rejoined'],
  },
]);
