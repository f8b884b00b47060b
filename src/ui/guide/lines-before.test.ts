import { expect, test } from 'vitest';
import { solutionOf } from '../../labs';
import { parseLab } from '../../labs/texts';
import { linesBefore } from './lines-before';

const SOLUTION = `# One
node1$ docker swarm init
node1$ docker node ls
# Two
node1$ docker service create nginx
wait service web has 1 running task
node1$ curl localhost
# Three
node1$ docker service rm web
`;
const STEPS = '## One\n## Two\n## Three\n';
const LAB = parseLab('x', STEPS, new Map([['solution.txt', SOLUTION]]));

test('selects the lines before a step, without read-only commands', () => {
  const lines = linesBefore(2, solutionOf(LAB));
  expect(lines.map((l) => (l.kind === 'command' ? l.command.text : l.kind))).toEqual([
    'docker swarm init',
    'docker service create nginx',
    'wait',
  ]);
  expect(linesBefore(0, solutionOf(LAB))).toEqual([]);
});
