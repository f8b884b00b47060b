/** The app map of simulated clusters. */
import { expect, test } from 'vitest';
import { InlineCluster } from '../../host/inline/index.ts';
import { SECOND_US } from '../../lib/base/index.ts';
import { callsOf } from '../../testing/call-records.ts';
import { modelOf } from '../cluster/model.ts';
import { inject, must } from '../cluster/testdata/swarm.ts';
import { appMapOf, type AppMap } from './index.ts';

/** Returns a function that lets seconds pass, and lists the map. */
function watch(cluster: InlineCluster) {
  let map: AppMap | undefined;
  return (seconds: number) => {
    cluster.runFor(seconds * SECOND_US);
    map = appMapOf(modelOf(cluster.report({ withCalls: true })), callsOf(cluster), map);
    const { boxes, edges, troubles, hidden } = map;
    const nameOf = (id: string) => boxes.find((box) => box.id === id)!.name || id;
    const listed = edges.map(({ from, to, state, reason }) => [
      `${nameOf(from)} > ${nameOf(to)}`,
      state === 'failing' ? reason : state,
    ]);
    return {
      boxes: boxes.map(({ id }) => nameOf(id)),
      edges: Object.fromEntries(listed) as Record<string, string>,
      troubles: troubles.map(({ chain }) => chain.map(({ to }) => nameOf(to)).join(' > ')),
      hidden,
    };
  };
}

const proxyTo = (name: string) =>
  `nginx:alpine sh -c 'echo "server { location / { proxy_pass http://${name}; } }" > /etc/nginx/conf.d/default.conf; exec nginx -g "daemon off;"'`;

test('containers have edges only for their calls, and a wait is followed to its end', () => {
  const cluster = new InlineCluster({ seed: 1, nodes: 1 });
  cluster.runFor(SECOND_US);
  const run = (line: string) => must(cluster, 'node1', `docker run -d --network net ${line}`);
  const after = watch(cluster);
  must(cluster, 'node1', 'docker network create net');
  run('--name db nginx:alpine');
  run(`--name api --health-cmd 'wget -qO- db' --health-interval 1s ${proxyTo('db')}`);
  run(`--name web -p 80:80 ${proxyTo('api')}`);
  expect(after(2)).toMatchObject({ boxes: ['clients', 'api', 'db', 'web'] });
  expect(after(0).edges).toEqual({});
  inject(cluster, 'traffic 80 4');
  const fine = { 'clients > web': 'fine', 'web > api': 'fine', 'api > db': 'fine' };
  expect(after(2)).toEqual(expect.objectContaining({ edges: fine, troubles: [] }));
  inject(cluster, 'hang db');
  expect(after(3)).toMatchObject({ edges: { 'api > db': 'silent' }, troubles: ['web > api > db'] });
  inject(cluster, 'hang db off', 'hang api');
  expect(after(3).troubles).toEqual(['web > api']);
  inject(cluster, 'mend');
  must(
    cluster,
    'node1',
    'docker exec web sh -c "wget -T 1 dbb; wget db:81; wget 127.0.0.1:81; true"',
  );
  expect(after(1).edges).toMatchObject({ 'web > dbb': 'unresolved', 'web > db': 'refused' });
  expect(Object.keys(after(8).edges)).toHaveLength(5);
  expect(after(0).troubles).toEqual([]);
});

test('two stacks keep their own edges, also when a node is lost', { tags: ['slow'] }, () => {
  const cluster = new InlineCluster({ seed: 1, nodes: 2, managers: 1 });
  const after = watch(cluster);
  const stack = {
    services: {
      db: { image: 'redis:alpine', deploy: { placement: { constraints: ['node.role==manager'] } } },
      worker: {
        image: 'redis:alpine',
        command: 'sh -c "while :; do redis-cli -h db blpop jobs 1; done"',
        deploy: { placement: { constraints: ['node.role==worker'] } },
      },
    },
  };
  for (const name of ['a', 'b'])
    must(cluster, 'node1', `echo '${JSON.stringify(stack)}' | docker stack deploy -d -c - ${name}`);
  const edges = { 'a_worker > a_db': 'fine', 'b_worker > b_db': 'fine' };
  expect(after(50)).toEqual(expect.objectContaining({ edges, troubles: [] }));
  inject(cluster, 'crash node2');
  expect(after(5).edges).toEqual(edges);
});

test('beyond 30 boxes, the failing and the busy ones stay', { tags: ['slow'] }, () => {
  const cluster = new InlineCluster({ seed: 1, nodes: 1 });
  cluster.runFor(SECOND_US);
  const run = 'docker run -d --network net --name';
  const calls = 'while :; do wget -qO- z1; wget -qO- z2:81; sleep 1; done';
  must(cluster, 'node1', 'docker network create net');
  must(cluster, 'node1', `for i in $(seq 32); do ${run} idle$i alpine sleep 1d; done`);
  must(cluster, 'node1', `${run} z1 nginx; ${run} z2 nginx; ${run} z3 alpine sh -c '${calls}'`);
  const after = watch(cluster);
  const { boxes, hidden, troubles } = after(5);
  expect([boxes.length, hidden, troubles]).toEqual([31, 5, ['z2']]);
  expect(boxes.slice(-4)).toEqual(['z1', 'z2', 'z3', '5']);

  // With more busy boxes than fit, the arrows to the others end at the box that counts them.
  must(
    cluster,
    'node1',
    'docker exec z3 sh -c "for i in $(seq -s " " 32); do wget -q idle\\$i; done; true"',
  );
  const { edges } = after(8);
  expect(Object.keys(edges)).toHaveLength(30);
  expect(edges).toHaveProperty(['z3 > 5']);
});
