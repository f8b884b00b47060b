/** Tests of the assumptions that steps derive and state, and of the choice of repairs. */
import { expect, test } from 'vitest';
import { parseLab, readLab } from '../format/read-lab';
import { rehearsalOf } from '../testdata/learner';
import { ownLab } from '../../testing/own-labs';
import type { NodeScreen } from '../../api';
import { goToStep } from '../progress';
import { premisesOf } from './derive';
import { repairsFor } from './repair';
import { NEW_WATCH, watchStep } from './watch';

const block = (kind: string, text: string) => `~~~${kind}\n${text}\n~~~\n`;
const RUN = 'docker run -d --name web nginx';
const START = `---\nformat: 2\nnodes: 1\n---\n## Start
${block('run', RUN)}${block('check', 'container web is running on node1')}`;
const EXISTS = 'container web exists on node1';
const RUNNING = 'container web is running on node1';

const labOf = (...steps: string[]) =>
  parseLab('a', START + steps.map((text, i) => `## Step ${i}\n${text}`).join(''));

/** What the last step assumes throughout, apart from the node's power. */
const lasting = async (...steps: string[]) => {
  const lab = labOf(...steps);
  return premisesOf(lab, await rehearsalOf(lab), steps.length)
    .assumptions.filter(({ object, isLasting }) => isLasting && object?.kind !== 'host')
    .map(({ check }) => check.sentence);
};

test.each([
  [['docker logs web'], [EXISTS, RUNNING]],
  [['docker images'], []],
  [['systemctl restart docker; docker logs web'], []],
  [['systemctl restart docker', 'docker logs web'], [EXISTS]],
  [['docker rm web'], [EXISTS, RUNNING]],
  [['docker stop web'], [EXISTS]],
  [['docker container rm --force web', 'docker logs web'], []],
  [['docker rm -f $(docker ps -q)', 'docker logs web'], []],
  [['docker ps -q | xargs docker stop', 'docker logs web'], [EXISTS]],
  [['echo docker rm -f web > a; sh a', 'docker logs web'], []],
  [
    ['cat > a <<EOF\ndocker stop web\nEOF', 'docker logs web'],
    [EXISTS, RUNNING],
  ],
])('the last of %j assumes %j', async (commands, assumed) => {
  expect(await lasting(...commands.map((text) => block('run', text)))).toEqual(assumed);
});

test('a step assumes a container that only its prose names', async () => {
  expect(await lasting('Port 80 in `web` is its own.')).toEqual([EXISTS, RUNNING]);
  expect(await lasting('A web server has a port.')).toEqual([]);
});

test('an exercise whose solution is withheld may change anything', async () => {
  expect(await lasting(block('task', 'Get rid of `web`.'))).toEqual([]);
});

test('a step can’t assume output', () => {
  const { problems } = readLab('a', START + block('assume', 'node1 printed "x"'));
  expect(problems).toMatchObject([{ line: 13, isError: true }]);
});

test('a container that was changed is made again by commands only if there is no other way', async () => {
  const touch = 'docker exec web touch a';
  const lab = labOf(block('run', touch), block('run', 'docker diff web'));
  const assumption = premisesOf(lab, await rehearsalOf(lab), 2).assumptions.find(
    ({ check }) => check.sentence === EXISTS,
  )!;
  const view = { screens: {}, printed: {} };
  const trouble = { kind: 'false', assumption, result: assumption.check.evaluate(view) } as const;
  const repairs = (canReplay: boolean) =>
    repairsFor({ held: [], broken: [assumption], trouble }, view, { canRewind: true, canReplay });
  expect(repairs(true)).toEqual([{ kind: 'replay' }]);
  expect(repairs(false)).toMatchObject([
    { lines: [{ command: { text: RUN } }, { command: { text: touch } }] },
  ]);
});

test('an open question, or a prediction that hasn’t been tested, keeps its premise watched', async () => {
  const containers = [
    {
      Names: ['/web'],
      State: 'exited',
      Status: 'Exited (0)',
      Labels: {},
      Image: '',
      Ports: [],
      Mounts: [],
      NetworkSettings: {},
    },
  ];
  const view = {
    screens: { node1: { containers, images: [], networks: [] } as unknown as NodeScreen },
    printed: {},
  };
  const broken = async (text: string, runs = {}) => {
    const lab = labOf(text);
    const situation = {
      lab,
      rehearsal: await rehearsalOf(lab),
      progress: { ...goToStep(lab, 1), runs },
      view,
      isTouched: true,
    };
    return watchStep(NEW_WATCH, situation).broken.map(({ check }) => check.sentence);
  };
  const stop =
    block('predict', 'Well?\n= yes') +
    block('run', 'docker top web') +
    block('run', 'docker stop web');
  expect(await broken(block('question', 'Is `web` up?\n= yes'))).toContain(RUNNING);
  expect(await broken(stop)).toContain(RUNNING);
  expect(await broken(stop, { 1: { node: 'node1', at: 0, output: '' } })).not.toContain(RUNNING);
});

test('the .dockerignore lab watches the files that its goals need', async () => {
  const lab = ownLab('03-dockerignore');
  for (const step of lab.steps.keys()) {
    const watched = premisesOf(lab, await rehearsalOf(lab), step).assumptions.filter(
      ({ isLasting }) => isLasting,
    );
    for (const file of ['main.sh', 'lib/greet.sh', '.env', 'lib/trace.log'])
      expect(watched.map(({ object }) => object?.name)).toContain(`/root/app/${file}`);
  }
});
