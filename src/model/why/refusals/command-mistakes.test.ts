/** Beginners' mistakes that Swarm refuses, each explained from the command that made it. */
import { sampledWhyCases } from '../../../testing/why-cases.ts';
import { slips } from '../../../testing/why-rows.ts';

const INIT = 'docker swarm init --advertise-addr eth0';
const CREATE = 'docker service create -d --name web';
const SERVICE = `${INIT}; ${CREATE} -p 80:80 nginx:alpine; sleep 8`;
const join = (node: number, role = 'worker') =>
  `node${node}: docker swarm join --token $(ssh node1 docker swarm join-token -q ${role}) 192.168.0.11:2377`;

sampledWhyCases(
  3,
  slips([
    [['docker node ls'], 'not-in-swarm', 'node outside any swarm', 'swarm init'],
    [
      [SERVICE, `${CREATE}2 -p 80:80 nginx:alpine`],
      'service-port-taken',
      'port of another service',
      '8080:80',
    ],
    [[INIT, INIT], 'already-in-swarm', 'already a member', false],
    [
      [INIT, join(2), 'node2: docker service ls'],
      'not-a-manager',
      'manager command on a worker',
      'docker service ls',
    ],
    [[INIT, 'node2: docker node ls'], 'not-in-swarm', 'node outside any swarm', 'docker node ls'],
    [[INIT, `node2: ${INIT}`, join(2)], 'already-in-swarm', 'already a member', 'swarm leave'],
  ]),
);
