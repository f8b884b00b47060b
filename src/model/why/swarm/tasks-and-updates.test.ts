/** Tasks that can't start or stay up, and updates that stop. */
import { sampledWhyCases } from '../../../testing/why-cases.ts';

const INIT = 'docker swarm init --advertise-addr eth0';
const PAIR = [
  INIT,
  'node2: docker swarm join --token $(ssh node1 docker swarm join-token -q worker) node1:2377',
];
const web = (flags: string, image = 'nginx:alpine') =>
  `docker service create -d --name web ${flags} ${image}; sleep 15`;
const ON_2 = '--constraint node.hostname==node2';
const ask = 'service:web';

sampledWhyCases(2, [
  {
    name: 'a promoted node that the leader cannot reach',
    nodes: 2,
    run: [...PAIR, 'node2: ufw --force enable', 'docker node promote node2; sleep 2'],
    ask: 'node:node2',
    via: ['unhealthy node entry'],
    rule: 'firewall of the node',
    kinds: ['role-pending', 'firewall-policy'],
  },
  {
    name: 'a worker that has left',
    nodes: 2,
    run: [...PAIR, 'node2: docker swarm leave; sleep 30'],
    ask: 'node:node2',
    rule: 'node left or locked',
    kinds: ['node-left'],
  },
  {
    name: 'a subnet that is too small',
    run: [
      INIT,
      'docker network create -d overlay --subnet 10.9.0.0/29 net',
      web('--network net --replicas 8'),
    ],
    ask,
    rule: 'overlay out of addresses',
    via: ['task not allocated'],
    kinds: ['task-new', 'subnet-full'],
  },
  {
    name: 'a rollback to a secret that was removed',
    run: [
      INIT,
      'echo a | docker secret create old -; echo b | docker secret create new -',
      web('--secret src=old,target=pw'),
      'docker service update --secret-rm old --secret-add src=new,target=pw web; docker secret rm old',
      'docker service rollback -d web; sleep 20',
    ],
    ask,
    rule: 'secret or config removed',
    kinds: ['secret-removed'],
  },
  {
    name: 'a private registry without --with-registry-auth',
    files: { 'site.conf': 'server { listen 5000; return 401; }\n' },
    run: [
      INIT,
      'docker run -d -p 5000:5000 -v /root/site.conf:/etc/nginx/conf.d/default.conf nginx:alpine; sleep 2',
      web('', '127.0.0.1:5000/app'),
    ],
    ask,
    rule: 'task lacks registry credentials',
    kinds: ['task-pull-failed', 'registry-auth-missing'],
  },
  {
    name: 'a registry that is down',
    run: [INIT, 'chaos registry down', web('')],
    ask,
    rule: 'registry down for a task',
    kinds: ['task-pull-failed', 'registry-faulty'],
  },
  {
    name: 'no replicas',
    run: [INIT, web('--replicas 0')],
    ask,
    rule: 'service scaled to zero',
    kinds: ['scaled-to-zero'],
  },
  {
    name: 'a global service that fits no node',
    run: [INIT, web('--mode global --constraint node.role==worker')],
    ask,
    rule: 'global service fits no node',
    kinds: ['no-eligible-node'],
  },
  {
    name: 'a rollback by hand',
    run: [INIT, web(''), 'docker service update --env-add A=1 web; docker service rollback web'],
    ask,
    rule: 'update stopped without a failure',
    kinds: ['rolled-back', 'rollback-requested'],
  },
  {
    name: "a waiting task's container that was removed",
    run: [
      INIT,
      web('--restart-delay 20s --restart-max-attempts 1'),
      'docker kill $(docker ps -q); sleep 5; docker rm $(docker ps -aqf status=created); sleep 30',
    ],
    ask,
    rule: 'container of a task deleted',
    kinds: ['container-deleted'],
  },
  {
    name: 'a label that was taken from a running task',
    run: [
      INIT,
      'docker node update --label-add a=b node1',
      web('--constraint node.labels.a==b --restart-condition none'),
      'docker node update --label-rm a node1; sleep 15',
    ],
    ask,
    rule: 'task fails a node check',
    kinds: ['node-no-longer-fits'],
  },
  {
    name: 'a task on a node that lost power',
    nodes: 2,
    run: [...PAIR, web(`${ON_2} --restart-condition none`), 'chaos crash node2; sleep 40'],
    ask: 'task:web.1',
    via: ['task lost with its node'],
    rule: 'restart condition bars it',
    kinds: ['task-abandoned', 'node-off', 'restart-none'],
  },
  {
    name: 'a server that is killed during a request',
    run: [
      'docker run -d --name shop -p 80:80 -e COST_MS=900 lab/shop; sleep 2',
      'chaos traffic 80 1; sleep 3.5; docker kill shop; chaos traffic stop; sleep 1',
    ],
    ask: 'request:traffic',
    rule: 'stopped through the API',
    via: ['server stopped in a request'],
    kinds: ['stopped-mid-request', 'stopped-by-command'],
  },
  {
    name: 'a long monitoring period',
    run: [INIT, 'timeout 20 docker service create --update-monitor 5m nginx:alpine'],
    ask: 'last',
    rule: 'wait for the monitor period',
    kinds: ['command-waits', 'waits-for-monitor'],
  },
]);
