import { expect, test } from 'vitest';
import { RandomStream } from '../../lib/base/index.ts';
import { scriptOf } from '../../sim/loop/demos/demo.ts';
import { parseDemoScript } from '../../sim/loop/demos/script.ts';
import { readDemo } from './read-demo.ts';

const TEXT = `---
type: demo
title: Crash
managers: 3
---
~~~play
node1$ docker node ls
~~~
## The leader crashes.
~~~show
highlight: node:node1
~~~
~~~play
chaos crash node1
wait 1.5s
wait a manager other than node1 leads
~~~
~~~check
Node1 is switched off.
~~~
Say why.
`;

test('a demo compiles to a script, and a lab is not a demo', () => {
  const { demo, problems } = readDemo('crash', TEXT)!;
  expect(problems).toEqual([]);
  expect(demo!.beats).toMatchObject([{ view: 'raft', highlight: 'node:node1', notes: 'Say why.' }]);
  expect(scriptOf(demo!).split('\n')).toEqual([
    'swarm 3 managers 0 workers',
    'node1$ docker node ls',
    '',
    'beat',
    'chaos crash node1',
    'wait 1.5s',
    'until a manager other than node1 leads',
    'check node1 is switched off',
    '# The leader crashes.',
  ]);
  expect(readDemo('lab', TEXT.replace('type: demo\n', ''))).toBeUndefined();
});

test('line endings, a byte order mark and letter case make no difference', () => {
  const saved = `\ufeff${TEXT.replace('type: demo', 'Type: Demo').replaceAll('play', 'PLAY')}`;
  expect(readDemo('x', saved.replaceAll('\n', '\r\n'))).toEqual(readDemo('x', TEXT));
});

test.each([
  ['wait a manager other than node1 leads', 'wait 2s', 16, 'not after a delay'],
  ['wait 1.5s', 'wait node2 wins', 15, 'unknown condition'],
  ['chaos crash node1', 'docker ps', 14, 'not understood'],
  ['chaos crash node1', 'chaos demo two-leaders', 14, 'not understood'],
  ['~~~check', '~~~hint', 18, 'only these blocks'],
  ['node:node1', 'node:node1, node:node2', 10, 'one highlight'],
  ['node:node1', 'node:node9', 10, 'has no node:node9'],
  ['node:node1', 'service:web', 10, 'has no service:web'],
  ['chaos crash node1', 'add 28\n'.repeat(5), 1, 'at most 7 nodes'],
  ['title: Crash', 'minutes: 5', 3, 'no setting'],
  ['title: Crash', 'workers: 5', 1, 'at most 7 nodes'],
  ['title: Crash', 'view: Services', 1, 'Raft, Gossip, Layers or Overview'],
  ['Say why.', 'x'.repeat(50_000), 1, 'at most 50000 characters'],
])('replacing %j is an error with a line number', (old, replacement, line, text) => {
  const { demo, problems } = readDemo('x', TEXT.replace(old, replacement))!;
  expect(demo).toBeUndefined();
  expect(problems).toMatchObject([{ line, text: expect.stringContaining(text) as string }]);
});

test.each([
  ['service:web', 'service:typo'],
  ['service:shop_db', 'service:shop_typo'],
  ['port:node1:8088', 'port:node1:8089'],
  ['port:node3:8088', 'port:node4:8088'],
  ['registry:hub', 'registry:typo'],
  ['wall:1', 'wall:typo'],
])('a beat can highlight %s, but not %s', (known, unknown) => {
  const setup = `docker service create --name web -p 8088:80 nginx
node1$ echo 'services: {db: {image: redis}}' | docker stack deploy -c - shop`;
  const problemsWith = (object: string) =>
    readDemo(
      'x',
      TEXT.replace('docker node ls', setup).replace('node:node1', `${object}\nview: Overview`),
    )!.problems;
  expect(problemsWith(known)).toEqual([]);
  expect(problemsWith(unknown)).toMatchObject([{ text: `this beat's picture has no ${unknown}` }]);
});

test.each([
  ['wall:1', 0],
  ['wall:0', 1],
  ['wall:3', 1],
])('a demo of three nodes with %s opens with %i warnings', (wall, warnings) => {
  const { demo, problems } = readDemo('x', TEXT.replace('node:node1', wall))!;
  expect(demo).toBeDefined();
  expect(problems).toHaveLength(warnings);
});

test('whatever a damaged file compiles to, the simulator accepts', () => {
  const random = new RandomStream(1, 'demo');
  let compiled = 0;
  for (let round = 0; round < 300; round++) {
    const from = random.below(TEXT.length);
    const at = random.below(TEXT.length);
    const piece = TEXT.slice(from, from + random.below(12));
    const { demo } =
      readDemo('x', TEXT.slice(0, at) + piece + TEXT.slice(at + random.below(6))) ?? {};
    if (demo) compiled += Math.sign(parseDemoScript(scriptOf(demo)).length);
  }
  expect(compiled).toBeGreaterThan(30);
});
