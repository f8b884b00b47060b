/** Fixes that pass their own test, and that only the user's action or a new error shows to be wrong. */
import { expect, test } from 'vitest';
import { InlineCluster } from '../../host/inline/index.ts';
import { sample } from '../../testing/sample.ts';
import { sourceOf } from '../../testing/why-cases.ts';
import { explain, tryFixes, type Fix } from './index.ts';

const node = 'node1';

function after(...lines: string[]): InlineCluster {
  const cluster = new InlineCluster({ nodes: 1 });
  for (const line of lines) cluster.exec(node, line);
  return cluster;
}

test(
  "a client that prints another error and exits with 0 isn't cured",
  { tags: ['slow'] },
  async () => {
    const cluster = after(
      "printf 'bind 127.0.0.1\\nprotected-mode yes\\n' > r.conf",
      'docker run -d --name cache -v /root/r.conf:/r.conf redis:7 redis-server /r.conf',
      'docker run -d --name app redis:7 sleep 999; sleep 2',
      'docker exec app redis-cli -h 172.17.0.2 ping',
    );
    const whole = (await explain(sourceOf(cluster))).fixes[0]!;
    const half = { ...whole, edits: whole.edits.slice(0, 1) };
    expect(half.edits).toMatchObject([{ after: ['bind 0.0.0.0'] }]);
    expect(await tryFixes(cluster, [half, whole])).toMatchObject(whole);
  },
);

const FAILS = 'docker run -d --name app alpine sh -c';

const CONTAINERS = [
  ['crashes after the test', `${FAILS} 'sleep 6; exit 1'`, false],
  ['leaves its server behind', `${FAILS} 'sleep 999 &'`, false],
  ['swallows a new error', `${FAILS} 'wget db; sleep 999'`, false],
  ['swallows an error that it had before', `${FAILS} 'wget metrics; sleep 999'`, true],
  [
    'recovers from a crash',
    `docker run -d --restart on-failure alpine sh -c 'test -f /a && sleep 999; touch /a; exit 1'`,
    true,
  ],
] as const;

test.each(sample(CONTAINERS, 4))('a container that %s', async (_, command, isCure) => {
  const cluster = after(`${FAILS} 'wget metrics; sleep 999'; sleep 6`);
  const fix: Fix = {
    edits: [],
    commands: [{ node, command: `docker rm -f app; touch cured; ${command}` }],
    probe: { node, command: 'test -f cured' },
    isDisruptive: true,
  };
  expect((await tryFixes(cluster, [fix])) !== undefined).toBe(isCure);
});

test("a corrected command whose container then exits isn't offered", async () => {
  const cluster = after('docker run postgers:17');
  const { fixes } = await explain(sourceOf(cluster));
  expect(fixes).toMatchObject([{ commands: [{ command: 'docker run postgres:17' }] }]);
  expect(await tryFixes(cluster, fixes)).toBeUndefined();
});
