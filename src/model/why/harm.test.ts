/** Fixes that would cure one thing and damage another. */
import { expect, test } from 'vitest';
import { InlineCluster } from '../../host/inline/index.ts';
import { whyCases, type WhyCase } from '../../testing/why-cases.ts';
import { harmBetween, harmTexts, readVitals, tryFixes, type Fix } from './index.ts';

const node = 'node1';
const denied = (source: string, setup = 'true'): WhyCase => ({
  name: `${source} keeps its owner and mode`,
  run: [setup, `docker run --name ex -u 1000 -v ${source}:/work alpine touch /work/app.conf`],
  rule: 'owner comes from a mount',
  kinds: ['owner-from-mount'],
  never: /chown|chmod/,
});

whyCases([
  ...['/etc', '/root', '/var/lib', '/root/.ssh', '/home/ada'].map((path) => denied(path)),
  denied('/root/all/etc', 'ln -s / all'),
  denied('shared', 'docker run -v shared:/data busybox touch /data/a'),
  {
    ...denied('/srv/db', 'docker run -v /srv/db:/data busybox chown 999 /data'),
    cures: '-u 999',
  },
  {
    name: "the loss of a container's files is announced",
    run: [
      'docker run -d --name web -p 80:8080 nginx:alpine; sleep 2',
      'docker exec web touch /notes',
      'curl localhost',
    ],
    rule: 'mapping to a closed port',
    kinds: ['wrong-mapping'],
    cures: '80:80',
    costs: '/notes',
  },
]);

function shop(): InlineCluster {
  const cluster = new InlineCluster({ nodes: 1 });
  cluster.exec(
    node,
    `docker run -d --name web -p 80:80 nginx:alpine
    docker run -v data:/data alpine touch /data/orders; docker container prune -f
    docker run -d --name db -v /data alpine sh -c 'touch /data/a; sleep 999'
    docker swarm init --advertise-addr eth0; docker service create --name api alpine sleep 999`,
  );
  return cluster;
}

test.each([
  ['docker restart web', /^$/],
  ['docker stop web', /`web` no longer runs. Port 80 stops/],
  ['docker exec web rm /usr/share/nginx/html/index.html', /^Port 80 stops answering.$/],
  ['docker volume rm data', /`data` are lost, such as `orders`/],
  ['docker rm -f db; docker run -d --name db -v /data alpine sleep 999', /`db` no longer has/],
  ['docker service update -d --health-cmd "curl -f localhost" api', /`api` loses replicas/],
])('the harm of %s', { tags: ['slow'] }, async (command, expected) => {
  const sandbox = shop().sandbox();
  const before = await readVitals(sandbox);
  await sandbox.step({ commands: [{ node, command }], forUs: 20_000_000 });
  expect(harmTexts(harmBetween(before, await readVitals(sandbox))).join(' ')).toMatch(expected);
});

test(
  'a fix that breaks something is rejected, and one that loses data comes last',
  { tags: ['slow'] },
  async () => {
    const fix = (effect: string): Fix => ({
      edits: [],
      commands: [{ node, command: `touch cured; ${effect}` }],
      probe: { node, command: 'test -f cured' },
    });
    const breaks = fix('docker stop web');
    const loses = fix('docker volume rm data');
    const safe = fix('true');
    const cluster = shop();
    const hash = cluster.traceHash();
    expect(await tryFixes(cluster, [breaks, loses])).toMatchObject({
      ...loses,
      costs: [{ kind: 'deletes' }],
    });
    expect(await tryFixes(cluster, [loses, safe])).toEqual({ ...safe, costs: [] });
    expect(cluster.traceHash()).toBe(hash);
  },
);
