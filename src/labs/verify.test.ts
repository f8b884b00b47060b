import { expect, test } from 'vitest';
import { verifyAll } from '../bin/labs/inline-machines';
import { InlineCluster } from '../host/inline';
import { parseLab } from './format/read-lab';

async function prove(...steps: string[]) {
  const lab = parseLab('x', `---\nmachines: 1\n---\n${steps.join('\n')}`);
  const machines = new InlineCluster({ seed: 1, nodes: 1, hub: 'real' });
  const proofs = await verifyAll(lab, machines);
  return proofs.map(({ title, failures }) => [
    title,
    ...failures.map(({ line, text }) => `${line}: ${text}`),
  ]);
}
const FILE = '```check node1 The file is there\ntest -e /root/a && touch /root/b\n```\n';

test('scripts have no side effects, and setup runs before its step', async () => {
  expect(
    await prove(
      `## One\n${FILE}`,
      '```solution\nnode1$ touch a\n```\n',
      '## Two\n```setup\ntest ! -e b && echo "it\'s" > c\n```\n```solution\nnode1$ cat c\n```\n',
      '```check\nnode1 printed "it\'s"\n```\n',
    ),
  ).toEqual([['One'], ['Two']]);
});

test('reports a check that proves nothing, and one that never passes', async () => {
  expect(await prove(`## One\n${FILE}`, '```setup\ntouch a\n```\n')).toEqual([
    ['One', '5: "The file is there" already passes at the start of this step'],
  ]);
  expect(await prove(`## One\n${FILE}`, '```run\nls\n```\n', '## Two')).toEqual([
    ['One', '5: "The file is there" still fails after the solution has run'],
  ]);
});

test('faults occur on schedule, and questions have answers', async () => {
  expect(
    await prove(
      '## One\n```chaos\nat 20s registry down\n```\n```check node1 No image comes\n',
      '! docker pull alpine\n```\n```question\nWhich?\n= node1$ ls /nowhere\n```\n',
      '```run\nls\n```\n',
    ),
  ).toEqual([['One', '4: the answer command failed or printed nothing: node1$ ls /nowhere']]);
});
