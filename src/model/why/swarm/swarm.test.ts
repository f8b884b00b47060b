/** Explanations of failures in a swarm. */
import { expect, test } from 'vitest';
import { InlineCluster } from '../../../host/inline/index.ts';
import { sourceOf, sampledWhyCases, type WhyCase } from '../../../testing/why-cases.ts';
import { explain, linkText, type Source } from '../index.ts';
import { Inquiry } from '../inquiry.ts';

const INIT = 'docker swarm init --advertise-addr eth0';
const join = (role = 'worker', at = '192.168.0.11:2377') =>
  `node2: docker swarm join --token $(ssh node1 docker swarm join-token -q ${role}) ${at}`;
const PAIR = [INIT, join()];
const web = (flags: string, image = 'nginx:alpine') =>
  `docker service create -d --name web ${flags} ${image}; sleep 15`;
const ON_2 = '--constraint node.hostname==node2';
const CURL = 'curl -m 2 127.0.0.1:8080';
const TRAFFIC = 'chaos traffic 8080 5';

const CASES: WhyCase[] = [
  {
    name: 'decoy: failures that an update has fixed',
    run: [INIT, web('', 'alpine false'), 'docker service update --args "sleep 999" web; sleep 10'],
    ask: 'service:web',
    kinds: [],
    verdict: 'no-failure',
  },
  {
    name: 'blocked gossip hides an attached container',
    run: [
      'ufw allow 22; ufw allow 2377; ufw --force enable',
      'node2: ufw --force enable',
      ...PAIR,
      'docker network create -d overlay --attachable net',
      'node2: docker run -d --name web --network net nginx:alpine; sleep 12',
      'docker run --network net alpine wget web',
    ],
    rule: 'firewall of the node',
    via: ['no gossip with the target'],
    kinds: ['gossip-blocked', 'firewall-policy'],
    says: '7946',
  },
  {
    name: 'a missing label',
    run: [INIT, web('--constraint node.labels.disk==ssd')],
    rule: 'filter for constraints',
    kinds: ['task-pending', 'constraint-unmet'],
    cures: '--label-add disk=ssd',
  },
  {
    name: 'a large reservation',
    run: [INIT, web('--reserve-memory 900G')],
    rule: 'filter for resources',
    kinds: ['reservation-unmet'],
    cures: true,
  },
  {
    name: 'a host-mode port',
    run: [INIT, web('--replicas 2 -p mode=host,published=80,target=80')],
    rule: 'filter for host ports',
    kinds: ['host-port-busy'],
  },
  {
    name: 'replicas per node',
    run: [INIT, web('--replicas 2 --replicas-max-per-node 1')],
    rule: 'filter for replicas per node',
    kinds: ['max-replicas'],
    cures: true,
  },
  {
    name: 'a missing plugin',
    run: [INIT, web('--mount src=v,dst=/v,volume-driver=rexray')],
    rule: 'filter for plugins',
    kinds: ['plugin-missing'],
  },
  {
    name: 'another platform',
    run: [
      INIT,
      `curl -s --unix-socket /var/run/docker.sock -H 'Content-Type: application/json' localhost/services/create -d '{"Name":"web","TaskTemplate":{"ContainerSpec":{"Image":"alpine"},"Placement":{"Platforms":[{"Architecture":"s390x"}]}}}'; sleep 3`,
    ],
    rule: 'filter for platforms',
    kinds: ['platform-unmet'],
  },
  {
    name: 'a drained node',
    run: [...PAIR, 'docker node update --availability drain node2', web(ON_2)],
    rule: 'node drained or paused',
    via: ['filter for ready nodes'],
    kinds: ['constraint-unmet', 'node-drained'],
    cures: 'active',
  },
  {
    name: 'an image on one node',
    run: [...PAIR, 'docker pull -q nginx:alpine; docker tag nginx:alpine mine', web(ON_2, 'mine')],
    rule: 'image only on some nodes',
    kinds: ['task-rejected', 'image-only-local'],
    cures: true,
  },
  {
    name: 'a missing bind source',
    run: [...PAIR, 'mkdir /data', web(`${ON_2} --mount type=bind,src=/data,dst=/data`)],
    rule: 'bind source missing for a task',
    kinds: ['task-bind-missing'],
    cures: true,
  },
  {
    name: 'a restarting task',
    run: [INIT, 'docker service create -q --name db redis:7-alpine', web('', 'alpine nc db 6379')],
    rule: 'service on another overlay',
    kinds: ['task-failed', 'no-shared-overlay'],
  },
  {
    name: 'a paused update',
    run: [INIT, web(''), 'docker service update --image nginx:nope web'],
    rule: 'image of a task unpublished',
    via: ['update stopped by a task'],
    kinds: ['update-paused', 'image-not-in-registry'],
  },
  {
    name: 'a rollback',
    run: [
      INIT,
      web('--update-failure-action rollback'),
      'docker service update -d --image nginx:nope web; sleep 40',
    ],
    rule: 'image of a task unpublished',
    kinds: ['rolled-back', 'image-not-in-registry'],
  },
  {
    name: 'the wrong target port',
    run: [INIT, web('-p 8080:8080'), CURL],
    rule: 'mapping to a closed port',
    kinds: ['wrong-mapping'],
    cures: '8080:80',
  },
  {
    name: 'a port that a service has',
    run: [INIT, web('-p 80:80'), 'docker service create -p 80:80 alpine'],
    rule: 'port of another service',
    via: ['swarm call failed'],
    kinds: ['service-port-taken'],
  },
  {
    name: 'traffic during an update',
    run: [INIT, web('-p 8080:80'), TRAFFIC, 'docker service update --force web'],
    ask: 'request',
    rule: 'every task stopped first',
    via: ['no task behind the service'],
    kinds: ['traffic-failed', 'stop-first'],
  },
  {
    name: 'traffic to a slow starter',
    run: [
      INIT,
      web(
        '-p 8080:80 --update-order start-first',
        `nginx:alpine sh -c 'sleep 4; exec nginx -g "daemon off;"'`,
      ),
      TRAFFIC,
      'docker service update --force web',
    ],
    ask: 'request',
    rule: 'request before the server',
    kinds: ['routed-too-early'],
  },
  {
    name: 'traffic during a node loss',
    run: [...PAIR, web('-p 8080:80 --replicas 2'), TRAFFIC, 'chaos crash node2; sleep 6'],
    ask: 'request',
    rule: 'node off or frozen',
    kinds: ['traffic-failed', 'node-off'],
  },
  {
    name: 'a badge of timeouts, after later failures elsewhere',
    run: [
      ...PAIR,
      web('-p 8080:80 --replicas 2'),
      TRAFFIC,
      'chaos crash node2; sleep 6; docker service rm web; sleep 4',
    ],
    ask: 'request:traffic-timeout/node2//',
    rule: 'node off or frozen',
    kinds: ['traffic-failed', 'node-off'],
  },
  {
    name: 'a crashed node',
    run: [...PAIR, 'chaos crash node2; sleep 30'],
    rule: 'node off or frozen',
    kinds: ['node-down', 'node-off'],
    cures: true,
  },
  {
    name: 'a cut link',
    run: [...PAIR, 'chaos cut node1 node2; sleep 30'],
    rule: 'link between nodes cut',
    kinds: ['node-down', 'link-cut'],
    cures: true,
  },
  {
    name: 'a blocked manager port',
    run: [...PAIR, 'iptables -A INPUT -p tcp --dport 2377 -j DROP; sleep 30'],
    rule: 'firewall of the node',
    kinds: ['node-down', 'firewall-rule'],
    cures: true,
  },
  {
    name: 'a lost quorum',
    run: [
      INIT,
      join('manager'),
      'node2: sleep 5; systemctl stop docker docker.socket',
      'sleep 25; docker node ls',
    ],
    rule: 'daemon of a node stopped',
    kinds: ['quorum-lost', 'node-daemon-stopped'],
    cures: true,
  },
  {
    name: 'ufw',
    run: [INIT, 'ufw allow 22; ufw --force enable', join()],
    rule: 'firewall of the node',
    kinds: ['join-failed', 'firewall-policy'],
    cures: 'ufw allow',
  },
  {
    name: 'a blocked overlay',
    run: [...PAIR, web(`-p 8080:80 ${ON_2}`), 'chaos block node2 4789/udp', CURL],
    rule: 'firewall outside the node',
    via: ['overlay traffic dropped'],
    kinds: ['overlay-blocked', 'firewall-outside'],
    cures: true,
  },
  {
    name: 'a small MTU',
    run: [...PAIR, web(`-p 8080:80 ${ON_2}`), 'chaos mtu node2 600', CURL],
    rule: 'packet over the MTU',
    kinds: ['mtu-exceeded'],
  },
  {
    name: 'a wrong advertise address',
    run: ['docker swarm init --advertise-addr 127.0.0.1', join('worker', '127.0.0.1:2377')],
    rule: 'advertised address is foreign',
    kinds: ['wrong-advertise-address'],
  },
  {
    name: "a worker's dead advertise address",
    run: [INIT, `${join()} --advertise-addr 10.77.0.5`, web(`-p 8080:80 ${ON_2}`), CURL],
    rule: 'advertised address is foreign',
    kinds: ['wrong-advertise-address'],
  },
  {
    name: "a worker that advertises the manager's address",
    run: [INIT, `${join()} --advertise-addr 192.168.0.11`, web(`-p 8080:80 ${ON_2}`), CURL],
    rule: 'advertised address is foreign',
    kinds: ['wrong-advertise-address'],
  },
  {
    name: 'a dead data path address',
    run: [INIT, `${join()} --data-path-addr 10.77.0.5`, web(`-p 8080:80 ${ON_2}`), CURL],
    rule: 'peer node never answered',
    kinds: ['tunnel-to-nobody'],
  },
  {
    name: 'a new manager behind a firewall',
    run: [INIT, 'node2: ufw --force enable', join('manager')],
    rule: 'firewall of the node',
    kinds: ['join-no-callback', 'firewall-policy'],
  },
  {
    name: "a new manager's dead advertise address",
    run: [INIT, `${join('manager')} --advertise-addr 10.77.0.5`],
    rule: 'advertised address is foreign',
    kinds: ['join-no-callback', 'wrong-advertise-address'],
  },
  {
    name: 'no IP forwarding in the load balancer',
    run: [
      INIT,
      web('-p 8080:80'),
      'nsenter --net=/var/run/docker/netns/ingress_sbox sysctl -w net.ipv4.ip_forward=0',
      CURL,
    ],
    rule: 'IP forwarding is off',
    kinds: ['balancer-no-forwarding'],
  },
  {
    name: 'a join at the wrong port',
    run: [INIT, join('worker', '192.168.0.11:2376')],
    rule: 'role of the joined node',
    kinds: ['join-wrong-address', 'join-wrong-port'],
  },
  {
    name: 'a bad token',
    run: [INIT, 'node2: docker swarm join --token abc node1:2377'],
    rule: 'malformed join token',
    via: ['join token refused'],
    kinds: ['join-token', 'token-malformed'],
  },
  {
    name: 'a worker',
    run: [...PAIR, 'node2: docker service ls'],
    rule: 'manager command on a worker',
    kinds: ['not-a-manager'],
  },
  {
    name: 'no swarm',
    files: { 's.yml': 'version: "3"\nservices: { web: { image: "nginx:alpine" } }' },
    run: ['docker stack deploy -c s.yml s'],
    rule: 'node outside any swarm',
    kinds: ['not-in-swarm'],
    cures: true,
  },
  {
    name: 'a non-attachable overlay',
    run: [INIT, 'docker network create -d overlay n', 'docker run --network n alpine'],
    rule: 'overlay only for services',
    kinds: ['network-not-attachable'],
  },
  {
    name: 'a bridge for a service',
    run: [INIT, 'docker network create n', 'docker service create --network n alpine'],
    rule: 'no such swarm network',
    kinds: ['network-local-scope'],
  },
  {
    name: 'data on another node',
    run: [
      ...PAIR,
      web(`${ON_2} --mount src=data,dst=/data`),
      'docker service update --constraint-rm node.hostname==node2 --constraint-add node.role==manager web',
    ],
    ask: 'volume:data',
    rule: 'volume local to a node',
    via: ['task moved off its data'],
    kinds: ['volume-is-local'],
  },
  {
    name: 'decoy: a healthy update',
    run: [...PAIR, web('--replicas 2'), 'docker service update --force web'],
    ask: 'service:web',
    kinds: [],
    verdict: 'no-failure',
  },
  {
    name: 'decoy: a down node that the task could never use',
    run: [...PAIR, 'chaos crash node2; sleep 30', web('--constraint node.labels.a==b')],
    rule: 'filter for constraints',
    kinds: ['constraint-unmet'],
  },
];

