/** Unhealthy nodes, empty slots, waits, and tasks that an engine rejects. */
import { sampledWhyCases, type WhyCase } from '../../../testing/why-cases.ts';

type Expected = Partial<WhyCase> & { readonly rule: string };

const INIT = 'docker swarm init --advertise-addr eth0';
const token = (role: string) => `$(ssh node1 docker swarm join-token -q ${role})`;
const join = (node: string, role: string, flags = '') =>
  `${node}: docker swarm join ${flags} --token ${token(role)} node1:2377`;
const web = (rest: string) => `docker service create -d --name web ${rest}; sleep 12`;
const of = (name: string, rest: string, kinds: WhyCase['kinds'], more: Expected) => ({
  name,
  run: [INIT, web(rest)],
  ask: 'service:web',
  kinds,
  ...more,
});
const waiting = (
  name: string,
  run: string[],
  last: WhyCase['kinds'],
  rule: string,
  nodes = 1,
): WhyCase => ({
  name,
  nodes,
  run: [INIT, ...run],
  ask: 'last',
  rule,
  via: ['command waits for a service'],
  kinds: ['command-waits', ...last],
});
const NGINX = 'nginx:alpine';
const MANAGERS = [INIT, join('node2', 'manager')];
const GLOBAL = [join('node2', 'worker'), web(`--mode global ${NGINX}`)];
const SLOW = `${NGINX} sh -c 'sleep 40; nginx; sleep 999'`;
const readyWith = (fault: string, kind: WhyCase['kinds'][0], more: Expected) => ({
  name: `a Ready node after chaos ${fault}`,
  nodes: 2,
  run: [INIT, join('node2', 'worker'), `sleep 3; chaos ${fault}`],
  ask: 'node:node2',
  kinds: [kind],
  ...more,
});

