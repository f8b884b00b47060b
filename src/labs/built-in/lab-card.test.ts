import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { DEMOS } from '../../host/index.ts';
import { LAB_INDEX, LAB_PATHS, PRACTICE_TASKS } from './catalog-index.ts';
import { allLabs } from './every-lab.ts';
import { parseLab } from '../format/read-lab.ts';
import { cardOf, commandsIn } from './lab-card.ts';

test('the catalog has the card of every lab', () => {
  expect(new Set([...LAB_INDEX, ...PRACTICE_TASKS])).toEqual(new Set(allLabs().map(cardOf)));
});

test('the README counts the built-in content correctly', () => {
  const count = (...paths: string[]) => LAB_INDEX.filter(({ path }) => paths.includes(path)).length;
  const readme = readFileSync('README.md', 'utf8');
  const stated = readme.match(/\d+ (labs|challenges|incidents|practice tasks|demos)/g);
  expect(stated, 'After adding a lab, run: npm run gen -- counts').toEqual([
    `${count('containers', 'swarm', 'inside')} labs`,
    `${count('challenges')} challenges`,
    `${count('incidents')} incidents`,
    `${PRACTICE_TASKS.length} practice tasks`,
    `${DEMOS.length} demos`,
  ]);
});

test('each learning path ends with a project and a review quiz', () => {
  const endings = LAB_PATHS.map(({ id, labs }) => [id, ...labs.slice(-2).map(({ kind }) => kind)]);
  expect(endings).toEqual([
    ['containers', 'project', 'review'],
    ['swarm', 'project', 'review'],
    ['inside', 'project', 'review'],
    ['ship', 'lesson', 'lesson'],
    ['challenges', 'challenge', 'challenge'],
    ['incidents', 'challenge', 'challenge'],
  ]);
});

test('commands are listed once, with their flags and without their arguments', () => {
  const lines = [
    'docker run -d --name web \\\n  -p 80:80 nginx',
    "docker run --rm alpine sh -c 'rm -r /x; ls' | grep -v x",
    'docker service update --image=nginx:1.29 web && chaos crash node2',
    'cat > notes <<END\nnot a command\nEND',
    'for i in 1 2; do curl -s web; done # --fail',
  ];
  expect(commandsIn(lines)).toEqual([
    'docker run -d --name -p --rm -c',
    'grep -v',
    'docker service update --image',
    'chaos crash',
    'cat',
    'curl -s',
  ]);
});

test("a thumbnail shows the lab's main view, its objects and its faults", () => {
  const step = (view: string, highlight: string, command: string) =>
    `## ${command}\n~~~show\nview: ${view}\nhighlight: ${highlight}\n~~~\n~~~run node1\n${command}\n~~~\n`;
  const text =
    step('Overview', 'service:web, node:node1', 'docker push app') +
    step('Raft', 'node:node1, node:node2', 'chaos crash node2');
  expect(cardOf(parseLab('x', text)).sketch).toEqual({
    view: 'Raft',
    nodes: 3,
    objects: { service: 1, node: 2 },
    crashes: 1,
    actions: ['push'],
  });
});
