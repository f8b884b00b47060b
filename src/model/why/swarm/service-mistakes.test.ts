/** Beginners' mistakes with services and nodes, each explained from the command that made it. */
import { sampledWhyCases } from '../../../testing/why-cases.ts';
import { slips } from '../../../testing/why-rows.ts';

const WEB = 'docker run -d --name web -p 80:80 nginx:alpine';
const INIT = 'docker swarm init --advertise-addr eth0';
const CREATE = 'docker service create -d --name web';
const SERVICE = `${INIT}; ${CREATE} -p 80:80 nginx:alpine; sleep 8`;
const HOST_MODE = `${CREATE} --replicas 3 -p published=80,target=80,mode=host nginx:alpine; sleep 10`;
const join = (node: number, role = 'worker') =>
  `node${node}: docker swarm join --token $(ssh node1 docker swarm join-token -q ${role}) 192.168.0.11:2377`;
const THREE = [INIT, join(2, 'manager'), join(3, 'manager')];

sampledWhyCases(
  5,
  slips([
    [[SERVICE, WEB], 'service-port-taken', 'port held by a service', '8080:80'],
    [[SERVICE, 'docker service scale wbe=2'], 'name-typo', 'name with a typo', 'web=2'],
    [[INIT, 'docker node inspect nod1'], 'name-typo', 'name with a typo', 'node1'],
    [[INIT, 'docker node promote node2'], 'not-listed', 'service or node not listed', false],
    [
      [INIT, `${CREATE} ngnix:alpine; sleep 8`],
      'name-typo',
      'task image has a replacement',
      '--image nginx:alpine',
    ],
    [
      [INIT, `${CREATE} --constraint role==manager nginx:alpine; sleep 2`],
      'constraint-key-unknown',
      'unknown constraint key',
      'node.role==manager',
    ],
    [
      [INIT, `${CREATE} --constraint node.role==worker nginx:alpine; sleep 2`],
      'constraint-unmet',
      'filter for constraints',
      '--constraint-rm',
    ],
    [
      [INIT, `${CREATE} --constraint node.labels.disk==ssd nginx:alpine; sleep 2`],
      'constraint-unmet',
      'filter for constraints',
      '--label-add disk=ssd',
    ],
    [[INIT, HOST_MODE], 'host-port-busy', 'filter for host ports', '--publish-add'],
    [
      [...THREE, 'docker node update --availability drain node3', HOST_MODE],
      'node-drained',
      'node drained or paused',
      'active node3',
    ],
    [[INIT, `node2: ${INIT}`], 'two-swarms', 'init of a second swarm', 'swarm join'],
    [
      [...THREE, 'node3: docker swarm leave --force'],
      'manager-left',
      'manager left undemoted',
      'demote node3',
    ],
    [
      [INIT, join(2, 'manager'), 'node2: docker swarm leave --force; sleep 30'],
      'manager-left',
      'manager left undemoted',
      '--force-new-cluster',
    ],
    [
      [...THREE, 'chaos crash node2; chaos crash node3; sleep 30', 'docker node ls'],
      'node-off',
      'node off or frozen',
      'chaos restart',
    ],
  ]),
);
