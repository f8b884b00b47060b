/**
 * Tests that `drydock labs --slips` finds planted faults, and none in the beginner path's one-node
 * labs or a Swarm lab.
 */
import { expect, onTestFinished, test, vi } from 'vitest';
import { labCluster } from '../../testing/lab-cluster.ts';
import { sample } from '../../testing/sample.ts';
import { allLabs } from '../built-in/every-lab.ts';
import { parseLab } from '../format/read-lab.ts';
import type { Lab } from '../lab/lab.ts';
import { CarelessLearner } from './careless-learner.ts';
import { findingText } from './findings.ts';
import { findSlips, type StepReport } from './search.ts';

async function search(lab: Lab) {
  const reports: StepReport[] = [];
  for await (const report of findSlips(lab, labCluster(lab))) reports.push(report);
  expect(reports).not.toEqual([]);
  return reports.flatMap(({ findings }) => findings);
}

const block = (kind: string, ...lines: string[]) => `~~~${kind}\n${lines.join('\n')}\n~~~`;

/** The kinds of finding in a lab, each with the text of its line. */
async function planted(...pieces: string[]): Promise<string[]> {
  const text = ['---\nformat: 2\nnodes: 1\n---', ...pieces].join('\n');
  const findings = await search(parseLab('planted', text));
  return [...new Set(findings.map(({ kind, line }) => `${kind}: ${text.split('\n')[line - 1]}`))];
}

const START = [
  '## Start',
  block('run', 'docker run -d --name web -e MODE=shop nginx'),
  block('check', 'container web is running on node1'),
  '## Use',
];

test('weak goals are reported with their lines', { tags: ['slow'] }, async () => {
  const found = await planted(
    block('setup', 'docker swarm init; docker run -d --name nap alpine sleep 30'),
    '## Weak',
    block('run', 'docker kill nap; uname'),
    block('check', 'container nap is exited on node1', 'node1 printed "Linux"'),
    '## Weaker',
    block('setup', 'docker run -d --name web nginx'),
    block('run', 'docker stop web'),
    block('check', 'containers 0'),
    '## Strong',
    block('run', 'docker rm -f web'),
    block('check', 'container web is gone from node1'),
  );
  expect(found).toEqual([
    'by-waiting: container nap is exited on node1',
    'by-echo: node1 printed "Linux"',
    'by-crash: containers 0',
  ]);
});

const TWO = block('setup', 'for each in red blue; do docker run -d --name $each nginx; done');
const exercise = (task: string, goal: string, solution: string) => [
  '## Work',
  block('task', task),
  goal,
  block('solution', `node1$ ${solution}`),
];

test('a goal that another container meets is weak', async () => {
  const stop = (goal: string) => exercise('Stop `red`.', block('check', goal), 'docker stop red');
  const weak = 'node1 runs 1 container';
  expect(await planted(TWO, ...stop(weak))).toEqual([`by-mix-up: ${weak}`]);
  expect(await planted(TWO, ...stop('container red is exited on node1'))).toEqual([]);
});

test('an object that only the solution names may be another one', { tags: ['slow'] }, async () => {
  const found = await planted(
    block('setup', 'docker network create old; docker run -d --name red nginx'),
    '## Work',
    block('task', 'Connect `red` to a second network.'),
    block(
      'check node1 Connected',
      "docker inspect -f '{{len .NetworkSettings.Networks}}' red | grep -q 2",
    ),
    block('solution', 'node1$ docker network create new', 'node1$ docker network connect new red'),
  );
  expect(found).toEqual([]);
});

test('a goal that ignores a unit is weak', async () => {
  const set = (pattern: string) =>
    exercise('Set it.', block('check node1 Set', `grep -q '${pattern}' env`), 'echo T=0.5 > env');
  expect(await planted(...set('T=0.5'))).toEqual(['by-mix-up: ~~~check node1 Set']);
  expect(await planted(...set('T=0.5$'))).toEqual([]);
});

test('a setting that was left out is no dead end', { tags: ['slow'] }, async () => {
  const use = [
    block('run', 'docker exec web printenv MODE > mode'),
    block('check node1 Saved', 'grep -q shop mode'),
  ];
  expect(await planted(...START, ...use)).toEqual([]);
});

