import { expect, test } from 'vitest';
import { InlineCluster } from '../../host/inline/index.ts';
import { sourceOf } from '../../testing/why-cases.ts';
import { explain, parseSubject, type Source } from './index.ts';
import { Inquiry } from './inquiry.ts';

async function kindsOf(source: Source, subject?: string) {
  const { links, verdict } = await explain(source, subject ? parseSubject(subject) : undefined);
  return [...links.map(({ fact }) => fact.kind), verdict];
}

function after(command: string): InlineCluster {
  const cluster = new InlineCluster({ nodes: 1 });
  cluster.exec('node1', command);
  return cluster;
}

const FAILS = 'docker run --name app -v /srv:/etc/apk alpine cat /etc/apk/repositories';
const CHAIN = ['exited', 'file-missing', 'mount-hides'];

test('a copy has the evidence, and asking changes nothing that happens later', async () => {
  const original = after(
    `mkdir -p /srv; ${FAILS}; docker run -d --name idle -v /srv:/etc/apk alpine sleep 99`,
  );
  const copy = original.clone();
  expect(await kindsOf(sourceOf(copy))).toEqual([...CHAIN, 'cause']);
  expect(await kindsOf(sourceOf(copy), 'container:idle')).toEqual(['no-failure']);
  for (const cluster of [original, copy]) cluster.exec('node1', 'docker exec idle ls -i /usr /etc');
  expect(copy.traceHash()).toBe(original.traceHash());
});

test(
  'routine misses leave no evidence, and a flood pushes out only its own',
  { tags: ['slow'] },
  async () => {
    const cluster = after('which none; test -f /none; ls; docker ps');
    const evidence = () => new Inquiry(sourceOf(cluster), []).evidence('node1');
    expect(await evidence()).toEqual([]);
    cluster.exec('node1', 'docker run --rm --name app alpine sh -c none');
    cluster.exec('node1', `docker run alpine sh -c 'for i in $(seq 200); do none$i; done'`);
    const failures = (await evidence()).filter(({ fact }) => fact.kind === 'exec-failed');
    expect(failures).toHaveLength(32);
    expect(failures[0]!.fact).toMatchObject({ argv: ['none'] });
    expect(await kindsOf(sourceOf(cluster), 'container:app')).toEqual([
      'exited',
      'not-installed',
      'cause',
    ]);
  },
);

test('with only the Engine API, the cause is unknown', async () => {
  const whole = sourceOf(after(FAILS));
  const look: Source['look'] = (node, request) =>
    request.path.startsWith('/xray/')
      ? Promise.reject(new Error('unavailable'))
      : whole.look(node, request);
  expect(await kindsOf({ model: whole.model, look })).toEqual(['exited', 'unknown']);
});

test('a line typed in a shell inside a container is explained', async () => {
  const cluster = after('docker run -d --name app --read-only alpine sleep 99');
  const terminal = cluster.openTerminal('node1');
  for (const line of ['', 'docker exec -it app sh', 'echo > /a']) {
    cluster.type(terminal, `${line}\r`);
    cluster.runFor(1_000_000);
  }
  expect(await kindsOf(sourceOf(cluster))).toEqual([
    'command-failed',
    'write-failed',
    'read-only-root',
    'cause',
  ]);
});

test('a large cluster is searched only where something happened', { tags: ['slow'] }, async () => {
  const cluster = new InlineCluster({ nodes: 60 });
  cluster.exec('node55', 'docker run -d alpine cat /none; sleep 1');
  const whole = sourceOf(cluster);
  const asked = new Set<string>();
  const look: Source['look'] = (node, request) => {
    asked.add(node);
    return whole.look(node, request);
  };
  expect(await kindsOf({ ...whole, look })).toEqual(['exited', 'file-missing', 'unknown']);
  expect(asked.size).toBeLessThanOrEqual(24);
});

test('a command without a quorum waits, until it ends', { tags: ['slow'] }, async () => {
  const cluster = new InlineCluster({ nodes: 3 });
  const join = 'docker swarm join --token $(ssh node1 docker swarm join-token -q manager) node1';
  cluster.exec('node1', 'docker swarm init --advertise-addr eth0');
  for (const node of ['node2', 'node3']) cluster.exec(node, `${join}; sleep 3`);
  const terminal = cluster.openTerminal('node1');
  cluster.chaos('partition node1');
  cluster.runFor(100_000);
  cluster.type(terminal, 'docker service create -d --name web nginx\r');
  cluster.runFor(3_000_000);
  const subject = `command:${cluster.commands().at(-1)!.id}`;
  expect((await kindsOf(sourceOf(cluster), subject))[0]).toBe('swarm-command-waits');
  cluster.runFor(40_000_000);
  expect((await kindsOf(sourceOf(cluster), subject))[0]).toBe('swarm-command-failed');
});