sampledWhyCases(
  2,
  CASES.map((each) => ({
    ...each,
    nodes: 2,
  })),
);

test("with only the Engine API, a task's error is shown as evidence", async () => {
  const cluster = new InlineCluster({ nodes: 1 });
  cluster.exec(
    'node1',
    `${INIT}; ${web('--mount type=bind,src=/etc,dst=/x --mount src=v,dst=/v')}`,
  );
  const full = sourceOf(cluster);
  const source: Source = {
    model: full.model,
    look: async (node, request) =>
      request.path.startsWith('/xray/')
        ? { status: 404, headers: {}, body: new Uint8Array() }
        : full.look(node, request),
  };
  const { verdict, links } = await explain(source);
  expect(verdict).toBe('unknown');
  expect(linkText(links.at(-1)!)).toContain('volume name is too short');
});

test('steady failing traffic adds no evidence', async () => {
  const cluster = new InlineCluster({ nodes: 1 });
  const countAfter = async (command: string) => {
    cluster.exec('node1', command);
    return (await new Inquiry(sourceOf(cluster), []).evidenceOf('node1', 'request-stopped')).length;
  };
  expect(await countAfter(`${TRAFFIC}; sleep 2`)).toBe(1);
  expect(await countAfter('sleep 30')).toBe(1);
});