test(
  'a dead end is reported with its line, until the step states its assumption',
  { tags: ['slow'] },
  async () => {
    // No spec shows what a server has in memory.
    const start = [
      block('setup', 'docker run -d --name db redis; sleep 2'),
      '## Start',
      block('run', 'docker exec db redis-cli set mode shop'),
      '## Use',
    ];
    const has = (key: string) => `docker exec db redis-cli get ${key} | grep -q shop`;
    const use = [
      block('run', 'docker exec db redis-cli rename mode kept'),
      block('check node1 Saved', has('kept')),
    ];
    expect(await planted(...start, ...use)).toEqual(['dead-end: ~~~check node1 Saved']);
    const assumption = block('assume node1 The mode is set', has('mode'));
    expect(await planted(...start, assumption, ...use)).toEqual([]);
  },
);

test(
  'a prediction about a stopped container is graded only without the derived assumptions',
  { tags: ['slow'] },
  async () => {
    const use = [
      block(
        'predict',
        'Does `web` answer?',
        '- [ ] Yes',
        '- [x] No',
        'expect: node1 printed "port 80"',
      ),
      block('run', 'curl localhost'),
    ];
    expect(await planted(...START, ...use)).toEqual([]);
    expect(await planted(...START, block('assume', 'nothing else'), ...use)).toEqual([
      'unfounded: expect: node1 printed "port 80"',
    ]);
  },
);

test('a prediction that stays open after a slip is reported', { tags: ['slow'] }, async () => {
  const expectation = 'expect: node1 printed "Up"';
  const use = [
    block('predict', 'Is it up?', '- [x] Yes', '- [ ] No', expectation),
    block('run', 'docker ps'),
  ];
  expect(await planted(...START, ...use)).toEqual([`no-verdict: ${expectation}`]);
  const assumption = block('assume', 'container web is running on node1');
  expect(await planted(...START, assumption, ...use)).toEqual([]);
});

const LOGS = [
  block('run', 'docker logs web'),
  'So.',
  block('check', 'node1 ran "docker logs" while container web is running on node1'),
];

test.each([
  ['no-undo', 'blame', (): undefined => undefined],
  [
    'lost-text',
    'shownParts',
    function (this: CarelessLearner): number {
      return this.trouble ? 0 : 1;
    },
  ],
] as const)('a faulty guide is reported: %s', { tags: ['slow'] }, async (kind, getter, faulty) => {
  expect(await planted(...START, ...LOGS)).toEqual([]);
  const spy = vi.spyOn(CarelessLearner.prototype, getter, 'get').mockImplementation(faulty);
  onTestFinished(() => spy.mockRestore());
  expect(await planted(...START, ...LOGS)).toContain(`${kind}: ## Use`);
});

test('a prediction in a challenge waits for all of its goals', async () => {
  const text = [
    '---\nformat: 2\nnodes: 1\npath: challenges\n---\n## Connect',
    block('task', 'Create two networks.'),
    block('predict', 'Will it work?', '- [x] Yes', '- [ ] No', 'expect: network b exists on node1'),
    block('check', 'network a exists on node1', 'network b exists on node1'),
    block('solution', 'node1$ docker network create a', 'node1$ docker network create b'),
  ];
  expect(await search(parseLab('planted', text.join('\n')))).toEqual([]);
});

test('an assumption that is false without a slip is reported', async () => {
  const assumption = block('assume', 'container db is running on node1');
  expect(await planted(...START, assumption)).toEqual(['false-alarm: ## Use']);
});

test('so is one that is false only while a command runs', { tags: ['slow'] }, async () => {
  const found = await planted(
    '## Start',
    block('run', 'docker run -d --name web nginx'),
    block('check', 'container web is running on node1'),
    '## Use',
    // A rehearsal doesn't look at the cluster during a command, and takes this one for a query.
    block('assume', 'node1 runs no containers of alpine'),
    block('run', 'docker run --rm alpine sleep 1'),
    block('check', 'node1 ran "docker run"'),
  );
  expect(found).toEqual(['false-alarm: ## Use']);
});

test('a flag’s value isn’t taken for a name', async () => {
  const create = (name: string) => [
    `## Create ${name}`,
    block('run', `docker network create -d overlay ${name}`),
    block('check', `network ${name} exists on node1`),
  ];
  const found = await planted(
    block('setup', 'docker swarm init'),
    ...create('back'),
    ...create('front'),
  );
  expect(found).toEqual([]);
});

const LABS = allLabs().filter(({ path, nodes }) => path === 'containers' && nodes === 1);

const SWARM = allLabs().filter(({ id }) => id === '04-stack');

test.each([...SWARM, ...sample(LABS, LABS.length)])(
  '$id survives the slips in its steps',
  { tags: ['slow'], timeout: 900_000 },
  async (lab) => expect((await search(lab)).map(findingText)).toEqual([]),
);
