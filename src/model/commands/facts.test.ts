import { beforeAll, expect, test } from 'vitest';
import { InlineCluster } from '../../host/inline/index.ts';
import { SECOND_US } from '../../lib/base/index.ts';
import { commandFacts } from './facts.ts';

let base: InlineCluster;
beforeAll(() => {
  base = new InlineCluster({ seed: 1, nodes: 2 });
  for (const node of base.nodes) base.exec(node, 'docker run -d --name web -p 80:80 nginx:alpine');
  base.writeFile('node1', '/root/clean.sh', 'docker ps\ndocker stop web\ndocker rm web\n');
  base.writeFile('node1', '/root/app/Dockerfile', 'FROM nginx:alpine\n');
});

/** Types each text at once as one input, and returns the facts of the resulting commands. */
function terminal() {
  const cluster = base.clone();
  const shell = cluster.openTerminal('node1');
  cluster.runFor(SECOND_US);
  const type = (...inputs: string[]) => {
    const known = cluster.commands().length;
    for (const input of inputs) cluster.type(shell, `${input}\r`);
    cluster.runFor(15 * SECOND_US);
    return cluster.commands().slice(known).map(commandFacts);
  };
  return { cluster, type };
}

test.each([
  ['ssh node2 docker rm -f web', 1],
  ['docker -H ssh://node2 rm -f web', 1],
  ['docker ps -q | xargs docker rm -f', 1],
  ['docker buildx build -t a app', 1],
  ['sh clean.sh', 2],
  ['docker stop web\rdocker rm web', 2],
  ['curl -X POST --unix-socket /var/run/docker.sock http://d/containers/web/stop', 1],
  ['docker exec web nginx -s reload', 1],
  ['chaos cut node1 node2', 1],
  ['chaos limits; chaos list; chaos mend; chaos traffic status; chaos demo; chaos crash node9', 0],
  ['docker ps; docker logs web | tail; curl localhost; docker buildx ls; iptables -L', 0],
  ['docker rm --help; docker rm nothing; false && docker rm -f web; echo docker rm web', 0],
  ['timeout 1 sleep 5; systemctl status docker | cat; cat > a <<END\rdocker rm b\rEND', 0],
])('%j makes %i changes', (line, count) => {
  expect(terminal().type(line)).toMatchObject([{ changeCount: count }]);
});

test.each([
  ['pkill nginx', true],
  ['systemctl restart docker', true],
  ['iptables -A INPUT -p tcp --dport 80 -j DROP', true],
  ['ping -c 1 node2', true],
  ['curl nowhere', true],
  ['docker stop nothing', true],
  ['ssh node2 docker ps; iptables -L; timeout 1 sleep 5; chaos list', false],
])('%j is an action: %s', (line, isAction) => {
  expect(terminal().type(line)).toMatchObject([{ isAction, changeCount: 0 }]);
});

test('a failure has its status, its message, the parsed line and the API error', () => {
  const { type } = terminal();
  expect(type('N=shop; ssh node2 docker stop -t 1 $N')[0]).toMatchObject({
    node: 'node1',
    status: 1,
    error: 'Error response from daemon: No such container: shop',
    docker: [{ node: 'node2', command: 'container stop', args: ['shop'], status: 1 }],
    apiErrors: [{ node: 'node2', object: 'container', action: 'stop', name: 'shop', status: 404 }],
    writes: [],
  });
  expect(type('dokcer ps')[0]).toMatchObject({ status: 127, notFound: [['dokcer', 'ps']] });
  expect(type('docker run -D x')[0]!.docker[0]!.usage).toEqual({ kind: 'bad-flag' });
  expect(type('echo )')[0]).toMatchObject({ status: 2, isAction: false });
  expect(type('exit 3')[0]!.status).toBe(3);
});

test('lines that are typed ahead, or into a remote shell, keep their own input', () => {
  const { type } = terminal();
  expect(type('sleep 2', 'docker stop web', 'false')).toMatchObject([
    { status: 0, writes: [] },
    { status: 0, writes: [{ action: 'stop' }] },
    { status: 1, writes: [] },
  ]);
  const [ssh] = type('ssh node2');
  expect(type('docker rm -f web')).toMatchObject([
    { node: 'node2', within: ssh!.id, changeCount: 1 },
  ]);
});

test(
  'health probes and background containers send no requests for a command',
  { tags: ['slow'] },
  () => {
    const { cluster, type } = terminal();
    const file = `services:
  site:
    image: nginx:alpine
    healthcheck: {test: wget -qO- 127.0.0.1, interval: 1s}
  poll:
    image: nginx:alpine
    command: sh -c 'while sleep 1; do nc -z site 80; done'
`;
    cluster.writeFile('node1', '/root/compose.yaml', file);
    expect(type('docker compose up -d --wait')[0]).toMatchObject({ status: 0, requests: [] });
    const probes = cluster
      .takeXray()
      .filter(({ record }) => 'program' in record && record.program === 'wget');
    expect(new Set(probes.map(({ cause }) => cause))).toEqual(new Set([0]));
    expect(type('curl node2; docker exec web wget 127.0.0.1:81')[0]!.requests).toMatchObject([
      { outcome: 'accept', reached: 'node2' },
      { outcome: 'refused', port: 81 },
    ]);
    const run = 'nginx:alpine wget 127.0.0.1';
    expect(type(`docker run -d ${run}`, `docker run ${run}`)).toMatchObject([
      { requests: [] },
      { requests: [{ port: 80 }] },
    ]);
  },
);

test('a long loop leaves a bounded trace, with its end and its count', { tags: ['slow'] }, () => {
  const { cluster, type } = terminal();
  const [loop] = type('for i in $(seq 60); do docker volume create v$i; done');
  expect(loop).toMatchObject({ status: 0, changeCount: 60 });
  expect(cluster.commands().at(-1)!.events).toHaveLength(200);
});