sampledWhyCases(2, [
  {
    name: 'a reboot with the Docker service disabled',
    nodes: 2,
    run: [
      INIT,
      join('node2', 'worker'),
      'node2: systemctl disable docker',
      'chaos restart node2; sleep 40',
    ],
    ask: 'node:node2',
    rule: 'daemon not enabled at boot',
    kinds: ['node-down', 'node-daemon-stopped', 'docker-disabled'],
    cures: 'enable --now',
  },
  ...['node1', 'node2'].map((client): WhyCase => ({
    name: `a flushed NAT table, and a request from ${client}`,
    nodes: 2,
    run: [INIT, web(`-p 80:80 ${NGINX}`), 'iptables -t nat -F', `${client}: curl -m 2 node1`],
    rule: 'NAT rule of the mesh deleted',
    kinds: ['mesh-rule-deleted'],
    cures: 'restart docker',
  })),
  {
    name: 'a promoted worker that listens on loopback',
    nodes: 3,
    run: [
      ...MANAGERS,
      join('node3', 'worker', '--listen-addr 127.0.0.1 --advertise-addr eth0'),
      'docker node promote node3; sleep 45',
    ],
    ask: 'node:node3',
    rule: 'listen address is foreign',
    via: ['leader cannot call back'],
    kinds: ['wrong-listen-address'],
    cures: 'swarm join',
  },
  {
    name: 'a manager whose port is blocked',
    nodes: 3,
    run: [
      ...MANAGERS,
      join('node3', 'manager'),
      'node3: sleep 5; iptables -A INPUT -p tcp --dport 2377 -j DROP; sleep 45',
    ],
    ask: 'node:node3',
    rule: 'firewall of the node',
    via: ['manager without a quorum'],
    kinds: ['firewall-rule'],
  },
  of(
    'a crash under the condition none',
    '--restart-condition none alpine sh -c "exit 3"',
    ['restart-none', 'task-failed', 'script-exit'],
    { rule: 'script chose its status' },
  ),
  of(
    'an ended task of a global service',
    '--mode global --restart-condition on-failure alpine true',
    ['restart-on-failure', 'main-finished'],
    { rule: 'main process is done' },
  ),
  of(
    'an ended task as the subject',
    '--restart-condition none alpine true',
    ['task-finished', 'restart-none'],
    { ask: 'task:web.1', rule: 'restart condition bars it' },
  ),
  of(
    'a long restart delay',
    '--restart-delay 1h alpine true',
    ['restart-delayed', 'main-finished'],
    { rule: 'main process is done', via: ['long restart delay'] },
  ),
  {
    name: "a task's container that was killed and started again",
    run: [INIT, web(NGINX), 'c=$(docker ps -q); docker kill $c; sleep 9; docker start $c'],
    ask: 'service:web',
    rule: 'container of an ended task runs',
    via: ['task stopped from outside'],
    kinds: ['task-ended', 'stopped-by-command', 'container-outside-service'],
    says: 'docker kill',
  },
  {
    ...waiting(
      'an update that waits for a drained node',
      [
        ...GLOBAL,
        'docker node update --availability drain node2; sleep 9',
        'sudo timeout 20 docker service update --label-add a=b web',
      ],
      ['waits-for-node', 'node-drained'],
      'node drained or paused',
      2,
    ),
    via: ['command waits for a service', 'wait for a lost node'],
  },
  waiting(
    'a slow rolling update',
    [
      web(`--replicas 2 --update-delay 5m ${NGINX}`),
      'timeout 30 docker service update --force web',
    ],
    ['update-under-way'],
    'wait for an update',
  ),
  waiting(
    'a scale that no node can take',
    [web(`--replicas-max-per-node 1 ${NGINX}`), 'timeout -s INT 9 docker service scale web=2'],
    ['max-replicas'],
    'filter for replicas per node',
  ),
  waiting(
    'a first health check that is still due',
    [`timeout 15 docker service create --health-cmd true --health-interval 5m ${NGINX}`],
    ['waits-for-health'],
    'wait for a health check',
  ),
  waiting(
    'a job that never exits',
    [`timeout 15 docker service create --mode replicated-job ${NGINX}`],
    ['waits-for-job'],
    'wait for a job',
  ),
  of('a host path without a type', `--mount src=/srv,dst=/data ${NGINX}`, ['mount-needs-bind'], {
    rule: 'invalid mount in a spec',
    cures: 'type=bind',
  }),
  of('a relative target', `--mount src=data,dst=data ${NGINX}`, ['mount-path-relative'], {
    rule: 'invalid mount in a spec',
    cures: 'dst=/data',
  }),
  of('an isolation that Linux lacks', `--isolation hyperv ${NGINX}`, ['task-refused'], {
    rule: 'engine refused a task',
  }),
  of('a group that the image lacks', `--group nobody2 ${NGINX}`, ['task-refused'], {
    rule: 'engine refused a task',
    says: 'nobody2',
  }),
  {
    name: 'a pending task that a label update took out of the queue',
    nodes: 2,
    run: [
      INIT,
      join('node2', 'worker'),
      web(`--constraint node.hostname==node2 ${NGINX}`),
      'chaos stop node2; sleep 45; docker service update -d --label-add a=b web; sleep 5',
      `docker service create -d ${NGINX}; sleep 5; chaos start node2; sleep 45`,
    ],
    ask: 'service:web',
    rule: 'pending task dropped',
    kinds: ['task-pending', 'task-not-retried'],
    cures: '--force',
  },
  readyWith('loss node1 node2 15', 'link-lossy', {
    rule: 'slow or lossy link',
    says: '15%',
    cures: 'chaos heal',
  }),
  readyWith('delay node1 node2 200ms', 'link-slow', { rule: 'slow or lossy link', says: '200 ms' }),
  readyWith('mtu node2 1400', 'link-mtu', { rule: 'lowered link MTU' }),
  readyWith('block node2 4789/udp', 'firewall-outside', { rule: 'firewall outside the node' }),
  {
    name: 'a slow starter that came up outside the swarm',
    run: [
      INIT,
      `docker run -d ${SLOW}`,
      web(`--health-cmd 'wget -qO- 127.0.0.1' --health-interval 2s ${SLOW}`),
      'sleep 35',
    ],
    ask: 'service:web',
    rule: 'start period ran out',
    kinds: ['killed-unhealthy', 'start-period-over'],
  },
  {
    name: "curl's refused request on a line that also runs the CLI",
    run: [
      INIT,
      web(NGINX),
      `curl -sS --fail-with-body --unix-socket /var/run/docker.sock -H Content-Type:application/json -d '{"TaskTemplate":{"ContainerSpec":{"Image":"nginx"}}}' "localhost/services/web/update?version=$(docker service inspect -f '{{.Version.Index}}' web)"`,
    ],
    ask: 'last',
    rule: 'change of service name',
    via: ['API request refused'],
    kinds: ['request-refused', 'service-rename'],
  },
  ...(['secret', 'config'] as const).map((type): WhyCase => ({
    name: `chown -R over a ${type}`,
    run: [
      INIT,
      `echo x | docker ${type} create key -`,
      web(`--${type} src=key,target=/etc/nginx/key ${NGINX} chown -R nginx /etc/nginx`),
    ],
    ask: 'service:web',
    rule: 'write to a secret or config',
    kinds: ['write-failed', `read-only-${type}`],
    says: '/etc/nginx/key',
  })),
]);
